//! A given state: the disks with which a run begins, as one row of text for each node.
//!
//! The engine keeps the rows as text. Only the protocol reads them: see [`Protocol::given`](crate::protocol::Protocol::given).

/// Maximum number of rows in a recipe.
pub const ROWS_MAX: usize = 32;
/// Maximum length of a row, in characters.
pub const ROW_CHARS_MAX: usize = 400;
/// What the description of a violation ends with in a run that has a given state.
pub(crate) const CAVEAT: &str = "; the run began from a given state, which may be unreachable";

/// The rows that a protocol can begin from. Their number is the default of the parameter `n`.
#[derive(Debug, Clone, Copy)]
pub struct RowSpec {
    /// The prefix of the nodes that the rows describe, in order: `n` for n1, n2 and so on.
    pub prefix: &'static str,
    /// What a row holds, as a noun phrase: `the terms of a server’s log entries`.
    pub holds: &'static str,
    /// A row: `1 1 2`.
    pub example: &'static str,
}

/// Why a run cannot begin from a given state.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GivenError {
    /// The index of the row that has the mistake, if a single row has it.
    pub row: Option<usize>,
    /// The reason, as a clause.
    pub why: String,
}
