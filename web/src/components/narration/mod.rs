//! The texts that explain a run: its caption, its phases, the summary of each step, and what went wrong.

mod about;
mod announcer;
mod caption;
mod findings;
mod live_summary;
mod ribbon;
mod step_summary;
mod suggestions;
mod terms;

pub use about::About;
pub use announcer::{Announcer, AnnouncerProps};
pub use caption::{Caption, StoryLine, has_ended};
pub use findings::{Finding, worst_finding};
pub use ribbon::PhaseRibbon;
pub use step_summary::{StepSummary, plain_summary, variant_label};
