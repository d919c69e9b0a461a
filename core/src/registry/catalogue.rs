//! The list of all protocols, and the functions that look one up by its slug.

use super::{Card, Entry, Form, Title, find_among, thumbnails};
use crate::explore::{Bounds, Exploration};
use crate::protocols;
use crate::recipe::Recipe;
use crate::registry::OpenError;
use crate::session::Session;
use crate::view::Measures;
use std::sync::LazyLock;

/// Declares the catalogue: the protocols, in this order.
macro_rules! protocols {
    ($($package:ident :: $module:ident :: $protocol:ident,)*) => {
        /// Every protocol, in the order of the catalogue.
        static ALL: LazyLock<Vec<Entry>> = LazyLock::new(|| vec![$(*entries::$module()),*]);

        /// The entry of each protocol. A program that calls one of these functions links only that protocol.
        pub mod entries {
            $(pub use $package::entries::$module;)*
        }

        /// The same for the page's module, which plays runs and leaves searches to its worker.
        #[doc(hidden)]
        pub mod entries_without_checker {
            $(pub use $package::entries_without_checker::$module;)*
        }

        // These lists are separate from `ALL` so that a program can describe protocols that it does not link.
        static TITLES: &[Title] = &[$(Title::of::<protocols::$module::$protocol>()),*];
        static CARDS: &[Card] = &[$(Card::of::<protocols::$module::$protocol>(thumbnails::ALL)),*];
        static FORMS: &[Form] = &[$(Form::of::<protocols::$module::$protocol>()),*];
    };
}

protocols! {
    playground_consensus::raft::Raft,
    playground_consensus::paxos::Paxos,
    playground_consensus::multi_paxos::MultiPaxos,
    playground_consensus::two_phase_commit::TwoPhaseCommit,
    playground_byzantine::pbft::Pbft,
    playground_replication::primary_backup::PrimaryBackup,
    playground_replication::quorum::Quorum,
    playground_replication::partition::Partition,
    playground_replication::anti_entropy::AntiEntropy,
    playground_replication::gossip::Gossip,
    playground_replication::crdt::Crdt,
    playground_coordination::clocks::Clocks,
    playground_coordination::clock_sync::ClockSync,
    playground_coordination::failure_detector::FailureDetector,
    playground_coordination::leader_election::LeaderElection,
    playground_coordination::lock::Lock,
    playground_coordination::retry::Retry,
    playground_coordination::circuit_breaker::CircuitBreaker,
    playground_coordination::ping_pong::PingPong,
}

/// Returns every protocol, in catalogue order. Calling this, [`find`], [`open`] or [`measure`] links all of them into the
/// program; [`entries`] links one at a time.
pub fn catalogue() -> &'static [Entry] {
    &ALL
}

/// Returns the names of every protocol, in catalogue order.
pub fn titles() -> &'static [Title] {
    TITLES
}

/// Returns the card of every protocol, in catalogue order. Calling this links no protocol into the program.
pub fn cards() -> &'static [Card] {
    CARDS
}

/// Returns the parameters and twins of a protocol. Calling this links no protocol into the program.
#[deprecated(note = "use `registry::find`, and the entry's `meta`")]
pub fn form(slug: &str) -> Option<&'static Form> {
    FORMS.iter().find(|form| form.slug == slug)
}

/// Returns the entry of the protocol with this slug.
///
/// # Errors
/// There is no such protocol.
pub fn find(slug: &str) -> Result<&'static Entry, OpenError> {
    find_among(catalogue(), slug)
}

/// Computes the measures of a run, up to its current step.
///
/// # Errors
/// The run's protocol is not in the catalogue.
pub fn measure(session: &dyn Session) -> Result<Measures, OpenError> {
    Ok(find(session.meta().slug)?.measure(session))
}

/// Opens a recipe and runs it to its length.
///
/// # Errors
/// The protocol is unknown, a parameter is invalid, or a command is refused.
pub fn open(recipe: &Recipe) -> Result<Box<dyn Session>, OpenError> {
    find(&recipe.protocol)?.open(recipe)
}

/// Creates a model checker that starts from a recipe's last step.
///
/// # Errors
/// The protocol is unknown, or [`Entry::explore`] fails.
pub fn explore(recipe: &Recipe, bounds: Bounds) -> Result<Box<dyn Exploration>, OpenError> {
    find(&recipe.protocol)?.explore(recipe, bounds)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_engine_knows_the_name_of_every_protocol() {
        let names: Vec<_> = titles().iter().map(|title| (title.slug, title.title)).collect();
        assert_eq!(names, playground_engine::internal::PROTOCOL_NAMES);
    }
}
