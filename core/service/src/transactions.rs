//! Checks a file of transactions for isolation anomalies.

use crate::history::{Error, Note, input};
use crate::{Status, Task};
use playground_engine::history::{End, EventOrder, Format, History, Unreadable};
use playground_engine::internal::{ImportLimits, import_within};
use playground_maelstrom::store::is_archive;
use playground_program::Catalogue;
use playground_recording::file::is_recording;
use playground_recording::text::counted;
use playground_transactions::{
    Checker, Completions, Kind, Model, Options, Order, Progress, skipped_operations,
};
use serde::{Deserialize, Serialize};

/// Maximum size of a file, in bytes.
pub const BYTES_MAX: usize = 512 << 20;
/// Maximum number of transactions in a file.
pub const TRANSACTIONS_MAX: usize = 1_000_000;

/// What to check.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// The file's content, in any encoding.
    pub bytes: Vec<u8>,
    /// The format; `None` to tell it from the content.
    #[serde(with = "input::format")]
    pub format: Option<Format>,
    /// What orders the events.
    #[serde(with = "input::order")]
    pub order: EventOrder,
    /// What the history is checked against.
    pub options: Options,
}

impl Request {
    /// Returns the request with the default options.
    pub fn new(bytes: Vec<u8>, models: Vec<Model>) -> Self {
        Self {
            bytes,
            format: None,
            order: EventOrder::Time,
            options: Options { models, ..Options::default() },
        }
    }
}

/// The result of a check.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The verdict and the anomalies.
    pub result: playground_transactions::Report,
    /// Transactions that committed.
    pub ok: usize,
    /// Transactions that aborted.
    pub failed: usize,
    /// Transactions of unknown outcome.
    pub open: usize,
    /// What the import skipped, reordered or assumed.
    pub notes: Vec<Note>,
}

/// The check of one file.
pub struct Check {
    history: History,
    notes: Vec<Note>,
    checker: Checker,
}

impl Check {
    /// Returns the history. A report refers to its operations by index.
    pub fn history(&self) -> &History {
        &self.history
    }
}

impl Task for Check {
    type Request = Request;
    type Error = Error;
    type Progress = Progress;
    type Report = Report;

    fn start(_: Catalogue, request: Request) -> Result<Self, Error> {
        refuse_other_files(&request.bytes).map_err(Error::Text)?;
        let (history, known_order, notes) = read(&request).map_err(Error::Text)?;
        let checker =
            Checker::with_known_order(&history, request.options, known_order).map_err(Error::Misfit)?;
        Ok(Self { history, notes, checker })
    }

    fn advance(&mut self) -> Status {
        if self.checker.advance() { Status::Finished } else { Status::Running }
    }

    fn progress(&self) -> Progress {
        self.checker.progress()
    }

    fn report(&self) -> Report {
        let (mut ends, skipped) = (self.history.ends(), skipped_operations(&self.history));
        for &index in &skipped {
            match self.history.operations()[index].end {
                End::Ok { .. } => ends.ok -= 1,
                End::Fail { .. } => ends.failed -= 1,
                End::Unknown { .. } => ends.open -= 1,
            }
        }
        let mut result = self.checker.report();
        if let Some(anomaly) = result.anomalies.iter_mut().find(|own| own.kind == Kind::GarbageRead) {
            anomaly.sentence +=
                " If the key already held that when the history began, give its initial value.";
        }
        Report {
            result,
            ok: ends.ok,
            failed: ends.failed,
            open: ends.open,
            notes: self.notes.iter().cloned().chain(skipped_note(&self.history, &skipped)).collect(),
        }
    }
}

/// Parses the file in `request`. Returns its history, the strongest ordering it records (such as real time), and the parser's notes.
fn read(request: &Request) -> Result<(History, Order, Vec<Note>), Unreadable> {
    let limits = ImportLimits { bytes_max: BYTES_MAX, operations_max: TRANSACTIONS_MAX };
    let refusal = match import_within(&request.bytes, request.format, request.order, limits) {
        Ok(imported) => {
            let notes = imported.notes.iter().map(Note::from).collect();
            return Ok((imported.history, Order::RealTime, notes));
        }
        Err(refusal) if request.bytes.len() > BYTES_MAX => return Err(refusal),
        Err(refusal) => refusal,
    };
    let Completions { history, known_order } =
        Completions::read(&request.bytes, request.format, request.order).ok_or(refusal)?;
    let count = history.operations().len();
    if count > TRANSACTIONS_MAX {
        let wanted = format!("at most {TRANSACTIONS_MAX} operations");
        return Err(Unreadable { line: 1, column: 1, wanted, found: count.to_string() });
    }
    let text = match known_order {
        Order::Data => {
            "The history has no invocations, and a transaction has no process, \
             so neither real-time order nor each client's order was checked."
        }
        _ => "The history has no invocations, so real-time order was not checked.",
    };
    Ok((history, known_order, vec![Note { id: "no-invocations".into(), count, line: 0, text: text.into() }]))
}

fn refuse_other_files(bytes: &[u8]) -> Result<(), Unreadable> {
    let found = if is_recording(bytes) {
        "a recording, which `quorum maelstrom check` reads"
    } else if is_archive(bytes) {
        "an archive: unpack it first"
    } else {
        return Ok(());
    };
    Err(Unreadable { line: 1, column: 1, wanted: "a history".into(), found: found.into() })
}

fn skipped_note(history: &History, skipped: &[usize]) -> Option<Note> {
    let first = &history.operations()[*skipped.first()?];
    let (count, line) = (skipped.len(), first.source);
    let text = format!(
        "Skipped {} without micro-operations, first “{}” at line {line}.",
        counted(count, "operation"),
        first.f
    );
    Some(Note { id: "other-operations".into(), count, line, text })
}
