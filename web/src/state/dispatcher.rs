//! Routes actions to their reducers, and holds the rules that involve more than one reducer.

use super::focus::FocusTracker;
use super::{
    Action, DialogKind, GuideAction, Layout, LayoutAction, Notice, NoticeAction, Notices, RunAction,
    RunState, Settings,
};
use crate::navigation::Index;
use crate::ui::{dom, focus};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// Sends actions. Get it from [`use_dispatcher`](super::use_dispatcher) or from a [`Scene`](super::Scene).
#[derive(Clone)]
pub struct Dispatcher {
    pub(super) run: UseReducerDispatcher<RunState>,
    pub(super) layout: UseReducerDispatcher<Layout>,
    pub(super) settings: UseReducerDispatcher<Settings>,
    pub(super) notices: UseReducerDispatcher<Notices>,
    pub(super) focus: Rc<RefCell<FocusTracker>>,
}

impl Dispatcher {
    /// Sends an action that the user has asked for. It dismisses hints, and the keyboard focus follows what it opens or closes.
    pub fn send(&self, action: impl Into<Action>) {
        self.send_user_action(action.into(), false);
    }

    /// Like [`Dispatcher::send`], for a keyboard shortcut: a panel that it opens takes the focus.
    pub fn send_shortcut(&self, action: impl Into<Action>) {
        self.send_user_action(action.into(), true);
    }

    /// Sends an action that is no direct result of user input, such as one after a worker's reply. Hints and focus stay.
    pub fn send_background(&self, action: impl Into<Action>) {
        self.route(action.into());
    }

    /// Returns a callback that sends an action, whatever its event.
    pub fn callback<E: 'static>(&self, action: impl Into<Action>) -> Callback<E> {
        let action = action.into();
        self.reform(move |_| action.clone())
    }

    /// Returns a callback that makes an action from its event and sends it.
    pub fn reform<E: 'static, A: Into<Action>>(&self, make: impl Fn(E) -> A + 'static) -> Callback<E> {
        let dispatcher = self.clone();
        Callback::from(move |event| dispatcher.send(make(event)))
    }

    /// Closes the panel that has the focus, or else whatever was opened last: the Escape key.
    pub fn close_topmost(&self) {
        let action = self.focus.borrow_mut().close_topmost();
        match action {
            Some(action) => self.send(action),
            None => self.dismiss_hints(None),
        }
    }

    /// Focuses the picture of the cluster after the next render. Use this when the focused element is about to disappear.
    pub fn focus_stage_after_render(&self) {
        self.focus.borrow_mut().request_stage();
    }

    /// Copies a link that opens at `step` to the clipboard. If the browser refuses, a notice shows the link.
    pub fn copy_link(&self, url: &str, step: u64) {
        self.copy_link_with(
            &crate::navigation::preview::shared_url(url),
            format!("It opens at step {step}."),
        );
    }

    /// Like [`Dispatcher::copy_link`], with a sentence that says what the link holds.
    pub fn copy_link_with(&self, url: &str, remark: String) {
        self.dismiss_hints(None);
        let (dispatcher, copied, link) = (self.clone(), dom::copy_to_clipboard(url), url.to_owned());
        wasm_bindgen_futures::spawn_local(async move {
            let notice = if copied.await {
                Notice::hint(format!("Link copied. {remark}"))
            } else {
                let text = "The browser blocked the clipboard. Select the link and copy it yourself.";
                Notice { link: Some(link), ..Notice::error(text) }
            };
            dispatcher.send_background(NoticeAction::Show(notice));
        });
    }

    fn send_user_action(&self, action: Action, is_shortcut: bool) {
        match &action {
            Action::Notice(NoticeAction::Dismiss(_)) | Action::Layout(LayoutAction::ToggleTool(_)) => {}
            Action::Run(action) => self.dismiss_hints(Some(action.clone())),
            _ => self.dismiss_hints(None),
        }
        // A dialog manages the focus itself.
        if !matches!(action, Action::Layout(LayoutAction::OpenDialog(_) | LayoutAction::CloseDialog)) {
            focus::release_after_click();
            self.focus.borrow_mut().before_action(is_shortcut || focus::is_on_button());
        }
        self.route(action);
    }

    fn dismiss_hints(&self, accepted_offer: Option<RunAction>) {
        self.notices.dispatch(NoticeAction::Expire { now_ms: dom::wall_ms(), accepted_offer });
    }

    fn route(&self, action: Action) {
        match action {
            Action::Run(action) => {
                match action {
                    RunAction::OpenLesson(_)
                    | RunAction::FetchLesson(_)
                    | RunAction::Present(super::PresentAction::OpenLesson(_)) => {
                        self.layout.dispatch(LayoutAction::ShowRun)
                    }
                    RunAction::OpenFragment(_) => self.layout.dispatch(LayoutAction::FollowAddress(None)),
                    _ => {}
                }
                self.run.dispatch(action);
            }
            Action::Layout(action) => {
                match action {
                    LayoutAction::ToggleTool(_) | LayoutAction::OpenSearch(_) => {
                        self.run.dispatch(RunAction::Guide(GuideAction::Leave))
                    }
                    LayoutAction::OpenDialog(dialog) if dialog.keeps_course() && is_at_course() => {}
                    LayoutAction::OpenDialog(dialog) => {
                        self.run.dispatch(RunAction::ShowIndex(dialog.index()))
                    }
                    LayoutAction::CloseDialog if is_at_course() => {}
                    LayoutAction::CloseDialog | LayoutAction::ShowRun => {
                        self.run.dispatch(RunAction::ShowIndex(None))
                    }
                    _ => {}
                }
                if action == LayoutAction::OpenDialog(DialogKind::Share) {
                    self.run.dispatch(RunAction::Pause);
                }
                self.layout.dispatch(action);
            }
            Action::Settings(action) => self.settings.dispatch(action),
            Action::Notice(action) => self.notices.dispatch(action),
        }
    }
}

impl PartialEq for Dispatcher {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.focus, &other.focus)
    }
}

/// Returns whether the address bar names a view of the course.
fn is_at_course() -> bool {
    Index::current().is_some_and(Index::is_of_course)
}
