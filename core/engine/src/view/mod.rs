//! The plain data that a front end draws.
//!
//! Architecture invariant: a front end knows panels, not protocols. The enums that it draws are closed, and each variant has
//! exactly one renderer. Everything in a [`Frame`] derives from one world at one step, so its parts cannot contradict each
//! other.
//!
//! This data names no colour value or pixel position: those belong to the layouts and the front ends.

mod annotations;
mod anomaly;
mod chart;
mod cone;
mod event;
mod example;
mod excerpt;
pub mod figure;
mod findings;
mod frame;
mod mark;
mod measure;
mod message;
mod panel;
mod rename;
pub(crate) mod step;
mod subject;

pub use crate::base::member::MemberKind;
pub use crate::base::sentence::{Sentence, Span};
pub use annotations::*;
pub use anomaly::*;
pub use chart::*;
pub use cone::Cone;
pub use event::*;
pub use example::{Example, ExampleDetails, ExampleSource};
pub use excerpt::*;
pub use findings::*;
pub use frame::*;
pub use mark::*;
pub use measure::*;
pub use message::*;
pub use panel::*;
pub(crate) use rename::Rename;
pub use step::*;
pub use subject::StepSubject;
