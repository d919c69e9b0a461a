//! The component that owns the state, and the hooks that read it.

use super::focus::FocusTracker;
use super::host::use_host;
use super::layout::NARROW;
use super::run::{Controller, Outputs};
use super::{
    DialogKind, Dispatcher, Drafts, Layout, LayoutAction, NoticeAction, Notices, RunAction, RunState,
    Settings,
};
use crate::navigation::Opening;
use crate::navigation::embed::HostReporter;
use crate::navigation::query::Query;
use crate::playback::lesson::store;
use crate::ui::hooks::use_media_listener;
use crate::ui::{dom, focus};
use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use std::cell::{Cell, OnceCell, RefCell};
use std::rc::Rc;
use yew::html::ChildrenProps;
use yew::prelude::*;

/// How long a hint stays if the user does nothing.
const HINT_MS: u32 = 8_000;

const FRONT_TITLE: &str = "A simulator of distributed systems";
const DRAFT_NOT_STORED: &str = "The browser cannot store what you have entered: a reload will lose it.";

/// What is read from the address bar once, before the page writes to it.
struct Startup {
    query: Rc<Query>,
    slug: &'static str,
    host_reporter: Option<Rc<RefCell<HostReporter>>>,
    /// Taken by the run's reducer.
    opening: Cell<Option<Opening>>,
    /// The dispatcher of the `RunState` reducer, set once the reducer exists. Timers that the reducer starts use it to send actions back.
    run_dispatcher: OnceCell<UseReducerDispatcher<RunState>>,
}

/// Opens the run of the address, and provides the state to its children.
#[component]
pub fn StateProvider(props: &ChildrenProps) -> Html {
    let startup = use_ref(Startup::read);
    let query = startup.query.clone();
    let settings = use_reducer(|| Settings::load(&query));
    let layout = use_reducer(|| Layout::load(&query, startup.slug));
    let notices = use_reducer(Notices::default);
    let run = use_reducer(|| start_run(&startup, layout.dispatcher().into(), notices.dispatcher().into()));
    startup.run_dispatcher.get_or_init(|| run.dispatcher());
    let dispatcher = Dispatcher {
        run: run.dispatcher(),
        layout: layout.dispatcher(),
        settings: settings.dispatcher(),
        notices: notices.dispatcher(),
        focus: use_mut_ref(FocusTracker::default),
    };
    let drafts = use_memo(dispatcher.clone(), |dispatcher| {
        let notices = dispatcher.notices.clone();
        Drafts::new(Callback::from(move |()| notices.dispatch(NoticeAction::hint(DRAFT_NOT_STORED))))
    });
    let (settings, layout) = (*settings, Rc::new((*layout).clone()));
    let (notices, run) = (Rc::new((*notices).clone()), Rc::new((*run).clone()));

    use_browser_events(&dispatcher);
    use_hint_timer(notices.shown_count, &dispatcher);
    use_stored(settings, Settings::store_changes);
    use_stored((*layout).clone(), Layout::store_changes);
    use_effect_with(settings.theme, |theme| theme.apply());
    let lesson = run.shown_lesson().map(|state| &state.lesson).or(run.shown_lab().map(|state| &state.lesson));
    let title = match layout.dialog {
        Some(DialogKind::Recording) => "Recording".into(),
        _ if run.is_front() => FRONT_TITLE.into(),
        _ => lesson.map_or_else(|| run.title(), |lesson| lesson.title.clone()),
    };
    let title = layout.course.map_or(title, |view| view.title().to_owned());
    let title = run.presentation.as_ref().map_or(title, |view| view.deck.title.clone());
    use_effect_with(title, |title| dom::document().set_title(&format!("{title} – Quorum Playground")));
    use_effect_with((), |()| show_page());
    use_host(startup.host_reporter.clone(), query.host.clone(), &run, &dispatcher);
    {
        let (tracker, layout) = (dispatcher.focus.clone(), layout.clone());
        use_effect(move || {
            let target = tracker.borrow_mut().after_render(&layout);
            // The focus event can send an action, which borrows the tracker again.
            if let Some(target) = target {
                focus::focus(&target);
            }
        });
    }

    html! {
        <ContextProvider<Dispatcher> context={dispatcher}>
        <ContextProvider<Rc<Query>> context={query}>
        <ContextProvider<Drafts> context={(*drafts).clone()}>
        <ContextProvider<Settings> context={settings}>
        <ContextProvider<Rc<Layout>> context={layout}>
        <ContextProvider<Rc<Notices>> context={notices}>
        <ContextProvider<Rc<RunState>> context={run}>
            { props.children.clone() }
        </ContextProvider<Rc<RunState>>>
        </ContextProvider<Rc<Notices>>>
        </ContextProvider<Rc<Layout>>>
        </ContextProvider<Settings>>
        </ContextProvider<Drafts>>
        </ContextProvider<Rc<Query>>>
        </ContextProvider<Dispatcher>>
    }
}

/// Opens a file in the viewer of recordings, which provides this as a context.
#[derive(Clone, PartialEq)]
pub struct RecordingOpener(pub Callback<web_sys::File>);

/// Returns the open run. The component renders again at each step.
#[hook]
pub fn use_run() -> Rc<RunState> {
    use_provided()
}

/// Returns the selection and the open panels.
#[hook]
pub fn use_layout() -> Rc<Layout> {
    use_provided()
}

/// Returns the user's preferences.
#[hook]
pub fn use_settings() -> Settings {
    use_provided()
}

/// Returns the notices.
#[hook]
pub fn use_notices() -> Rc<Notices> {
    use_provided()
}

/// Returns the query parameters with which the page was opened.
#[hook]
pub fn use_query() -> Rc<Query> {
    use_provided()
}

/// Returns the store of drafts.
#[hook]
pub fn use_drafts() -> Drafts {
    use_provided()
}

/// Returns the dispatcher.
#[hook]
pub fn use_dispatcher() -> Dispatcher {
    use_provided()
}

#[hook]
fn use_provided<T: Clone + PartialEq + 'static>() -> T {
    use_context::<T>().expect("the component is inside a StateProvider")
}

impl Startup {
    fn read() -> Self {
        let host_reporter = HostReporter::new().map(|reporter| Rc::new(RefCell::new(reporter)));
        let opening = Opening::from_address_bar();
        Self {
            query: Rc::new(opening.query.clone()),
            slug: opening.run.entry.meta.slug,
            host_reporter,
            opening: Cell::new(Some(opening)),
            run_dispatcher: OnceCell::new(),
        }
    }
}

fn start_run(
    startup: &Rc<Startup>,
    layout: Callback<LayoutAction>,
    notices: Callback<NoticeAction>,
) -> RunState {
    // A strong reference would be a cycle, and the player would outlive the page.
    let weak = Rc::downgrade(startup);
    let run = Callback::from(move |action| {
        if let Some(dispatcher) = weak.upgrade().and_then(|startup| startup.run_dispatcher.get().cloned()) {
            dispatcher.dispatch(action);
        }
    });
    let opening = startup.opening.take().expect("a reducer is initialised once");
    RunState::new(Controller::new(opening, Outputs { run, layout, notices }))
}

/// Turns changes of the address, the page's visibility and the media queries into actions.
#[hook]
fn use_browser_events(dispatcher: &Dispatcher) {
    let (run, layout) = (Callback::from(dispatcher.run.clone()), Callback::from(dispatcher.layout.clone()));
    use_media_listener(dom::REDUCED_MOTION, run.reform(RunAction::SetReducedMotion));
    use_media_listener(NARROW, layout.reform(LayoutAction::SetNarrow));
    // An effect would be too late. After a slow first render, Yew lets the user click a link before it runs the effects.
    use_memo(dispatcher.clone(), move |dispatcher| {
        let (dispatcher, on_page_hide, on_focus) = (dispatcher.clone(), run.clone(), run.clone());
        [
            // Browsers fire this for a typed fragment too.
            EventListener::new(&dom::window(), "popstate", move |_| {
                dispatcher.send(RunAction::AddressChanged)
            }),
            EventListener::new(&dom::window(), "pagehide", move |_| on_page_hide.emit(RunAction::PageHidden)),
            EventListener::new_with_options(
                &dom::window(),
                "beforeunload",
                EventListenerOptions::enable_prevent_default(),
                |event| {
                    if store::is_full() {
                        event.prevent_default();
                    }
                },
            ),
            EventListener::new(&dom::window(), "focus", move |_| on_focus.emit(RunAction::RefreshProgress)),
            EventListener::new(&dom::document(), "visibilitychange", move |_| {
                run.emit(if dom::document().hidden() {
                    RunAction::PageHidden
                } else {
                    RunAction::RefreshProgress
                });
            }),
        ]
    });
}

/// Expires the hints some seconds after the last notice was shown.
#[hook]
fn use_hint_timer(shown_count: u32, dispatcher: &Dispatcher) {
    let notices = dispatcher.notices.clone();
    use_effect_with(shown_count, move |&shown_count| {
        let expire =
            move || notices.dispatch(NoticeAction::Expire { now_ms: dom::wall_ms(), accepted_offer: None });
        let timer = (shown_count > 0).then(|| Timeout::new(HINT_MS, expire));
        move || drop(timer)
    });
}

/// Calls `store` with the new and the previous value after the first render and after each change.
#[hook]
fn use_stored<T: Clone + PartialEq + 'static>(value: T, store: fn(&T, &T)) {
    let previous = use_mut_ref(|| value.clone());
    use_effect_with(value, move |value| store(value, &previous.replace(value.clone())));
}

/// Tells the style sheets and the loader script that the app has replaced the static first picture.
fn show_page() {
    if let Some(body) = dom::document().body() {
        let _ = body.set_attribute("data-state", "ready");
    }
}
