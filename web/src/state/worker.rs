//! A hook that gives a component its own worker.

use crate::ui::hooks::use_latest;
use crate::worker::client::{WorkerClient, WorkerEvent};
use crate::worker::messages::Request;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// A component's worker. It starts with the first request, and ends when the component is unmounted.
#[derive(Clone)]
pub struct WorkerHandle {
    client: Rc<RefCell<Option<WorkerClient>>>,
    on_event: Rc<RefCell<Callback<WorkerEvent>>>,
}

impl WorkerHandle {
    /// Sends a request. After a failure or [`WorkerHandle::cancel`], this starts a new worker.
    pub fn send(&self, request: &Request) {
        let client = self.client.take().unwrap_or_else(|| self.start());
        client.send(request);
        self.client.replace(Some(client));
    }

    /// Ends the worker at once. No more events arrive for earlier requests.
    pub fn cancel(&self) {
        self.client.take();
    }

    fn start(&self) -> WorkerClient {
        let (client, on_event) = (Rc::downgrade(&self.client), self.on_event.clone());
        WorkerClient::start(Callback::from(move |event| {
            if let (WorkerEvent::Failed(_), Some(client)) = (&event, client.upgrade()) {
                client.take();
            }
            let on_event = on_event.borrow().clone();
            on_event.emit(event);
        }))
    }
}

impl PartialEq for WorkerHandle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.client, &other.client)
    }
}

/// Returns the component's worker. Its events go to the `on_event` of the latest render.
#[hook]
pub fn use_worker(on_event: Callback<WorkerEvent>) -> WorkerHandle {
    let handle = WorkerHandle { client: use_mut_ref(|| None), on_event: use_latest(on_event) };
    use_effect_with(handle.clone(), |handle| {
        let handle = handle.clone();
        move || handle.cancel()
    });
    handle
}
