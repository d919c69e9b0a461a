//! The coverage of a program's step, which guides a search. For a protocol in Rust, the search uses the fired rules instead.

/// The coverage of the last step of a program's node.
pub struct ProgramCoverage {
    /// Hash of the handler's effects, without their values: the names of the changed fields, and the types of the sent messages.
    pub effects: u64,
    /// Hash of the number of nodes that agree with this node in each field.
    pub agreement: u64,
    /// The size of the node's state, in bytes.
    pub state_bytes: usize,
    /// Returns a hash of the lines that the handler has run. That costs another call of the handler.
    pub lines: Box<dyn Fn() -> u64>,
}
