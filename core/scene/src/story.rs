//! The names and colours that the topology and the space-time diagrams share.

use crate::Color;
use crate::topology::symbols::kind_color;
use playground_engine::id::NodeId;
use playground_engine::protocol::Meta;
use playground_engine::view::{Frame, MessageLook};

/// What the cards of one step mean for the names of nodes and the colours of messages.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Story {
    /// Each node's nickname, such as `Alice`. May be empty.
    names: Vec<String>,
    /// Whether a card has the colour of a value.
    has_value_colors: bool,
}

impl Story {
    /// Reads the cards of a step.
    pub fn of(frame: &Frame) -> Self {
        Self {
            names: frame.cards().map(|card| card.nickname.clone()).collect(),
            has_value_colors: frame.cards().any(|card| card.tone.is_some()),
        }
    }

    /// Returns the `name` of a node, followed by the node's nickname: `c1 Alice`.
    pub(crate) fn title(&self, node: NodeId, name: &str) -> String {
        crate::node_name::title(name, self.names.get(node.index()).map_or("", String::as_str))
    }

    /// Returns the colour of a message. Once a card has the colour of a value, no colour stands for a kind of message.
    pub(crate) fn message_color(&self, meta: &Meta, kind: u8, look: Option<MessageLook>) -> Color {
        match look {
            Some(look) => look.tone.map_or(Color::Ink2, Color::from),
            None if self.has_value_colors => Color::Ink2,
            None => kind_color(meta, kind),
        }
    }
}
