//! A corrupted state breaks the clauses of properties that no twin breaks.

use playground_coordination::failure_detector::FailureDetector;
use playground_engine::mutation::Mutant;

#[test]
fn a_timeout_that_overlooks_a_long_silence_is_found() {
    let mutant = Mutant::<FailureDetector>::after("with n 2, longest-ms 500\ncrash n2")
        .mutate("n1", |node| node.peers[0].timeout_us = 60_000_000)
        .then("until violation");
    assert_eq!(
        mutant.broken(),
        [
            "suspected-in-time: n1 has not heard from n2 for 2.525 s, yet one of its detectors does not suspect it"
        ]
    );
}
