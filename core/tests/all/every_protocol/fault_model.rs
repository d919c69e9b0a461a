//! A default search may use the faults of a system's own scenarios, unless a scenario is about leaving the system's fault model.

use playground_core::action::Command;
use playground_core::script::Predicate;
use playground_core::session::Session;

/// The scenarios whose subject is a fault that the system is not designed for.
const LEAVING_THE_MODEL: &[&str] = &[
    // A lease is only as good as the clocks.
    "cache-leases/slow-clock",
    // Chain replication assumes fail-stop servers.
    "chain/false-suspicion",
    // A disk is wiped.
    "lock/redlock-forgets",
    "primary-backup/twin-returning-primary",
    // More than f replicas lie.
    "pbft/too-many-traitors",
];

/// Returns a complaint unless a default search excludes the scenario `name` exactly if [`LEAVING_THE_MODEL`] lists that scenario.
pub(super) fn check(session: &mut Session, name: &str) -> Option<String> {
    session.seek(0);
    // Every condition that names neither a failure nor a fault keeps to the same assumptions.
    let predicate =
        Predicate::parse(&*session, "nothing is in flight").unwrap().within_assumptions(&*session);
    let evaluator = predicate.evaluator(&*session, 0);
    session.seek(session.length());
    // Disk faults are the only kind that a default search leaves out.
    let is_disk_fault =
        |command: &Command| matches!(command, Command::Disk { .. }) && command.injects_fault();
    let is_excluded = evaluator.is_out_of_reach(session)
        || session.recipe().commands.iter().any(|(_, command)| is_disk_fault(command));
    match (is_excluded, LEAVING_THE_MODEL.contains(&name)) {
        (true, false) => Some(format!(
            "{name}: a default search may not use this scenario's faults: {:?}",
            predicate.violated_assumption(&*session)
        )),
        (false, true) => Some(format!("{name} does not leave the fault model")),
        _ => None,
    }
}
