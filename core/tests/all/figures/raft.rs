//! The figure and the cards of `raft`.

use super::{cards_at, figures_at, frame_at};
use crate::support::{log, open_scenario, play_to_end};
use expect_test::expect;
use playground_core::view::Lens;
use playground_core::view::figure::FigureBody;
use playground_core::view::figure::logs::Logs;

/// Describes the figure at `step` of `scenario` as text: one line per row, then its concluding sentence.
fn figure(scenario: &str, step: u64) -> String {
    let figure = figures_at("raft", scenario, step).remove(0);
    let warning = if figure.is_harmful { "Warning: " } else { "" };
    format!("{}\n{warning}{}", figure.body.describe().join("\n"), figure.conclusion)
}

/// Returns one line per node with the role, epoch, value and vote counts displayed for it at `step` of `scenario`.
pub(super) fn cards(slug: &str, scenario: &str, step: u64) -> String {
    let lines = cards_at(slug, scenario, step).into_iter().map(|card| {
        let epoch = card.epoch.map(|epoch| epoch.text + if epoch.is_old { " (old)" } else { "" });
        let mut parts = vec![card.role, epoch.unwrap_or_default(), card.value];
        parts.extend(card.counters.iter().map(ToString::to_string));
        parts.retain(|part| !part.is_empty());
        parts.join("; ")
    });
    lines.collect::<Vec<_>>().join("\n")
}

#[test]
fn a_cut_off_leader_is_old_and_counts_nothing_and_its_client_shows_the_stale_value() {
    expect![[r#"
        leader; term 1 (old); x=1
        follower; term 1 (old); x=1
        leader; term 2; x=9
        follower; term 2; x=9
        follower; term 2; x=9
        client; read x = 1
        client; wrote x ← 9"#]]
    .assert_eq(&cards("raft", "twin-local-read", 83));
}

#[test]
fn a_joint_commit_shows_both_configurations_and_both_majorities() {
    expect![[r#"
        n1 (leader): index 1 no-op (term 1, committed); index 2 x ← 1 (term 1, committed); index 3 C_old,new (term 1, committed); index 4 C_new (term 1, not committed); commit index 3; voted for n1 (term 1); voters n3–n5
        n2 (follower): index 1 no-op (term 1, committed); index 2 x ← 1 (term 1, committed); index 3 C_old,new (term 1, committed); commit index 2; voted for n1 (term 1); voters old n1–n3 (new n3–n5)
        n3 (follower): index 1 no-op (term 1, committed); index 2 x ← 1 (term 1, committed); index 3 C_old,new (term 1, committed); commit index 2; nextIndex 3; voted for n1 (term 1); voters old n1–n3 (new n3–n5)
        n4 (follower): index 1 no-op (term 1, committed); index 2 x ← 1 (term 1, committed); index 3 C_old,new (term 1, committed); commit index 2; nextIndex 4; voted for nobody (term 1); voters old n1–n3 (new n3–n5)
        n5 (follower): index 1 no-op (term 1, committed); index 2 x ← 1 (term 1, committed); index 3 C_old,new (term 1, committed); commit index 2; nextIndex 4; voted for nobody (term 1); voters old n1–n3 (new n3–n5)
        Index 3 is committed: n1 knows of 2 of the 2 copies needed among the old voters, and 2 of the 2 among the new."#]].assert_eq(&figure("joint-consensus", 29));
    expect![[r#"
        leader; term 1; x=1; old acks 2 of 2; new acks 2 of 2
        follower; term 1; x=1
        follower; term 1; x=1
        follower; term 1; x=1
        follower; term 1; x=1
        client; wrote x ← 1"#]]
    .assert_eq(&cards("raft", "joint-consensus", 29));
}

#[test]
fn a_commit_that_a_removal_causes_is_counted_among_the_remaining_voters() {
    let mut session = play_to_end(
        "protocol raft\nwith n 4, twin-early-change on\nfire n1 election timeout\nuntil n1 is leader\n\
         cut n1, n2 | others\nrun 100 ms\nn1 changes remove n4",
    );
    let mut frame = session.frame(&Lens::default());
    session.illustrate(&mut frame);
    assert_eq!(frame.nodes[0].card().counters[0].to_string(), "acks 2 of 2");
}

#[test]
fn a_stale_entry_is_never_shown_as_committed() {
    let committed: Vec<_> = (0..=93)
        .filter_map(|step| frame_at("raft", "twin-stale-log", step).annotations.phases)
        .filter(|track| track.current == Some(2))
        .map(|track| track.title)
        .collect();
    assert!(committed.iter().any(|title| title == "index 2, term 2"));
    assert!(!committed.iter().any(|title| title == "index 2, term 1"));
}

#[test]
fn a_split_vote_names_who_voted_for_whom() {
    expect![[r#"
        n1 (candidate): empty; voted for n1 (term 1)
        n2 (candidate): empty; voted for n2 (term 1)
        n3 (follower): empty; voted for n1 (term 1)
        n4 (follower): empty; voted for n2 (term 1)
        n5 (crashed): empty
        Term 1 has no leader. n1 has 2 of the 3 votes needed. n2 has 2 of the 3 votes needed."#]]
    .assert_eq(&figure("split-vote", 17));
}

#[test]
fn a_forgotten_vote_stands_beside_the_second() {
    expect![[r#"
        n1 (leader): index 1 no-op (term 1, not committed); voted for n1 (term 1)
        n2 (leader): index 1 no-op (term 1, not committed); voted for n2 (term 1)
        n3 (follower): index 1 no-op (term 1, not committed); nextIndex 1; voted for n1 & n2 (term 1)
        Warning: n1 and n2 were both elected in term 1."#]]
    .assert_eq(&figure("twin-forget-vote", 16));
}

/// Returns, for each step of `scenario`, the figure's concluding sentence and whether it is shown as a warning.
fn conclusions(scenario: &str) -> Vec<(String, bool)> {
    let mut session = open_scenario("raft", scenario);
    let figures = (0..=session.length()).map(|step| {
        session.seek(step);
        session.figures().remove(0)
    });
    figures.map(|figure| (figure.conclusion, figure.is_harmful)).collect()
}

#[test]
fn figure_8_says_why_an_entry_on_a_majority_is_not_committed_and_warns_only_if_it_was() {
    let (correct, faulty) = (conclusions("figure-8"), conclusions("figure-8-twin"));
    let why = "Index 2 is not committed, although a majority has it: it is from term 2, and n1 leads term 4. \
               n5 lacks it, and can still win an election.";
    assert_eq!([&correct[95].0, &correct[96].0], [why; 2]);
    assert!(correct.iter().all(|(_, warns)| !warns));
    expect![[r#"
        n1 (follower): index 1 no-op (term 1, committed); index 2 no-op (term 3, committed); index 3 no-op (term 5, committed); commit index 3; nextIndex 4; voted for nobody (term 5)
        n2 (follower): index 1 no-op (term 1, committed); index 2 no-op (term 3, committed); index 3 no-op (term 5, committed); commit index 3; nextIndex 4; voted for n5 (term 5)
        n3 (follower): index 1 no-op (term 1, committed); index 2 no-op (term 3, committed); index 3 no-op (term 5, committed); commit index 3; nextIndex 4; voted for n5 (term 5)
        n4 (follower): index 1 no-op (term 1, committed); index 2 no-op (term 3, committed); index 3 no-op (term 5, committed); commit index 3; nextIndex 4; voted for n5 (term 5)
        n5 (leader): index 1 no-op (term 1, committed); index 2 no-op (term 3, committed); index 3 no-op (term 5, committed); commit index 3; voted for n5 (term 5)
        as first (committed): index 1 no-op (term 1, committed); index 2 no-op (term 2, violation); index 3 no-op (term 5, committed)
        Warning: An entry of term 2 was committed at index 2, but n5 has gone on without it."#]].assert_eq(&figure("figure-8-twin", faulty.len() as u64 - 1));
}

#[test]
fn long_logs_of_many_servers_show_a_window_and_where_a_short_one_ends() {
    let writes = "c1 puts x 1 via n1\nuntil c1 is answered\n".repeat(10);
    let text = format!(
        "protocol raft\nwith n 15\nfire n1 election timeout\nuntil entry 1 committed everywhere\ncrash n15\n{writes}"
    );
    let mut session = play_to_end(&text);
    let FigureBody::Logs(logs) = session.figures().remove(0).body else { panic!("logs") };
    assert_eq!(logs.indices, 7..13);
    assert_eq!(logs.describe()[14], "n15 (crashed): ends at index 1; nextIndex 2; voted for n1 (term 1)");
}

#[test]
fn the_window_leaves_the_end_of_the_logs_only_for_the_subject() {
    let windows = [None, Some(94), Some(50), Some(1)].map(|focus| Logs::window(1..100, focus, 6));
    assert_eq!(windows, [94..100, 94..100, 48..54, 1..7]);
}

#[test]
fn the_warning_of_a_stale_read_stays_after_its_step() {
    let mut session = open_scenario("raft", "twin-local-read");
    let warnings = [82, 83, 84, 120].map(|step| {
        assert_eq!(session.seek(step), step);
        let figure = session.figures().remove(0);
        figure.is_harmful.then_some(figure.conclusion)
    });
    assert_eq!(warnings[0], None);
    assert!(warnings[1..].iter().all(Option::is_some), "{warnings:?}");
    expect!["Earlier, c1 read x = 1, but entries up to 4 were committed before the read began, and x was 9."]
        .assert_eq(warnings[3].as_ref().unwrap());
}

/// A run in which n2 has committed the removal of n1, while n1 and n5 hold an older entry that adds n5.
const RIVAL_CHANGES: &str = "protocol raft
with clients 0, members 4, election-timeout-min-ms 20000, election-timeout-max-ms 40000, twin-early-change on
seed 3
fire n1 election timeout
until entry 1 committed at n1, n2, n3, n4
cut n1, n5 | others
n1 changes add voter n5
until entry 2 at n5
fire n2 election timeout
until n2 is leader
cut n4 | n2, n3
heal n1, n5 | n4
until n1 is follower
n2 changes remove n1
run 250 ms";

#[test]
fn the_label_of_a_conflicting_entry_does_not_predict_its_loss() {
    let lens = Lens { log_entries_max: 8, log_from: Some(1), panels: true };
    let frame = play_to_end(RIVAL_CHANGES).frame(&lens);
    let log = log(&frame, 1);
    assert_eq!(log.meaning(log.cells[1].state), "conflicts with a log committed elsewhere");
}

#[test]
fn only_erased_entries_are_red_and_the_warning_names_the_erased_command() {
    let text = format!("{RIVAL_CHANGES}\nfire n1 election timeout\nrun 250 ms\nheal\nrun 300 ms");
    let figure = play_to_end(&text).figures().remove(0);
    let red: Vec<_> = figure.body.describe().iter().map(|row| row.matches("violation").count()).collect();
    assert_eq!(red, [0, 0, 0, 0, 0, 2]);
    assert_eq!(
        figure.conclusion,
        "The entry “remove n1” was committed at index 3, but n1 has gone on without it."
    );
}

#[test]
fn a_coloured_message_has_the_colour_of_its_senders_term() {
    let mut session = open_scenario("raft", "figure-8");
    let mut coloured = 0;
    for step in 1..=session.length() {
        session.seek(step);
        let mut frame = session.frame(&Lens::BARE);
        session.illustrate(&mut frame);
        for flight in &frame.flights {
            if let Some(tone) = flight.look.and_then(|look| look.tone).filter(|_| flight.sent_step == step) {
                assert_eq!(
                    frame.nodes[flight.from.index()].card().epoch.as_ref().unwrap().tone,
                    Some(tone),
                    "@{step}"
                );
                coloured += 1;
            }
        }
    }
    assert!(coloured > 20, "{coloured}");
}

#[test]
fn a_step_of_a_server_in_term_0_is_not_taken_for_an_empty_cluster() {
    let mut session = play_to_end(
        "protocol raft\nwith n 4, members 3\nfire n1 election timeout\nuntil entry 1 committed at n1\n\
         n4 changes add learner n4",
    );
    assert_eq!(session.figures()[0].conclusion, "Index 1 is committed.");
}

#[test]
fn a_pre_vote_starts_no_term_and_has_no_candidate() {
    let conclusion = |step| figures_at("raft", "pre-vote-partial-cut", step).remove(0).conclusion;
    assert_eq!(conclusion(60), "Term 2 has not started. n3 has 1 of the 3 pre-votes needed, its own.");
    assert_eq!(conclusion(63), "The log of n3 is less up to date than that of n2.");
}

#[test]
fn the_phase_strip_does_not_return_to_an_election_that_was_won() {
    let mut session = play_to_end(
        "protocol raft\nwith n 3\ncut n2 | others\nfire n1 election timeout\nfire n2 election timeout\n\
         until n1 is leader\ncrash n1",
    );
    let mut frame = session.frame(&Lens::default());
    session.illustrate(&mut frame);
    assert!(frame.annotations.phases.is_none());
}

#[test]
fn an_entry_of_an_earlier_term_is_not_said_to_wait_for_more_copies() {
    assert_eq!(
        figures_at("raft", "early-change-refused", 115)[0].conclusion,
        "Index 2 is not committed: it is from term 1, so n1 can commit it only with an entry of term 3."
    );
}

#[test]
fn heartbeats_do_not_take_the_figure_back_from_a_request_to_the_election() {
    for step in 13..=21 {
        let conclusion = &super::figures_at("raft", "partitioned-leader", step)[0].conclusion;
        assert!(conclusion.contains("index 2"), "step {step}: {conclusion}");
    }
}
