//! The worker's side of the channel: reads requests, runs tasks in slices, and answers calls.

use super::any_task::AnyTask;
use super::client::{message_bytes, post_bytes};
use super::jobs::{self, Cache, Started};
use super::messages::{Reply, Request, Update, pack, unpack};
use super::start::START_SERVER;
use crate::parts;
use crate::protocols::{self, PROGRAMS};
use futures::future::join_all;
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use js_sys::Date;
use playground_program::catalogue::Missing;
use playground_service::Status;
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::{Rc, Weak};
use wasm_bindgen_futures::spawn_local;
use web_sys::MessagePort;

/// The shortest time between two updates of a running task.
const UPDATE_MS_MIN: f64 = 100.0;
/// Minimum interval between progress updates for one work item, in milliseconds. Rendering the updates takes CPU time from the workers.
const PART_PROGRESS_MS_MIN: f64 = 500.0;
/// A task works at least this many times as long as its last update took, so that large partial reports do not slow it.
const WORK_PER_UPDATE: f64 = 20.0;

/// Lets [`serve`](super::start::serve) work. This is the function of the part.
pub fn register() {
    START_SERVER.with(|start| _ = start.set(Server::start));
}

/// Serves one client.
struct Server {
    /// This server, for its timer.
    this: Weak<RefCell<Self>>,
    port: MessagePort,
    /// The requests that have not been handled, oldest first. They wait here while a part loads.
    inbox: VecDeque<Request>,
    /// Whether [`read_inbox`] is running.
    is_reading: bool,
    /// How long a task works before the thread handles other events, in milliseconds.
    slice_ms: f64,
    /// The request that has started the last job, with which that job can start again.
    job: Option<Request>,
    /// The task that was started last, or the helper of another worker's.
    task: Option<Box<dyn AnyTask>>,
    schedule: Schedule,
    cache: Cache,
    /// The serialised work items of each unanswered [`Request::Play`], oldest first. The request at the front is in progress.
    plays: VecDeque<Vec<Vec<u8>>>,
    /// The slugs of the protocols that jobs have asked for.
    wanted: Vec<&'static str>,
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
    fn start(port: MessagePort, slice_ms: f64) {
        let server = Rc::new_cyclic(|this| {
            RefCell::new(Self {
                this: this.clone(),
                port: port.clone(),
                inbox: VecDeque::new(),
                is_reading: false,
                slice_ms,
                job: None,
                task: None,
                schedule: Schedule::default(),
                cache: Cache::default(),
                plays: VecDeque::new(),
                wanted: Vec::new(),
                listener: None,
            })
        });
        let owner = Rc::clone(&server);
        let listener = EventListener::new(&port, "message", move |event| {
            let (bytes, mut server) = (message_bytes(event), owner.borrow_mut());
            if bytes.is_empty() {
                server.stop();
            } else {
                server.inbox.extend(unpack(&bytes));
                server.start_reading();
            }
        });
        server.borrow_mut().listener = Some(listener);
        port.start();
        reply(&port, &Reply::Ready);
    }

    fn start_reading(&mut self) {
        if !std::mem::replace(&mut self.is_reading, true) {
            let this = self.this.clone();
            spawn_local(async move { _ = read_inbox(this).await });
        }
    }

    fn handle(&mut self, request: Request) {
        match request {
            Request::Start(ref name, ref input)
            | Request::Restart(ref name, ref input)
            | Request::Join(ref name, ref input) => {
                self.job = Some(request.clone());
                self.start_job(name, input);
            }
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
            Request::Define(sources) => {
                sources.iter().for_each(|(slug, text)| PROGRAMS.add_source(slug, text));
                reply(&self.port, &Reply::Defined(PROGRAMS.has_interpreter()));
            }
            Request::Play(parts) => {
                self.plays.push_back(parts);
                if let Some(server) = self.this.upgrade().filter(|_| self.plays.len() == 1) {
                    spawn_local(async move { while play(&server).await.is_some() {} });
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

    fn start_job(&mut self, name: &str, input: &[u8]) {
        let (answer, missing) = PROGRAMS.noting_missing(|| self.replace_task(name, input));
        if self.restart_if(missing) {
            return;
        }
        if let Some(answer) = answer {
            return reply(&self.port, &answer);
        }
        if matches!(self.job, Some(Request::Join(..))) {
            return;
        }
        if let Some((input, workers_max)) = self.task.as_ref().and_then(|task| task.helper_request()) {
            reply(&self.port, &Reply::WantsHelpers(Request::Join(name.into(), input), workers_max));
        }
        self.work();
    }

    /// If the job has missed something that can be downloaded, drops its task and starts the job again. Returns whether it did.
    fn restart_if(&mut self, mut missing: Missing) -> bool {
        // A protocol that the build does not include has no part to load.
        missing.protocols.retain(|slug| !parts::is_loaded(slug));
        let Some(job) = self.job.take_if(|_| missing != Missing::default()) else { return false };
        self.task = None;
        self.wanted.extend(missing.protocols);
        match job {
            job if !missing.has_programs => {
                self.inbox.push_front(job);
                self.start_reading();
            }
            Request::Start(name, input) => {
                reply(&self.port, &Reply::WantsPrograms(Request::Restart(name, input)))
            }
            _ => reply(&self.port, &Reply::LacksPrograms),
        }
        true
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

    /// Advances the task for one slice, and schedules the next slice, so that waiting messages are handled first.
    fn work(&mut self) {
        self.schedule.next_slice = None;
        let (status, missing) = PROGRAMS.noting_missing(|| self.advance());
        let Some(status) = status.filter(|_| !self.restart_if(missing)) else { return };
        if status == Status::Running && self.schedule.parts == 0 {
            let this = self.this.clone();
            self.schedule.next_slice = Some(Timeout::new(0, move || {
                if let Some(server) = this.upgrade() {
                    server.borrow_mut().work();
                }
            }));
        }
        if status == Status::Finished || Date::now() >= self.schedule.update_due_ms {
            self.send_update();
        }
    }

    /// Advances the task until the slice ends or the task waits for parts. Returns `None` if there is no task, or it is paused.
    fn advance(&mut self) -> Option<Status> {
        let schedule = &mut self.schedule;
        let task = self.task.as_mut().filter(|_| !schedule.is_paused)?;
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
        Some(status)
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
        self.inbox.clear();
        self.port.close();
        // The listener is running now, so it is dropped in a later task.
        let listener = self.listener.take();
        Timeout::new(0, move || drop(listener)).forget();
    }
}

/// Handles the waiting requests in order, each after its parts have loaded. Returns `None` if the server has stopped meanwhile.
async fn read_inbox(this: Weak<RefCell<Server>>) -> Option<()> {
    loop {
        let next = this.upgrade()?.borrow_mut().inbox.pop_front();
        let Some(request) = next else { break };
        let wanted = this.upgrade()?.borrow().wanted.clone();
        let has_loaded = load_for(&request, &wanted).await;
        let server = this.upgrade()?;
        if has_loaded {
            server.borrow_mut().handle(request);
        } else {
            reply(&server.borrow().port, &Reply::LacksPart);
        }
    }
    this.upgrade()?.borrow_mut().is_reading = false;
    Some(())
}

/// Loads what a request needs, apart from the protocols that its job has yet to ask for. Returns `false` if a download has failed.
async fn load_for(request: &Request, protocols: &[&str]) -> bool {
    match request {
        Request::Start(name, _) | Request::Restart(name, _) | Request::Join(name, _) => {
            let part = jobs::part_of(name).unwrap_or_default();
            let searched = protocols.iter().filter(|_| part == jobs::SEARCH_PART);
            let checkers = Vec::from_iter(searched.map(|slug| parts::checker_of(slug)));
            // A checker's entry replaces that of its protocol, so the checker must be registered later.
            load_all([part].iter().chain(protocols).copied()).await
                && load_all(checkers.iter().map(String::as_str)).await
        }
        // Without the interpreter, only the jobs that need a program fail.
        Request::Define(_) => {
            protocols::start_interpreter(&parts::checker_of(parts::PROGRAMS)).await;
            true
        }
        _ => true,
    }
}

async fn load_all(names: impl Iterator<Item = &str>) -> bool {
    join_all(names.map(parts::load)).await.into_iter().all(|has_loaded| has_loaded)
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
