//! What makes a run a bad one.

use super::RUN_STEPS_MAX;
use super::error::{SearchError, at_most};
use playground_engine::entry::Entry;
use playground_engine::recipe::Recipe;
use playground_engine::script::{Aliases, Predicate};
use playground_engine::session::Session;
use playground_engine::view::{AnomalyKind, Findings, Standing};
use serde::{Deserialize, Serialize};

/// The outcome that a run must keep when it is shortened, or whose likelihood is measured.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outcome {
    /// A condition of the run language.
    pub condition: String,
    /// Whether the condition must hold when the run ends, rather than at any step. Use it for a state that must last, such as
    /// an overload.
    pub at_end: bool,
}

impl Outcome {
    /// Returns the outcome that a condition holds at some step.
    pub fn ever(condition: &str) -> Self {
        Self { condition: condition.into(), at_end: false }
    }

    /// Returns the most severe of `findings`. In order of precedence, this is the earliest broken property, an anomaly (in the order of
    /// [`AnomalyKind::ALL`], with harmful custom anomalies before the harmless kinds), or the earliest property that failed after its assumptions were violated.
    pub fn worst_of(findings: &Findings) -> Option<Self> {
        let first = |standing| {
            let failed = findings.properties.iter().filter(|own| own.standing() == standing);
            failed.filter_map(|own| Some((own.failure.as_ref()?.step, own.id))).min_by_key(|(step, _)| *step)
        };
        let condition = first(Standing::Broken).map(|(_, id)| format!("{id} is broken"));
        let condition = condition.or_else(|| {
            let specs = findings.anomalies.iter().map(|anomaly| anomaly.spec);
            let has_custom_harm = findings.harms().any(|anomaly| anomaly.kind == AnomalyKind::Custom);
            let worst =
                specs.min_by_key(|spec| (has_custom_harm && !spec.is_harmful(), spec.kind() as usize));
            worst.map(|spec| spec.condition().into())
        });
        let condition =
            condition.or_else(|| Some(format!("{} has failed", first(Standing::NotGuaranteed)?.1)));
        condition.map(|condition| Self::ever(&condition))
    }
}

/// A run that has been checked to have an outcome.
pub(super) struct BadRun {
    /// The whole run, at the step that has the outcome.
    pub(super) session: Session,
    pub(super) outcome: Outcome,
    pub(super) predicate: Predicate,
}

impl BadRun {
    /// Opens `recipe` and seeks to the step at which `outcome` occurs. If `outcome` is `None`, uses the run's most severe failure or anomaly.
    pub(super) fn open(
        entry: &Entry,
        recipe: &Recipe,
        outcome: Option<Outcome>,
        aliases: &Aliases,
    ) -> Result<Self, SearchError> {
        at_most(recipe.length, RUN_STEPS_MAX, "steps in its run")?;
        let mut session = entry.open(recipe)?;
        let outcome =
            outcome.or_else(|| Outcome::worst_of(&session.findings())).ok_or(SearchError::NothingBad)?;
        let predicate = Predicate::parse_with(&session, &outcome.condition, aliases)?;
        let is_reached = if outcome.at_end {
            predicate.holds(&session, 0)
        } else {
            let end = session.present();
            session.seek(0);
            predicate.first_step(&mut session, 0, end).is_some()
        };
        match (is_reached, session.present()) {
            (false, _) => Err(match predicate.unknown_label(&session) {
                Some(label) => SearchError::UnknownLabel(label.into()),
                None => SearchError::NotReached { at_end: outcome.at_end },
            }),
            (true, 0) => Err(SearchError::AlreadyTrue(0)),
            (true, _) => Ok(Self { session, outcome, predicate }),
        }
    }
}
