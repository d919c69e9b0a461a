//! The coverage of a program's step, which guides a search. For a protocol in Rust, the search uses the fired rules instead.

/// Coverage data for the most recent handler call at one node of a JavaScript program.
pub struct ProgramCoverage {
    /// Hash of the handler's effects, without their values: the names of the changed fields, and the types of the sent messages.
    pub effects: u64,
    /// Hash of a count for each state field: how many live nodes hold the same value in that field as this node.
    pub agreement: u64,
    /// The size of the node's state fields in bytes, plus a scaled-down size of its pending timers and calls.
    pub state_bytes: usize,
    /// Returns a hash of the source lines that the handler executed. Calling it runs the handler again.
    pub lines: Box<dyn Fn() -> u64>,
}
