//! The methods that read a run.

use crate::arguments::{self, Whole};
use crate::data::findings::{Anomaly, AnyAnomaly, Goal, Measure, Verdict};
use crate::data::frame::Frame;
use crate::data::step::{Operation, Step};
use crate::data::{all_to_js, to_js};
use crate::error::{Error, Result};
use crate::run::Run;
use playground_core::script::STEPS_MAX;
use playground_core::session::Session;
use playground_core::view::Lens;
use serde::Deserialize;
use std::ops::RangeInclusive;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// The entries of each log in a frame, unless the caller asks for another number.
const LOG_ENTRIES: usize = 100;
/// The most steps that one call returns.
const LISTED_STEPS_MAX: u64 = 100_000;

/// The options of `Run.frame`.
#[derive(Default, Deserialize, Tsify)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct FrameOptions {
    /// How many of the newest entries of each log to include. The default is 100.
    #[tsify(optional, type = "number")]
    log_entries: Option<Whole<0, 100_000>>,
}

/// A range of at most 100,000 steps. It ends with the recorded run at the latest.
#[derive(Default, Deserialize, Tsify)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct StepRange {
    /// The first step. The default is 1.
    #[tsify(optional, type = "number")]
    from: Option<Whole<0, STEPS_MAX>>,
    /// The last step. The default is the current one.
    #[tsify(optional, type = "number")]
    to: Option<Whole<0, STEPS_MAX>>,
}

#[wasm_bindgen]
impl Run {
    /// Returns the state at the current step: nodes, messages in flight and cut links.
    pub fn frame(&self, options: Option<Ts<FrameOptions>>) -> Result<Ts<Frame>> {
        let log_entries_max =
            arguments::options(options)?.log_entries.map_or(LOG_ENTRIES, |count| count.0 as usize);
        to_js(&Frame::new(&self.session.borrow(), &Lens { log_entries_max, ..Lens::default() }))
    }

    /// Returns steps with their explanations: by default, all up to the current one. The run stays where it is.
    pub fn steps(&self, range: Option<Ts<StepRange>>) -> Result<Vec<Ts<Step>>> {
        let range = arguments::options(range)?;
        let mut session = self.session.borrow_mut();
        let first = range.from.map_or(1, |step| step.0.max(1));
        let last = range.to.map_or(session.present(), |step| step.0.min(session.length()));
        if last >= first + LISTED_STEPS_MAX {
            return Err(Error::new(format!(
                "wanted at most {LISTED_STEPS_MAX} steps at a time, found {first} to {last}"
            )));
        }
        all_to_js(steps(&mut session, first..=last))
    }

    /// Returns the verdict on each safety property, up to the current step.
    pub fn verdicts(&self) -> Result<Vec<Ts<Verdict>>> {
        all_to_js(self.session.borrow().findings().properties.into_iter().map(Verdict::from))
    }

    /// Returns the liveness goals, and whether each is met at the current step.
    pub fn goals(&self) -> Result<Vec<Ts<Goal>>> {
        all_to_js(self.session.borrow().goals().into_iter().map(Goal::from))
    }

    /// Returns the anomalies that have happened up to the current step, the earliest first.
    #[wasm_bindgen(js_name = allAnomalies)]
    pub fn all_anomalies(&self) -> Result<Vec<Ts<AnyAnomaly>>> {
        all_to_js(self.session.borrow().findings().anomalies.into_iter().map(AnyAnomaly::from))
    }

    /// Like `allAnomalies`, but returns only the built-in kinds.
    pub fn anomalies(&self) -> Result<Vec<Ts<Anomaly>>> {
        let all = self.session.borrow().findings().anomalies.into_iter();
        all_to_js(all.filter(|anomaly| !anomaly.spec.is_custom()).map(Anomaly::from))
    }

    /// Returns the measures up to the current step.
    pub fn measures(&self) -> Result<Vec<Ts<Measure>>> {
        all_to_js(self.session.borrow().measures().values.into_iter().map(Measure::from))
    }

    /// Returns the client operations invoked up to the current step.
    pub fn operations(&self) -> Result<Vec<Ts<Operation>>> {
        let session = self.session.borrow();
        let operations = session.all_operations();
        all_to_js(operations.into_iter().map(|operation| Operation::new(&session, operation)))
    }

    /// Returns the operations that have neither an answer nor a refusal at the current step. Every property can hold while a request
    /// waits for ever.
    pub fn unanswered(&self) -> Result<Vec<Ts<Operation>>> {
        let session = self.session.borrow();
        let requests = session.unanswered_requests();
        all_to_js(requests.into_iter().map(|request| Operation::new(&session, request)))
    }
}

/// Returns all recorded steps in a range, which the session hands out in batches.
fn steps(session: &mut Session, range: RangeInclusive<u64>) -> Vec<Step> {
    let (mut next, last) = range.into_inner();
    let mut all = vec![];
    while next <= last {
        let batch = session.steps(next..last + 1);
        let Some(end) = batch.last() else { break };
        next = end.step + 1;
        all.extend(batch.iter().map(|step| Step::new(session, step)));
    }
    all
}
