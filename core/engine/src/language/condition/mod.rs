//! Conditions, as after `until`: `n2 is follower`, `the leader crashes then there is no leader for 2 s`.
//!
//! `grammar` parses a condition into a tree, whose leaves `atom` and `value` parse. An [`Evaluator`] follows a run and evaluates the
//! tree at each step. Leaves read a world through a [`Resolver`](super::resolve::Resolver), never through a frame.
//!
//! A text is first parsed word for word. If that fails, it is parsed again with the protocol's `lexicon`, which adds inflections,
//! synonyms, `action`s and `clause`s. So these change the meaning of no text that parses without them.
//!
//! Architecture invariant: no word that could matter is skipped. A text that is only similar to a condition gets a `suggestion`.

mod action;
mod anomalies;
mod assumptions;
mod atom;
mod change;
mod clause;
mod comparison;
mod completion;
mod dependence;
mod error;
mod evaluator;
mod faults;
mod grammar;
mod letters;
mod lexicon;
mod literal;
mod logs;
mod meaning;
mod names;
mod nested;
mod order;
mod other_modes;
mod own_names;
mod possible;
mod predicate;
mod question;
mod reading;
mod remarks;
mod report;
mod sentence;
mod size;
mod state;
mod stems;
mod stored;
mod subject;
mod suggestion;
mod temporal;
mod transfer;
mod until;
mod vacuity;
mod value;

pub use completion::{Completer, Completion};
pub use dependence::Dependence;
pub use error::{ConditionError, ConditionErrorKind, Correction};
pub use evaluator::Evaluator;
pub(super) use logs::log_of;
pub use predicate::Predicate;
pub use stems::stem;
pub use stored::Doubts;

use super::words::Place;
use atom::Atom;
use change::Change;
use order::Guarded;
use temporal::{Lasting, Repetition, Sequence, TimeLimit};

/// A parsed condition, with its location.
#[derive(Debug, Clone)]
pub(crate) struct Until {
    pub(super) place: Place,
    condition: Condition,
    /// Notes for the user about words that may have been interpreted differently than intended.
    remarks: Vec<String>,
}

/// A condition. The parts that depend on earlier steps hold what they remember of them, which is nothing after parsing.
#[derive(Debug, Clone)]
enum Condition {
    Atom(Atom),
    Change(Change),
    Not(Box<Self>),
    All(Vec<Self>),
    Any(Vec<Self>),
    Then(Box<Sequence>),
    Lasts(Box<Lasting>),
    Repeats(Box<Repetition>),
    Within(Box<TimeLimit>),
    Guarded(Box<Guarded>),
    Explained(Box<Explained>),
}

/// A condition whose words do not say exactly what is tested.
#[derive(Debug, Clone)]
struct Explained {
    inner: Condition,
    /// What is tested, for the user.
    meaning: String,
    /// The index of the situation that it is.
    situation: Option<usize>,
}

/// The steps whose events count for a condition.
#[derive(Debug, Clone, Copy)]
struct Window {
    /// Events count if they come after this step.
    since: u64,
    /// Whether that also applies to anomalies and failed properties, which otherwise count from step 0.
    is_strict: bool,
}

impl Condition {
    fn explained(self, meaning: String) -> Self {
        Self::Explained(Box::new(Explained { inner: self, meaning, situation: None }))
    }

    /// Returns the conditions that this one is made of.
    fn parts(&self) -> &[Self] {
        match self {
            Self::Atom(_) | Self::Change(_) => &[],
            Self::Not(inner) => std::slice::from_ref(inner),
            Self::All(parts) | Self::Any(parts) => parts,
            Self::Then(sequence) => &sequence.parts,
            Self::Lasts(lasting) => std::slice::from_ref(&lasting.inner),
            Self::Repeats(repetition) => std::slice::from_ref(&repetition.inner),
            Self::Within(limit) => std::slice::from_ref(&limit.inner),
            Self::Guarded(guarded) => &guarded.parts,
            Self::Explained(explained) => std::slice::from_ref(&explained.inner),
        }
    }

    /// Returns whether this condition, or one at any depth inside it, passes a test.
    fn contains(&self, test: &dyn Fn(&Self) -> bool) -> bool {
        test(self) || self.parts().iter().any(|part| part.contains(test))
    }

    /// Returns this condition and all inside it, in the order in which they are written.
    fn walk(&self) -> Vec<&Self> {
        std::iter::once(self).chain(self.parts().iter().flat_map(Self::walk)).collect()
    }
}
