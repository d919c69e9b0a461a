//! A scenario's written ending must not ignore the red finding that stands beside it. `scenarios.rs` runs this check.

use playground_core::scenario::Scenario;
use playground_core::session::Session;

/// The scenarios of correct protocols whose ending was written for a red finding, each with the id of that finding.
const RED_ENDINGS: &[(&str, &str)] = &[
    ("anti-entropy/by-themselves", "lost-write"),
    ("clock-sync/wrong-majority", "outvoted"),
    ("crdt/last-writer", "lost-write"),
    ("crdt/later-write-lost", "lost-write"),
    ("leader-election/bully", "one-leader"),
    ("leader-election/bully-cut", "one-leader"),
    ("leader-election/past-bound", "one-leader"),
    ("leader-election/slow-clock", "one-leader"),
    ("lock/redlock-forgets", "full-lease"),
    ("partition/every-side", "lost-write"),
    ("pbft/too-many-traitors", "agreement"),
    ("primary-backup/lag", "lost-write"),
    ("primary-backup/ok-and-lost", "lost-write"),
    ("quorum/how-old", "linearizable"),
    ("quorum/how-soon", "linearizable"),
    ("quorum/old-read", "linearizable"),
    ("quorum/resurrected", "fresh-read"),
    ("quorum/turned", "linearizable"),
];

/// Returns a complaint unless [`RED_ENDINGS`] lists the finding at the end of the scenario `name`, if there is one.
pub(super) fn check(scenario: &Scenario, session: &mut Session, name: &str) -> Option<String> {
    session.seek(session.length());
    // The ending of a faulty variant is always about its failure.
    let is_faulty =
        session.meta().twins.iter().any(|twin| twin.params.iter().all(|own| scenario.params.contains(own)));
    let example = session.findings().example.filter(|_| !is_faulty && !scenario.ends.is_empty());
    let declared = RED_ENDINGS.iter().find(|(own, _)| *own == name).map(|(_, id)| *id);
    let found = example.map(|example| example.id);
    (found != declared)
        .then(|| format!("{name} ends with {found:?}, but declares {declared:?}: “{}”", scenario.ends))
}
