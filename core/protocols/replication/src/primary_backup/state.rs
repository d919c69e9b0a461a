//! The state of servers and the monitor, and the part of it that survives a crash.

use playground_engine::id::NodeId;
use playground_engine::timers;
use playground_engine::toolkit::log::Log;
use playground_engine::toolkit::registers::{Call, Machine};
use playground_engine::toolkit::servers::ServerSet;

/// A view: a numbered configuration of one primary and its backups.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct View {
    /// The view number, starting at 1; 0 means that there is no view yet.
    pub number: u32,
    /// The primary.
    pub primary: NodeId,
    /// The primary and its backups.
    pub members: ServerSet,
}

/// A log entry: a client's command. The entry's number is its position in the log.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Update {
    /// The view in which a primary logged the command.
    pub view: u32,
    /// The client that sent the command.
    pub client: NodeId,
    /// The client's sequence number for the command.
    pub sequence: u32,
    /// The command.
    pub call: Call,
}

/// A server.
#[derive(Debug, Clone, Hash)]
pub struct Server {
    /// The part that is on disk.
    pub store: Store,
    /// The number and the primary of the latest view that this server knows to be in force.
    pub known: (u32, Option<NodeId>),
    /// Whether the server accepts client commands, because it believes that it is the primary of the active view.
    pub leads: bool,
    /// At a primary: the length of each server's log, indexed by node; `None` if unknown.
    pub has: Vec<Option<u64>>,
    /// The state machine after the acknowledged updates.
    pub machine: Machine,
    /// The number of the last log entry that has been applied to `machine`.
    pub applied: u64,
}

/// A server's disk.
#[derive(Debug, Clone, Default, Hash)]
pub struct Store {
    /// The number of the oldest view from which the server still accepts messages.
    pub promised: u32,
    /// The view that the log belongs to: the last view in which this server adopted the primary's log, or was the primary.
    pub view: View,
    /// All updates.
    pub log: Log<Update>,
    /// The number of the last log entry known to be acknowledged: its client has been sent a reply, or will be.
    pub acknowledged: u64,
    /// The latest acknowledged writes that this server had to discard, each with its log position.
    pub lost: Vec<(u64, Update)>,
}

/// Maximum number of lost writes that a server records.
pub const LOST_MAX: usize = 16;

/// The monitor.
#[derive(Debug, Clone, Hash)]
pub struct Monitor {
    /// The part that is on disk.
    pub book: Book,
    /// The servers whose heartbeats have arrived since the last failure check.
    pub heard: ServerSet,
    /// The servers in `heard` whose heartbeats show that they are in the view in force.
    pub settled: ServerSet,
    /// The change of view under way.
    pub change: Option<Change>,
    /// Number of consecutive failure checks at which a view change was still incomplete. The timeout doubles with each, up to a limit.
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
    /// The servers that were asked for their log positions.
    pub asked: ServerSet,
    /// The log positions that the servers have reported for this view change, in order of arrival.
    pub reports: Vec<Report>,
    /// The next view, once there is a primary for it.
    pub chosen: Option<View>,
}

/// A server's log position, as reported in a view change.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Report {
    /// The server that reported.
    pub server: NodeId,
    /// The number of the view that the server's log belongs to.
    pub view: u32,
    /// The number of the last entry in the server's log.
    pub last: u64,
}

timers! { Timer;
    /// When it fires, a server tells the monitor that it is alive.
    Beat = "heartbeat";
    /// When it fires, a primary sends what its backups lack.
    Ship = "next shipment";
    /// When it fires, the monitor checks which servers have sent heartbeats.
    Watch = "failure check";
    /// When it fires, a client asks another server.
    Request = "request timeout";
    /// When it fires, a client that generates load issues its next command.
    Load = "next request";
}
