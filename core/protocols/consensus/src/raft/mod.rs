//! Raft: consensus on a replicated log, by Diego Ongaro and John Ousterhout, *In Search of an Understandable Consensus
//! Algorithm* (extended version, 2014), and Ongaro's thesis *Consensus: Bridging Theory and Practice* (2014).
//!
//! # The idea
//!
//! Several servers each run the same deterministic state machine. If all apply the same commands in the same order, all
//! are in the same state, and any of them can answer for all. So they keep a log of commands, and agree on what stands
//! at each index of it. Raft reduces this to one question, who leads: a strong leader takes commands, puts them in its
//! log, and makes the others' logs like its own (§5).
//!
//! # Terms
//!
//! Time is divided into *terms*, numbered upwards (§5.1). A term begins with an election and has at most one leader. Every message
//! carries its sender's term. A server that sees a later term adopts it and becomes a follower; a server that receives a message
//! from an earlier term rejects it. This is how a leader that returns from a partition learns that it has been replaced.
//!
//! # Election
//!
//! A server that hears no leader for its election timeout begins the next term, votes for itself and asks the others for their
//! votes (§5.2). A server votes once in a term, and remembers on disk for whom. A majority of votes makes a leader, and since two
//! majorities share a server, a term never has two leaders. Timeouts are drawn at random, so that usually one server times out
//! first, and a split vote is soon resolved by another election.
//!
//! A vote also needs the candidate's log to be at least as up-to-date as the voter's (§5.4.1). A committed entry is on a
//! majority; so some voter of every majority has it, and no one without it can win.
//!
//! # Replication
//!
//! A leader sends its entries with the index and term of the one before them. A follower that does not have that entry
//! refuses (§5.3), the leader goes back, and at some point the logs agree. From there on the follower deletes what
//! conflicts and takes the leader's. The check is an induction step: if two logs have an entry with the same index and
//! term, they are the same up to there.
//!
//! # Commitment
//!
//! An entry of the leader's own term is *committed* once it is on a majority, and with it all before it (§5.3). Entries
//! of earlier terms are never committed by counting: a majority may have them and still lose them (§5.4.2, Figure 8). So
//! that nothing waits for the next command, a new leader appends a no-op at once (§8). Followers learn the commit index
//! with the next AppendEntries. Committed entries are applied, in order.
//!
//! # Crashes
//!
//! `currentTerm`, `votedFor` and the log are on disk before a message leaves. The rest is lost and comes back: the
//! commit index from the leader, the state machine by applying the log again.
//!
//! # Clients
//!
//! A client sends its command to the server that it believes is the leader; other servers redirect it (§8). After a timeout the
//! client retries, although its command may have taken effect. So each command carries a serial number, and the state machine
//! remembers each client's last serial number with its answer: a command takes effect once, however often it is sent (thesis §6.3).
//!
//! Reads go through the log like other commands; or, by *ReadIndex* (thesis §6.4), the leader notes its commit index, lets
//! a round of heartbeats show that it still leads, and answers from its state machine. Followers and learners can answer reads, too,
//! once the leader has told them its read index and they have applied as much.
//!
//! # Snapshots
//!
//! A log must not grow for ever (§7). A server writes what it has applied to disk as a *snapshot* and discards the entries
//! that led there. Whoever then lacks an entry that its leader has discarded is sent the snapshot (InstallSnapshot,
//! Figure 13), in chunks.
//!
//! # Members
//!
//! The configuration, which says who votes, is an entry of the log like another, and counts from when it is appended
//! (§6). One server at a time may be added or removed (thesis §4.1), after it has caught up as a *learner* (§4.2.1); or
//! all at once by *joint consensus* (§6), during which everything takes a majority of the old and a majority of the new
//! members. A leader that is no member any more steps down once that is committed.
//!
//! # Handing over
//!
//! To transfer leadership, a leader brings another server's log up to date and tells it to start an election at once (thesis §3.10).
//!
//! # Extensions
//!
//! *Pre-vote* (thesis §9.6): before a server begins a term, it asks whether it could win it; so one that comes back from
//! a partition does not depose a working leader with its high term. *Check-quorum*: a leader that does not hear from a
//! majority within an election timeout steps down (thesis §6.2), and a server that hears a leader ignores candidates
//! (thesis §4.2.3).
//!
//! # Where to read on
//!
//! [`state`] and [`message`] are Figure 2's state and messages. `election`, `replication` and `commit` are its rules, and `session`
//! is §8. `read_index`, `snapshot`, `membership` with `catch_up`, `transfer` and `check_quorum` cover the remaining features.
//! `rules` says each rule in a sentence, `properties` are Figure 3. `SIMPLIFICATIONS` in `meta` lists where the simulation
//! differs from its sources.
#![doc = include_str!("about.md")]

mod anomalies;
mod catch_up;
mod check_quorum;
mod commit;
mod conditions;
mod config;
mod describe;
mod disk;
mod election;
mod figure;
mod ghost;
mod given;
mod measures;
mod membership;
pub mod message;
mod meta;
mod pairs;
mod properties;
mod read_index;
mod reads;
mod replication;
mod rules;
mod scenarios;
mod session;
mod snapshot;
mod stale_log;
pub mod state;
mod theory;
mod tour;
mod transfer;
mod view;

#[doc(hidden)]
pub use commit::majority_match;
pub use ghost::Ghost;
pub use playground_engine::toolkit::registers as machine;

use figure::Cluster;
use message::{Msg, PreVote};
pub use meta::{BackUp, Raft, Reads};
use playground_engine::id::NodeId;
use playground_engine::param::Params;
use playground_engine::protocol::given::Given;
use playground_engine::protocol::{
    self, Cast, Checks, Ctx, GivenError, Meta, Nodes, Operation, Property, Protocol, Views, Words,
};
use playground_engine::scenario::Scenario;
use playground_engine::toolkit::client::{ClientRequest, ClientTimer, Clients, Serves};
use playground_engine::view::{Lens, NodeView};
use state::{Disk, Node, Role, Server, ServerDisk, Timer};

impl Raft {
    /// Returns the clients' configuration: timeout, load and rules.
    fn asking(&self) -> Clients {
        Clients {
            servers: self.n,
            request_timeout_us: self.request_timeout_us,
            load_us: self.client_load_us,
            load: self.client_load,
            read_percent: self.read_percent,
            start_us: self.client_start_us,
            rules: &rules::CLIENT,
        }
    }

    /// Returns the number of servers in the first configuration.
    const fn first_members(&self) -> usize {
        if self.members == 0 { self.n } else { self.members }
    }

    /// The servers.
    fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.n).map(NodeId::at)
    }

    /// Returns all servers except `me`.
    fn peers(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        self.servers().filter(move |id| *id != me)
    }

    /// Returns whether servers track `hears_leader`, which pre-vote and check-quorum need.
    const fn notes_leader(&self) -> bool {
        self.pre_vote || self.check_quorum
    }

    /// A server's currentTerm, votedFor and log, also while it is down.
    fn disk<'a>(&self, nodes: &'a Nodes<Self>, id: NodeId) -> Option<&'a ServerDisk> {
        match nodes.cell(id) {
            playground_engine::protocol::Cell::Up(Node::Server(server)) => Some(&server.disk),
            playground_engine::protocol::Cell::Down(Disk::Server(disk)) => Some(disk),
            _ => None,
        }
    }
}

/// Returns the state of server `id`; `None` if the node has crashed or is a client.
fn server_of(nodes: &Nodes<Raft>, id: NodeId) -> Option<&Server> {
    nodes.state(id).and_then(Node::server)
}

impl Serves for Raft {
    fn client_request(&self, _: NodeId, request: ClientRequest) -> Msg {
        Msg::ClientRequest(request)
    }

    fn client_timer(timer: ClientTimer) -> Timer {
        match timer {
            ClientTimer::Request => Timer::Request,
            ClientTimer::Load => Timer::Load,
        }
    }
}

impl Protocol for Raft {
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
        figures: |protocol, past| vec![Cluster { raft: protocol, past }.figure()],
        subject: |protocol, past| Cluster { raft: protocol, past }.subject(),
        annotate: |protocol, past, frame| Cluster { raft: protocol, past }.annotate(frame),
        phases: Self::phase_tracks,
        message_label: |_, msg, _| Some(figure::message_label(msg)),
        message_look: |_, msg| figure::message_look(msg),
        ghost_view: |_, ghost, view| view::witness(ghost, view),
        theory_applies: |_, id, disturbances| theory::applies(id, disturbances),
        ..Views::DEFAULT
    };
    const WORDS: Words<Self> = Words {
        situations: conditions::SITUATIONS,
        values: conditions::VALUES,
        actions: conditions::ACTIONS,
        role_reads: protocol::Reads::OwnNode,
        ..Words::DEFAULT
    };

    type State = Node;
    type Msg = Msg;
    type Timer = Timer;
    type Durable = Disk;
    type Ghost = Ghost;

    fn open(params: &Params) -> Self {
        Self::read(params)
    }

    fn cast(&self) -> Cast {
        Cast::servers_and_clients(self.n, self.clients)
    }

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, durable: Disk) -> Node {
        if ctx.me().index() >= self.n {
            let sequence = if let Disk::Client { sequence } = durable { sequence } else { 0 };
            return Node::Client(self.asking().start(ctx, sequence));
        }
        let disk = if let Disk::Server(disk) = durable { disk } else { ServerDisk::default() };
        Node::Server(self.start_server(ctx, disk))
    }

    fn given(&self, rows: &[String]) -> Result<Given<Self>, GivenError> {
        given::read(self, rows)
    }

    fn durable(&self, state: &Node) -> Disk {
        match state {
            Node::Client(client) => Disk::Client { sequence: client.sequence },
            Node::Server(server) => {
                let mut disk = server.disk.clone();
                if self.forgets_vote {
                    disk.forgotten = disk.voted_for.take().or(disk.forgotten);
                }
                Disk::Server(disk)
            }
        }
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, state: &mut Node, from: NodeId, msg: Msg) {
        match (state, msg) {
            (Node::Server(s), Msg::AppendEntries(msg)) => self.on_append_entries(ctx, s, from, &msg),
            (Node::Server(s), Msg::AppendEntriesReply(msg)) => {
                self.on_append_entries_reply(ctx, s, from, msg)
            }
            (Node::Server(s), Msg::RequestVote(msg)) => self.on_request_vote(ctx, s, from, msg),
            (Node::Server(s), Msg::RequestVoteReply(msg)) => self.on_vote_reply(ctx, s, from, msg),
            (Node::Server(s), Msg::PreVote(PreVote(ask))) => self.on_pre_vote(ctx, s, from, ask),
            (Node::Server(s), Msg::PreVoteReply(msg)) => self.on_pre_vote_reply(ctx, s, from, msg),
            (Node::Server(s), Msg::ClientRequest(msg)) => self.on_client_request(ctx, s, from, msg),
            (Node::Client(c), Msg::ClientReply(msg)) => self.asking().on_reply(ctx, c, from, msg),
            (Node::Server(s), Msg::TimeoutNow { term }) => self.on_timeout_now(ctx, s, from, term),
            (Node::Server(s), Msg::InstallSnapshot(msg)) => self.on_install_snapshot(ctx, s, from, &msg),
            (Node::Server(s), Msg::InstallSnapshotReply { term, last, pieces }) => {
                self.on_install_snapshot_reply(ctx, s, from, term, last, pieces);
            }
            (Node::Server(s), Msg::ReadIndex(read)) => self.on_read_index(ctx, s, from, read),
            (Node::Server(s), Msg::ReadIndexReply(read)) => self.on_read_index_reply(ctx, s, read),
            (Node::Client(_), _) | (Node::Server(_), Msg::ClientReply(_)) => {}
        }
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, state: &mut Node, timer: Timer) {
        match (state, timer) {
            (Node::Server(s), Timer::Heartbeat) => self.on_heartbeat_due(ctx, s),
            (Node::Server(s), Timer::Election) => self.on_election_timeout(ctx, s),
            (Node::Server(s), Timer::LeaderHeard) => self.on_leader_silent(ctx, s),
            (Node::Server(s), Timer::QuorumCheck) => self.on_quorum_check(ctx, s),
            (Node::Client(c), Timer::Request) => self.asking().on_request_timeout(ctx, c),
            (Node::Client(c), Timer::Load) => self.asking().on_load(ctx, c),
            (Node::Server(s), Timer::Transfer) => self.on_transfer_timeout(ctx, s),
            (Node::Server(s), Timer::Snapshot) => {
                self.take_snapshot(ctx, s);
            }
            (Node::Server(s), Timer::CatchUp) => self.on_round_timeout(ctx, s),
            (Node::Server(_), Timer::Request | Timer::Load) | (Node::Client(_), _) => {}
        }
    }

    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, state: &mut Node, operation: &Operation) {
        match state {
            Node::Client(client) => self.asking().on_operation(ctx, client, operation),
            Node::Server(s) => match operation.operation {
                meta::TRANSFER => self.on_transfer_operation(ctx, s, operation),
                meta::CHANGE => self.on_change_operation(ctx, s, operation),
                meta::JOINT => self.on_joint_operation(ctx, s, operation),
                meta::SNAPSHOT => self.on_snapshot_operation(ctx, s, operation),
                _ => {}
            },
        }
    }

    fn observe(&self, ghost: &mut Ghost, nodes: &Nodes<Self>, actor: NodeId) {
        ghost.observe(self, nodes, actor);
    }

    fn view(&self, nodes: &Nodes<Self>, id: NodeId, lens: &Lens) -> NodeView {
        self.node_view(nodes, id, lens)
    }

    fn timer_label(&self, timer: Timer) -> &'static str {
        timer.label()
    }

    fn share(&self, other: &Node, state: &mut Node) {
        if let (Node::Server(other), Node::Server(server)) = (other, state) {
            server.disk.log.share(&other.disk.log);
        }
    }

    fn heap_bytes(&self, state: &Node) -> usize {
        match state {
            Node::Client(client) => size_of_val(client.queue.as_slices().0),
            Node::Server(server) => {
                let progress = if let Role::Leader(leader) = &server.role {
                    size_of_val(&leader.progress[..])
                } else {
                    0
                };
                server.disk.log.heap_bytes() + progress
            }
        }
    }
}
