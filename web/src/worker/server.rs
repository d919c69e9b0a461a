//! The worker's side of the channel: reads requests, runs tasks in slices, and answers calls.

use super::client::{message_bytes, post_bytes};
use super::jobs::{self, Cache};
use super::messages::{Job, Reply, Request, Update, pack, unpack};
use crate::protocols;
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use js_sys::Date;
use playground_service::{Status, Task};
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use web_sys::MessagePort;

/// The shortest time between two updates of a running task.
const UPDATE_MS_MIN: f64 = 100.0;
/// A task works at least this many times as long as its last update took, so that large partial reports do not slow it.
const WORK_PER_UPDATE: f64 = 20.0;
const UNREADABLE: &str = "the worker could not read the request";

/// Serves one client.
pub struct Server {
    /// This server, for its timer.
    this: Weak<RefCell<Self>>,
    port: MessagePort,
    /// How long a task works before the thread handles other events, in milliseconds.
    slice_ms: f64,
    /// The task that was started last.
    task: Option<Box<dyn AnyTask>>,
    /// The time that it has worked, and the value of that at which its next update is due, in milliseconds.
    worked_ms: f64,
    update_due_ms: f64,
    /// The timer for its next slice. `None` while it is paused or finished.
    next_slice: Option<Timeout>,
    cache: Cache,
    /// The port's listener. It owns the server, until [`Server::stop`] removes it.
    listener: Option<EventListener>,
}

impl Server {
    /// Sends `Reply::Ready`, and then answers the requests at `port` until an empty message arrives.
    pub fn start(port: MessagePort, slice_ms: f64) {
        let server = Rc::new_cyclic(|this| {
            let (this, port, cache) = (this.clone(), port.clone(), Cache::default());
            let (task, worked_ms, update_due_ms, next_slice, listener) = Default::default();
            RefCell::new(Self {
                this,
                port,
                slice_ms,
                task,
                worked_ms,
                update_due_ms,
                next_slice,
                cache,
                listener,
            })
        });
        let owner = Rc::clone(&server);
        let listener = EventListener::new(&port, "message", move |event| {
            let bytes = message_bytes(event);
            if bytes.is_empty() {
                owner.borrow_mut().stop();
            } else if let Some(request) = unpack(&bytes) {
                owner.borrow_mut().handle(request);
            }
        });
        server.borrow_mut().listener = Some(listener);
        port.start();
        reply(&port, &Reply::Ready);
    }

    /// Starts a task. `extend` gives it more work if it is resumed after it has finished.
    pub(super) fn start_task<T: Task + 'static>(
        &mut self,
        request: &[u8],
        extend: Option<fn(&mut T)>,
    ) -> Result<(), String> {
        let task = T::start(protocols::with_checkers(), unpack(request).ok_or(UNREADABLE)?);
        let task = task.map_err(|error| error.to_string())?;
        self.task = Some(Box::new(Typed { task, status: Status::Running, extend }));
        (self.worked_ms, self.update_due_ms) = (0.0, 0.0);
        self.work();
        Ok(())
    }

    /// Answers a call.
    pub(super) fn call<J: Job>(
        &mut self,
        request: &[u8],
        answer: impl FnOnce(J::Request, Call<'_, J::Progress>) -> Result<J::Report, String>,
    ) -> Result<(), String> {
        let port = &self.port;
        let on_progress = &mut |progress: J::Progress| {
            reply(port, &Reply::Update(Update { progress: Some(pack(&progress)), ..Update::default() }));
        };
        let call = Call { cache: &mut self.cache, slice_ms: self.slice_ms, on_progress };
        let report = Some(pack(&answer(unpack(request).ok_or(UNREADABLE)?, call)?));
        reply(port, &Reply::Update(Update { report, is_final: true, ..Update::default() }));
        Ok(())
    }

    fn handle(&mut self, request: Request) {
        match request {
            Request::Start(name, request) => {
                (self.task, self.next_slice) = (None, None);
                if let Err(reason) = jobs::start(self, &name, &request) {
                    reply(&self.port, &Reply::Refused(reason));
                }
            }
            // Without a timer, the task has finished while this request was on its way.
            Request::Pause => {
                if self.next_slice.take().is_some() {
                    self.send_update();
                }
            }
            Request::Resume => {
                if self.task.as_mut().is_some_and(|task| task.resume()) {
                    self.work();
                }
            }
        }
    }

    /// Advances the task for one slice. Schedules the next slice, so that waiting messages are handled first.
    fn work(&mut self) {
        self.next_slice = None;
        let Some(task) = &mut self.task else { return };
        let start_ms = Date::now();
        let status = task.advance_until(&|| Date::now() - start_ms >= self.slice_ms);
        self.worked_ms += Date::now() - start_ms;
        if status == Status::Finished || self.worked_ms >= self.update_due_ms {
            self.send_update();
        }
        if status == Status::Running {
            let this = self.this.clone();
            self.next_slice = Some(Timeout::new(0, move || {
                if let Some(server) = this.upgrade() {
                    server.borrow_mut().work();
                }
            }));
        }
    }

    fn send_update(&mut self) {
        let Some(task) = &self.task else { return };
        let start_ms = Date::now();
        reply(&self.port, &Reply::Update(Update { worked_ms: self.worked_ms, ..task.update() }));
        self.update_due_ms = self.worked_ms + UPDATE_MS_MIN.max((Date::now() - start_ms) * WORK_PER_UPDATE);
    }

    /// Cancels all work and frees the server. This is how a server in the page's thread ends; a Web Worker is terminated.
    fn stop(&mut self) {
        (self.task, self.next_slice) = (None, None);
        self.port.close();
        // The listener is running now, so it is dropped in a later task.
        let listener = self.listener.take();
        Timeout::new(0, move || drop(listener)).forget();
    }
}

/// What a call may use besides its request.
pub(super) struct Call<'a, Progress> {
    pub(super) cache: &'a mut Cache,
    /// How long the worker may work before it reads its messages again, in milliseconds.
    pub(super) slice_ms: f64,
    /// Sends the progress to the page.
    pub(super) on_progress: &'a mut dyn FnMut(Progress),
}

fn reply(port: &MessagePort, reply: &Reply) {
    post_bytes(port, &pack(reply));
}

/// A task with its types erased, so that the scheduling is compiled once.
trait AnyTask {
    fn advance_until(&mut self, should_stop: &dyn Fn() -> bool) -> Status;

    /// Gives a finished task more work if it can take any. Returns whether there is work to do.
    fn resume(&mut self) -> bool;

    fn update(&self) -> Update;
}

struct Typed<T> {
    task: T,
    status: Status,
    extend: Option<fn(&mut T)>,
}

impl<T: Task> AnyTask for Typed<T> {
    fn advance_until(&mut self, should_stop: &dyn Fn() -> bool) -> Status {
        self.status = self.task.advance_until(|_| should_stop());
        self.status
    }

    fn resume(&mut self) -> bool {
        if let (Status::Finished, Some(extend)) = (self.status, self.extend) {
            extend(&mut self.task);
            self.status = Status::Running;
        }
        self.status == Status::Running
    }

    fn update(&self) -> Update {
        let (progress, report) = (Some(pack(&self.task.progress())), Some(pack(&self.task.report())));
        Update { progress, report, is_final: self.status == Status::Finished, worked_ms: 0.0 }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::worker::jobs::Find;
    use playground_core::recipe::Recipe;
    use playground_core::search::FindQuery;
    use playground_service::find;

    fn finished_search(extend: Option<fn(&mut Find)>) -> Typed<Find> {
        let request = find::Request::new(Recipe::new("raft"), FindQuery::new("there are two leaders"));
        let task = Find::start(protocols::with_checkers(), request).unwrap();
        let mut search = Typed { task, status: Status::Running, extend };
        assert!(!search.update().is_final);
        search.advance_until(&|| false);
        assert!(search.update().is_final);
        search
    }

    #[test]
    fn a_finished_task_is_resumed_only_if_it_can_be_extended() {
        assert!(!finished_search(None).resume());
        let mut search = finished_search(Some(Find::find_another));
        assert!(search.resume() && !search.update().is_final);
        search.advance_until(&|| false);
        assert_eq!(search.update().report::<Find>().unwrap().found.len(), 2);
    }
}
