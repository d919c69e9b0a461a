//! A condition that is parsed once and tested at many steps.

use super::assumptions::Kept;
use super::atom::Atom;
use super::change::{Change, ChangeKind};
use super::comparison::Operand;
use super::grammar::Parsed;
use super::order::Timing;
use super::reading::Terms;
use super::{Condition, Dependence, Evaluator, Until};
use crate::language::resolve::Resolver;
use crate::language::selector::Cast;
use crate::language::{Aliases, ScriptError, Words, cleaned};
use crate::run::session::Session;
use crate::view::{AnomalySpec, MarkKind};

/// A parsed condition of the run language, as after `until`, except times and steps.
///
/// It applies to every run with the protocol and parameters of the one that it was parsed for.
#[derive(Debug, Clone)]
pub struct Predicate {
    pub(super) until: Until,
    aliases: Aliases,
    dependence: Dependence,
    pub(super) terms: Terms,
    /// See `Words::condition_caveat`.
    caveat: Option<&'static str>,
    /// The assumptions that a run must not violate for the condition to hold; `None` if there is no such restriction.
    pub(super) kept: Option<Kept>,
    /// Whether the condition holds only while the links that were set to keep order have done so.
    pub(super) keeps_link_order: bool,
}

impl Predicate {
    /// Parses a condition about a session's run. A leading `until` is ignored.
    ///
    /// # Errors
    /// The condition is invalid, or it names an anomaly, a label or a value that the protocol does not have.
    pub fn parse(session: &Session, text: &str) -> Result<Self, ScriptError> {
        Self::parse_with(session, text, &Aliases::default())
    }

    /// Like [`Predicate::parse`], for a condition that may use the names in `aliases`.
    ///
    /// # Errors
    /// See [`Predicate::parse`].
    pub fn parse_with(session: &Session, text: &str, aliases: &Aliases) -> Result<Self, ScriptError> {
        Ok(Self::parse_text(session, text, aliases)?)
    }

    pub(super) fn parse_text(session: &Session, text: &str, aliases: &Aliases) -> Parsed<Self> {
        let predicate = Self::parse_unchecked(session, text, aliases)?;
        predicate.until.check(session)?;
        Ok(predicate)
    }

    /// Parses a condition without checking that it can ever be true in the system of `session`.
    pub(super) fn parse_unchecked(session: &Session, text: &str, aliases: &Aliases) -> Parsed<Self> {
        let text = cleaned(text)?;
        let mut words = Words::new(text.trim_end().trim_end_matches('?'), 1)?;
        words.takes_any(&["until", "wait until", "run until"]);
        let cast = aliases.cast(session);
        let until = Until::read(&cast, &mut words, false)?;
        Ok(Self::new(until, &cast, aliases))
    }

    pub(in crate::language) fn new(until: Until, cast: &Cast, aliases: &Aliases) -> Self {
        Self {
            terms: Terms::of(cast),
            dependence: until.condition.dependence(&cast.vocabulary),
            until,
            aliases: aliases.clone(),
            caveat: cast.vocabulary.condition_caveat,
            kept: None,
            keeps_link_order: false,
        }
    }

    pub(super) const fn condition(&self) -> &Condition {
        &self.until.condition
    }

    /// Returns a copy that tests `condition` instead, without assumptions. It is marked as history-dependent, so no search claims a proof for it.
    pub(super) fn with_condition(&self, condition: Condition) -> Self {
        let mut other = self.clone();
        (other.until.condition, other.dependence) = (condition, Dependence::History);
        other.kept = None;
        other.keeps_link_order = false;
        other
    }

    /// Describes how the condition was parsed, in canonical wording and with explicit grouping: `n1 is down` gives `n1 is crashed`.
    /// The text is for display, and may not itself be a valid condition.
    pub fn reading(&self) -> String {
        self.terms.reading(self.condition())
    }

    /// Returns the anomalies and the property failures that occur unnegated in the condition. A `None` item means any anomaly or any property.
    #[doc(hidden)]
    pub fn named_findings(&self) -> (Vec<Option<AnomalySpec>>, Vec<Option<&'static str>>) {
        let (mut anomalies, mut properties, mut parts) = (vec![], vec![], vec![(self.condition(), true)]);
        while let Some((part, is_wanted)) = parts.pop() {
            match part {
                Condition::Atom(_) if !is_wanted => {}
                Condition::Atom(Atom::Anomaly(own)) => anomalies.push(own.spec),
                Condition::Atom(Atom::Failure { property, .. }) => properties.push(Some(*property)),
                Condition::Atom(Atom::Event(MarkKind::Violation)) => properties.push(None),
                Condition::Not(inner) => parts.push((inner, !is_wanted)),
                Condition::Guarded(own) if own.timing == Timing::Before => {
                    parts.extend([(&own.parts[1], !is_wanted), (&own.parts[0], is_wanted)]);
                }
                _ => parts.extend(part.parts().iter().rev().map(|own| (own, is_wanted))),
            }
        }
        (anomalies, properties)
    }

    /// Returns whether the condition contains a node's action, such as `n1 sends a message`.
    pub(in crate::language) fn has_action(&self) -> bool {
        self.condition().has_action()
    }

    /// Returns whether the condition holds at the current step. Events such as `election` count if they came after step `since`.
    ///
    /// A condition on change or time replays the run from that step. To test many steps, use [`Predicate::evaluator`].
    pub fn holds(&self, session: &Session, since: u64) -> bool {
        self.evaluator(session, since).holds()
    }

    /// Steps forward, at most to step `last`, and returns the first step from the current one at which the condition holds.
    pub fn first_step(&self, session: &mut Session, since: u64, last: u64) -> Option<u64> {
        let mut evaluator = self.evaluator(session, since);
        while !evaluator.holds() {
            if session.present() >= last || !session.step() {
                return None;
            }
            evaluator.observe(session);
        }
        Some(session.present())
    }

    /// Returns an evaluator that has observed a session's run up to its current step. It tests further steps cheaply.
    pub fn evaluator(&self, session: &Session, since: u64) -> Evaluator {
        Evaluator::new(&self.until, self.aliases.clone(), session, since).keeping(
            self.kept.clone(),
            self.keeps_link_order,
            session,
        )
    }

    /// Says what is tested where the condition's words leave that open: the meaning of each named situation, action and order.
    pub fn meanings(&self) -> Vec<String> {
        let all = [
            self.until.condition.meanings(),
            Vec::from_iter(self.caveat().map(String::from)),
            self.until.remarks.clone(),
        ];
        all.iter().flatten().map(|text| self.terms.names.rename_text(text)).collect()
    }

    /// Returns the warning, if any, that the protocol declares for compound conditions such as `A and B`. `None` for a simple condition.
    #[doc(hidden)]
    pub fn caveat(&self) -> Option<&str> {
        self.caveat.filter(|_| self.until.condition.leaves() > 1)
    }

    /// Returns a label of the condition that the protocol does not declare, and that no node has at the current step.
    #[doc(hidden)]
    pub fn unknown_label(&self, session: &Session) -> Option<&str> {
        let resolver = Resolver::of(session, &self.aliases);
        self.until.atoms().find_map(|atom| {
            let Atom::Value(comparison) = atom else { return None };
            let label = &comparison.value.label;
            let is_unknown =
                !label.is_known && resolver.nodes().all(|node| label.at(&resolver, node).is_none());
            is_unknown.then_some(&label.text[..])
        })
    }

    /// Returns the words of the values and rows that the condition names, which an operation may take as arguments.
    #[doc(hidden)]
    pub fn named_values(&self) -> Vec<String> {
        let mut literals = vec![];
        for atom in self.until.atoms() {
            let Atom::Value(comparison) = atom else { continue };
            literals.extend(comparison.labels().filter_map(|own| own.label.row.as_ref()));
            if let Operand::Literals(own) = &comparison.operand {
                literals.extend(own);
            }
        }
        for part in self.until.condition.walk() {
            if let Condition::Change(Change { kind: ChangeKind::Does(action), .. }) = part {
                literals.extend(action.literals());
            }
        }
        let words =
            literals.iter().flat_map(|literal| literal.text.split(|letter: char| !letter.is_alphanumeric()));
        words.filter(|word| !word.is_empty()).map(String::from).collect()
    }

    /// Returns whether the condition can become true only in a step in which a property fails.
    #[doc(hidden)]
    pub fn is_failure(&self) -> bool {
        let is_other = |part: &Condition| {
            !matches!(
                part,
                Condition::Any(_)
                    | Condition::Explained(_)
                    | Condition::Atom(Atom::Failure { .. } | Atom::Event(MarkKind::Violation))
            )
        };
        !self.until.condition.contains(&is_other)
    }

    /// Returns whether the condition says only that a property fails although its assumptions are met.
    #[doc(hidden)]
    pub fn is_broken_property(&self) -> bool {
        matches!(self.until.condition, Condition::Atom(Atom::Failure { is_guaranteed: true, .. }))
    }

    #[doc(hidden)]
    pub const fn dependence(&self) -> Dependence {
        self.dependence
    }
}
