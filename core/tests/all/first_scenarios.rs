//! What the first scenarios of Raft and PBFT show at their turning points.

use crate::support::first_scenario;
use playground_core::view::Lens;

#[test]
fn the_entry_of_a_cut_off_leader_conflicts_only_on_its_side_of_the_partition() {
    let mut session = first_scenario("raft");
    session.seek(174);
    let logs = session.figures()[0].body.describe();
    let conflicts = logs.iter().map(|log| log.contains("x ← 7 (term 1, conflicts"));
    assert_eq!(Vec::from_iter(conflicts), [true, true, false, false, false]);
    let committed = "index 3 no-op (term 3, committed); index 4 x ← 9 (term 3, committed)";
    assert!(logs[2].contains(committed), "{logs:?}");
}

#[test]
fn a_client_of_pbft_counts_its_replies_one_at_a_time() {
    let mut session = first_scenario("pbft");
    let mut counters = Vec::new();
    for step in 1..=session.length() {
        session.seek(step);
        let mut frame = session.frame(&Lens::BARE);
        session.illustrate(&mut frame);
        let client = frame.nodes[4].card();
        counters.push(client.counters.iter().map(ToString::to_string).collect::<String>());
    }
    counters.dedup();
    assert_eq!(counters[..2], ["replies 0 of 2", "replies 1 of 2"]);
}
