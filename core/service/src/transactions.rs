//! Checks a file of transactions for isolation anomalies.

use crate::history::{Error, Note, input};
use crate::{Status, Task};
use playground_core::history::{EventOrder, Format, History};
use playground_core::registry::Entry;
use playground_engine::internal::{ImportLimits, import_within};
use playground_transactions::{Checker, Model, Options, Progress};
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

    fn start(_: &'static [Entry], request: Request) -> Result<Self, Error> {
        let limits = ImportLimits { bytes_max: BYTES_MAX, operations_max: TRANSACTIONS_MAX };
        let imported =
            import_within(&request.bytes, request.format, request.order, limits).map_err(Error::Text)?;
        let checker = Checker::new(&imported.history, request.options).map_err(Error::Misfit)?;
        Ok(Self {
            history: imported.history,
            notes: imported.notes.iter().map(Note::from).collect(),
            checker,
        })
    }

    fn advance(&mut self) -> Status {
        if self.checker.advance() { Status::Finished } else { Status::Running }
    }

    fn progress(&self) -> Progress {
        self.checker.progress()
    }

    fn report(&self) -> Report {
        let ends = self.history.ends();
        Report {
            result: self.checker.report(),
            ok: ends.ok,
            failed: ends.failed,
            open: ends.open,
            notes: self.notes.clone(),
        }
    }
}
