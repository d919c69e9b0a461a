//! Sliders that change a value of the run while it plays.

use super::session::Session;
use crate::base::action::Command;
use crate::view::NodeFrame;

/// A slider shown beside a node.
///
/// A protocol lists it in [`Meta::dials`](crate::protocol::Meta::sliders), and a front end draws it. Each change is an ordinary
/// command, so it can be undone, shared in a link and written in the run language.
#[derive(Debug, Clone, Copy)]
pub struct Slider {
    /// Stable name: `jitter`.
    pub id: &'static str,
    /// Display name: `Jitter of all links`.
    pub title: &'static str,
    /// One sentence on what the slider changes.
    pub help: &'static str,
    /// The unit of the slider's values: `ms`.
    pub unit: &'static str,
    /// The minimum and maximum value.
    pub range: (u64, u64),
    /// The increment between two values.
    pub step: u64,
    /// Returns the current value for a node, or `None` if the run's state matches no value of the slider.
    pub value: fn(&Session, &NodeFrame) -> Option<u64>,
    /// Returns the command that sets a value.
    pub command: fn(&Session, &NodeFrame, u64) -> Command,
}
