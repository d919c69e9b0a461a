//! The protocols. Each is a folder; adding one adds a `mod` line here and one word to the list at the end.

use crate::protocol::Protocol;
use crate::registry::{Card, Entry, Form, Title};
use crate::scenario::Scenario;
use crate::timeline::Timeline;

mod glimpses;
mod kept;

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

/// An entry that carries runs instead of scripts.
macro_rules! keeping {
    ($module:ident :: $protocol:ident) => {{
        static WORDS: [Scenario; $module::$protocol::SCENARIOS.len()] =
            Scenario::words($module::$protocol::SCENARIOS);
        Entry::of::<$module::$protocol>().keeping(&WORDS, kept::RUNS, |recipe| {
            Ok(Box::new(Timeline::begin_shown::<$module::$protocol>(recipe)?))
        })
    }};
}

/// Declares each protocol's entry in the catalogue, in this order. What stands in one group is carried by one
/// engine, which works beside the page. The page itself takes each protocol by itself.
macro_rules! protocols {
    ($($engine:ident { $($module:ident :: $protocol:ident),* $(,)? })*) => {
        /// Every protocol, in the order of the catalogue.
        pub(crate) static ALL: &[Entry] = &[$($(Entry::of::<$module::$protocol>()),*),*];

        /// The entry of each protocol. A program that calls one of these functions links only that protocol.
        pub mod entries {
            use super::*;

            $($(
                /// Returns the entry of this protocol.
                pub fn $module() -> &'static Entry {
                    static ENTRY: Entry = Entry::of::<$module::$protocol>();
                    &ENTRY
                }
            )*)*
        }

        /// The entry of each protocol for a page, with runs in the place of scripts. Calling one of these links no other protocol
        /// into the program.
        pub mod pages {
            use super::*;

            $($(
                /// The entry of this protocol.
                pub fn $module() -> &'static Entry {
                    static ENTRY: Entry = keeping!($module::$protocol);
                    &ENTRY
                }
            )*)*

            /// All of them, in the order of the catalogue: for tests, since whoever calls this carries everything.
            pub fn all() -> Vec<&'static Entry> {
                vec![$($($module()),*),*]
            }
        }

        /// Hands the name of each protocol's module to a macro: `each_protocol!(with)` becomes `with! { raft paxos … }`.
        #[macro_export]
        macro_rules! each_protocol {
            ($with:ident) => { $with! { $($($module)*)* } };
        }

        /// The protocols of each engine, which searches, measures and plays beside the page.
        pub mod engines {
            use super::*;

            $(
                /// The protocols of this engine.
                pub fn $engine() -> &'static [Entry] {
                    static ENGINE: &[Entry] = &[$(Entry::of::<$module::$protocol>()),*];
                    ENGINE
                }
            )*

            /// The engine that carries a protocol, by its name; `None` if there is no such protocol. This carries none.
            pub fn of(slug: &str) -> Option<&'static str> {
                let engines: &[(&str, &[&str])] =
                    &[$((stringify!($engine), &[$($module::$protocol::META.slug),*])),*];
                engines.iter().find(|(_, slugs)| slugs.contains(&slug)).map(|(engine, _)| *engine)
            }
        }

        /// The names of every protocol: words only, so that this list links no protocol into the program.
        pub(crate) static TITLES: &[Title] = &[$($(Title::of::<$module::$protocol>()),*),*];

        /// The card of each on a shelf, a list of its own for the same reason.
        pub(crate) static CARDS: &[Card] = &[$($(Card::of::<$module::$protocol>(glimpses::ALL)),*),*];

        /// The choices of each, likewise.
        pub(crate) static FORMS: &[Form] = &[$($(Form::of::<$module::$protocol>()),*),*];
    };
}

protocols! {
    consensus { raft::Raft, paxos::Paxos, multi_paxos::MultiPaxos, two_phase_commit::TwoPhaseCommit }
    replicas { pbft::Pbft, primary_backup::PrimaryBackup, quorum::Quorum }
    merging { partition::Partition, anti_entropy::AntiEntropy, gossip::Gossip, crdt::Crdt, clocks::Clocks }
    faults {
        clock_sync::ClockSync, failure_detector::FailureDetector, leader_election::LeaderElection, lock::Lock, retry::Retry,
        circuit_breaker::CircuitBreaker, ping_pong::PingPong,
    }
}
