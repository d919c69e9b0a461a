//! Finds the parts of a condition that would make a verdict vacuous if they were never true (Beer and others 2001).
//!
//! If the words of `B` match nothing that a system does, every run with `A` has `A without B`, and `A and B` is impossible. Neither
//! verdict answers what was asked.

use super::atom::Atom;
use super::change::Change;
use super::comparison::{Operand, Relation};
use super::order::Timing;
use super::subject::{Count, Subject};
use super::{Condition, Predicate};
use crate::run::session::Session;

impl Predicate {
    /// Returns the negated subconditions: those after `not`, `no`, `before` or `without`.
    #[doc(hidden)]
    pub fn negated_parts(&self) -> Vec<Self> {
        let mut parts = vec![];
        self.condition().clone().assume_negated(false, &mut |part| {
            parts.push(part.clone());
            false
        });
        self.distinct(parts)
    }

    /// Returns the simple conditions that are operands of a conjunction, such as `A` and `B` in `A and B`.
    #[doc(hidden)]
    pub fn joined_parts(&self) -> Vec<Self> {
        let mut parts = vec![];
        self.condition().collect_joined(false, false, &mut parts);
        self.distinct(parts)
    }

    /// Returns a copy in which `parts`, a subset of the [negated parts](Self::negated_parts), are replaced by true.
    /// If a run satisfies the copy too, it does not rely on those parts being false.
    #[doc(hidden)]
    #[must_use]
    pub fn assuming(&self, parts: &[Self]) -> Self {
        let (mut condition, assumed): (_, Vec<_>) =
            (self.condition().clone(), parts.iter().map(Self::reading).collect());
        condition.assume_negated(false, &mut |part| assumed.contains(&self.terms.reading(part)));
        let mut other = self.with_condition(condition);
        other.kept.clone_from(&self.kept);
        other.keeps_link_order = self.keeps_link_order;
        other
    }

    /// Returns the disjunction of `parts`; `None` if `parts` is empty.
    #[doc(hidden)]
    pub fn any_of(parts: &[Self]) -> Option<Self> {
        let any = Condition::Any(parts.iter().map(|part| part.condition().clone()).collect());
        Some(parts.first()?.with_condition(any))
    }

    /// Returns whether the condition holds at any step from `since` to `last`. Steps after the session's current one are simulated without commands.
    #[doc(hidden)]
    pub fn holds_between(&self, session: &Session, since: u64, last: u64) -> bool {
        let mut replay = session.replay();
        replay.seek(since);
        self.first_step(&mut replay, since, last).is_some()
    }

    /// Converts `parts` to predicates. Parts with the same description, such as the parser's per-node copies, are merged into one disjunction.
    fn distinct(&self, parts: Vec<Condition>) -> Vec<Self> {
        let mut groups: Vec<(String, Vec<Condition>)> = vec![];
        for part in parts {
            let form = self.terms.reading(&part);
            match groups.iter_mut().find(|(own, _)| *own == form) {
                Some((_, copies)) => copies.push(part),
                None => groups.push((form, vec![part])),
            }
        }
        groups.into_iter().map(|(_, copies)| self.with_condition(Condition::Any(copies))).collect()
    }
}

impl Condition {
    const ALWAYS: Self = Self::All(vec![]);
    const NEVER: Self = Self::Any(vec![]);

    /// Replaces each negated subcondition that `is_assumed` accepts with true. Does not look inside a `Situation`, because the protocol defines it.
    fn assume_negated(&mut self, is_negated: bool, is_assumed: &mut dyn FnMut(&Self) -> bool) {
        let parts = match self {
            Self::Not(inner) => return inner.assume_negated(!is_negated, is_assumed),
            Self::Any(parts) => &mut parts[..],
            _ if is_negated => {
                if is_assumed(self) {
                    *self = Self::ALWAYS;
                }
                return;
            }
            Self::Atom(_) | Self::Change(_) => {
                if self.denied().is_some_and(|part| is_assumed(&part)) {
                    *self = Self::NEVER;
                }
                return;
            }
            Self::Guarded(own) => {
                own.parts[0].assume_negated(false, is_assumed);
                return own.parts[1].assume_negated(own.timing == Timing::Before, is_assumed);
            }
            Self::Explained(own) if own.situation.is_some() => return,
            Self::Then(own) if own.is_onset => return,
            Self::Then(own) => &mut own.parts[..],
            Self::All(parts) => &mut parts[..],
            Self::Explained(own) => std::slice::from_mut(&mut own.inner),
            Self::Lasts(own) => std::slice::from_mut(&mut own.inner),
            Self::Repeats(own) => std::slice::from_mut(&mut own.inner),
            Self::Within(own) => std::slice::from_mut(&mut own.inner),
        };
        for part in parts {
            part.assume_negated(is_negated, is_assumed);
        }
    }

    /// Returns the positive form of a simple negative condition: `there is no leader` gives `some node is leader`. Otherwise returns `None`.
    fn denied(&self) -> Option<Self> {
        let mut leaf = self.clone();
        let subject = match &mut leaf {
            Self::Atom(Atom::Flight { is_there: is_there @ false, .. }) => {
                *is_there = true;
                return Some(leaf);
            }
            Self::Atom(Atom::State { subject, .. }) | Self::Change(Change { subject, .. })
                if subject.allows_none() =>
            {
                subject
            }
            Self::Atom(Atom::State { subject, is: is @ false, .. }) => {
                *is = true;
                // A node in the denied state may have lost the role by which it is named.
                if subject.role().is_some() {
                    *subject = subject.in_any_role();
                }
                subject
            }
            Self::Atom(Atom::Value(own)) => {
                if !own.value.subject.allows_none() {
                    (own.relation == Relation::NotEqual && matches!(own.operand, Operand::Literals(_)))
                        .then_some(())?;
                    (own.relation, own.counts_missing) = (Relation::Equal, false);
                }
                &mut own.value.subject
            }
            _ => return None,
        };
        if !subject.is_one_node() {
            subject.count = Count::AtLeast(1);
        }
        Some(leaf)
    }

    /// Appends to `leaves` the unnegated operands of every `and`. Does not look inside temporal conditions, because no search proves those impossible.
    fn collect_joined(&self, is_negated: bool, is_joined: bool, leaves: &mut Vec<Self>) {
        match self {
            Self::Not(inner) => inner.collect_joined(!is_negated, is_joined, leaves),
            Self::All(parts) | Self::Any(parts) => {
                let joins = parts.len() > 1 && matches!(self, Self::All(_)) != is_negated;
                for part in parts {
                    part.collect_joined(is_negated, is_joined || joins, leaves);
                }
            }
            _ if !is_joined => {}
            _ if is_negated => leaves.extend(self.denied()),
            _ => leaves.push(self.clone()),
        }
    }
}

impl Subject {
    /// Returns whether the quantifier is satisfied by zero matching nodes, as in `no node` or `at most 2 nodes`.
    const fn allows_none(&self) -> bool {
        matches!(self.count, Count::AtMost(_) | Count::Exactly(0))
    }
}
