//! Panels: the forms in which a front end can draw a node's state.

use super::{GraphView, SeriesView, SpansView};
use crate::base::id::{NodeId, OperationId};
use crate::base::value::{Phrase, Say};
use std::borrow::Cow;

/// Whether state survives a crash.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Kept {
    /// On disk: the value survives a crash.
    Durable,
    /// In memory: the value is lost in a crash.
    Volatile,
}

/// A labelled value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fact {
    /// The name of the value: `votedFor`.
    pub label: Cow<'static, str>,
    /// The value that is displayed beside the label.
    pub value: Phrase,
}

impl Fact {
    /// Creates a fact. The value can be a tuple of values and text: `Fact::new("entry", (index, " of ", last))`.
    pub fn new(label: impl Into<Cow<'static, str>>, value: impl Say) -> Self {
        Self { label: label.into(), value: value.phrase() }
    }
}

/// A table row: a tuple of cells, or an array of cells of one type. A cell can itself be a tuple of values and text.
pub trait Row<const COLUMNS: usize> {
    /// Returns the cells.
    fn cells(self) -> [Phrase; COLUMNS];
}

impl<T: Say, const COLUMNS: usize> Row<COLUMNS> for [T; COLUMNS] {
    fn cells(self) -> [Phrase; COLUMNS] {
        self.map(|cell| cell.phrase())
    }
}

macro_rules! rows {
    ($($columns:literal: $($cell:ident)*;)*) => {$(
        #[expect(non_snake_case, reason = "each cell bears the name of its type")]
        impl<$($cell: Say),*> Row<$columns> for ($($cell),*) {
            fn cells(self) -> [Phrase; $columns] {
                let ($($cell),*) = self;
                [$($cell.phrase()),*]
            }
        }
    )*};
}

rows! {
    2: A B;
    3: A B C;
    4: A B C D;
    5: A B C D E;
    6: A B C D E F;
}

/// A piece of a node's state in one of the forms a front end can draw.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Panel {
    /// Labelled values.
    Facts {
        /// Heading.
        title: Cow<'static, str>,
        /// Durable or volatile.
        kept: Kept,
        /// The values.
        facts: Vec<Fact>,
    },
    /// A replicated log.
    Log(LogView),
    /// Answers being collected.
    Quorum(QuorumView),
    /// Rows of values, one for each peer, key or instance.
    Table {
        /// Heading.
        title: Cow<'static, str>,
        /// Durable or volatile.
        kept: Kept,
        /// Column headings.
        columns: Vec<Cow<'static, str>>,
        /// Cells, as many in each row as there are columns.
        rows: Vec<Vec<Phrase>>,
        /// The link target of each row. Empty if the rows are not links.
        leads: Vec<Lead>,
    },
    /// A line chart.
    Series(SeriesView),
    /// A chart of time intervals.
    Spans(SpansView),
    /// A graph of vertices and edges.
    Graph(GraphView),
}

/// The point in a run that a table row links to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Lead {
    /// The step that invoked an operation.
    Asked(OperationId),
    /// A message, identified by the step that sent it and by its receiver.
    Told {
        /// The step that sent the message.
        step: u64,
        /// Its receiver.
        to: NodeId,
    },
}

impl Panel {
    /// Creates a panel of labelled values.
    pub fn facts(title: &'static str, kept: Kept, facts: impl IntoIterator<Item = Fact>) -> Self {
        Self::Facts { title: title.into(), kept, facts: facts.into_iter().collect() }
    }

    /// Creates a table from column headings and rows such as `[("x", 3), ("y", 4)]`.
    pub fn table<const COLUMNS: usize>(
        title: &'static str,
        kept: Kept,
        columns: [&'static str; COLUMNS],
        rows: impl IntoIterator<Item: Row<COLUMNS>>,
    ) -> Self {
        let rows = rows.into_iter().map(|row| row.cells().into()).collect();
        Self::Table {
            title: title.into(),
            kept,
            columns: columns.map(Cow::from).into(),
            rows,
            leads: Vec::new(),
        }
    }

    /// Sets the link targets of a table's rows. Has no effect on other panels.
    #[must_use]
    pub fn leading(mut self, to: impl IntoIterator<Item = Lead>) -> Self {
        if let Self::Table { leads, .. } = &mut self {
            *leads = to.into_iter().collect();
        }
        self
    }

    /// Returns the heading if the panel is a chart.
    pub const fn chart_title(&self) -> Option<&'static str> {
        match self {
            Self::Series(SeriesView { title, .. })
            | Self::Spans(SpansView { title, .. })
            | Self::Graph(GraphView { title, .. }) => Some(title),
            _ => None,
        }
    }

    /// Returns whether the state shown survives a crash.
    pub const fn kept(&self) -> Kept {
        match self {
            Self::Facts { kept, .. } | Self::Table { kept, .. } => *kept,
            Self::Log(log) => log.kept,
            Self::Quorum(quorum) => quorum.kept,
            Self::Series(series) => series.kept,
            Self::Spans(spans) => spans.kept,
            Self::Graph(graph) => graph.kept,
        }
    }
}

/// A window of a log.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LogView {
    /// Heading.
    pub title: &'static str,
    /// Durable or volatile.
    pub kept: Kept,
    /// What the protocol calls `LogCell::term`, such as `term` or `ballot`.
    pub number: &'static str,
    /// The word for an entry that is decided: `committed`, `chosen`.
    pub done: &'static str,
    /// Index of the last entry of the whole log; 0 if it is empty.
    pub last_index: u64,
    /// The entries in the window, by ascending index. A missing entry has a [`CellState::Gap`] cell.
    pub cells: Vec<LogCell>,
    /// Small flags under entries: `commit` at 4, `applied` at 3. Volatile in Raft though the log is durable.
    pub flags: Vec<LogFlag>,
}

impl LogView {
    /// The value of [`Self::done`] in a system whose primary decides what the log contains, without consensus.
    pub const ACKNOWLEDGED: &'static str = "acknowledged";

    /// Returns the log index marked by the `commit` or `chosen` flag, or `None` if the log has neither flag.
    pub fn commit_index(&self) -> Option<u64> {
        self.flags
            .iter()
            .find(|flag| matches!(flag.label, LogFlag::COMMIT | LogFlag::CHOSEN))
            .map(|flag| flag.index)
    }

    /// Describes an entry's current state in this log's terms. It predicts nothing: a faulty protocol may keep any entry.
    pub fn meaning(&self, state: CellState) -> String {
        match state {
            CellState::Committed => self.done.into(),
            CellState::Unaware => format!("{}, but not yet known here", self.done),
            CellState::Uncommitted => format!("not known to be {}", self.done),
            CellState::Doomed if self.done == Self::ACKNOWLEDGED => "not in the current primary’s log".into(),
            CellState::Doomed => format!("conflicts with a log {} elsewhere", self.done),
            CellState::Betrayed => format!("{}, but so is a conflicting entry", self.done),
            CellState::Gap => "gap".into(),
        }
    }
}

/// A labelled pointer to a log entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LogFlag {
    /// `commit`, `applied`.
    pub label: &'static str,
    /// The index of the entry; 0 is before the first.
    pub index: u64,
    /// Durable or volatile.
    pub kept: Kept,
}

impl LogFlag {
    /// Label of the flag that marks the last committed log entry.
    pub const COMMIT: &'static str = "commit";
    /// Label of the flag that marks the last chosen log entry. This is the Paxos equivalent of [`Self::COMMIT`].
    pub const CHOSEN: &'static str = "chosen";
    /// Label of the flag that marks the last request that a PBFT replica has executed.
    pub const EXECUTED: &'static str = "executed";
    /// Label of the flag that marks the last log entry covered by a snapshot. Unlike other flags, it may be absent at the start of a run.
    pub const SNAPSHOT: &'static str = "snapshot";
}

/// One entry of a log.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LogCell {
    /// The entry's 1-based index in the log.
    pub index: u64,
    /// The log entry's term or ballot. Meaningless if the cell represents a gap in the log.
    pub term: u64,
    /// The entry's content: `x ← 3`, `no-op`.
    pub text: String,
    /// The entry's commit status.
    pub state: CellState,
}

impl LogCell {
    /// Returns a short form of the value written: `cat` for `x ← cat`, `+3` for `x + 3`, or `get` for a read. Returns an
    /// empty string for other entries, such as a no-op or a membership change.
    pub fn value(&self) -> String {
        match self.text.rsplit_once(' ') {
            Some((_, "?")) => "get".into(),
            Some((rest, value))
                if rest.ends_with(['←', '→']) || value.bytes().all(|letter| letter.is_ascii_digit()) =>
            {
                if rest.ends_with('+') {
                    format!("+{value}")
                } else {
                    value.into()
                }
            }
            _ => String::new(),
        }
    }

    /// Returns whether the entry is a no-op or PBFT's null request.
    pub fn is_no_op(&self) -> bool {
        matches!(self.text.as_str(), "no-op" | "null")
    }
}

/// The commit status of a log entry, and how it is drawn.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum CellState {
    /// Known here to be committed: solid.
    Committed,
    /// Committed, but this node does not know it or has forgotten it: outlined. Only a protocol whose ghost records commits
    /// can report this; see [`crate::protocol::Views::ghost_view`].
    Unaware,
    /// Not known here to be committed: dashed.
    Uncommitted,
    /// Conflicts with a log committed elsewhere, or is not in the current primary's log: outlined in the danger colour.
    /// The entry may still survive, for example in a faulty variant.
    Doomed,
    /// Was committed, and conflicts with an entry committed elsewhere: agreement is broken.
    Betrayed,
    /// A missing entry before a later one: a hole with a dotted outline.
    Gap,
}

/// Answers being collected by one node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct QuorumView {
    /// The quorum's purpose: `votes for term 3`, `entry 7 replicated`.
    pub purpose: String,
    /// Durable or volatile.
    pub kept: Kept,
    /// Each voter's answer, in roster order.
    pub notches: Vec<Notch>,
    /// The number of answers required.
    pub threshold: Threshold,
}

/// The number of answers that a quorum requires.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Threshold {
    /// This many answers, from any voters.
    Of(usize),
    /// A majority of the old configuration and a majority of the new one, which no single count can express.
    Joint([Tally; 2]),
}

/// The count of answers within one set of voters.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Tally {
    /// Answers in favour so far.
    pub count: usize,
    /// The number of voters.
    pub of: usize,
    /// The number of answers required.
    pub needed: usize,
}

impl QuorumView {
    /// Returns the number of answers in favour so far.
    pub fn count(&self) -> usize {
        self.notches.iter().filter(|notch| notch.answer == Answer::Yes).count()
    }

    /// Returns whether the threshold is met.
    pub fn is_reached(&self) -> bool {
        match self.threshold {
            Threshold::Of(needed) => self.count() >= needed,
            Threshold::Joint(halves) => halves.iter().all(|half| half.count >= half.needed),
        }
    }

    /// Describes the answers in favour and the threshold: `2 of 5, 3 needed`.
    pub fn told(&self) -> String {
        let describe = |half: Tally, whose: &str| {
            let Tally { count, of, needed } = half;
            format!("{count} of {of}{whose}, {needed} needed")
        };
        match self.threshold {
            Threshold::Of(needed) => {
                describe(Tally { count: self.count(), of: self.notches.len(), needed }, "")
            }
            Threshold::Joint([old, new]) => {
                describe(old, " of the old configuration") + "; " + &describe(new, " of the new")
            }
        }
    }

    /// Returns the count in short form: `2/5`, or `2/3 + 1/3` in a joint configuration.
    pub fn short(&self) -> String {
        match self.threshold {
            Threshold::Of(_) => format!("{}/{}", self.count(), self.notches.len()),
            Threshold::Joint([old, new]) => format!("{}/{} + {}/{}", old.count, old.of, new.count, new.of),
        }
    }
}

/// One voter's answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Notch {
    /// The voter.
    pub node: NodeId,
    /// How this node has answered the node that is collecting the quorum.
    pub answer: Answer,
}

/// A voter's answer, and how it is drawn. Protocols set `Yes`, `No` or `Awaited`. In a frame, `Awaited` becomes
/// `Unreachable` if the voter is crashed or partitioned away.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Answer {
    /// In favour: filled.
    Yes,
    /// Refused: crossed.
    No,
    /// Not received yet: hollow.
    Awaited,
    /// Not received, and the voter is unreachable: dashed.
    Unreachable,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_short_form_of_an_entry_is_the_value_it_writes() {
        let value = |text: &str| {
            LogCell { index: 1, term: 1, text: text.into(), state: CellState::Committed }.value()
        };
        let texts =
            ["x ← 3", "c1’s y ← 12", "x + 5", "x ?", "x 3 → 4", "no-op", "null", "n1 n2 n3", "discarded"];
        assert_eq!(texts.map(value), ["3", "12", "+5", "get", "4", "", "", "", ""]);
    }
}
