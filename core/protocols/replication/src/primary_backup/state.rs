//! The state of servers, the monitor and clients, and the part of it that a crash leaves.

use playground_engine::id::NodeId;
use playground_engine::timers;
use playground_engine::toolkit::log::Log;
use playground_engine::toolkit::registers::{Call, Machine};
use playground_engine::toolkit::servers::ServerSet;

/// A view: who is the primary, and who has all that was said ok to.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct View {
    /// The view number, starting at 1; 0 means that there is no view yet.
    pub number: u32,
    /// The primary.
    pub primary: NodeId,
    /// The primary and its backups.
    pub members: ServerSet,
}

/// A client's command in a log. Its number is its place there.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Update {
    /// The view in which a primary took it.
    pub view: u32,
    /// The client that asked for it.
    pub client: NodeId,
    /// The client's serial number for it.
    pub sequence: u32,
    /// The command.
    pub call: Call,
}

/// A server.
#[derive(Debug, Clone, Hash)]
pub struct Server {
    /// The part that is on disk.
    pub store: Store,
    /// Number of the latest view in force that it has heard of, and who is the primary there.
    pub known: (u32, Option<NodeId>),
    /// Whether the server accepts client commands, because it believes that it is the primary of the active view.
    pub leads: bool,
    /// At a primary: how many updates each server has. `None` where it does not know.
    pub has: Vec<Option<u64>>,
    /// The state machine after the acknowledged updates.
    pub machine: Machine,
    /// Number of the last one that counts there.
    pub applied: u64,
}

/// A server's disk.
#[derive(Debug, Clone, Default, Hash)]
pub struct Store {
    /// The number of the oldest view from which the server still accepts messages.
    pub promised: u32,
    /// The view whose primary gave it its log, or that of which it is the primary.
    pub view: View,
    /// All updates.
    pub log: Log<Update>,
    /// Up to this number it knows them to be acknowledged: a client was told ok, or will be.
    pub acknowledged: u64,
    /// Writes that it had said ok to and had to throw away, with their numbers. The last ones only.
    pub lost: Vec<(u64, Update)>,
}

/// Lost writes that a server keeps.
pub const LOST_MAX: usize = 16;

/// The monitor.
#[derive(Debug, Clone, Hash)]
pub struct Monitor {
    /// The part that is on disk.
    pub book: Book,
    /// Servers heard since it last looked.
    pub heard: ServerSet,
    /// Those of them that are at home in the view in force.
    pub settled: ServerSet,
    /// The change of view under way.
    pub change: Option<Change>,
    /// Changes in a row that came to nothing: it waits longer for each.
    pub tries: u32,
}

/// The monitor's disk.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Book {
    /// The highest number used for a view.
    pub number: u32,
    /// The view in force.
    pub in_force: View,
}

/// A change of view.
#[derive(Debug, Clone, Hash)]
pub struct Change {
    /// The servers that were asked how much they have.
    pub asked: ServerSet,
    /// The log positions that the servers have reported for this view change, in order of arrival.
    pub reports: Vec<Report>,
    /// The next view, once there is a primary for it.
    pub chosen: Option<View>,
}

/// How much a server has.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Report {
    /// Who.
    pub server: NodeId,
    /// Number of the view whose log it has.
    pub view: u32,
    /// Number of its last update.
    pub last: u64,
}

timers! { Timer;
    /// When it fires, a server tells the monitor that it is alive.
    Beat = "heartbeat";
    /// When it fires, a primary sends what its backups lack.
    Ship = "next shipment";
    /// When it fires, the monitor looks at whom it has heard.
    Watch = "failure check";
    /// When it fires, a client asks another server.
    Request = "request timeout";
    /// When it fires, a busy client thinks of its next command.
    Load = "next command";
}
