//! `Run.compare`.

use crate::data::{micros, to_js};
use crate::error::{Error, Result};
use crate::run::Run;
use playground_course::side_by_side::align;
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// The result of `Run.compare`.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Comparison {
    /// The first difference; `null` if the runs agree for as long as both last.
    difference: Option<Difference>,
}

/// The first event in which two runs differ.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
struct Difference {
    /// What differs: what happens, when it happens, or what it does.
    #[tsify(type = "\"content\" | \"time\" | \"effect\"")]
    kind: &'static str,
    /// The event in this run; `null` if nothing more happens there.
    first: Option<DifferingEvent>,
    /// The event in the other run.
    second: Option<DifferingEvent>,
}

/// One run's side of a difference.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
struct DifferingEvent {
    /// Its step.
    step: u64,
    /// Its simulated time, in microseconds.
    time_us: f64,
    /// What happens.
    text: String,
    /// What it does, if the runs differ in that.
    effect: Option<String>,
}

#[wasm_bindgen]
impl Run {
    /// Finds the first event in which this whole run and another differ. Waiting and changing the seed are no events.
    pub fn compare(&self, other: &Run) -> Result<Ts<Comparison>> {
        let begin = |run: &Run| run.entry.begin(&run.session.borrow().recipe());
        let alignment =
            align(&mut [begin(self)?, begin(other)?]).map_err(|error| Error::new(error.to_string()))?;
        let difference = alignment.difference.map(|difference| {
            let [first, second] = [0, 1].map(|side| {
                let (event, effect) =
                    (difference.events[side].as_ref()?, difference.kind.effect(side).map(String::from));
                Some(DifferingEvent {
                    step: event.step,
                    time_us: micros(event.at),
                    text: event.title.plain(),
                    effect,
                })
            });
            Difference { kind: difference.kind.id(), first, second }
        });
        to_js(&Comparison { difference })
    }
}
