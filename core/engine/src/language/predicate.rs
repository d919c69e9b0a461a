//! A condition that is parsed once and tested at many steps.

use super::condition::{Condition, Until};
use super::facts::missing;
use super::resolve::{Resolver, bare_frame, leader};
use super::{Aliases, ScriptError, Words, cleaned};
use crate::run::session::Session;
use crate::view::MarkKind;
use std::cell::LazyCell;

/// A parsed condition of the run language, as after `until`, except times and steps.
///
/// It applies to every run with the protocol and parameters of the one that it was parsed for.
#[derive(Debug, Clone)]
pub struct Predicate {
    until: Until,
    aliases: Aliases,
}

/// What decides whether a [`Predicate`] holds. A model checker merges equal states, so it must know.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Dependence {
    /// The state of the nodes.
    Nodes,
    /// The state of the nodes, and which messages are in flight.
    Network,
    /// That a property fails, and nothing else.
    Violation,
    /// One event, such as an election or an anomaly, and nothing else.
    Event,
    /// A fault itself, such as a pause, rather than its effects.
    Faults,
    /// Earlier events together with something else. Two paths to one state may then differ.
    History,
}

impl Predicate {
    /// Parses a condition about a session's run. A leading `until` is ignored.
    ///
    /// # Errors
    /// The condition is invalid, or it names an anomaly that the protocol does not have.
    pub fn parse(session: &dyn Session, text: &str) -> Result<Self, ScriptError> {
        Self::parse_with(session, text, &Aliases::default())
    }

    /// Like [`Predicate::parse`], for a condition that may use the names in `aliases`.
    ///
    /// # Errors
    /// See [`Predicate::parse`].
    pub fn parse_with(session: &dyn Session, text: &str, aliases: &Aliases) -> Result<Self, ScriptError> {
        let text = cleaned(text)?;
        let mut words = Words::new(&text, 1)?;
        words.takes_any(&["until", "wait until", "run until"]);
        let until = Until::read(&aliases.cast(session), session.meta(), &mut words)?;
        words.end()?;
        until.check(session)?;
        Ok(Self { until, aliases: aliases.clone() })
    }

    /// Returns whether the condition holds at the current step. Events such as `election` count if they came after step `since`.
    pub fn holds(&self, session: &dyn Session, since: u64) -> bool {
        // A frame costs far more than a step, so it is built only if a condition reads it.
        let frame = LazyCell::new(|| bare_frame(session));
        let resolver = LazyCell::new(|| Resolver {
            frame: &frame,
            called: &self.aliases.called,
            name_owners: &self.aliases.name_owners,
            leader: leader(session, &frame),
        });
        self.until.all.iter().all(|condition| condition.holds(session, &resolver, since))
    }

    /// Returns a label of the condition that no node has at the current step. Such a condition is false, perhaps by a typing error.
    #[doc(hidden)]
    pub fn unknown_label(&self, session: &dyn Session) -> Option<&str> {
        let frame = LazyCell::new(|| bare_frame(session));
        self.until.all.iter().find_map(|condition| match condition {
            Condition::Fact { label, row, .. } => frame
                .nodes
                .iter()
                .all(|node| missing(session, node, label, row).is_some())
                .then_some(&label[..]),
            _ => None,
        })
    }

    #[doc(hidden)]
    pub fn dependence(&self) -> Dependence {
        let of = |condition: &Condition| match condition {
            Condition::Event(MarkKind::Violation) | Condition::Failure { .. } => Dependence::Violation,
            // The model checker has no pauses, and marks none of the faults that it stands in for.
            Condition::Event(MarkKind::Fault | MarkKind::Lost) => Dependence::Faults,
            Condition::State { states, .. } if states.iter().any(|state| state == "paused") => {
                Dependence::Faults
            }
            Condition::State { is: false, states, .. }
                if states.iter().any(|state| ["up", "alive", "running"].contains(&state.as_str())) =>
            {
                Dependence::Faults
            }
            Condition::Event(_) | Condition::Anomaly(_) => Dependence::Event,
            Condition::Settled => Dependence::History,
            Condition::State { states, .. } if states.iter().any(|state| state == "answered") => {
                Dependence::History
            }
            Condition::Quiet | Condition::Flight { .. } => Dependence::Network,
            Condition::State { .. }
            | Condition::Entry { .. }
            | Condition::Fact { .. }
            | Condition::Goal(_) => Dependence::Nodes,
        };
        let both = |one, other| match (one, other) {
            (Dependence::Nodes, Dependence::Nodes) => Dependence::Nodes,
            (Dependence::Nodes | Dependence::Network, Dependence::Nodes | Dependence::Network) => {
                Dependence::Network
            }
            _ => Dependence::History,
        };
        self.until.all.iter().map(of).reduce(both).unwrap_or(Dependence::Nodes)
    }

    /// Steps forward, at most to step `last`, and returns the first step from the current one at which the condition holds.
    pub fn first_step(&self, session: &mut dyn Session, since: u64, last: u64) -> Option<u64> {
        loop {
            let present = session.present();
            if self.holds(session, since) {
                return Some(present);
            }
            if present >= last || !session.step() {
                return None;
            }
        }
    }
}
