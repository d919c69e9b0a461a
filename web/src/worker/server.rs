//! The worker's side of the channel: reads requests, runs tasks in slices, and answers calls.

use super::any_task::AnyTask;
use super::client::{message_bytes, post_bytes};
use super::jobs::{self, Cache, Started};
use super::messages::{Reply, Request, Update, pack, unpack};
use crate::protocols::{self, PROGRAMS};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use js_sys::Date;
use playground_service::Status;
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::{Rc, Weak};
use web_sys::MessagePort;

/// The shortest time between two updates of a running task.
const UPDATE_MS_MIN: f64 = 100.0;
/// Minimum interval between progress updates for one work item, in milliseconds. Rendering the updates takes CPU time from the workers.
const PART_PROGRESS_MS_MIN: f64 = 500.0;
/// A task works at least this many times as long as its last update took, so that large partial reports do not slow it.
const WORK_PER_UPDATE: f64 = 20.0;

/// Serves one client.
pub struct Server {
    /// This server, for its timer.
    this: Weak<RefCell<Self>>,
    port: MessagePort,
    /// How long a task works before the thread handles other events, in milliseconds.
    slice_ms: f64,
    /// The task that was started last, or the helper of another worker's.
    task: Option<Box<dyn AnyTask>>,
    schedule: Schedule,
    cache: Cache,
    /// The serialised work items of each unanswered [`Request::Play`], oldest first. The request at the front is in progress.
    plays: VecDeque<Vec<Vec<u8>>>,
    /// The port's listener. It owns the server, until [`Server::stop`] removes it.
    listener: Option<EventListener>,
}

/// When a task works and reports.
#[derive(Default)]
struct Schedule {
    /// The time that it has worked, in milliseconds.
    worked_ms: f64,
    /// The time of day at which its next update is due, in milliseconds.
    update_due_ms: f64,
    /// The timer for its next slice. `None` while it is paused, waits for parts, or has finished.
    next_slice: Option<Timeout>,
    is_paused: bool,
    /// The number of its parts whose results have not been added.
    parts: usize,
}

impl Server {
    /// Sends `Reply::Ready`, and then answers the requests at `port` until an empty message arrives.
    pub fn start(port: MessagePort, slice_ms: f64) {
        let server = Rc::new_cyclic(|this| {
            let (this, port, cache) = (this.clone(), port.clone(), Cache::default());
            let schedule = Schedule::default();
            RefCell::new(Self {
                this,
                port,
                slice_ms,
                task: None,
                schedule,
                cache,
                plays: VecDeque::new(),
                listener: None,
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

    fn handle(&mut self, request: Request) {
        match request {
            Request::Start(name, request) => self.start_job(name, request, true),
            Request::Restart(name, request) => self.start_job(name, request, false),
            Request::Pause => {
                self.schedule.is_paused = true;
                // Without a timer, the task may have finished while this request was on its way.
                if self.schedule.next_slice.take().is_some() {
                    self.send_update();
                }
            }
            Request::Resume => {
                self.schedule.is_paused = false;
                if self.task.as_mut().is_some_and(|task| task.resume()) {
                    self.work();
                }
            }
            Request::Join(name, request) => {
                self.replace_task(&name, &request).iter().for_each(|own| reply(&self.port, own))
            }
            Request::Define(sources) => {
                sources.iter().for_each(|(slug, text)| PROGRAMS.add_source(slug, text));
                let port = self.port.clone();
                wasm_bindgen_futures::spawn_local(async move {
                    if let Some(interpreter) = protocols::load_interpreter().await {
                        PROGRAMS.set_interpreter(interpreter);
                    }
                    reply(&port, &Reply::Defined(PROGRAMS.has_interpreter()));
                });
            }
            Request::Play(parts) => {
                self.plays.push_back(parts);
                if let Some(server) = self.this.upgrade().filter(|_| self.plays.len() == 1) {
                    wasm_bindgen_futures::spawn_local(async move { while play(&server).await.is_some() {} });
                }
            }
            Request::Add(results) => {
                let Some(task) = &mut self.task else { return };
                results.iter().for_each(|result| task.add(result));
                self.schedule.parts -= results.len();
                self.work();
            }
        }
    }

    /// Starts a job. Only reading a lesson or a run text shows whether it needs the built-in programs.
    fn start_job(&mut self, name: String, request: Vec<u8>, may_ask_for_programs: bool) {
        let Some(outcome) = PROGRAMS.if_downloaded(|| self.replace_task(&name, &request)) else {
            self.task = None;
            let answer = if may_ask_for_programs {
                Reply::WantsPrograms(Request::Restart(name, request))
            } else {
                Reply::LacksPrograms
            };
            return reply(&self.port, &answer);
        };
        if let Some(outcome) = outcome {
            return reply(&self.port, &outcome);
        }
        if let Some((request, workers_max)) = self.task.as_ref().and_then(|task| task.helper_request()) {
            reply(&self.port, &Reply::WantsHelpers(Request::Join(name, request), workers_max));
        }
        self.work();
    }

    /// Drops the task, and starts another. Returns a refusal, or the answer to a call.
    fn replace_task(&mut self, name: &str, request: &[u8]) -> Option<Reply> {
        (self.task, self.schedule) = (None, Schedule::default());
        match jobs::start(name, request, &mut self.cache, &|progress| send_progress(&self.port, progress)) {
            Ok(Started::Task(task)) => {
                self.task = Some(task);
                None
            }
            Ok(Started::Answered(report)) => {
                Some(Reply::Update(Update { report: Some(report), is_final: true, ..Update::default() }))
            }
            Err(reason) => Some(Reply::Refused(reason)),
        }
    }

    /// Advances the task for one slice, or until it waits for parts. Schedules the next slice, so that waiting messages are
    /// handled first.
    fn work(&mut self) {
        let schedule = &mut self.schedule;
        schedule.next_slice = None;
        let Some(task) = self.task.as_mut().filter(|_| !schedule.is_paused) else { return };
        let (start_ms, mut status) = (Date::now(), Status::Running);
        while status == Status::Running && schedule.parts == 0 && Date::now() - start_ms < self.slice_ms {
            let parts = task.next_parts();
            schedule.parts = parts.len();
            if parts.is_empty() {
                status = task.advance();
            } else {
                if task.is_finishing() {
                    // The page then has the finding even if these parts never end.
                    reply(
                        &self.port,
                        &Reply::Update(Update { worked_ms: schedule.worked_ms, ..task.update() }),
                    );
                }
                reply(&self.port, &Reply::Parts(parts));
            }
        }
        schedule.worked_ms += Date::now() - start_ms;
        if status == Status::Running && schedule.parts == 0 {
            let this = self.this.clone();
            schedule.next_slice = Some(Timeout::new(0, move || {
                if let Some(server) = this.upgrade() {
                    server.borrow_mut().work();
                }
            }));
        }
        if status == Status::Finished || Date::now() >= schedule.update_due_ms {
            self.send_update();
        }
    }

    fn send_update(&mut self) {
        let Some(task) = &self.task else { return };
        let start_ms = Date::now();
        reply(&self.port, &Reply::Update(Update { worked_ms: self.schedule.worked_ms, ..task.update() }));
        let end_ms = Date::now();
        self.schedule.update_due_ms = end_ms + UPDATE_MS_MIN.max((end_ms - start_ms) * WORK_PER_UPDATE);
    }

    /// Cancels all work and frees the server. This is how a server in the page's thread ends; a Web Worker is terminated.
    fn stop(&mut self) {
        (self.task, self.schedule) = (None, Schedule::default());
        self.port.close();
        // The listener is running now, so it is dropped in a later task.
        let listener = self.listener.take();
        Timeout::new(0, move || drop(listener)).forget();
    }
}

/// Runs the work items of the oldest `Request::Play` until the time slice ends, but at least one, and replies with the results
/// and the remaining items. Returns `None` if there is no request or no task.
async fn play(server: &RefCell<Server>) -> Option<()> {
    let mut parts = std::mem::take(server.borrow_mut().plays.front_mut()?);
    let port = server.borrow().port.clone();
    let deadline_ms = Date::now() + server.borrow().slice_ms;
    let mut results = Vec::new();
    while results.len() < parts.len() && (results.is_empty() || Date::now() < deadline_ms) {
        let port = port.clone();
        let sent_ms = Cell::new(Date::now());
        let on_progress = Box::new(move |progress| {
            if Date::now() >= sent_ms.get() + PART_PROGRESS_MS_MIN {
                sent_ms.set(Date::now());
                send_progress(&port, progress);
            }
        });
        let result = server.borrow_mut().task.as_mut()?.play(&parts[results.len()], on_progress);
        results.push(result.await);
    }
    let unplayed = parts.split_off(results.len());
    reply(&port, &Reply::Played { results, unplayed });
    server.borrow_mut().plays.pop_front().map(drop)
}

fn send_progress(port: &MessagePort, progress: Vec<u8>) {
    reply(port, &Reply::Update(Update { progress: Some(progress), ..Update::default() }));
}

fn reply(port: &MessagePort, reply: &Reply) {
    post_bytes(port, &pack(reply));
}
