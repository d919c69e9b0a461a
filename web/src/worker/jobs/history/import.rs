//! Checks an imported history: for linearizability, or as transactions.

use super::{CheckHistory, CheckedHistory};
use playground_engine::history;
use playground_program::Catalogue;
use playground_service::history::{Error, Options, Source};
use playground_service::{Status, Task, transactions};
use playground_transactions::is_transactional;
use serde::{Deserialize, Serialize};

/// A file, with the options of both checks.
#[derive(Serialize, Deserialize)]
pub struct ImportRequest {
    /// The file's content.
    #[serde(with = "serde_bytes")]
    pub bytes: Vec<u8>,
    /// Options for parsing the history and checking its linearizability.
    pub options: Options,
    /// How to check transactions.
    pub isolation: playground_transactions::Options,
    /// Whether the user has said that the history holds transactions. Otherwise linearizability is tried first.
    pub is_transactions: bool,
}

/// The result of either check.
#[derive(PartialEq, Eq, Serialize, Deserialize)]
pub enum CheckedImport {
    /// Of linearizability.
    Operations(CheckedHistory),
    /// Of transactions.
    Transactions(transactions::Report),
}

/// The check that suits a file.
pub enum CheckImport {
    /// Of linearizability.
    Operations(Box<CheckHistory>),
    /// Of transactions.
    Transactions(Box<transactions::Check>),
}

impl Task for CheckImport {
    type Request = ImportRequest;
    type Error = Error;
    type Progress = ();
    type Report = CheckedImport;

    fn start(catalogue: Catalogue, request: ImportRequest) -> Result<Self, Error> {
        if request.is_transactions {
            return request.check_transactions().map(Self::Transactions);
        }
        let source = Source::Text { bytes: request.bytes.clone(), options: request.options.clone() };
        let refusal = match CheckHistory::start(catalogue, source) {
            Ok(check) => return Ok(Self::Operations(Box::new(check))),
            Err(refusal) => refusal,
        };
        // If both checks refuse the file, the error is that of the check that it was meant for.
        match request.check_transactions() {
            Ok(check) if is_transactional(check.history()) => Ok(Self::Transactions(check)),
            Ok(_) => Err(refusal),
            Err(Error::Misfit(misfit)) if misfit.operation == Some(0) && !request.names_transactions() => {
                Err(refusal)
            }
            // An option of transactions is at fault, and the form may not show those options yet.
            Err(Error::Misfit(mut misfit)) if misfit.operation.is_none() => {
                misfit.wanted += " (an option of the data type “transactions”)";
                Err(Error::Misfit(misfit))
            }
            Err(error) => Err(error),
        }
    }

    fn advance(&mut self) -> Status {
        match self {
            Self::Operations(check) => check.advance(),
            Self::Transactions(check) => check.advance(),
        }
    }

    fn progress(&self) {}

    fn report(&self) -> CheckedImport {
        match self {
            Self::Operations(check) => CheckedImport::Operations(check.report()),
            Self::Transactions(check) => CheckedImport::Transactions(check.report()),
        }
    }
}

impl ImportRequest {
    fn check_transactions(&self) -> Result<Box<transactions::Check>, Error> {
        let Options { format, order, .. } = self.options;
        let request = transactions::Request {
            bytes: self.bytes.clone(),
            format,
            order,
            options: self.isolation.clone(),
        };
        transactions::Check::start(crate::protocols::catalogue(), request).map(Box::new)
    }

    /// Returns whether an operation is called a transaction, be it well formed or not.
    fn names_transactions(&self) -> bool {
        history::import(&self.bytes, self.options.format, self.options.order).is_ok_and(|imported| {
            imported.history.operations().iter().any(|operation| &*operation.f == "txn")
        })
    }
}
