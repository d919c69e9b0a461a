//! Spanner's anomalies, names, answers, ranges and pictures.

use crate::{failure, inspected, play_system, thousandths};
use playground_core::id::NodeId;
use playground_core::view::Lens;
use playground_core::view::figure::FigureBody;

/// Alice removes Bob and then posts, and Bob begins to read.
const STORY: &str =
    "links take 10 ms; run 100 ms; c1 writes friends; until c1 learns; c1 writes post; run 20 ms; c2 reads";
/// Bob begins to read while only s1 has applied a write of both keys.
const HALF_APPLIED: &str = "c1 writes both; until s1 commits; delay s1 -> s2 apply by 500 ms; c2 reads";

fn anomalies(lines: &str) -> Vec<String> {
    let found = play_system(&format!("spanner; {lines}; run 1 s")).findings().anomalies;
    found.iter().map(|own| format!("{}: {}", own.spec.id(), own.first.text)).collect()
}

#[test]
fn commit_wait_prevents_a_stale_read_and_a_causal_reverse() {
    assert_eq!(anomalies(STORY), [""; 0]);
    assert_eq!(
        anomalies(&format!("with noCommitWait on; {STORY}")),
        [
            "stale-read: T3 began after T1 had ended, but has missed the friend list of T1",
            "causal-reverse: T3 has seen the later write T2, but has missed the friend list of T1",
        ]
    );
}

#[test]
fn the_safe_time_prevents_a_fractured_read() {
    assert_eq!(anomalies(HALF_APPLIED), [""; 0]);
    assert_eq!(
        anomalies(&format!("with ignorePrepared on; {HALF_APPLIED}")),
        ["fractured-read: T2 has seen half of T1, but has missed the post of T1"]
    );
}

#[test]
fn faults_outside_the_model_lose_or_repeat_a_write() {
    assert_eq!(anomalies("c1 writes post; run 1 s; crash s1"), [""; 0]);
    assert_eq!(
        anomalies("c1 writes post; run 1 s; crash s2"),
        ["lost-write: all replicas of s2 have lost the post of T1"]
    );
    assert_eq!(
        anomalies("c1 writes post; copy c1 -> s2 COMM"),
        ["duplicate-effect: s2 has applied T1 twice"]
    );
}

#[test]
fn the_textbooks_terms_are_conditions() {
    let contended = "c1 writes both; c2 writes post";
    let hasty = format!("with noCommitWait on; {STORY}");
    let torn = format!("with ignorePrepared on; {HALF_APPLIED}");
    for (lines, name, step) in [
        (contended, "lock contention", 4),
        (contended, "two-phase commit", 5),
        (contended, "commit wait", 7),
        ("c1 writes both; until s1 holds back; c2 reads", "a read blocks", 8),
        (hasty.as_str(), "timestamp inversion", 14),
        (hasty.as_str(), "Bob sees the post", 16),
        (hasty.as_str(), "causality is violated", 16),
        (torn.as_str(), "torn read", 13),
    ] {
        assert_eq!(play_system(&format!("spanner; {lines}; until {name}")).length(), step, "{name}");
    }
}

#[test]
fn answers_use_the_words_of_the_story() {
    let start = "spanner; with epsilon 7 ms, offset 3 ms; links take 10 ms; c1 writes friends";
    for (lines, client, answer) in [
        ("c1 writes post", 2, "Alice is still waiting for the previous transaction"),
        ("run 100 ms", 2, "committed at timestamp 20"),
        ("run 100 ms; c2 reads; run 100 ms", 3, "as of 104: Bob removed, no post"),
    ] {
        assert_eq!(play_system(&format!("{start}; {lines}")).last_answer(NodeId(client)).unwrap().1, answer);
    }
}

#[test]
fn a_busy_client_says_what_it_is_waiting_for() {
    let mut session = play_system("spanner; c1 writes friends; c1 writes post");
    assert_eq!(
        session.steps(2..3)[0].whys[0].sentence.plain(),
        "c1 is still busy with T1: it is waiting for its write of the friend list"
    );
}

#[test]
fn an_uncertainty_of_seconds_only_costs_time() {
    let run = "spanner; with epsilon 10 s; c1 writes both; c2 writes post; run 60 s";
    assert_eq!(failure(&play_system(run)), "");
    let rate = play_system(run).measures().values.into_iter().find(|own| own.id == "write-rate").unwrap();
    // In thousandths of a write per second.
    assert_eq!([rate.value, rate.theory].map(|own| thousandths(own.unwrap())), [50, 50]);
}

#[test]
fn the_stage_shows_paxos_groups_time_masters_and_a_false_claim() {
    let mut session = play_system("spanner; with epsilon 20, offset 80");
    let mut frame = session.frame(&Lens::BARE);
    let figures = session.illustrate(&mut frame);
    assert_eq!([frame.nodes[0].card().replicas, frame.nodes[1].card().replicas], [3, 3]);
    assert_eq!(frame.annotations.unsimulated.unwrap().text, "time masters (GPS, atomic clocks): ε = 20 ms");
    assert_eq!(figures[0].title, "In true time, with a claimed ε of 20 ms");
    assert_eq!(figures[0].conclusion, "The claim is false: the clock of s1 is off by 80 ms, more than ε.");
}

#[test]
fn the_figure_words_the_example_whose_nodes_are_marked() {
    let mut session = play_system(&format!("spanner; with noCommitWait on; {STORY}; run 1 s"));
    session.seek(16);
    assert_eq!(
        Vec::from_iter(session.figures().into_iter().map(|figure| figure.conclusion)),
        [
            "At step 16: no order of Alice's write T1 and Bob's read T3 fits both real time and what was read.",
            "Bob has read as of 170: Bob is a friend, post (T2).",
        ]
    );
    session.seek(14);
    assert_eq!(session.findings().example.unwrap().nodes, [NodeId(0), NodeId(1)]);
    assert_eq!(
        session.figures()[0].conclusion,
        "At step 14: T2 began after T1 had ended, but its timestamp 160 is not above 200. s1 chose 200, and s2 chose 160."
    );
}

#[test]
fn intervals_that_begin_before_the_axis_are_listed_whole() {
    let FigureBody::Grid(grid) = play_system("spanner").figures().remove(0).body else { panic!("no table") };
    assert_eq!(
        Vec::from_iter(grid.rows.iter().map(|row| row.cells[2].1.text.as_str())),
        ["[-10, 90]", "[-90, 10]"]
    );
}

#[test]
fn a_run_can_wait_for_the_lock_by_its_key() {
    assert_eq!(play_system("spanner; c1 writes both; until s2 locks y for T1").length(), 2);
}

#[test]
fn the_inspector_shows_a_prepared_write_and_the_read_that_it_blocks() {
    let run = "spanner; links take 10 ms; run 100 ms; c1 writes both; until s1 holds back; run 60 ms; c2 reads; run 15 ms";
    assert_eq!(
        inspected(run, "s2"),
        "shard\nTrueTime\nearliest: 145 ms\nlatest: 245 ms\n\
         Writes\nlock held by: T1\nphase: prepared\nprepare timestamp: 1\nhighest timestamp used: 230\n\
         Latest versions\ntimestamp | value | writer\nat first | no post | none\n\
         Blocked requests\ntransaction | waits to\nT2 | read as of 230\n\
         Simplified storage\n\
         in Spanner: Paxos makes versions and prepared writes durable\n\
         here: a crash destroys the whole Paxos group"
    );
}

#[test]
fn the_figures_explain_an_early_timestamp_and_a_skipped_version() {
    let mut early = play_system("spanner; with midpoint on; run 100 ms; c1 writes post; step");
    assert_eq!(early.figures()[0].conclusion, "The timestamp of T1 lies before its request.");
    let mut hasty = play_system(&format!("spanner; with noCommitWait on; {STORY}; until s1 answers T3"));
    assert_eq!(hasty.figures()[1].conclusion, "T3 reads as of 170, so it skips T1 at 200.");
}

#[test]
fn a_paused_shard_hides_a_write_whose_timestamp_has_passed() {
    let run = "spanner; run 100 ms; c1 writes friends; until commit wait; pause s1; run 500 ms";
    assert_eq!(play_system(run).figures()[0].conclusion, "s1 hides T1, and is paused.");
}
