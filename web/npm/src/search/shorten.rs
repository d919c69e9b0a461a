//! `Run.shorten`.

use super::outcome;
use crate::arguments::{self, Callback};
use crate::data::to_js;
use crate::error::Result;
use crate::protocols::catalogue;
use crate::run::Run;
use crate::task::drive;
use playground_core::search;
use playground_service::Task;
use playground_service::shorten::{Request, Shorten, Verdict};
use serde::{Deserialize, Serialize};
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// The options of `Run.shorten`.
#[derive(Default, Deserialize, Tsify)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ShortenOptions {
    /// The condition to keep. The default is the run's first broken property, or else its worst anomaly.
    #[tsify(optional)]
    until: Option<String>,
    /// Whether the condition must hold when the run ends, not just at some step.
    #[tsify(optional)]
    at_end: Option<bool>,
    /// Called after each attempt. Return `false` to cancel.
    #[tsify(optional, type = "(progress: ShortenProgress) => boolean | void")]
    on_progress: Option<Callback>,
}

/// How far `Run.shorten` has come.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct ShortenProgress {
    /// The actions of the original run.
    actions_before: usize,
    /// The actions of the shortest run so far.
    actions: usize,
    /// The runs tried.
    attempts: u32,
}

/// The result of `Run.shorten`.
#[derive(Serialize, Tsify)]
pub struct ShortenResult {
    /// The condition that was kept.
    condition: String,
    /// The condition as it was understood.
    reading: String,
    /// Why the result may mislead, if there is a reason.
    #[tsify(optional)]
    #[serde(skip_serializing_if = "Option::is_none")]
    caveat: Option<String>,
    /// The shortened run, for `open`.
    link: String,
    /// The same in the run language.
    text: String,
    /// Whether no single action can be removed. It is `false` only after cancelling.
    minimal: bool,
    /// How far it came.
    progress: ShortenProgress,
}

#[wasm_bindgen]
impl Run {
    /// Removes actions from the whole run for as long as it still reaches its violation, its anomaly, or a condition.
    pub fn shorten(&self, options: Option<Ts<ShortenOptions>>) -> Result<Ts<ShortenResult>> {
        let ShortenOptions { until, at_end, on_progress } = arguments::options(options)?;
        let request = Request {
            run: self.session.borrow().recipe(),
            outcome: outcome(until, at_end)?,
            aliases: self.aliases.borrow().clone(),
        };
        let mut task = Shorten::start(catalogue(), request)?;
        drive(&mut task, on_progress.as_ref(), progress)?;
        let report = task.report();
        to_js(&ShortenResult {
            condition: report.outcome.condition,
            reading: report.reading.condition,
            caveat: report.caveat,
            link: report.recipe.to_link(),
            text: report.text,
            minimal: report.verdict == Verdict::Minimal,
            progress: progress(report.progress),
        })
    }
}

fn progress(progress: search::ShortenProgress) -> ShortenProgress {
    ShortenProgress {
        actions_before: progress.actions_before,
        actions: progress.actions,
        attempts: progress.attempts,
    }
}
