//! Keeps the measures of the run up to date, through a worker.

use crate::state::{RunState, WorkerHandle, use_worker};
use crate::ui::{dom, focus};
use crate::worker::client::WorkerEvent;
use crate::worker::messages::{Gauge, Reply, Request, RunMeasures};
use std::rc::Rc;
use yew::prelude::*;

/// The shortest time between two measurements of a playing run.
const INTERVAL_MIN_MS: f64 = 500.0;

/// The worker's latest results.
#[derive(Clone, Default)]
pub(super) struct Measurements {
    /// The measures and message counts; `None` until the first reply.
    pub(super) measured: Option<RunMeasures>,
    /// The gauges over simulated time.
    pub(super) gauges: Vec<Gauge>,
    /// Why the last measurement failed, if it did.
    pub(super) error: Option<String>,
    /// Whether the worker itself failed. Nothing is then measured until the user retries or opens another run.
    pub(super) has_worker_failed: bool,
}

/// A change of the [`Measurements`].
pub(super) enum MeasurementsAction {
    /// Discards the results.
    Clear,
    /// Records a reply or a failure of the worker.
    Worker(WorkerEvent),
}

impl Reducible for Measurements {
    type Action = MeasurementsAction;

    fn reduce(self: Rc<Self>, action: MeasurementsAction) -> Rc<Self> {
        let MeasurementsAction::Worker(event) = action else { return Rc::default() };
        let mut next = Rc::unwrap_or_clone(self);
        match event {
            WorkerEvent::Reply(Reply::RunMeasures(measured)) => {
                (next.measured, next.error) = (Some(measured), None)
            }
            WorkerEvent::Reply(Reply::Gauges(gauges)) => next.gauges = gauges,
            WorkerEvent::Reply(Reply::Refused(reason)) => next.error = Some(reason),
            WorkerEvent::Reply(_) => {}
            WorkerEvent::Failed(reason) => (next.error, next.has_worker_failed) = (Some(reason), true),
        }
        Rc::new(next)
    }
}

/// Returns the measures of the run up to its current step, and a callback that retries after the worker has failed.
#[hook]
pub(super) fn use_measurements(run: &Rc<RunState>) -> (UseReducerHandle<Measurements>, Callback<MouseEvent>) {
    let measurements = use_reducer(Measurements::default);
    let last_request = use_mut_ref(LastRequest::default);
    let worker = use_worker({
        let (measurements, last_request) = (measurements.dispatcher(), last_request.clone());
        Callback::from(move |event| {
            last_request.borrow_mut().count_reply();
            measurements.dispatch(MeasurementsAction::Worker(event));
        })
    });
    let restart = {
        let (measurements, last_request, worker) =
            (measurements.dispatcher(), last_request.clone(), worker.clone());
        Callback::from(move |()| {
            worker.cancel();
            last_request.take();
            measurements.dispatch(MeasurementsAction::Clear);
        })
    };
    let on_retry = restart.reform(|_| focus::release_after_click());
    use_effect_with(run.id, move |_| restart.emit(()));
    // Every step and every reply causes a render, so a measurement that was put off is made after a later one.
    let (run, has_worker_failed) = (run.clone(), measurements.has_worker_failed);
    use_effect(move || {
        if !has_worker_failed {
            last_request.borrow_mut().renew_if_due(&run, &worker);
        }
    });
    (measurements, on_retry)
}

/// The last measurement that was requested.
#[derive(Default)]
struct LastRequest {
    /// The link of the run up to the measured step.
    link: String,
    /// The wall time before which a playing run is not measured again.
    next_due_ms: f64,
    /// How many replies have not arrived yet.
    outstanding_replies: usize,
}

impl LastRequest {
    fn count_reply(&mut self) {
        self.outstanding_replies = self.outstanding_replies.saturating_sub(1);
    }

    /// Requests a measurement if the run has moved, unless one is under way or it is too soon.
    fn renew_if_due(&mut self, run: &RunState, worker: &WorkerHandle) {
        let now_ms = dom::wall_ms();
        if self.outstanding_replies > 0 || (run.playing && now_ms < self.next_due_ms) {
            return;
        }
        let link = run.session.borrow().recipe_here().to_link();
        if link == self.link {
            return;
        }
        let requests = [Request::Measure { link: link.clone() }, Request::Gauges { link: link.clone() }];
        *self = Self { link, next_due_ms: now_ms + INTERVAL_MIN_MS, outstanding_replies: requests.len() };
        for request in &requests {
            worker.send(request);
        }
    }
}
