//! The parts of a node's state: facts, logs, tables and quorums.

use super::string_union;
use playground_core::session::Session;
use playground_core::view::{self, Kept, NodeFrame, Panel};
use serde::Serialize;
use tsify::Tsify;

/// A labelled value.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(super) struct Fact {
    /// The heading that it stands under.
    group: String,
    /// Its name: `votedFor`.
    label: String,
    /// The value as the page shows it.
    value: String,
    /// Whether it survives a crash.
    durable: bool,
}

/// Rows of values, one for each peer, key or instance.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(super) struct Table {
    /// The heading.
    title: String,
    /// The headings of the columns.
    columns: Vec<String>,
    /// The cells, as many in each row as there are columns.
    rows: Vec<Vec<String>>,
    /// Whether it survives a crash.
    durable: bool,
}

/// The end of a replicated log.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(super) struct Log {
    /// The heading.
    title: &'static str,
    /// The protocol's word for an entry's `term`, such as `term` or `ballot`.
    term_name: &'static str,
    /// The index of the last entry, or 0 if the log is empty.
    last_index: u64,
    /// The newest entries, by ascending index.
    entries: Vec<LogEntry>,
    /// Named positions, such as `commit`.
    pointers: Vec<LogPointer>,
    /// Whether the entries survive a crash.
    durable: bool,
}

/// An entry of a log.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
struct LogEntry {
    /// Its index, from 1.
    index: u64,
    /// Its term or ballot, or `null` for a gap.
    term: Option<u64>,
    /// Its content: `x ← 3`.
    text: String,
    /// Whether it is committed.
    state: EntryState,
}

/// A named position in a log.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct LogPointer {
    /// Its name: `commit`.
    label: &'static str,
    /// The index of an entry. 0 is before the first.
    index: u64,
}

string_union! {
    /// The state of a log entry at one node.
    ///
    /// - `committed`: the node knows that it is committed.
    /// - `committed-unaware`: it is committed, but the node does not know that.
    /// - `uncommitted`: it is not known here to be committed.
    /// - `doomed`: it conflicts with a log committed elsewhere, or is not in the current primary's log.
    /// - `conflicting`: it was committed, and so was a conflicting entry. Agreement is broken.
    /// - `gap`: it is missing, before a later entry.
    EntryState from view::CellState {
        Committed => "committed",
        Unaware => "committed-unaware",
        Uncommitted => "uncommitted",
        Doomed => "doomed",
        Betrayed => "conflicting",
        Gap => "gap",
    }
}

/// The answers that a node is collecting.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(super) struct Quorum {
    /// What they are for: `votes for term 3`.
    purpose: String,
    /// The count and the threshold: `2 of 5, 3 needed`.
    text: String,
    /// Whether there are enough in favour.
    reached: bool,
    /// The answer of each voter.
    votes: Vec<Vote>,
}

/// One voter's answer.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct Vote {
    /// The voter.
    node: String,
    /// Its answer.
    answer: Answer,
}

string_union! {
    /// An answer. `unreachable` is one that is awaited from a node that is crashed or cut off.
    Answer from view::Answer { Yes => "yes", No => "no", Awaited => "awaited", Unreachable => "unreachable", }
}

/// Returns the facts among the panels. `names` is any node of the run, which formats the node ids in values.
pub(super) fn facts(panels: &[Panel], names: &NodeFrame) -> Vec<Fact> {
    let mut all = vec![];
    for panel in panels {
        let Panel::Facts { title, kept, facts } = panel else { continue };
        all.extend(facts.iter().map(|fact| Fact {
            group: title.to_string(),
            label: fact.label.to_string(),
            value: names.say(&fact.value),
            durable: *kept == Kept::Durable,
        }));
    }
    all
}

/// Returns the tables among the panels. See [`facts`].
pub(super) fn tables(panels: &[Panel], names: &NodeFrame) -> Vec<Table> {
    let table = |panel: &Panel| {
        let Panel::Table { title, kept, columns, rows, .. } = panel else { return None };
        let rows = rows.iter().map(|row| row.iter().map(|cell| names.say(cell)).collect()).collect();
        let columns = columns.iter().map(ToString::to_string).collect();
        Some(Table { title: title.to_string(), columns, rows, durable: *kept == Kept::Durable })
    };
    panels.iter().filter_map(table).collect()
}

/// Returns the logs among the panels.
pub(super) fn logs(panels: &[Panel]) -> Vec<Log> {
    let entry = |cell: &view::LogCell| LogEntry {
        index: cell.index,
        term: (cell.state != view::CellState::Gap).then_some(cell.term),
        text: cell.text.clone(),
        state: cell.state.into(),
    };
    let log = |panel: &Panel| {
        let Panel::Log(log) = panel else { return None };
        Some(Log {
            title: log.title,
            term_name: log.number,
            last_index: log.last_index,
            entries: log.cells.iter().map(entry).collect(),
            pointers: log
                .flags
                .iter()
                .map(|flag| LogPointer { label: flag.label, index: flag.index })
                .collect(),
            durable: log.kept == Kept::Durable,
        })
    };
    panels.iter().filter_map(log).collect()
}

impl Quorum {
    pub(super) fn new(session: &Session, quorum: &view::QuorumView) -> Self {
        let vote = |notch: &view::Notch| Vote { node: session.name(notch.node), answer: notch.answer.into() };
        Self {
            purpose: quorum.purpose.clone(),
            text: quorum.told(),
            reached: quorum.is_reached(),
            votes: quorum.notches.iter().map(vote).collect(),
        }
    }
}
