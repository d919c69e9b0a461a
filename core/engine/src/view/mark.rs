//! Marks: the notable steps of a run, which the user can jump to.

use crate::base::id::NodeId;
use crate::base::time::Time;
use std::sync::Arc;

/// A notable step.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Mark {
    /// The step number.
    pub step: u64,
    /// The simulated time of the step.
    pub at: Time,
    /// The node at which it happened, if any.
    pub node: Option<NodeId>,
    /// The kind of mark.
    pub kind: MarkKind,
    /// The number given by the protocol, such as the term that began or the slot that was chosen; otherwise 0.
    pub number: u64,
    /// The shape and name that a program has given to this key event or operation. A label is only drawn: conditions, stops and
    /// searches read `kind`.
    pub label: Option<MarkLabel>,
}

impl Mark {
    /// Returns the kind whose shape is drawn for this mark.
    pub fn shape(&self) -> MarkKind {
        self.label.as_ref().map_or(self.kind, |label| label.shape)
    }
}

/// How a mark is drawn and named. Labels sort from the most notable to the least.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct MarkLabel {
    /// The kind whose shape is drawn.
    pub shape: MarkKind,
    /// The name in tooltips and legends.
    pub name: Arc<str>,
}

/// Why a step is notable. The session shows marked steps, and `next mark` stops at them.
///
/// A handler sets a mark with `ctx.mark(MarkKind::Decided)`. A protocol can give a kind its own [names](MarkWords):
/// `marks: &[(MarkKind::Decided, ["chosen", "slot chosen", "slots chosen"])]`. The run language then accepts that name too:
/// `until chosen`. The kernel marks operations, faults and violations.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MarkKind {
    /// A leader was elected.
    Elected,
    /// Something was decided: an entry committed, a value chosen.
    Decided,
    /// A term, view or ballot began.
    NewTerm,
    /// A leader stepped down, or written data was lost.
    Lost,
    /// A client operation began or ended.
    Operation,
    /// A fault was injected or repaired.
    Fault,
    /// A property was broken.
    Violation,
    /// A turning-point rule fired in a step that has no other mark. Set by the session.
    Turn,
}

impl MarkKind {
    /// Every kind.
    pub const ALL: [Self; 8] = [
        Self::Elected,
        Self::Decided,
        Self::NewTerm,
        Self::Lost,
        Self::Operation,
        Self::Fault,
        Self::Violation,
        Self::Turn,
    ];

    /// Returns the default label.
    pub const fn title(self) -> &'static str {
        self.words()[0]
    }

    /// Returns the default names, used unless the protocol defines its own.
    pub const fn words(self) -> MarkWords {
        const WORDS: [MarkWords; 8] = [
            ["election", "election won", "elections won"],
            ["commit", "commit", "commits"],
            ["new term", "new term", "new terms"],
            ["loss", "loss", "losses"],
            ["operation", "operation", "operations"],
            ["fault", "fault", "faults"],
            ["violation", "violation", "violations"],
            ["turning point", "turning point", "turning points"],
        ];
        WORDS[self as usize]
    }
}

/// A set of kinds of marks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct MarkSet(u8);

impl MarkSet {
    /// All kinds.
    pub const ALL: Self = Self(u8::MAX);

    /// Returns the set of the given kinds.
    pub fn of(kinds: &[MarkKind]) -> Self {
        Self(kinds.iter().fold(0, |bits, kind| bits | 1 << (*kind as u8)))
    }

    /// Returns whether the set contains `kind`.
    pub const fn has(self, kind: MarkKind) -> bool {
        self.0 & (1 << (kind as u8)) != 0
    }
}

/// The names of a kind of mark: label, singular and plural, as in `["chosen", "slot chosen", "slots chosen"]`.
pub type MarkWords = [&'static str; 3];
