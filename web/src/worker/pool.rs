//! The workers of one job. The first runs it. If its task can be spread, the others help, and the pool passes the parts and their
//! results between them without decoding any. If a helper fails, the other workers play its parts.

use super::client::{NOT_LOADED, WorkerClient};
use super::messages::{Reply, Request, Update};
use playground_program::interpreter::HostFault;
use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use yew::Callback;

/// Each worker holds its own copy of the simulator, and a round has too few parts for more.
const WORKERS_MAX: usize = 6;
/// A worker has a second request waiting, so that it does not idle while the page renders.
const REQUESTS_PER_WORKER: usize = 2;
/// The most parts in one request.
const PARTS_MAX: usize = 32;
/// The index of the main worker, which runs the job. Any other workers only help with parallel work.
const FIRST: usize = 0;

/// What a pool reports.
#[derive(Debug, Clone, PartialEq)]
pub enum WorkerEvent {
    /// A job has got further, or has finished.
    Update(Update),
    /// The job's request is invalid. Holds the reason, worded to fit inside a sentence.
    Refused(String),
    /// A worker could not be loaded or has stopped. The reason is a clause, such as “the simulator could not be loaded”.
    Failed(String),
}

/// Running workers. Dropping the pool cancels all of their work at once.
pub struct WorkerPool(Rc<RefCell<State>>);

struct State {
    /// The workers, keyed by the order in which they were started. An additional worker that fails is removed and not replaced.
    workers: BTreeMap<usize, Worker>,
    /// The number of workers that have been started.
    started: usize,
    /// The encoded parts that no worker has yet.
    waiting: VecDeque<Vec<u8>>,
    on_event: Callback<WorkerEvent>,
}

struct Worker {
    client: WorkerClient,
    /// The serialised work items of each `Request::Play` that this worker has not yet answered, oldest first.
    requests: VecDeque<Vec<Vec<u8>>>,
}

impl WorkerPool {
    /// Starts the first worker.
    pub fn start(on_event: Callback<WorkerEvent>) -> Self {
        let state = State { workers: BTreeMap::new(), started: 0, waiting: VecDeque::new(), on_event };
        let pool = Self(Rc::new(RefCell::new(state)));
        pool.add_worker();
        pool
    }

    /// Starts additional workers, up to one per CPU core and `workers_max` in total, counting those already started.
    /// Does nothing if the first worker runs on the page's own thread.
    pub fn start_helpers(&self, workers_max: usize) {
        let cores = web_sys::window().map_or(1, |window| window.navigator().hardware_concurrency() as usize);
        if self.0.borrow().workers[&FIRST].client.has_thread() {
            let started = self.0.borrow().started;
            (started..cores.min(WORKERS_MAX).min(workers_max)).for_each(|_| self.add_worker());
        }
    }

    /// Sends a request to the first worker.
    pub fn send(&self, request: &Request) {
        self.0.borrow().workers[&FIRST].client.send(request);
    }

    /// Sends the events to another callback from now on.
    pub fn redirect(&self, on_event: Callback<WorkerEvent>) {
        self.0.borrow_mut().on_event = on_event;
    }

    fn add_worker(&self) {
        let (state, index) = (Rc::downgrade(&self.0), self.0.borrow().started);
        let client = WorkerClient::start(Callback::from(move |reply| {
            if let Some(state) = state.upgrade() {
                Self(state).receive(index, reply);
            }
        }));
        let mut state = self.0.borrow_mut();
        state.workers.insert(index, Worker { client, requests: VecDeque::new() });
        state.started += 1;
    }

    fn receive(&self, index: usize, reply: Result<Reply, String>) {
        if let Ok(Reply::WantsHelpers(_, workers_max)) = reply {
            self.start_helpers(workers_max);
        }
        let mut state = self.0.borrow_mut();
        let event = state.receive(index, reply);
        state.hand_out();
        // The callback may use the pool, so the state must not be borrowed while it runs.
        let on_event = state.on_event.clone();
        drop(state);
        if let Some(event) = event {
            on_event.emit(event);
        }
    }
}

impl State {
    fn receive(&mut self, index: usize, reply: Result<Reply, String>) -> Option<WorkerEvent> {
        match reply {
            Ok(Reply::Ready | Reply::Defined(_) | Reply::WantsPrograms(_)) => {}
            // Only the first busy worker's progress is shown. That of several parts in turn would be unreadable.
            Ok(Reply::Update(_)) if self.workers.range(..index).any(|(_, own)| !own.requests.is_empty()) => {}
            Ok(Reply::Update(update)) => return Some(WorkerEvent::Update(update)),
            Ok(Reply::Refused(reason)) if index == FIRST => return Some(WorkerEvent::Refused(reason)),
            Ok(Reply::WantsHelpers(join, _)) => {
                self.workers.values().skip(1).for_each(|own| own.client.send(&join))
            }
            Ok(Reply::Parts(parts)) => self.waiting.extend(parts),
            Ok(Reply::Played { results, unplayed }) => {
                self.workers.get_mut(&index)?.requests.pop_front();
                self.workers[&FIRST].client.send(&Request::Add(results));
                self.put_back(unplayed);
            }
            Ok(Reply::LacksPrograms) => return self.on_failure(index, HostFault::NoInterpreter.to_string()),
            Ok(Reply::LacksPart) => return self.on_failure(index, NOT_LOADED.into()),
            Ok(Reply::Refused(reason)) | Err(reason) => return self.on_failure(index, reason),
        }
        None
    }

    /// Handles the failure of worker `index`. If it is the main worker, the job fails; otherwise it is removed and its work is requeued.
    fn on_failure(&mut self, index: usize, reason: String) -> Option<WorkerEvent> {
        if index == FIRST {
            return Some(WorkerEvent::Failed(reason));
        }
        let helper = self.workers.remove(&index)?;
        helper.requests.into_iter().rev().for_each(|parts| self.put_back(parts));
        None
    }

    fn put_back(&mut self, parts: Vec<Vec<u8>>) {
        parts.into_iter().rev().for_each(|part| self.waiting.push_front(part));
    }

    /// Gives the waiting parts to the workers that have the fewest requests. The requests get smaller towards the end of a round,
    /// so that the workers finish it together.
    fn hand_out(&mut self) {
        let shares = self.workers.len() * REQUESTS_PER_WORKER;
        // A helper that is still loading would hold up the round.
        let can_help = |own: &Worker| own.client.is_ready() && own.client.has_thread();
        while !self.waiting.is_empty() {
            let mut all = self.workers.values_mut();
            let first = all.next();
            let workers = all.filter(|own| can_help(own)).chain(first);
            let with_room = workers.filter(|own| own.requests.len() < REQUESTS_PER_WORKER);
            let Some(worker) = with_room.min_by_key(|own| own.requests.len()) else { return };
            let count = self.waiting.len().div_ceil(shares).min(PARTS_MAX);
            let parts = Vec::from_iter(self.waiting.drain(..count));
            worker.client.send(&Request::Play(parts.clone()));
            worker.requests.push_back(parts);
        }
    }
}
