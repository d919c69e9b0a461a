//! `Run.compare`.

use crate::data::{micros, to_js};
use crate::error::{Error, Result};
use crate::protocols::catalogue;
use crate::run::Run;
use playground_service::Task;
use playground_service::compare::{Event, FirstDifference, Request};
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
    kind: String,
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
        let runs = [self, other].map(|run| run.session.borrow().recipe());
        let mut task = FirstDifference::start(catalogue(), Request { runs }).map_err(Error::new)?;
        task.advance_until(|_| false);
        let difference = task.report().difference().map_err(Error::new)?.cloned().map(|difference| {
            let event =
                |Event { step, at, text, effect }| DifferingEvent { step, time_us: micros(at), text, effect };
            let [first, second] = difference.events.map(|own| own.map(event));
            Difference { kind: difference.kind, first, second }
        });
        to_js(&Comparison { difference })
    }
}
