//! Tools: panels that work on the run as a whole. Most of them have a worker do the computing.

pub mod find;
mod history;
mod kept;
pub mod likelihood;
mod measures;
pub mod program;
mod search;
mod share;

pub use history::{HistoryImport, HistoryTool};
pub use kept::ToolStates;
pub use measures::MeasuresTool;
pub use search::SearchTool;
pub use share::{SaveAsHtml, SharePanel};
pub(crate) use share::{save_export, save_file};
