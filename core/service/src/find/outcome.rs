//! Describes a found run in sentences.

use playground_core::action::Command;
use playground_core::script::Predicate;
use playground_core::session::Session;
use playground_core::view::main_reason;

/// Returns a clause that says how the condition has come true at a session's current step.
pub(super) fn outcome(session: &mut dyn Session, predicate: &Predicate) -> Option<String> {
    let step = session.present();
    let findings = session.findings();
    let anomalies = findings.anomalies.into_iter().map(|own| own.latest);
    let failures = findings.properties.into_iter().filter_map(|own| own.failure);
    let anomalies = anomalies.filter(|_| !predicate.is_failure());
    let finding = anomalies.chain(failures).find(|own| own.step == step);
    finding
        .map(|own| own.text)
        .or_else(|| Some(main_reason(session.steps(step..step + 1).first()?)?.sentence.plain()))
}

/// Returns the operations, faults and repairs of a session's run, each as its step and a sentence.
pub(super) fn actions(session: &mut dyn Session) -> Vec<(u64, String)> {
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
