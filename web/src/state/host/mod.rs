//! Connects the state to the host of an embedded page.

mod keys;
mod lines;
mod queue;

use super::{Dispatcher, RunState, TaskHandle, use_task};
use crate::navigation::embed::{self, HostMessage, HostReporter, PageMessage};
use crate::ui::dom;
use crate::worker::jobs::PlayText;
use gloo_events::EventListener;
use keys::HostKeys;
use queue::CommandQueue;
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
    // The queue moves on only after a render, when it can see what its last action did.
    let render = use_force_update();
    let queue = use_mut_ref(CommandQueue::default);
    let task = use_task::<PlayText>();
    use_effect_with(task.clone(), TaskHandle::end_idle_worker);
    let play = Callback::from({
        let queue = queue.clone();
        move |text| {
            let queue = queue.clone();
            task.start_then(text, move |played| {
                queue.borrow_mut().on_played(played.map_err(Into::into).and_then(|own| (*own).clone()))
            });
        }
    });
    use_effect_with((), {
        let (reporter, queue, render, dispatcher) =
            (reporter.clone(), queue.clone(), render.clone(), dispatcher.clone());
        move |()| {
            let wake = Callback::from(move |()| render.force_update());
            let listeners = reporter
                .map(|reporter| (listen(origin, queue, wake, dispatcher), HeightWatch::new(reporter)));
            embed::post(&PageMessage::Ready);
            move || drop(listeners)
        }
    });
    let (run, dispatcher, rendered_actions) =
        (run.clone(), dispatcher.clone(), queue.borrow().sent_actions());
    use_effect(move || {
        let Some(reporter) = reporter else { return };
        reporter.borrow_mut().report_state(&run.frame, run.playing);
        reporter.borrow_mut().on_content_changed();
        if queue.borrow().sent_actions() != rendered_actions {
            return;
        }
        let actions = queue.borrow_mut().advance(&run, &play);
        if !actions.is_empty() {
            actions.into_iter().for_each(|action| dispatcher.send_background(action));
            render.force_update();
        }
    });
}

/// Puts the host's commands, and those of a presenter's clicker, into the queue. Calls `wake` after each.
fn listen(
    origin: Option<String>,
    queue: Rc<RefCell<CommandQueue>>,
    wake: Callback<()>,
    dispatcher: Dispatcher,
) -> Option<EventListener> {
    let enqueue = Callback::from(move |(command, sender)| {
        queue.borrow_mut().push(command, sender);
        wake.emit(());
    });
    let keys = HostKeys::new(dispatcher, enqueue.clone());
    let on_message = move |message| match message {
        HostMessage::Command(Ok(command), id) => enqueue.emit((command, queue::Sender::Host(id))),
        HostMessage::Command(Err(expected), id) => {
            embed::post(&PageMessage::error(String::from(expected)));
            queue::Sender::Host(id).answer(false);
        }
        HostMessage::SlideStart => keys.on_slide_start(),
        HostMessage::SlideStop => keys.on_slide_stop(),
    };
    embed::listen(origin, on_message.into())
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
