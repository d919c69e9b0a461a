//! The workers that sample one curve. The first of them also plans it; the page only passes messages on.

use crate::ui::dom;
use crate::worker::client::{WorkerClient, WorkerEvent};
use crate::worker::jobs::SampleCurve;
use crate::worker::jobs::likelihood::{Explanation, Reply, Request};
use crate::worker::messages;
use playground_core::search::{Batch, Curve, Experiment};
use playground_service::likelihood;
use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use yew::Callback;

/// Each worker holds its own copy of the simulator, and a round has too few batches for more.
const WORKERS_MAX: usize = 6;
/// A worker has a second batch waiting, so that it does not idle while the page renders.
const BATCHES_PER_WORKER: usize = 2;

/// What a pool reports.
pub(super) enum PoolEvent {
    /// Sampling has begun.
    Planned(Experiment),
    /// The curve so far. This comes at most once in an animation frame.
    Refined(Curve),
    /// The finished curve.
    Done(Box<Explanation>),
    /// The run or the options were refused, for this reason.
    Refused(String),
    /// A worker could not be loaded or has stopped, for this reason.
    Failed(String),
}

/// A handle on the workers.
#[derive(Clone)]
pub(super) struct Pool(Rc<RefCell<State>>);

struct State {
    /// The planner comes first.
    workers: Vec<Worker>,
    is_measuring: bool,
    /// The batches that no worker has yet.
    waiting: VecDeque<Batch>,
    /// The curve for the next animation frame.
    unreported: Option<Curve>,
    on_event: Callback<PoolEvent>,
}

struct Worker {
    client: WorkerClient,
    /// Whether it takes batches. One that is still loading would hold up the round.
    is_ready: bool,
    /// The number of batches that it has not answered.
    batches: usize,
}

impl Pool {
    /// Creates a pool without workers.
    pub(super) fn new(on_event: Callback<PoolEvent>) -> Self {
        let state = State {
            workers: Vec::new(),
            is_measuring: false,
            waiting: VecDeque::new(),
            unreported: None,
            on_event,
        };
        Self(Rc::new(RefCell::new(state)))
    }

    /// Starts the workers, unless they are running: one for each core, or a single one where they would share the page's thread.
    pub(super) fn warm_up(&self) {
        let count = (dom::window().navigator().hardware_concurrency() as usize).clamp(1, WORKERS_MAX);
        let workers = &mut self.0.borrow_mut().workers;
        while workers.len() < count && workers.first().is_none_or(|first| first.client.has_thread()) {
            let (state, index) = (Rc::downgrade(&self.0), workers.len());
            let client = WorkerClient::start(Callback::from(move |event| {
                if let Some(state) = state.upgrade() {
                    Self(state).on_worker_event(index, event);
                }
            }));
            workers.push(Worker { client, is_ready: index == 0, batches: 0 });
        }
    }

    /// Starts a measurement. One that is under way is dropped.
    pub(super) fn start(&self, request: likelihood::Request) {
        if self.0.borrow().is_measuring {
            self.shut_down();
        }
        self.warm_up();
        let mut state = self.0.borrow_mut();
        state.is_measuring = true;
        state.workers[0].send(Request::Plan(request));
    }

    /// Ends the workers at once. No more events arrive.
    pub(super) fn shut_down(&self) {
        let mut state = self.0.borrow_mut();
        state.workers.clear();
        state.become_idle();
    }

    fn on_worker_event(&self, index: usize, event: WorkerEvent) {
        let event = match event {
            WorkerEvent::Update(update) => {
                update.report::<SampleCurve>().and_then(|reply| self.on_reply(index, reply))
            }
            WorkerEvent::Refused(reason) => {
                let mut state = self.0.borrow_mut();
                // Only a refused plan leaves no batches under way, whose results would end up in the next curve.
                if state.workers.iter().any(|worker| worker.batches > 0) {
                    state.workers.clear();
                }
                state.become_idle();
                Some(PoolEvent::Refused(reason))
            }
            WorkerEvent::Failed(reason) => {
                let was_measuring = self.0.borrow().is_measuring;
                self.shut_down();
                was_measuring.then_some(PoolEvent::Failed(reason))
            }
        };
        self.0.borrow_mut().hand_out();
        self.report(event);
    }

    fn on_reply(&self, index: usize, reply: Reply) -> Option<PoolEvent> {
        let mut state = self.0.borrow_mut();
        match reply {
            Reply::Planned(experiment, request, batches) => {
                let others = state.workers.iter().skip(1).filter(|worker| worker.client.has_thread());
                others.for_each(|worker| worker.send(Request::Join(request.clone())));
                state.waiting.extend(batches);
                Some(PoolEvent::Planned(experiment))
            }
            Reply::Joined => {
                let worker = &mut state.workers[index];
                worker.is_ready = worker.client.has_thread();
                None
            }
            Reply::Sampled(tallies, rest) => {
                state.workers[index].batches -= 1;
                state.workers[0].send(Request::Add(tallies));
                state.waiting.extend(rest);
                None
            }
            Reply::Refined(curve, batches) => {
                state.waiting.extend(batches);
                if state.unreported.replace(curve).is_none() {
                    self.report_in_next_frame();
                }
                None
            }
            Reply::Done(explanation) => {
                state.become_idle();
                Some(PoolEvent::Done(explanation))
            }
        }
    }

    fn report_in_next_frame(&self) {
        let pool = self.clone();
        let on_frame = Closure::once_into_js(move || {
            let curve = pool.0.borrow_mut().unreported.take();
            pool.report(curve.map(PoolEvent::Refined));
        });
        dom::window().request_animation_frame(on_frame.unchecked_ref()).expect("the callback is a function");
    }

    fn report(&self, event: Option<PoolEvent>) {
        // The callback may use the pool, so the state must not be borrowed while it runs.
        let on_event = self.0.borrow().on_event.clone();
        if let Some(event) = event {
            on_event.emit(event);
        }
    }
}

impl PartialEq for Pool {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl State {
    /// Gives the waiting batches to the workers that have the fewest. Among equals the planner comes last.
    fn hand_out(&mut self) {
        let has_room = |worker: &&mut Worker| worker.is_ready && worker.batches < BATCHES_PER_WORKER;
        while let Some(worker) =
            self.workers.iter_mut().rev().filter(has_room).min_by_key(|worker| worker.batches)
        {
            let Some(batch) = self.waiting.pop_front() else { return };
            worker.batches += 1;
            worker.send(Request::Sample(batch));
        }
    }

    fn become_idle(&mut self) {
        (self.is_measuring, self.unreported) = (false, None);
        self.waiting.clear();
    }
}

impl Worker {
    fn send(&self, request: Request) {
        self.client.send(&messages::Request::start::<SampleCurve>(&request));
    }
}
