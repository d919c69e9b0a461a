//! Primary and backups: Alsberg and Day, *A Principle for Resilient Sharing of Distributed Resources* (1976); Budhiraja, Marzullo,
//! Schneider and Toueg, *The Primary-Backup Approach* (1993).
//!
//! # The idea
//!
//! One server, the *primary*, takes all commands, gives each a number, and sends it to the others, the *backups* (1976). If it
//! crashes, a backup takes its place. The modes differ in when the primary acknowledges a write to the client:
//!
//! - `sync`: once every backup has the update. So any backup that takes over has the update too.
//! - `semi-sync`: once some backups have the update. Then one of those backups must take over.
//! - `async`: at once; the backups get the update later. That is fast, but an update that no backup has when the primary crashes is
//!   lost, although it was acknowledged.
//!
//! # Views
//!
//! Only one primary may acknowledge updates (1993), but a silent server may only be slow. So a *monitor* decides. A *view* has a number,
//! a primary, and members, which replicate its log. Whenever the monitor misses a member's heartbeats or hears from a new server,
//! it begins the next view (after Liskov and Cowling 2012, *Viewstamped Replication Revisited*, and Lamport, Malkhi and Zhou
//! 2009, *Vertical Paxos and Primary-Backup Replication*):
//!
//! 1. The monitor asks every server it hears for its log position. A server that replies rejects older views from then on. That is
//!    *fencing*: an old primary that is still alive cannot reach enough backups, so it cannot acknowledge a write, except under `async`.
//! 2. The monitor makes the server with the newest log the primary: the log of the latest view wins, and then the longest log.
//! 3. The new primary sends a copy of its log to all members: state transfer. Members discard the entries that the primary lacks.
//! 4. Once all members have that log, the monitor records the view on disk and declares it in force. Only then does the primary
//!    accept commands.
//!
//! # How many replies a view change needs
//!
//! Step 2 needs replies from enough members of the last view in force that at least one of them has every acknowledged update. That view's
//! primary alone is enough. If `k` backups had to have an update before it was acknowledged, then all but `k` of the members are enough: a
//! single member under `sync`, and more under `semi-sync`. If fewer reply, the monitor waits and clients get no answer, which is better
//! than a wrong answer. Under `async` this rule would always mean waiting for the crashed primary, so there any one member is enough.
//!
//! # A minimum of copies
//!
//! A view can shrink to its primary alone, so an acknowledged write may be on only one disk. With `min-copies`, a primary with too few
//! backups logs commands but acknowledges none until a later view has enough.
//!
//! # Remote backups
//!
//! With `remote`, the last servers are in another region and are never promoted. While only they have the newest log, the monitor
//! waits. That log came from a local primary, so the wait ends at the latest when that server returns with its disk.
//!
//! [`Meta::simplifications`] lists what is left out.
//!
//! [`state`] holds the nodes' state. `primary` serves clients, `backup` replicates the log, and `monitor` runs view changes.
#![doc = include_str!("about.md")]

mod annotations;
mod anomalies;
mod backup;
mod conditions;
mod figure;
mod message;
mod meta;
mod monitor;
mod pairs;
mod primary;
mod properties;
mod resync;
mod rules;
mod scenarios;
mod stale_reads;
pub mod state;
mod tour;
mod view;

use message::{Asked, Msg};
pub use meta::{Mode, PrimaryBackup};
use playground_engine::id::NodeId;
use playground_engine::measure::{Disturbances, Milli, Unit};
use playground_engine::param::Params;
use playground_engine::parts;
use playground_engine::protocol::{
    Cast, Cell, Checks, Gauge, Meta, Nodes, Property, Protocol, Role, SoFar, Views, Words,
};
use playground_engine::scenario::Scenario;
use playground_engine::toolkit::client::{
    Client, ClientReply, ClientRequest, ClientTimer, Clients, Hires, Serves,
};
use playground_engine::toolkit::log::Log;
use playground_engine::toolkit::servers::ServerSet;
use playground_engine::value::Say;
use playground_engine::view::{Fact, Kept, Lens, NodeView, Panel};
use properties::Ghost;
use state::{Monitor, Server, Store, Timer, Update, View};

const SERVER: Role = Role::server("n");
const CLIENT: Role = Role::client("c");
const MONITOR: Role = Role::server("m").in_band(1);

parts! { PrimaryBackup: Node, Disk;
    /// The primary or a backup.
    Server(Server) = SERVER;
    /// The monitor, which chooses the primary.
    Monitor(Monitor) = MONITOR;
    /// A client, which sends commands.
    Client(Client) = CLIENT;
}

impl Node {
    const fn server(&self) -> Option<&Server> {
        if let Self::Server(server) = self { Some(server) } else { None }
    }
}

impl PrimaryBackup {
    fn servers(&self) -> ServerSet {
        ServerSet::range(0, self.n)
    }

    /// Returns the servers that may be promoted. The first server always may.
    fn local_servers(&self) -> ServerSet {
        ServerSet::range(0, self.n.saturating_sub(self.remote).max(1))
    }

    fn monitor(&self) -> NodeId {
        NodeId::at(self.n + self.clients)
    }

    /// Position of a client among the clients.
    fn client_position(&self, client: NodeId) -> usize {
        client.index().saturating_sub(self.n)
    }

    /// Returns how many backups of `view` must have an update before the primary acknowledges it.
    fn copies(&self, view: View) -> usize {
        let backups = view.members.count().saturating_sub(1);
        match self.mode {
            Mode::Sync => backups,
            Mode::SemiSync => backups.min(self.copies.max(self.copies_min)),
            Mode::Async => 0,
        }
    }

    /// The disk of a server, also while it is down.
    fn store<'a>(&self, nodes: &'a Nodes<Self>, id: NodeId) -> Option<&'a Store> {
        match nodes.cell(id) {
            Cell::Up(Node::Server(server)) => Some(&server.store),
            Cell::Down(Disk::Server(store)) => Some(store),
            _ => None,
        }
    }

    /// Returns the number of the last entry of `log` that some server's disk records as acknowledged.
    fn acknowledged_on_disks(&self, nodes: &Nodes<Self>, log: &Log<Update>) -> u64 {
        let stores = self.servers().iter().filter_map(|id| self.store(nodes, id));
        stores.map(|store| store.acknowledged.min(store.log.common_prefix(log))).max().unwrap_or(0)
    }

    /// The view in force, as the monitor has it on disk.
    fn in_force(&self, nodes: &Nodes<Self>) -> View {
        match nodes.cell(self.monitor()) {
            Cell::Up(Node::Monitor(monitor)) => monitor.book.in_force,
            Cell::Down(Disk::Monitor(book)) => book.in_force,
            _ => View::default(),
        }
    }

    /// Returns the primary of the view in force; `None` unless that server is running and accepts commands.
    fn leader<'a>(&self, nodes: &'a Nodes<Self>) -> Option<&'a Server> {
        let view = self.in_force(nodes);
        let server = nodes.state(view.primary).and_then(Node::server);
        server.filter(|server| server.leads && server.store.view.number == view.number)
    }

    /// Returns the replication lag of server `id`: how many log entries of the current primary it lacks.
    fn lag(&self, nodes: &Nodes<Self>, id: NodeId) -> Option<Milli> {
        let view = self.in_force(nodes);
        let primary = self.store(nodes, view.primary).filter(|_| view.number > 0 && view.primary != id)?;
        let common = self.store(nodes, id)?.log.common_prefix(&primary.log);
        Some(Milli::whole(primary.log.last_index() - common))
    }
}

impl Serves for PrimaryBackup {
    fn client_request(&self, _: NodeId, request: ClientRequest) -> Msg {
        Msg::Request { command: Asked(request) }
    }

    fn client_timer(timer: ClientTimer) -> Timer {
        match timer {
            ClientTimer::Request => Timer::Request,
            ClientTimer::Load => Timer::Load,
        }
    }
}

impl Hires for PrimaryBackup {
    fn asking(&self) -> Clients {
        Clients {
            servers: self.n,
            request_timeout_us: self.patience_us,
            load_us: self.load_us,
            load: self.load,
            read_percent: self.read_percent,
            start_us: self.client_start_us,
            rules: &rules::CLIENT,
        }
    }

    fn client_reply(msg: Msg) -> Option<ClientReply> {
        if let Msg::Reply { answer } = msg { Some(answer.0) } else { None }
    }
}

impl Protocol for PrimaryBackup {
    const META: Meta = meta::META;
    const SCENARIOS: &'static [Scenario] = scenarios::ALL;
    const PROPERTIES: &'static [Property<Self>] = properties::PROPERTIES;
    const CHECKS: Checks<Self> = Checks {
        assumptions: properties::ASSUMPTIONS,
        anomalies: anomalies::ANOMALIES,
        refresh: |protocol, ghost, nodes| ghost.refresh(protocol, nodes),
        ..properties::CHECKS
    };
    const VIEWS: Views<Self> = Views {
        figures: |protocol, past| vec![protocol.aligned_logs(past)],
        figure_steps: |_| figure::STEPS,
        subject: annotations::subject,
        annotate: annotations::annotate,
        example: |_, step, source| anomalies::example(step, source),
        phases: Self::phase_track,
        message_label: |_, msg, roster| Some(annotations::message_label(msg).say(roster)),
        ghost_panel: Self::ghost_panel,
        overview: Self::overview,
        level: Self::level,
        gauges: &[
            Gauge { id: "lag", title: "Updates behind the primary", unit: Unit::Count, value: Self::lag },
            Gauge {
                id: "doomed",
                title: "A former primary’s acknowledged writes that the primary lacks",
                unit: Unit::Count,
                value: Self::doomed_in_all,
            },
        ],
        theory_applies: Self::theory_applies,
        ..Views::DEFAULT
    };
    const WORDS: Words<Self> = Words {
        situations: conditions::SITUATIONS,
        values: conditions::VALUES,
        nouns: &[("server", "n"), ("monitor", "m")],
        actions: conditions::ACTIONS,
        ..Words::DEFAULT
    };

    type Msg = Msg;
    type Timer = Timer;
    type Ghost = Ghost;
    handlers!();

    fn open(params: &Params) -> Self {
        Self::read(params)
    }

    fn cast(&self) -> Cast {
        Cast::new([(SERVER, self.n), (CLIENT, self.clients), (MONITOR, 1)])
    }

    fn observe(&self, ghost: &mut Ghost, nodes: &Nodes<Self>, actor: NodeId) {
        ghost.observe(self, nodes, actor);
    }

    fn view(&self, nodes: &Nodes<Self>, id: NodeId, lens: &Lens) -> NodeView {
        self.view_of(nodes, id, lens)
    }

    fn heap_bytes(&self, state: &Node) -> usize {
        state.server().map_or(0, |server| server.store.log.heap_bytes() + size_of_val(&server.has[..]))
    }
}

impl PrimaryBackup {
    fn theory_applies(&self, id: &str, disturbances: &Disturbances) -> bool {
        match id {
            "answer-time" => disturbances.is_none(),
            "lost-writes" => !disturbances.has_twin && disturbances.disk_faults == 0,
            _ => true,
        }
    }

    fn ghost_panel(&self, ghost: &Ghost) -> Option<Panel> {
        let lost = Fact::new("acknowledged writes lost", ghost.tracker.0.lost_count());
        Some(Panel::facts("Losses", Kept::Durable, [lost]))
    }

    fn overview(&self, nodes: &Nodes<Self>, so_far: SoFar<'_>) -> Vec<Panel> {
        let mut panels = self.lost_writes(nodes, so_far.marks);
        panels.push(view::lag_curve(so_far));
        panels
    }

    /// How many updates the slowest backup is behind.
    fn level(&self, nodes: &Nodes<Self>) -> u64 {
        let lags = self.in_force(nodes).members.iter().filter_map(|id| self.lag(nodes, id));
        lags.map(|Milli(lag)| lag / 1_000).max().unwrap_or(0)
    }
}
