//! Space-time diagrams: a line for each node, and an arrow for each message. Time runs right.
//!
//! A [`Diagram`] holds lanes, spans, messages and events at their positions, and alone decides how they look. The layouts
//! choose the positions:
//!
//! | Layout | Shows | Along the lanes |
//! |---|---|---|
//! | [`sequence()`] | one request of a protocol | phases |
//! | [`stamped()`] | events with their clocks | causal order |
//! | [`RunPage`], [`still()`] | a range of steps | order of steps, or time |
//! | [`Strip`] | the time around now | time |
//! | [`crate::recording::space_time`] | the steps of a recording around now | order of steps |

mod diagram;
mod event;
mod lane;
mod legend;
mod message;
mod run;
mod sequence;
mod stamped;
mod strip;

pub use diagram::{Diagram, Label};
pub use event::{Event, Sign, mark, ring};
pub use lane::{Lane, Span, SpanKind};
pub use legend::causality_legend;
pub(crate) use message::short_share;
pub use message::{End, Message};
pub use run::{Annotations, Columns, Note, Ordered, RunPage, Stamps, Still, still};
pub use sequence::sequence;
pub use stamped::stamped;
pub use strip::Strip;
