//! The protocols. Each is a folder in one of the crates under `core/protocols/`.
//!
//! A system outside the group `Examples` is teaching material, and the tests ask for more:
//!
//! | it needs | where |
//! |---|---|
//! | its differences from the sources | `SIMPLIFICATIONS` |
//! | a figure, and search terms for the catalogue | `figures`, tested in `core/tests/all/figures/`; `KEYWORDS` |
//! | scenarios for the normal case, the classic failure and each twin | `scenarios!`; `GROUPS` names those to start with |
//! | two to four buttons for its live cluster | `MAIN_ACTIONS`, and perhaps `LIVE_PARAMS` and `LIVE_SUGGESTION` |
//! | a tour with one idea on each screen | `TOUR`, `tour_steps!` and `TOUR_NOTATION`: see `core/protocols/coordination/src/lock/tour.rs` |
//! | a list of things to try, each with a run | `about.md`, played by `core/tests/all/experiments.rs` |
//! | runs with their recorded explanations | `testdata/*.txt`, played by `core/tests/all/scripts.rs` |
//! | a test that each clause of a property can fail, where no twin shows it | `core/tests/all/mutations/` |
//! | a case for each measure that has a formula | `core/tests/all/theory/` |

#[allow(deprecated, reason = "the released paths")]
pub use crate::deprecated::{engines, pages};
pub use playground_byzantine::pbft;
pub use playground_consensus::{multi_paxos, paxos, raft, two_phase_commit};
pub use playground_coordination::{
    circuit_breaker, clock_sync, clocks, failure_detector, leader_election, lock, ping_pong, retry,
};
pub use playground_replication::{anti_entropy, crdt, gossip, partition, primary_backup, quorum};
