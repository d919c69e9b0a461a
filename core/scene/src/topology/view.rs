//! The inputs from which one frame of the topology is drawn.

use super::Drawing;
use crate::Subject;
use playground_engine::id::NodeId;
use playground_engine::protocol::Meta;
use playground_engine::view::Frame;

/// Everything that the shapes of one frame depend on.
#[derive(Clone, Copy)]
pub struct View<'a> {
    /// The protocol's description.
    pub meta: &'a Meta,
    /// The frame.
    pub frame: &'a Frame,
    /// The frame's layout.
    pub drawing: &'a Drawing,
    /// The nodes that a finding concerns.
    pub marked: &'a [NodeId],
    /// The simulated time in microseconds; `None` leaves messages and timers for the page to place.
    pub now_us: Option<f64>,
    /// What the user is doing.
    pub interaction: Interaction,
}

/// The state of the page that changes the drawing. The default is a paused page with nothing selected.
#[derive(Debug, Clone, Copy, Default)]
pub struct Interaction {
    /// What is selected.
    pub selected: Option<Subject>,
    /// The node at which Tab stops.
    pub tab_stop: NodeId,
    /// Whether playback moves through this step without explaining it. If so, the acting node and the delivered message are not highlighted.
    pub is_passing: bool,
}

impl View<'_> {
    pub(super) fn is_selected(&self, subject: Subject) -> bool {
        self.interaction.selected == Some(subject)
    }

    pub(super) fn node_name(&self, id: NodeId) -> &str {
        self.frame.nodes.get(id.index()).map_or("?", |node| &node.name)
    }
}
