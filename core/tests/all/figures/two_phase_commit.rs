//! The figure of `two-phase-commit`.

use super::raft::cards;
use super::{figures_at, frame_at};
use crate::support::play_to_end;
use expect_test::expect;

#[test]
fn prepared_participants_are_blocked_while_the_coordinator_is_down() {
    let figure = figures_at("two-phase-commit", "worst-moment", 16).remove(0);
    let described = figure.body.describe();
    for line in [
        "t1 (crashed, coordinator): no decision in its log",
        "votes (received): r1 none (“yes” lost); r2 none (“yes” lost); r3 none (“yes” lost)",
        "log (record 1): r1 prepared; r2 prepared; r3 prepared",
        "time (in doubt): r1 859 ms; r2 858 ms; r3 859 ms",
    ] {
        assert!(described.iter().any(|own| own == line), "“{line}” is not among {described:#?}");
    }
    assert_eq!(
        figure.conclusion,
        "Blocked: r1, r2 and r3 voted yes, and can neither commit nor abort while t1 is down."
    );
    assert!(!figure.is_harmful, "blocking violates no property");
}

#[test]
fn a_forgotten_decision_splits_the_logs() {
    let figure = figures_at("two-phase-commit", "twin-forget-decision", 19).remove(0);
    let described = figure.body.describe();
    for line in [
        "t1 (coordinator): commit decision lost (not in its log)",
        "votes (received): r1 ✓ yes; r2 ✓ yes; r3 ✓ yes",
        "log (record 2): r1 committed; r2 aborted; r3 aborted",
    ] {
        assert!(described.iter().any(|own| own == line), "“{line}” is not among {described:#?}");
    }
    assert_eq!(figure.conclusion, "Atomicity is broken: r1 committed, but r2 aborted.");
    assert!(figure.is_harmful);
}

#[test]
fn the_cards_name_the_parts_of_the_trip() {
    expect![[r#"
        coordinator; no commit record
        flight; in doubt
        hotel; in doubt
        car; in doubt"#]]
    .assert_eq(&cards("two-phase-commit", "worst-moment", 16));
}

#[test]
fn a_participant_is_not_blocked_while_the_outcome_is_on_its_way_to_a_peer_that_it_can_ask() {
    let figure = figures_at("two-phase-commit", "peers-unblock", 10).remove(0);
    assert_eq!(figure.conclusion, "t1 has decided to commit. Still in doubt: r1, r2 and r3.");
}

#[test]
fn a_restarted_coordinator_of_three_phases_is_not_shown_with_an_outcome() {
    let entry = all_systems::find("two-phase-commit").unwrap();
    let mut session = entry.scenario("termination").unwrap().session;
    session.seek(19);
    playground_core::script::play_on(&mut session, "restart t1").unwrap();
    let rows = session.figures()[0].body.describe();
    assert!(rows[1].contains("outcome unknown"), "{rows:?}");
}

#[test]
fn a_coordinator_that_crashed_long_ago_is_not_shown_with_a_decision() {
    let mut session = play_to_end(
        "protocol two-phase-commit\nwith begin-ms 0\nt1 begins\nuntil r1, r2, r3 is in doubt\ncrash t1\nrun 120 s",
    );
    let rows = session.figures()[0].body.describe();
    assert!(rows.iter().any(|row| row == "t1 (crashed, coordinator): no decision in its log"), "{rows:?}");
}

#[test]
fn a_participant_that_commits_on_its_own_is_not_shown_in_the_pre_commit_phase() {
    let figure = figures_at("two-phase-commit", "three-phases-cut", 18).remove(0);
    assert_eq!(figure.conclusion, "r1 committed, although t1 has not decided yet.");
    assert!(frame_at("two-phase-commit", "three-phases-cut", 14).annotations.phases.is_some());
    assert!(frame_at("two-phase-commit", "three-phases-cut", 18).annotations.phases.is_none());
}
