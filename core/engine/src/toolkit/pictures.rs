//! Functions that the figures and annotations of several systems share.

use crate::protocol::prelude::*;
use crate::protocol::{Past, PastStep};
use crate::toolkit::busy_server::{BusyServer, Defence, Msg, Trouble};
use crate::view::NodeCard;

/// Maximum number of characters in one line of a node's or a message's label in the cluster diagram.
const LETTERS_MAX: usize = 18;

/// Returns the node id if `value` is a `Value::Node`.
pub const fn as_node(value: Option<Value>) -> Option<NodeId> {
    match value {
        Some(Value::Node(node)) => Some(node),
        _ => None,
    }
}

/// Returns the value called `name` from the first rule fired in `step` that has one.
pub fn value_in<P: Protocol>(step: &PastStep<P>, name: &str) -> Option<Value> {
    step.reasons.iter().find_map(|why| why.value(name))
}

/// Returns `text` if it is short enough for one line of a node's or a message's label.
pub fn fitting(text: String) -> Option<String> {
    (text.chars().count() <= LETTERS_MAX).then_some(text)
}

/// Returns a sentence about the first property that a node violates in the current state.
pub fn violation<P: Protocol>(protocol: &P, past: &Past<'_, P>, node: NodeId) -> Option<String> {
    let check = |property: &Property<P>| (property.check)(protocol, past.ghost, past.nodes, node).err();
    P::PROPERTIES.iter().find_map(check).map(|witness| format!("Violation: {witness}."))
}

/// Returns the labels for `server` in the cluster diagram: its health and its queue length.
pub fn server_card(server: &BusyServer) -> NodeCard {
    let mut card = NodeCard::new(match server.trouble {
        Trouble::Well => "server",
        Trouble::Slow => "slow server",
        Trouble::Broken => "failing server",
    });
    card.value = format!("{} queued", server.line.len());
    card
}

/// Returns the label of a message to or from a [`BusyServer`]. `request` is the system's word for a request.
pub fn request_label(msg: Msg, request: &str) -> String {
    match msg {
        Msg::Request { number, attempt: 1 } => format!("{request} {number}"),
        Msg::Request { number, .. } => format!("{request} {number} again"),
        Msg::Answer { number, .. } => format!("{request} {number} done"),
        Msg::Error { .. } => "error".into(),
        Msg::Full { .. } => "queue full".into(),
        Msg::Advice { defence: Defence::Nothing } => "use no defence".into(),
        Msg::Advice { defence: Defence::Budget } => "use a budget".into(),
        Msg::Advice { defence: Defence::Breaker } => "use a breaker".into(),
    }
}
