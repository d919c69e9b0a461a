//! What a search learns about a program's step. A protocol in Rust tells the same by its rules.

/// The last step of a program's node.
pub struct ProgramCoverage {
    /// Hash of what its handler has done, without the values: the fields that it has changed, and the types that it has sent.
    pub effects: u64,
    /// Hash of the number of nodes that agree with this one in each field.
    pub agreement: u64,
    /// The size of the node's state, in bytes.
    pub state_bytes: usize,
    /// Returns a hash of the lines that the handler has run. That costs another call of the handler.
    pub lines: Box<dyn Fn() -> u64>,
}
