//! Describes a found run in sentences.

use crate::text::property_name;
use playground_engine::action::Command;
use playground_engine::script::Predicate;
use playground_engine::session::Session;
use playground_engine::view::{AssumptionView, PropertyView, StepKind, main_reason};

/// Returns the description of an anomaly or property violation at the session's current step, if `predicate` refers to it.
pub(super) fn named_finding(session: &Session, predicate: &Predicate) -> Option<String> {
    let (step, (kinds, _)) = (session.present(), predicate.named_findings());
    let anomalies = session.findings().anomalies.into_iter();
    let anomalies = anomalies.filter(|own| is_named(&kinds, &own.spec)).map(|own| own.latest);
    let failures = named_properties(session, predicate).filter_map(|own| own.failure);
    anomalies.chain(failures).find(|own| own.step == step).map(|own| own.text)
}

/// Returns a one-sentence description of the session's current step; `None` for a [`StepKind::Hand`] step, such as a wait.
pub(super) fn last_step(session: &mut Session) -> Option<String> {
    let step = session.present();
    let last = session.steps(step..step + 1).pop().filter(|last| last.kind != StepKind::Hand)?;
    Some(main_reason(&last).map_or(&last.title, |why| &why.sentence).plain())
}

/// Returns a warning if a property named in `predicate` failed in a run that violates that property's assumptions.
pub(super) fn violated_assumption(session: &Session, predicate: &Predicate) -> Option<String> {
    let mut failed = named_properties(session, predicate).filter(|own| own.failure.is_some());
    failed.find_map(|own| {
        Some(format!("{} is not guaranteed here: {}.", property_name(session.meta(), own.id), own.caveat()?))
    })
}

/// Returns a sentence that states `assumption` and how the run violated it; `None` if it was not violated.
pub(super) fn violation(assumption: &AssumptionView) -> Option<String> {
    Some(format!(
        "A guarantee of the system assumes that {}, but {}.",
        assumption.text,
        assumption.violation.as_ref()?
    ))
}

fn named_properties(session: &Session, predicate: &Predicate) -> impl Iterator<Item = PropertyView> + use<> {
    let (_, ids) = predicate.named_findings();
    session.findings().properties.into_iter().filter(move |own| is_named(&ids, &own.id))
}

/// Returns whether `names` contains `Some(own)` or the wildcard `None`.
fn is_named<T: PartialEq>(names: &[Option<T>], own: &T) -> bool {
    names.iter().any(|name| name.as_ref().is_none_or(|name| name == own))
}

/// Returns `(step, description)` for each client operation, fault and repair in the session's run.
pub(super) fn actions(session: &mut Session) -> Vec<(u64, String)> {
    let is_listed = |command: &Command| {
        command.injects_fault()
            || matches!(
                command,
                Command::Operate { .. }
                    | Command::Restart(_)
                    | Command::Resume(_)
                    | Command::Heal { .. }
                    | Command::HealAll
            )
    };
    let commands = session.recipe().commands.into_iter().filter(|(_, command)| is_listed(command));
    let steps = commands.flat_map(|(before, _)| session.steps(before + 1..before + 2));
    steps.map(|step| (step.step, step.title.plain())).collect()
}
