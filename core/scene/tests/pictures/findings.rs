//! Which findings are marked as harm, and which are notes.

use all_systems::find;
use playground_core::view::{AnomalyKind, Lens};
use playground_scene::topology::concerned_nodes;

/// Seeks to `step` of `scenario`. Returns the kind of anomaly that is reported to the user there, and whether any node gets a warning icon.
fn shown(slug: &str, scenario: &str, step: u64) -> (Option<AnomalyKind>, bool) {
    let mut session = find(slug).unwrap().scenario(scenario).unwrap().session;
    session.seek(step);
    let (findings, frame) = (session.findings(), session.frame(&Lens::BARE));
    assert!(!findings.anomalies.is_empty(), "{slug}/{scenario}@{step}");
    (findings.note(&frame).map(|anomaly| anomaly.kind), !concerned_nodes(&findings, &frame).is_empty())
}

#[test]
fn two_leaders_are_a_note_until_the_old_one_steps_down() {
    let raft = find("raft").unwrap().scenarios[0].id;
    for (slug, scenario, during, after) in [("pbft", "silent-primary", 25, 45), ("raft", raft, 174, 254)] {
        assert_eq!(shown(slug, scenario, during), (Some(AnomalyKind::TwoLeaders), false), "{slug}");
        assert_eq!(shown(slug, scenario, after), (None, false), "{slug}");
    }
}

#[test]
fn a_blocked_participant_is_a_note() {
    assert_eq!(shown("two-phase-commit", "worst-moment", 26), (Some(AnomalyKind::BlockedParticipant), false));
}

#[test]
fn a_violation_or_a_lost_write_is_marked_and_no_note_reassures() {
    assert_eq!(shown("raft", "twin-forget-vote", 16), (None, true));
    assert_eq!(shown("primary-backup", "ok-and-lost", 97), (None, true));
}
