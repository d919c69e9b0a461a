//! Stored data: the format of links, and the tables by which old links and run texts keep their meaning.
//!
//! Architecture invariant: old data is converted here, once. No other folder knows an earlier format, default or name.

pub(crate) mod link;
pub(crate) mod renamed_labels;
pub mod revisions;
pub(crate) mod reworded;
pub(crate) mod system_names;
