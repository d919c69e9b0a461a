//! Fills the nodes that something has reached, such as the infected nodes of an epidemic, and finds the messages between them.
//!
//! A protocol asks for this by giving a role the same word as one of its marks: the node is in the state that the mark announced.
//! Shared marks do not count, because they announce an outcome of the whole cluster.

use crate::{Color, Shape};
use playground_engine::protocol::{Activity, Meta};
use playground_engine::view::{FlightFrame, Frame, MarkKind, NodeCard, NodeFrame, Status};

/// How a node is filled.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fill {
    /// The node has received the value being disseminated, such as a rumour.
    /// Applies if the node's role name equals the protocol's name for [`MarkKind::Decided`].
    Reached,
    /// The node has received the value being disseminated, but no longer forwards it.
    /// Applies if the node's role name equals the protocol's name for [`MarkKind::Lost`].
    Spent,
    /// The node is tinted in this colour, which identifies the value that it holds.
    Value(Color),
    /// The node is a client that waits, backs off or has given up.
    Activity(Activity),
}

impl Fill {
    /// Returns `Reached` or `Spent` if `node` has received the value being disseminated, such as a rumour; `None` if not, or if it has crashed.
    pub(super) fn of(meta: &Meta, node: &NodeFrame) -> Option<Self> {
        let (kind, _) = meta.marks.iter().find(|(_, words)| words[0] == node.view.role)?;
        match kind {
            _ if meta.shared_marks.contains(kind) => None,
            _ if node.status == Status::Crashed || node.view.headline.is_none() => None,
            MarkKind::Decided => Some(Self::Reached),
            MarkKind::Lost => Some(Self::Spent),
            _ => None,
        }
    }

    /// Chooses the fill style of a node's box: by its client activity, else by whether a disseminated value has reached it, else by `card.tone`.
    pub(super) fn of_card(meta: &Meta, node: &NodeFrame, card: &NodeCard) -> Option<Self> {
        let activity = meta
            .activities
            .iter()
            .find(|(role, _)| *role == node.view.role)
            .map(|(_, activity)| Self::Activity(*activity));
        // A card with a role of its own, such as “out of date”, does not have the value that spreads.
        activity
            .or_else(|| Self::of(meta, node).filter(|_| card.role == node.view.role))
            .or_else(|| card.tone.map(|tone| Self::Value(tone.into())))
    }

    /// Applies this style's fill and stroke to `outline`, the shape of a node.
    pub(crate) fn paint(self, outline: Shape) -> Shape {
        match self {
            Self::Reached => outline.fill(Color::ToneA).stroke(Color::ToneA, 2.0),
            Self::Spent => outline.tint(Color::ToneA, 0.25).stroke(Color::ToneA, 2.0),
            Self::Value(color) => outline.tint(color, 0.22),
            Self::Activity(Activity::Waits) => outline.stroke(Color::Ink2, 3.0),
            Self::Activity(Activity::BacksOff) => outline.dashes(&[3.0, 3.0]),
            Self::Activity(Activity::GaveUp) => outline.fill(Color::Hairline),
        }
    }
}

/// Returns whether a message is a request between two filled nodes that show the same value.
pub(super) fn is_redundant(meta: &Meta, frame: &Frame, flight: &FlightFrame) -> bool {
    let value = |index: usize| {
        frame.nodes.get(index).filter(|node| Fill::of(meta, node).is_some())?.view.headline.as_ref()
    };
    let is_request = meta.messages.get(usize::from(flight.kind)).is_some_and(|kind| !kind.reply);
    is_request && value(flight.to.index()).is_some_and(|known| value(flight.from.index()) == Some(known))
}

/// Returns the legend's text for redundant messages, if any is in flight: `both ends have the same news`.
pub fn redundancy_note(meta: &Meta, frame: &Frame) -> Option<String> {
    let flight = frame.flights.iter().find(|flight| is_redundant(meta, frame, flight))?;
    let headline = frame.nodes.get(flight.to.index())?.view.headline.as_ref()?;
    Some(format!("both ends have the same {}", headline.label))
}
