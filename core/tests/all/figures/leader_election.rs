//! The figure of `leader-election`.

use super::{cards_at, figures_at, frame_at};
use crate::support::play_to_end;

#[test]
fn a_slow_clock_outlasts_the_lease_and_the_overlap_is_marked() {
    let figure = figures_at("leader-election", "slow-clock", 17).remove(0);
    let lines = figure.body.describe();
    assert!(
        lines[0].starts_with(
            "s1 grants: lease of n1 from 13.924 ms to 1.013 s (expired); lease of n2 since 1.04 s"
        ),
        "{lines:?}"
    );
    // At half speed, 271 ms on its clock take twice as long.
    assert!(
        lines[1].ends_with(
            "still acts as leader since 1.013 s; 271 ms left on its clock from 1.057 s to 1.599 s"
        ),
        "{lines:?}"
    );
    assert_eq!(lines[4..], ["2 leaders since 1.053 s"]);
    assert_eq!(
        figure.conclusion,
        "Split brain: n1 and n2 act as leader at the same time, and n2 holds the lease."
    );
    assert!(figure.is_harmful);
}

#[test]
fn a_paused_leader_whose_lease_ran_out_is_no_second_leader() {
    let figure = figures_at("leader-election", "sleeper", 21).remove(0);
    assert_eq!(figure.conclusion, "n2 holds the lease and is the only leader.");
    assert!(!figure.is_harmful);
}

#[test]
fn the_bully_algorithm_has_two_leaders_during_a_partition() {
    let figure = figures_at("leader-election", "bully-cut", 105).remove(0);
    assert_eq!(
        figure.conclusion,
        "n5 is the only leader. Earlier, n3 and n5 overlapped as leaders for 277 ms."
    );
}

#[test]
fn the_leader_with_the_slow_clock_has_the_old_lease() {
    let cards = cards_at("leader-election", "slow-clock", 17);
    assert_eq!(
        [0, 1, 2].map(|at| cards[at].epoch.as_ref().map(|it| it.is_old)),
        [Some(true), Some(false), None]
    );
    assert_eq!(cards[3].value, "n2 has the lease");
    let row = &figures_at("leader-election", "slow-clock", 17)[0].body.describe()[1];
    assert!(row.starts_with("n1 clock at 50 %:"), "{row}");
}

#[test]
fn a_ring_links_each_node_to_its_successor() {
    let links: Vec<_> = frame_at("leader-election", "ring", 0)
        .annotations
        .links
        .iter()
        .map(|(from, to)| (from.0, to.0))
        .collect();
    assert_eq!(links, [(0, 1), (1, 2), (2, 3), (3, 4), (4, 0)]);
}

#[test]
fn the_crash_of_an_elected_leader_leaves_no_candidate() {
    let text = "protocol leader-election\nwith n 5, algorithm bully\nrun 250 ms\ncrash n5";
    assert_eq!(play_to_end(text).figures()[0].conclusion, "There is no leader, and no candidate.");
}

#[test]
fn a_stale_leadership_that_has_ended_is_in_the_past_tense() {
    let lines = figures_at("leader-election", "slow-clock", 20)[0].body.describe();
    assert!(lines[1].contains("acted as leader from 1.013 s to 1.435 s"), "{lines:?}");
}

#[test]
fn a_node_stays_cut_off_while_it_is_crashed() {
    let text = "protocol leader-election\nrun 100 ms\ncut n1 from s1\nrun 100 ms\ncrash n1";
    let lines = play_to_end(text).figures()[0].body.describe();
    assert!(lines[1].contains("crashed and cut off since"), "{lines:?}");
}

#[test]
fn the_legend_tells_a_lapsed_leader_from_a_second_leader() {
    let mut session = crate::support::open_scenario("leader-election", "twin-renew-any");
    session.seek(session.length());
    let playground_core::view::figure::FigureBody::Intervals(chart) = session.figures().remove(0).body else {
        panic!("intervals")
    };
    let legend = Vec::from_iter(chart.legend.iter().map(|(kind, words)| format!("{kind:?}: {words}")));
    expect_test::expect![[r#"
        Fact: lease
        Quiet: follower
        Waiting: candidate
        Belief: leader
        Mistaken: leader past its own deadline
        Wrong: leader without the lease
        Deadline: time left on its clock"#]]
    .assert_eq(&legend.join("\n"));
}

#[test]
fn candidates_are_named_until_they_hear_of_the_leader() {
    assert_eq!(
        figures_at("leader-election", "ring", 70)[0].conclusion,
        "n5 is the only leader, but the election has not ended for n4."
    );
}

#[test]
fn a_split_brain_ends_with_a_message_and_not_with_the_partition() {
    let conclusion = |step| figures_at("leader-election", "bully-cut", step).remove(0).conclusion;
    assert_eq!([93, 103].map(conclusion), ["Split brain: n3 and n5 act as leader at the same time."; 2]);
}
