//! `Run.shrink`.

use super::{is_cancelled, outcome};
use crate::arguments::{self, Callback};
use crate::data::to_js;
use crate::error::Result;
use crate::run::Run;
use playground_core::script;
use playground_core::search::Shortener;
use serde::{Deserialize, Serialize};
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// The options of `Run.shrink`.
#[derive(Default, Deserialize, Tsify)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ShrinkOptions {
    /// The condition to keep. The default is the run's first broken property, or else its worst anomaly.
    #[tsify(optional)]
    until: Option<String>,
    /// Whether the condition must hold when the run ends, not just at some step.
    #[tsify(optional)]
    at_end: Option<bool>,
    /// Called after each attempt. Return `false` to cancel.
    #[tsify(optional, type = "(progress: ShrinkProgress) => boolean | void")]
    on_progress: Option<Callback>,
}

/// How far `Run.shrink` has come.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct ShrinkProgress {
    /// The actions of the original run.
    actions_before: usize,
    /// The actions of the shortest run so far.
    actions: usize,
    /// The runs tried.
    attempts: u32,
}

/// The result of `Run.shrink`.
#[derive(Serialize, Tsify)]
pub struct ShrinkResult {
    /// The condition that was kept.
    condition: String,
    /// The shortened run, for `open`.
    link: String,
    /// The same in the run language.
    text: String,
    /// Whether no single action can be removed. It is `false` only after cancelling.
    minimal: bool,
    /// How far it came.
    progress: ShrinkProgress,
}

#[wasm_bindgen]
impl Run {
    /// Removes actions from the whole run for as long as it still reaches its violation, its anomaly, or a condition.
    pub fn shrink(&self, options: Option<Ts<ShrinkOptions>>) -> Result<Ts<ShrinkResult>> {
        let ShrinkOptions { until, at_end, on_progress } = arguments::options(options)?;
        let recipe = self.session.borrow().recipe();
        let mut shortener = Shortener::new(self.entry, &recipe, outcome(until, at_end)?)?;
        while shortener.advance() && !is_cancelled(on_progress.as_ref(), || progress(&shortener))? {}
        let best = shortener.best();
        to_js(&ShrinkResult {
            link: best.recipe.to_link(),
            text: script::write(self.entry, &best.recipe, 0)?,
            condition: best.outcome.condition,
            minimal: best.progress.is_minimal,
            progress: progress(&shortener),
        })
    }
}

fn progress(shortener: &Shortener) -> ShrinkProgress {
    let progress = shortener.progress();
    ShrinkProgress {
        actions_before: progress.actions_before,
        actions: progress.actions,
        attempts: progress.attempts,
    }
}
