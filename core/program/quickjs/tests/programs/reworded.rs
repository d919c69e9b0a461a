//! Conditions that quote a reworded sentence. Each expected step is the step at which the release met the condition.

use crate::play_system;

const DOCTORS: &str = "transactions; with mode snapshot, doctors on; c1 leaves x";
const NO_WRITE_BACK: &str = "quorum; with versions abd, clients 3, load-ms 0, twin-no-write-back on; c1 puts x 20; until 60.987 ms; \
    c1 puts x 25; until 90.81 ms; cut c1 | n2, n3; until 108.971 ms; cut c2 | n3; cut c3 | n1; c2 gets x";

/// The start of a run, a condition in the stored and in the current wording, and the step at which both first hold.
const CASES: &[(&str, &str, &str, u64)] = &[
    (
        "cache-leases; with mode memcache; c1 reads",
        "s1 sends c1 the value 1, without a lease",
        "s1 sends c1 the value 1 from its database",
        4,
    ),
    (
        "chord; with n 11; n8 lookup 54",
        "n8 has an answer from n42",
        "n8 learns that n42 has received the lookup",
        4,
    ),
    (
        "chord; n26 joins",
        "n26 becomes a member, with the successors n32, n42. Nobody points to it yet",
        "n26 becomes a member, with the successors n32",
        6,
    ),
    (
        "chord; with original on; n26 joins",
        "n26 becomes a member, with the successors n32",
        "n26 knows only its successor n32",
        6,
    ),
    ("chord; n26 joins", "n21 learns", "n21 learns that n26 lies", 84),
    (
        "nakamoto; a1 attacks; fire m1 mine; run 100 ms; fire m2 mine",
        "s1 ships the goods: the payment is 2 deep",
        "s1 ships the goods: the payment has 2 confirmations",
        63,
    ),
    (
        "snapshot; with trades 0, ignoreChannels on; p1 snapshots",
        "p2 records $0 for that channel",
        "p2 ignores that channel",
        2,
    ),
    ("spanner; c1 writes both", "s2 locks y for T1", "s2 locks the post for T1", 2),
    ("spanner; c1 writes both", "s2 unlocks y", "s2 unlocks the post", 8),
    ("spanner; c2 reads", "c2 has read y", "c2 has read no post", 5),
    ("spanner; c1 writes x; run 1 s; c2 reads", "c2 has read x", "c2 has read Bob removed", 11),
    (DOCTORS, "s2 lets T1 read y = 1", "s2 lets T1 read Bob on call", 6),
    (DOCTORS, "s1 stores x = 0", "s1 stores Alice off call", 12),
    (DOCTORS, "s1 reserves x", "s1 reserves Alice's status", 8),
    (
        NO_WRITE_BACK,
        "c2 returns 25 without writing it back",
        "c2 returns 25 without waiting for a write-back",
        33,
    ),
];

#[test]
fn the_stored_and_the_current_wording_hold_at_the_same_step() {
    for &(start, stored, current, step) in CASES {
        for condition in [stored, current] {
            assert_eq!(play_system(&format!("{start}; until {condition}")).length(), step, "{condition}");
        }
    }
}

#[test]
fn a_message_is_selected_by_its_displayed_or_its_stored_summary() {
    for content in ["term 500 ms", "termMs 500"] {
        let session =
            crate::play_system(&format!("cache-leases; c1 reads; step; drop s1 -> c1 saying {content}"));
        assert_eq!(session.frame(&playground_core::view::Lens::BARE).flights.len(), 0, "{content}");
    }
}
