//! Connects the state to the host of an embedded page.

use super::{Dispatcher, RunAction, RunState};
use crate::navigation::embed::{self, HostCommand, HostReporter, PageMessage};
use crate::ui::dom;
use gloo_events::EventListener;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{MutationObserver, MutationObserverInit};
use yew::prelude::*;

/// Takes the host's commands, and reports the run's state and the page's height to it. `reporter` is `None` outside a frame.
#[hook]
pub(super) fn use_host(
    reporter: Option<Rc<RefCell<HostReporter>>>,
    origin: Option<String>,
    run: &RunState,
    dispatcher: &Dispatcher,
) {
    let (watched, on_command) = (reporter.clone(), dispatcher.reform(action_of));
    use_effect_with((), move |()| {
        let listeners =
            watched.map(|reporter| (embed::listen(origin, on_command), HeightWatch::new(reporter)));
        embed::post(&PageMessage::Ready);
        move || drop(listeners)
    });
    let (frame, playing) = (run.frame.clone(), run.playing);
    use_effect(move || {
        if let Some(reporter) = reporter {
            reporter.borrow_mut().report_state(&frame, playing);
            reporter.borrow_mut().on_content_changed();
        }
    });
}

fn action_of(command: HostCommand) -> RunAction {
    match command {
        HostCommand::Play => RunAction::Play,
        HostCommand::Pause => RunAction::Pause,
        HostCommand::Step => RunAction::Step,
        HostCommand::Back => RunAction::StepBack,
        HostCommand::Reset => RunAction::Seek(0),
        HostCommand::Seek { step } => RunAction::Seek(step as u64),
        HostCommand::Load { link } => RunAction::OpenFragment(link),
    }
}

/// Reports the height when the frame is resized, and when a component changes by its own state, such as after a worker's reply.
struct HeightWatch {
    observer: Option<MutationObserver>,
    _on_mutation: Closure<dyn Fn()>,
    _on_resize: EventListener,
}

impl HeightWatch {
    fn new(reporter: Rc<RefCell<HostReporter>>) -> Self {
        let resized = reporter.clone();
        let on_resize =
            EventListener::new(&dom::window(), "resize", move |_| resized.borrow_mut().report_height());
        let on_mutation = Closure::<dyn Fn()>::new(move || reporter.borrow_mut().on_content_changed());
        let observer = MutationObserver::new(on_mutation.as_ref().unchecked_ref()).ok();
        if let Some(observer) = &observer {
            let options = MutationObserverInit::new();
            options.set_child_list(true);
            options.set_subtree(true);
            let _ = observer.observe_with_options(&dom::document(), &options);
        }
        Self { observer, _on_mutation: on_mutation, _on_resize: on_resize }
    }
}

impl Drop for HeightWatch {
    fn drop(&mut self) {
        if let Some(observer) = &self.observer {
            observer.disconnect();
        }
    }
}
