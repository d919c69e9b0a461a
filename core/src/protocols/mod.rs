//! The protocols. Each is a folder; adding one adds a `mod` line here and one word to the list at the end.

use crate::registry::{Card, Entry, Form, Title};

#[allow(deprecated, reason = "the released paths")]
pub use crate::deprecated::{engines, pages};

mod glimpses;

// Declared here and not by the macro below, so that rustfmt and editors see them.
pub mod anti_entropy;
pub mod circuit_breaker;
pub mod clock_sync;
pub mod clocks;
pub mod crdt;
pub mod failure_detector;
pub mod gossip;
pub mod leader_election;
pub mod lock;
pub mod multi_paxos;
pub mod partition;
pub mod paxos;
pub mod pbft;
pub mod ping_pong;
pub mod primary_backup;
pub mod quorum;
pub mod raft;
pub mod retry;
pub mod two_phase_commit;

/// Declares the catalogue: the protocols, in this order.
macro_rules! protocols {
    ($($module:ident :: $protocol:ident,)*) => {
        /// Every protocol, in the order of the catalogue.
        pub(crate) static ALL: &[Entry] = &[$(Entry::of::<$module::$protocol>()),*];

        /// The entry of each protocol. A program that calls one of these functions links only that protocol.
        pub mod entries {
            use super::*;

            $(
                /// Returns the entry of this protocol.
                pub fn $module() -> &'static Entry {
                    static ENTRY: Entry = Entry::of::<$module::$protocol>();
                    &ENTRY
                }
            )*
        }

        // These lists are separate from `ALL` so that a program can describe protocols that it does not link.
        pub(crate) static TITLES: &[Title] = &[$(Title::of::<$module::$protocol>()),*];
        pub(crate) static CARDS: &[Card] = &[$(Card::of::<$module::$protocol>(glimpses::ALL)),*];
        pub(crate) static FORMS: &[Form] = &[$(Form::of::<$module::$protocol>()),*];
    };
}

protocols! {
    raft::Raft,
    paxos::Paxos,
    multi_paxos::MultiPaxos,
    two_phase_commit::TwoPhaseCommit,
    pbft::Pbft,
    primary_backup::PrimaryBackup,
    quorum::Quorum,
    partition::Partition,
    anti_entropy::AntiEntropy,
    gossip::Gossip,
    crdt::Crdt,
    clocks::Clocks,
    clock_sync::ClockSync,
    failure_detector::FailureDetector,
    leader_election::LeaderElection,
    lock::Lock,
    retry::Retry,
    circuit_breaker::CircuitBreaker,
    ping_pong::PingPong,
}
