//! Released items that have been superseded. Each is re-exported at its released path: see `docs/compatibility.md`.

#![allow(deprecated, reason = "these items refer to each other")]

/// The released name of [`Thumbnail`](crate::registry::Thumbnail).
#[deprecated(note = "use `registry::Thumbnail`")]
pub type Glimpse = crate::registry::Thumbnail;

/// The precomputed run of a scenario.
#[deprecated(note = "use `Entry::scenario`, which plays the scenario's text")]
#[derive(Debug, Clone, Copy)]
pub struct KeptRun {
    /// The [`Scenario::edition`](crate::scenario::Scenario::edition) that it was computed from.
    pub edition: u32,
    /// The bytes of its recipe.
    pub run: &'static [u8],
    /// The step to open at.
    pub opens_at: u64,
}

/// Precomputed runs, by the slug of their protocol.
#[deprecated(note = "use `Entry::scenario`, which plays the scenario's text")]
pub type Shelf = [(&'static str, &'static [KeptRun])];

/// Declares `pages`, `engines` and `each_protocol!` for groups of protocols.
macro_rules! released_protocols {
    ($($group:ident { $($module:ident :: $protocol:ident),* $(,)? })*) => {
        /// The entry of each released protocol.
        #[deprecated(note = "use `registry::entries`, or `registry::catalogue` for all protocols")]
        pub mod pages {
            use crate::registry::{Entry, catalogue, entries};

            $($(
                /// Returns the entry of this protocol.
                pub fn $module() -> &'static Entry {
                    entries::$module()
                }
            )*)*

            /// Returns every entry, in the order of the catalogue.
            pub fn all() -> Vec<&'static Entry> {
                catalogue().iter().collect()
            }
        }

        /// The released protocols, in four groups.
        #[deprecated(note = "use `registry::catalogue`, or your own list of `registry::entries`")]
        pub mod engines {
            use crate::protocol::Protocol;
            use crate::protocols;
            use crate::registry::{Entry, entries};
            use std::sync::LazyLock;

            $(
                /// Returns the protocols of this group.
                pub fn $group() -> &'static [Entry] {
                    static GROUP: LazyLock<Vec<Entry>> = LazyLock::new(|| vec![$(*entries::$module()),*]);
                    &GROUP
                }
            )*

            /// Returns the name of a protocol's group, or `None` if it is in none.
            pub fn of(slug: &str) -> Option<&'static str> {
                const GROUPS: &[(&str, &[&str])] =
                    &[$((stringify!($group), &[$(protocols::$module::$protocol::META.slug),*])),*];
                GROUPS.iter().find(|(_, slugs)| slugs.contains(&slug)).map(|(group, _)| *group)
            }
        }

        /// Passes the module name of each released protocol to a macro: `each_protocol!(with)` becomes `with! { raft paxos … }`.
        #[deprecated(note = "use `registry::catalogue`, or your own list of `registry::entries`")]
        #[macro_export]
        macro_rules! each_protocol {
            ($with:ident) => { $with! { $($($module)*)* } };
        }
    };
}

// A new protocol is not added here.
released_protocols! {
    consensus { raft::Raft, paxos::Paxos, multi_paxos::MultiPaxos, two_phase_commit::TwoPhaseCommit }
    replicas { pbft::Pbft, primary_backup::PrimaryBackup, quorum::Quorum }
    merging { partition::Partition, anti_entropy::AntiEntropy, gossip::Gossip, crdt::Crdt, clocks::Clocks }
    faults {
        clock_sync::ClockSync, failure_detector::FailureDetector, leader_election::LeaderElection, lock::Lock, retry::Retry,
        circuit_breaker::CircuitBreaker, ping_pong::PingPong,
    }
}
