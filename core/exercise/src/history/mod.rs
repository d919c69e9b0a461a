//! A history of operations on registers or queues, and the consistency models that it satisfies.
//!
//! The engine's checkers are built for long histories of real systems, and cannot give the order that each process sees.
//! These checkers are for a few dozen operations, and give an order for every “yes”. Tests compare the two.

mod answer;
mod causal;
mod conflict;
mod decide;
mod models;
mod order;
mod question;
mod read;
mod sessions;
mod sources;

pub use answer::{Answer, Finding};
pub use models::{Model, Order, Outcome};
pub(crate) use question::ASKED_MODELS;
pub use read::read;

use std::fmt;

/// Maximum number of operations in a history. A set of operations is the bits of one number.
pub const OPERATIONS_MAX: usize = 64;

/// The value of a register that holds nothing, and the result of a dequeue from an empty queue.
const NIL: &str = "NIL";

/// A history that has been read.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct History {
    /// The names of the processes.
    pub processes: Vec<String>,
    /// The registers and queues.
    pub objects: Vec<Object>,
    /// The operations. Those of one process are in their own order.
    pub operations: Vec<Operation>,
    /// How the text was read, in sentences.
    pub notes: Vec<String>,
}

/// A register or a queue.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Object {
    /// The name; empty if the text names no object.
    pub name: String,
    /// A register's initial value; `None` for a queue, which starts empty.
    pub initial: Option<String>,
}

/// One operation, with its result.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Operation {
    /// The index in [`History::processes`].
    pub process: usize,
    /// The index in [`History::objects`].
    pub object: usize,
    /// What the operation does, and what it returned.
    pub action: Action,
    /// The times of the invocation and the return; `None` if the history has no times. A pending operation returns at `usize::MAX`.
    pub interval: Option<(usize, usize)>,
    /// Whether the operation has not returned, so that it may or may not take effect.
    pub is_pending: bool,
}

/// What an operation does, and what it returned.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Action {
    /// A read that returned this value.
    Read(String),
    /// A write of this value.
    Write(String),
    /// A compare-and-swap.
    Cas {
        /// The expected value.
        old: String,
        /// The new value.
        new: String,
        /// Whether the register held the expected value.
        has_swapped: bool,
    },
    /// Adds this value to the back of a queue.
    Enqueue(String),
    /// A dequeue that returned this value; `None` if it is pending.
    Dequeue(Option<String>),
}

/// A set of operations: bit `i` stands for the operation at index `i`.
type Set = u64;

const fn bit(index: usize) -> Set {
    1 << index
}

fn members(set: Set) -> impl Iterator<Item = usize> {
    let rests = std::iter::successors(Some(set), |rest| Some(rest & rest.wrapping_sub(1)));
    rests.take_while(|rest| *rest != 0).map(|rest| rest.trailing_zeros() as usize)
}

impl History {
    /// Returns the operation at `index` with its process: `P1:W(x)a`.
    pub fn label(&self, index: usize) -> String {
        format!("{}:{}", self.processes[self.operations[index].process], self.short_label(index))
    }

    /// Returns the operation at `index` without its process: `W(x)a`.
    pub fn short_label(&self, index: usize) -> String {
        let operation = &self.operations[index];
        Shown(&self.objects[operation.object].name, &operation.action).to_string()
    }

    fn all(&self) -> Set {
        (0..self.operations.len()).map(bit).sum()
    }

    /// Returns the operations in `among` that `is_wanted` accepts.
    fn select(&self, among: Set, is_wanted: impl Fn(&Operation) -> bool) -> Set {
        members(among).filter(|index| is_wanted(&self.operations[*index])).map(bit).sum()
    }

    fn reads(&self, among: Set) -> Set {
        self.select(among, |own| matches!(own.action, Action::Read(_)))
    }

    fn writes(&self, among: Set) -> Set {
        self.select(among, |own| matches!(own.action, Action::Write(_)))
    }

    /// Returns, for each operation, the earlier operations of its process.
    fn program_order(&self) -> Vec<Set> {
        let earlier = |(index, operation): (usize, &Operation)| {
            self.select(bit(index) - 1, |own| own.process == operation.process)
        };
        self.operations.iter().enumerate().map(earlier).collect()
    }
}

/// An action on the object with this name, in one spelling for all notations.
struct Shown<'a>(&'a str, &'a Action);

impl fmt::Display for Shown<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self(name, action) = self;
        let dot = if name.is_empty() { "" } else { "." };
        match action {
            Action::Read(value) if name.is_empty() => write!(f, "R({value})"),
            Action::Write(value) if name.is_empty() => write!(f, "W({value})"),
            Action::Read(value) => write!(f, "R({name}){value}"),
            Action::Write(value) => write!(f, "W({name}){value}"),
            Action::Cas { old, new, has_swapped } => write!(f, "{name}{dot}cas({old},{new})→{has_swapped}"),
            Action::Enqueue(value) => write!(f, "{name}{dot}enq({value})"),
            Action::Dequeue(Some(value)) => write!(f, "{name}{dot}deq()→{value}"),
            Action::Dequeue(None) => write!(f, "{name}{dot}deq()"),
        }
    }
}
