//! Verdicts, goals, anomalies and measures.

use super::string_union;
use playground_core::measure::Unit;
use playground_core::view::{self, AnomalyKind, MeasureView};
use serde::Serialize;
use tsify::Tsify;

/// The verdict on a safety property, up to the current step.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
pub struct Verdict {
    /// The property's id: `election-safety`.
    id: &'static str,
    /// The property in prose.
    text: &'static str,
    /// The verdict.
    status: VerdictStatus,
    /// The first step at which it failed, whether or not it was guaranteed.
    failure: Option<Occurrence>,
    /// Why it is not guaranteed: `it assumes that …, but …`.
    caveat: Option<String>,
}

string_union! {
    /// The verdict on a property in one run.
    ///
    /// - `holds`: its assumptions are met, and it has held at every step so far.
    /// - `not-guaranteed`: the run has violated one of its assumptions. It may or may not have failed since.
    /// - `broken`: it failed while its assumptions were met.
    VerdictStatus from view::Standing { Holds => "holds", NotGuaranteed => "not-guaranteed", Broken => "broken", }
}

/// Something that a check has found.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct Occurrence {
    /// The step at which it appeared.
    step: u64,
    /// What happened.
    text: String,
}

/// A liveness goal: a condition that must be reached once faults have ended.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct Goal {
    /// Its id, which is also a condition of the run language.
    id: &'static str,
    /// The goal in prose.
    text: &'static str,
    /// Whether it is met at the current step.
    reached: bool,
}

/// A bad outcome that has happened. The protocol's design may allow it: see `note`.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct Anomaly {
    /// Its kind.
    id: AnomalyId,
    /// Its name: `stale read`.
    title: &'static str,
    /// Which guarantee the system gives or does not give here.
    note: &'static str,
    /// Its first occurrence.
    first: Occurrence,
    /// Its latest occurrence, which may be the first.
    latest: Occurrence,
}

/// An anomaly that has happened, whether its kind is built in or defined by the system.
#[derive(Serialize, Tsify)]
pub struct AnyAnomaly {
    /// Its id: `write-skew`.
    id: &'static str,
    /// Its name: `write skew`.
    title: &'static str,
    /// Whether it means lost or wrong data.
    harmful: bool,
    /// Which guarantee the system gives or does not give here.
    note: &'static str,
    /// Its first occurrence.
    first: Occurrence,
    /// Its latest occurrence, which may be the first.
    latest: Occurrence,
}

string_union! {
    /// A kind of anomaly. Each means the same in every protocol.
    AnomalyId from AnomalyKind {
        LostWrite => "lost-write",
        StaleRead => "stale-read",
        TwoLeaders => "two-leaders",
        TwoLockHolders => "two-lock-holders",
        ResurrectedKey => "resurrected-key",
        DuplicateEffect => "duplicate-effect",
        BlockedParticipant => "blocked-participant",
        FalseSuspicion => "false-suspicion",
        ClockStepBack => "clock-step-back",
        _ => unreachable!("callers leave out custom anomalies, and the assertion below counts the other kinds"),
    }
}

const _: () = assert!(AnomalyKind::ALL.len() == 9, "add the new kind to `AnomalyId`");

/// A measure of a run, up to the current step.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
pub struct Measure {
    /// Its id.
    id: &'static str,
    /// Its name.
    title: &'static str,
    /// What is measured.
    text: String,
    /// The unit of `value` and `theory`.
    unit: MeasureUnit,
    /// The value, or `null` while there is nothing to measure. It has three decimal places, or four significant digits below 0.1.
    value: Option<f64>,
    /// The formula that the literature gives.
    formula: Option<&'static str>,
    /// The value of that formula for the run's parameters.
    theory: Option<f64>,
}

string_union! {
    /// A count, microseconds of simulated time, or a fraction from 0 to 1.
    MeasureUnit from Unit { Count => "count", Micros => "us", Share => "share", }
}

impl From<view::Occurrence> for Occurrence {
    fn from(occurrence: view::Occurrence) -> Self {
        Self { step: occurrence.step, text: occurrence.text }
    }
}

impl From<view::PropertyView> for Verdict {
    fn from(property: view::PropertyView) -> Self {
        Self {
            id: property.id,
            text: property.text,
            status: property.standing().into(),
            caveat: property.caveat(),
            failure: property.failure.map(Into::into),
        }
    }
}

impl From<view::GoalView> for Goal {
    fn from(goal: view::GoalView) -> Self {
        Self { id: goal.id, text: goal.text, reached: goal.reached }
    }
}

impl From<view::AnomalyView> for Anomaly {
    fn from(anomaly: view::AnomalyView) -> Self {
        Self {
            id: anomaly.kind.into(),
            title: anomaly.kind.title(),
            note: anomaly.note,
            first: anomaly.first.into(),
            latest: anomaly.latest.into(),
        }
    }
}

impl From<view::AnomalyView> for AnyAnomaly {
    fn from(anomaly: view::AnomalyView) -> Self {
        Self {
            id: anomaly.spec.id(),
            title: anomaly.spec.title(),
            harmful: anomaly.spec.is_harmful(),
            note: anomaly.note,
            first: anomaly.first.into(),
            latest: anomaly.latest.into(),
        }
    }
}

impl From<MeasureView> for Measure {
    fn from(measure: MeasureView) -> Self {
        Self {
            id: measure.id,
            title: measure.title,
            text: measure.text.into_owned(),
            unit: measure.unit.into(),
            value: measure.value,
            formula: Some(measure.formula).filter(|formula| !formula.is_empty()),
            theory: measure.theory,
        }
    }
}
