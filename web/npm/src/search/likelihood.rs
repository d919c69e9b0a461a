//! `Run.likelihood`.

use super::{is_cancelled, outcome};
use crate::arguments::{self, Callback, Whole};
use crate::data::{micros, string_union, to_js};
use crate::error::Result;
use crate::open::SAFE_INTEGER_MAX;
use crate::protocols::catalogue;
use crate::run::Run;
use playground_core::search::{Curve, LaterActions, Point};
use playground_core::time::Time;
use playground_service::likelihood::{self, Continuation, Report, Request, SAMPLES_DEFAULT, Verdict};
use playground_service::{Status, Task};
use serde::{Deserialize, Serialize};
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// The options of `Run.likelihood`.
#[derive(Default, Deserialize, Tsify)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct LikelihoodOptions {
    /// What is bad. The default is the run's first broken property, or else its worst anomaly.
    #[tsify(optional)]
    until: Option<String>,
    /// Whether the condition must hold when a continuation ends, not just at some step.
    #[tsify(optional)]
    at_end: Option<bool>,
    /// The default is the first choice that leaves the outcome open at step 0.
    #[tsify(optional)]
    later: Option<Later>,
    /// The simulated time at which a continuation ends, in microseconds. The default is a while after the run went bad.
    #[tsify(optional, type = "number")]
    horizon_us: Option<Whole<1, SAFE_INTEGER_MAX>>,
    /// Continuations in all. The default is 2,000.
    #[tsify(optional, type = "number")]
    samples: Option<Whole<100, 1_000_000>>,
    /// Called with the curve so far after every few continuations. Return `false` to cancel.
    #[tsify(optional, type = "(progress: LikelihoodProgress) => boolean | void")]
    on_progress: Option<Callback>,
}

string_union! {
    /// Which of the run's later actions a continuation repeats: all, only operations and repairs, or none.
    Later from LaterActions {
        All => "all",
        NoFaults => "no-faults",
        None => "none",
    }
}

/// A point of the curve: how many of the continuations that start at one step of the run end badly.
#[derive(Serialize, Tsify)]
struct LikelihoodPoint {
    /// The step of the run at which the continuations start.
    step: u64,
    /// The number of continuations.
    samples: u32,
    /// The number that end badly.
    bad: u32,
    /// The number that reached the step limit first. They count as not bad.
    undecided: u32,
    /// The share that ends badly, from 0 to 1.
    share: f64,
    /// The lower end of its 95 % confidence interval.
    low: f64,
    /// The upper end.
    high: f64,
    /// Whether the run itself has the outcome at this step. Then its continuations count as bad without being played, and `share`,
    /// `low` and `high` are 1.
    exact: bool,
}

/// The curve so far.
#[derive(Serialize, Tsify)]
struct LikelihoodProgress {
    /// Continuations counted so far.
    samples: u32,
    /// The points, by step.
    points: Vec<LikelihoodPoint>,
}

/// The steepest clear rise of the curve.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
struct LikelihoodJump {
    /// The point before it.
    before: LikelihoodPoint,
    /// The point after it.
    after: LikelihoodPoint,
    /// The link of a continuation from there that ends badly.
    bad: Option<String>,
    /// The link of one that does not.
    good: Option<String>,
}

/// The result of `Run.likelihood`.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
pub struct Likelihood {
    /// What counted as bad.
    condition: String,
    /// The condition as it was understood.
    reading: String,
    /// Why the result may mislead, if there is a reason.
    #[tsify(optional)]
    #[serde(skip_serializing_if = "Option::is_none")]
    caveat: Option<String>,
    /// What continuations did with the run's later actions.
    later: Later,
    /// The simulated time at which they ended, in microseconds.
    horizon_us: f64,
    /// The points, by step.
    points: Vec<LikelihoodPoint>,
    /// `null` if the curve does not rise clearly.
    jump: Option<LikelihoodJump>,
    /// Whether `onProgress` stopped it.
    cancelled: bool,
}

#[wasm_bindgen]
impl Run {
    /// Rewinds the whole run to many steps, continues each under other seeds, and returns the share that still ends badly.
    pub fn likelihood(&self, options: Option<Ts<LikelihoodOptions>>) -> Result<Ts<Likelihood>> {
        let LikelihoodOptions { until, at_end, later, horizon_us, samples, on_progress } =
            arguments::options(options)?;
        let request = Request {
            run: self.session.borrow().recipe(),
            outcome: outcome(until, at_end)?,
            aliases: self.aliases.borrow().clone(),
            later: later.map(Later::to_core),
            horizon: horizon_us.map(|us| Time(us.0)),
            samples: samples.map_or(SAMPLES_DEFAULT, |samples| samples.0 as u32),
        };
        let mut task = likelihood::Likelihood::start(catalogue(), request)?;
        loop {
            // The callback also gets the finished curve.
            let status = task.advance();
            if is_cancelled(on_progress.as_ref(), || progress(&task.progress()))?
                || status == Status::Finished
            {
                break;
            }
        }
        let Report { verdict, reading, caveat, experiment, curve, bad, good, .. } = task.report();
        let [bad, good] = [bad, good].map(|own| own.as_ref().map(Continuation::address));
        let jump = curve.jump.map(|jump| LikelihoodJump {
            before: point(&jump.before),
            after: point(&jump.after),
            bad,
            good,
        });
        to_js(&Likelihood {
            condition: experiment.outcome.condition,
            reading: reading.condition,
            caveat,
            later: experiment.later.into(),
            horizon_us: micros(experiment.until),
            points: progress(&curve).points,
            jump,
            cancelled: verdict == Verdict::Unfinished,
        })
    }
}

impl Later {
    const fn to_core(self) -> LaterActions {
        match self {
            Self::All => LaterActions::All,
            Self::NoFaults => LaterActions::NoFaults,
            Self::None => LaterActions::None,
        }
    }
}

fn progress(curve: &Curve) -> LikelihoodProgress {
    LikelihoodProgress { samples: curve.samples(), points: curve.points.iter().map(point).collect() }
}

fn point(point: &Point) -> LikelihoodPoint {
    let (low, high) = point.interval();
    LikelihoodPoint {
        step: point.step,
        samples: point.samples,
        bad: point.bad,
        undecided: point.undecided,
        share: point.share(),
        low,
        high,
        exact: point.is_exact,
    }
}
