//! The marked nodes and a figure's warning show one example. `every_protocol/scenarios.rs` checks every step of every scenario.

use super::figures_at;
use crate::support::{open_scenario, play_to_end, scenario_at_end};
use expect_test::expect;
use playground_core::action::Command;
use playground_core::id::NodeId;
use playground_core::session::Session;
use playground_core::view::figure::grid::Look;
use playground_core::view::figure::{Figure, FigureBody};
use playground_core::view::{Frame, Lens};

/// Describes how `figures` depart from the run's example: a warning blames unmarked nodes, or a new violation has no warning.
pub(super) fn misplaced_blame(session: &Session, frame: &Frame, figures: &[Figure]) -> Option<String> {
    let example = session.findings().example?;
    let mut warnings = figures.iter().filter(|figure| figure.is_harmful).peekable();
    if warnings.peek().is_none() && !figures.is_empty() && !example.is_anomaly && example.step == frame.step {
        return Some(format!("no figure warns of “{}”", example.text));
    }
    // The engine puts this before a warning about other nodes. The check judges the system's own words.
    let introduction = format!("{} Now: ", example.sentence());
    let sentence = warnings
        .map(|figure| figure.conclusion.trim_start_matches(introduction.as_str()))
        .find(|sentence| example.is_contradicted_by(sentence, frame.step, frame.roster()))?;
    let marked = Vec::from_iter(example.nodes.iter().map(|id| &frame.roster()[id.index()].name));
    Some(format!("{marked:?} are marked for “{}”, but: {sentence}", example.text))
}

#[test]
fn pbft_blames_the_replicas_and_the_sequence_number_of_the_verdict() {
    let mut session = open_scenario("pbft", "twin-no-signature-check");
    session.seek(83);
    let example = session.findings().example.unwrap();
    assert_eq!((example.id, example.step), ("agreement", 38));
    assert_eq!(example.nodes, [NodeId(2), NodeId(3)]);
    assert_eq!(
        session.figures()[0].conclusion,
        "n3 executed c2’s x ← 10 and n4 executed c1’s x ← 1 at sequence number 1: two correct replicas disagree."
    );
    let frame = session.frame(&Lens::BARE);
    let contradicts = |sentence| example.is_contradicted_by(sentence, 83, frame.roster());
    assert_eq!(["n2 and n3", "c1", "n3 and c1", "nobody"].map(contradicts), [true, true, false, false]);
}

#[test]
fn a_second_harm_is_the_example_in_its_step_and_then_follows_the_first() {
    let mut session = play_to_end(
        "protocol quorum
        with r 1, w 1, clients 3
        cut c1 | n2, n3
        cut c2, c3 | n1
        c1 puts x 5
        until c1 is answered
        c2 gets x
        until c2 is answered
        c3 gets x
        until c3 is answered",
    );
    assert_eq!(session.findings().example.unwrap().step, session.present());
    assert!(session.figures()[0].conclusion.starts_with("Stale read: c3"));
    session.command(Command::Wait { by_us: 1 }).unwrap();
    let figures = session.figures();
    assert_eq!(
        figures[0].conclusion,
        "At step 12: c2 gets “0” for “read x”, but a single server would have answered 5. \
         Now: Stale read: c3 returns the initial value 0 after the write of 5 completed. The quorums do not overlap."
    );
    let frame = session.frame(&Lens::BARE);
    assert!(misplaced_blame(&session, &frame, &figures).is_some());
}

#[test]
fn a_warning_words_the_example_and_counts_further_harm() {
    let warning = |(slug, scenario, step)| {
        let figure = figures_at(slug, scenario, step).remove(0);
        assert!(figure.is_harmful, "{slug}/{scenario}@{step}");
        figure.conclusion
    };
    let steps = [
        ("primary-backup", "twin-any-backup", 92),
        ("quorum", "resurrected", 49),
        ("partition", "every-side", 110),
        ("partition", "twin-no-merge", 144),
        ("lock", "redlock-forgets", 15),
        ("circuit-breaker", "twin-all-try", 107),
        ("retry", "twin-no-key", 10),
        ("two-phase-commit", "twin-majority", 8),
        ("anti-entropy", "by-themselves", 233),
    ];
    expect![[r#"
        At step 88: n2 is the primary of view 3 without entry 1, x ← 7, which was acknowledged. The acknowledged write x ← 7 is lost.
        At step 38: c2 reads 20, although a tombstone had 2 of 3 acknowledgements before the read began. By now, 3 replicas have gone back to an older version.
        Split brain: 2 servers each lead and accept writes; the acknowledged write of sushi is lost, although not every server has dropped it.
        At step 144: n2 no longer has any record of the accepted write 1 of n1. Split brain: 2 servers each lead and accept writes; sushi and pizza are in conflict.
        l2 forgot c1’s lease. c1 still believes that it holds lock x, but it is now granted to another client.
        At step 101: c2 has 2 trial calls pending, but the limit is 1.
        At step 9: c1 was sold two tickets for order 1.
        At step 8: t1 committed transaction 1, but r3 aborted it.
        At step 233: r1 acknowledged deleting edsger, but r1 replaces that with water from a writer that did not have it."#]]
    .assert_eq(&steps.map(warning).join("\n"));
}

#[test]
fn of_two_diverged_backups_only_the_marked_backup_is_red() {
    let body = figures_at("primary-backup", "twin-returning-primary", 52).remove(0).body;
    let FigureBody::Grid(grid) = body else { panic!("a grid") };
    assert_eq!([1, 2].map(|row| grid.rows[row].cells[0].1.look), [Look::Harm, Look::Text]);
}

#[test]
fn two_phase_commit_draws_aborts_in_red_exactly_if_another_participant_committed() {
    let mut seen = std::collections::BTreeSet::new();
    for scenario in all_systems::find("two-phase-commit").unwrap().scenarios {
        let figure = scenario_at_end("two-phase-commit", scenario.id).figures().remove(0);
        let FigureBody::Grid(grid) = &figure.body else { panic!("a grid") };
        let cells = || grid.rows.iter().flat_map(|row| &row.cells).map(|(_, cell)| cell);
        let has_commit = cells().any(|cell| cell.text == "committed");
        for abort in cells().filter(|cell| cell.text == "aborted") {
            assert_eq!(abort.look == Look::Harm, has_commit, "{}", scenario.id);
            seen.insert(has_commit);
        }
    }
    assert_eq!(seen.len(), 2, "the scenarios end with both kinds of abort");
}
