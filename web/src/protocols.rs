//! The protocols that this build includes: one for each cargo feature that is on.

use playground_core::registry::{Entry, OpenError, entries, find_among, titles};
use std::sync::LazyLock;

static INCLUDED: LazyLock<Vec<Entry>> = LazyLock::new(|| {
    vec![
        #[cfg(feature = "raft")]
        *entries::raft(),
        #[cfg(feature = "paxos")]
        *entries::paxos(),
        #[cfg(feature = "multi-paxos")]
        *entries::multi_paxos(),
        #[cfg(feature = "two-phase-commit")]
        *entries::two_phase_commit(),
        #[cfg(feature = "pbft")]
        *entries::pbft(),
        #[cfg(feature = "primary-backup")]
        *entries::primary_backup(),
        #[cfg(feature = "quorum")]
        *entries::quorum(),
        #[cfg(feature = "partition")]
        *entries::partition(),
        #[cfg(feature = "anti-entropy")]
        *entries::anti_entropy(),
        #[cfg(feature = "gossip")]
        *entries::gossip(),
        #[cfg(feature = "crdt")]
        *entries::crdt(),
        #[cfg(feature = "clocks")]
        *entries::clocks(),
        #[cfg(feature = "clock-sync")]
        *entries::clock_sync(),
        #[cfg(feature = "failure-detector")]
        *entries::failure_detector(),
        #[cfg(feature = "leader-election")]
        *entries::leader_election(),
        #[cfg(feature = "lock")]
        *entries::lock(),
        #[cfg(feature = "retry")]
        *entries::retry(),
        #[cfg(feature = "circuit-breaker")]
        *entries::circuit_breaker(),
        #[cfg(feature = "ping-pong")]
        *entries::ping_pong(),
    ]
});

/// Returns the included protocols, in the order of the catalogue.
pub fn all() -> &'static [Entry] {
    &INCLUDED
}

/// Returns the protocol that opens when the address names none.
///
/// # Panics
/// If the crate was built without any protocol's feature.
pub fn first() -> &'static Entry {
    all().first().expect("at least one protocol's cargo feature is on")
}

/// Returns the included protocol with this slug.
///
/// # Errors
/// No included protocol has the slug.
pub fn find(slug: &str) -> Result<&'static Entry, OpenError> {
    find_among(all(), slug)
}

/// Returns the message for an error. For an unknown protocol it lists those of this build, not those of the whole catalogue.
pub fn describe(error: &OpenError) -> String {
    let OpenError::UnknownProtocol { slug } = error else { return error.to_string() };
    let included = all().iter().map(|entry| entry.meta.slug).collect::<Vec<_>>().join(", ");
    if titles().iter().any(|title| title.slug == slug) {
        format!("this site was built without the protocol “{slug}”: it has {included}")
    } else {
        format!("there is no protocol “{slug}”: wanted one of {included}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_default_features_include_the_whole_catalogue_in_its_order() {
        let slugs = |entries: &[Entry]| entries.iter().map(|entry| entry.meta.slug).collect::<Vec<_>>();
        assert_eq!(slugs(all()), slugs(playground_core::registry::catalogue()));
    }
}
