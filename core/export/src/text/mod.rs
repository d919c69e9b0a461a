//! Writes a range of steps as text for other programs.

pub(crate) mod mermaid;
pub(crate) mod shiviz;
