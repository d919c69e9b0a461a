//! One worker's share of a likelihood curve.
//!
//! Several workers sample. One of them, the planner, also estimates the curve: the page passes every result on to it.

use crate::playback::summary::main_reason;
use crate::protocols;
use js_sys::Date;
use playground_core::search::{Batch, Curve, Experiment, Tally};
use playground_core::view::StepView;
use playground_service::Task;
use playground_service::likelihood::{self, Likelihood, Report};
use serde::{Deserialize, Serialize};

/// The estimator's batches are cut to this many continuations, so that a small round keeps every worker busy.
const PART_SAMPLES: u32 = 9;

/// A request of the page.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Request {
    /// Become the planner of a curve.
    Plan(likelihood::Request),
    /// Get ready to sample for another worker's curve.
    Join(likelihood::Request),
    /// Play as much of a batch as fits into a slice.
    Sample(Batch),
    /// Add results to the curve. Only for the planner.
    Add(Vec<Tally>),
}

/// A reply of the worker.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reply {
    /// The answer to [`Request::Plan`]: what is measured, what the other workers must join, and the first round.
    Planned(Experiment, likelihood::Request, Vec<Batch>),
    /// The answer to [`Request::Join`].
    Joined,
    /// The results of a slice, and what is left of its batch.
    Sampled(Vec<Tally>, Option<Batch>),
    /// The curve so far, and the next round if the last one is complete.
    Refined(Curve, Vec<Batch>),
    /// The curve is finished.
    Done(Box<Explanation>),
}

/// What the page says about a finished curve.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Explanation {
    /// The curve and its verdict.
    pub report: Report,
    /// The steps across the jump; empty if there is no jump, or if they are too many.
    pub steps: Vec<StepText>,
}

/// A step in words.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepText {
    /// Its number.
    pub step: u64,
    /// The event, as a sentence without a full stop.
    pub event: String,
    /// What the node made of it, if a rule fired.
    pub effect: Option<String>,
}

/// The measurement in which this worker takes part.
#[derive(Default)]
pub(super) struct Share {
    task: Option<Likelihood>,
    /// The number of continuations handed out. The estimator counts whole batches, so it cannot tell when a round of parts ends.
    planned: u32,
}

impl Share {
    /// Answers a request. Sampling stops after about `slice_ms`.
    pub(super) fn handle(&mut self, request: Request, slice_ms: f64) -> Result<Reply, String> {
        let start = |request| {
            Likelihood::start(protocols::with_checkers(), request).map_err(|error| error.to_string())
        };
        Ok(match (request, &mut self.task) {
            (Request::Plan(request), task) => {
                let task = task.insert(start(request)?);
                self.planned = 0;
                Reply::Planned(task.experiment(), task.sampler_request(), next_round(task, &mut self.planned))
            }
            (Request::Join(request), task) => {
                *task = Some(start(request)?);
                Reply::Joined
            }
            (Request::Sample(batch), Some(task)) => sample(task, batch, slice_ms),
            (Request::Add(tallies), Some(task)) => add(task, tallies, &mut self.planned),
            (Request::Sample(_) | Request::Add(_), None) => return Err("the worker has no run".into()),
        })
    }
}

/// Plays a batch's continuations, at least one, until the slice is over.
fn sample(task: &mut Likelihood, mut batch: Batch, slice_ms: f64) -> Reply {
    let (deadline_ms, mut tallies) = (Date::now() + slice_ms, Vec::new());
    while batch.samples > 0 && (tallies.is_empty() || Date::now() < deadline_ms) {
        tallies.push(task.sample(Batch { samples: 1, ..batch }));
        batch = Batch { first_seed: batch.first_seed + 1, samples: batch.samples - 1, ..batch };
    }
    Reply::Sampled(tallies, (batch.samples > 0).then_some(batch))
}

fn add(task: &mut Likelihood, tallies: Vec<Tally>, planned: &mut u32) -> Reply {
    tallies.into_iter().for_each(|tally| task.add(tally));
    let curve = task.progress();
    if curve.samples() < *planned {
        Reply::Refined(curve, Vec::new())
    } else if task.is_done() {
        let steps = task.jump_steps().iter().map(step_text).collect();
        Reply::Done(Box::new(Explanation { report: task.report(), steps }))
    } else {
        Reply::Refined(curve, next_round(task, planned))
    }
}

/// Returns the next round in parts. Each batch's first part comes before any second one, so the whole curve appears early.
fn next_round(task: &mut Likelihood, planned: &mut u32) -> Vec<Batch> {
    let mut parts = Vec::new();
    while let Some(batch) = task.next_batch() {
        *planned += batch.samples;
        for offset in (0..batch.samples).step_by(PART_SAMPLES as usize) {
            let (first_seed, samples) = (batch.first_seed + u64::from(offset), batch.samples - offset);
            parts.push((offset, Batch { first_seed, samples: samples.min(PART_SAMPLES), ..batch }));
        }
    }
    parts.sort_by_key(|(offset, _)| *offset);
    parts.into_iter().map(|(_, part)| part).collect()
}

fn step_text(view: &StepView) -> StepText {
    let event = view.title.plain();
    let effect = main_reason(view).map(|why| why.thought.plain()).filter(|effect| *effect != event);
    StepText { step: view.step, event, effect }
}
