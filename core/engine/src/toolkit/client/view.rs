//! The view of a client.

use super::Client;
use crate::base::value::or;
use crate::view::{Fact, Kept, NodeView, Panel};

/// Returns the view of a running client.
pub fn up_view(client: &Client) -> NodeView {
    let memory = memory_panel(client, Fact::new("presumed leader", client.leader));
    client_with(vec![memory, disk_panel(client.sequence)])
}

/// Returns the panel of a client's volatile state. `believes` shows its presumed leader or view.
pub fn memory_panel(client: &Client, believes: Fact) -> Panel {
    let outstanding = or(client.outstanding.map(|pending| pending.call), "none");
    let answered = or(client.answered.map(|done| (done.call, ": ", done.answer)), "none");
    let facts = vec![
        Fact::new("outstanding", outstanding),
        believes,
        Fact::new("last answer", answered),
        Fact::new("waiting", client.queue.len()),
    ];
    Panel::facts("In memory", Kept::Volatile, facts)
}

/// Returns the view of a crashed client, which shows only its disk.
pub fn down_view(sequence: u32) -> NodeView {
    client_with(vec![disk_panel(sequence)])
}

fn client_with(panels: Vec<Panel>) -> NodeView {
    NodeView { panels, ..NodeView::new("client") }
}

fn disk_panel(sequence: u32) -> Panel {
    Panel::facts("On disk", Kept::Durable, vec![Fact::new("sequenceNum", sequence)])
}
