//! The systems that a build of the site includes: a protocol for each cargo feature that is on, and the built-in programs.
//!
//! No other crate of the page depends on a protocol, so an edit to a handler recompiles only its own crate and this one.

use playground_engine::entry::Entry;
use playground_web::protocols;

/// Defines `with_checkers` and `without_checkers`, which list the enabled protocols. Each argument is `"cargo-feature" => crate_name::module`.
macro_rules! included {
    ($($feature:literal => $package:ident :: $module:ident,)*) => {
        #[cfg(not(any($(feature = $feature),*)))]
        compile_error!("the page starts with a protocol that is not a program: include one, such as raft");

        fn without_checkers() -> Vec<Entry> {
            vec![$(#[cfg(feature = $feature)] *$package::entries_without_checker::$module()),*]
        }

        fn with_checkers() -> Vec<Entry> {
            vec![$(#[cfg(feature = $feature)] *$package::entries::$module()),*]
        }
    };
}

included! {
    "raft" => playground_consensus::raft,
    "paxos" => playground_consensus::paxos,
    "multi-paxos" => playground_consensus::multi_paxos,
    "two-phase-commit" => playground_consensus::two_phase_commit,
    "pbft" => playground_byzantine::pbft,
    "primary-backup" => playground_replication::primary_backup,
    "quorum" => playground_replication::quorum,
    "partition" => playground_replication::partition,
    "anti-entropy" => playground_replication::anti_entropy,
    "gossip" => playground_replication::gossip,
    "crdt" => playground_replication::crdt,
    "clocks" => playground_coordination::clocks,
    "clock-sync" => playground_coordination::clock_sync,
    "failure-detector" => playground_coordination::failure_detector,
    "leader-election" => playground_coordination::leader_election,
    "lock" => playground_coordination::lock,
    "retry" => playground_coordination::retry,
    "circuit-breaker" => playground_coordination::circuit_breaker,
    "ping-pong" => playground_coordination::ping_pong,
}

/// Returns whether this build includes the built-in program `slug`.
/// All are included unless `cargo xtask build --protocols` selects some through `PLAYGROUND_PROGRAMS`.
fn lists_program(slug: &str) -> bool {
    option_env!("PLAYGROUND_PROGRAMS").is_none_or(|slugs| slugs.split(',').any(|own| own == slug))
}

/// Registers the protocols without their model checkers, so that no model checker is linked into the page's WebAssembly binary.
pub fn install_for_page() {
    protocols::install(without_checkers(), lists_program);
}

/// Registers the protocols together with their model checkers.
pub fn install_for_worker() {
    protocols::install(with_checkers(), lists_program);
}
