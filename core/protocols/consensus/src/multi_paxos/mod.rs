//! Multi-Paxos: a replicated log, each slot of it decided by Paxos. Leslie Lamport, *Paxos Made Simple* (2001), §3;
//! Tushar Chandra, Robert Griesemer and Joshua Redstone, *Paxos Made Live* (2007); Robbert van Renesse and Deniz
//! Altinbuken, *Paxos Made Moderately Complex* (2015).
//!
//! # The idea
//!
//! Several servers each run the same deterministic state machine. If all apply the same commands in the same order, all
//! are in the same state (Lamport §3). So they number the commands: *slot* 1, slot 2, and so on, and decide by one
//! instance of Paxos for each slot which command it holds. Every server is proposer, acceptor and learner in one.
//!
//! # One slot
//!
//! A proposer works at a *ballot*, a number that no other proposer uses (§2.5). Phase 1: it asks the acceptors to promise not to
//! accept anything at a lower ballot, and each acceptor reports what it accepted last. Phase 2: with promises from a majority, it
//! proposes the reported command with the highest ballot, or a command of its own choice if none was reported. A command that a
//! majority has accepted at one ballot is *chosen* (§2.2). Any later proposer's majority shares an acceptor with that majority, so
//! the later proposer learns of the command and must propose it again: the command stays chosen.
//!
//! # All slots
//!
//! Phase 1 does not depend on the command. So one ballot and one promise cover all slots at once, including all future slots (§3).
//! A proposer with promises from a majority *leads*: each command then needs only phase 2, one round trip to a majority.
//!
//! # Taking over
//!
//! A server that hears from no leader for a while begins a higher ballot, for all slots that it does not know to be chosen. The
//! promises may report commands for only some of these slots: the old leader may have proposed in slots 5, 6 and 7, and the
//! proposals for 6 were lost. In 5 and 7 the new leader proposes the reported commands. In 6 nothing can have been chosen, but 7
//! can't be applied before 6 is decided, so the leader proposes a *no-op* there (§3).
//!
//! Two servers that both want to lead can pre-empt each other repeatedly (§2.4). Safety never depends on there being a single
//! leader; progress does. Random timeouts eventually let one server finish first.
//!
//! # The window
//!
//! A leader need not wait for one slot to be chosen before it proposes in the next (§3). At most `window` slots are open at once.
//! So slots may be chosen out of order, but they are applied in slot order.
//!
//! # Learning
//!
//! Acceptances go to the leader, the distinguished learner (§2.3). Its messages tell the followers which slots are
//! chosen. In those slots, a follower treats a command as chosen if it accepted the command *at that leader's ballot*. If it
//! accepted a command at another ballot, or none, it asks the leader for the chosen command (Paxos Made Live §4.2, catch-up).
//!
//! Each slot is its own instance of Paxos, so a server can know that slot 7 is chosen while it lacks slot 6. It still applies slot 6
//! first. If it becomes the leader, it does not propose in slot 7 again (§3). A Raft follower, in contrast, accepts and commits
//! entries only in order.
//!
//! # Crashes
//!
//! The promise, the accepted commands, and the highest ballot used are on disk before a message leaves (§2.5). Which slots are
//! chosen is not on disk: a restarted server learns that from the leader, and if all servers have forgotten it, a new leader
//! chooses the same commands again.
//!
//! # Clients
//!
//! A client sends its command to the server that it believes is the leader; other servers redirect it. After a timeout the client
//! retries, although its command may have taken effect. So each command carries a serial number, and the state machine remembers
//! each client's last serial number with its answer. Reads go through the log.
//!
//! # Where to read on
//!
//! [`state`] and [`message`] define the state and the messages. `prepare` is phase 1, `accept` is phase 2, `learn` learns and
//! applies chosen commands, and `session` handles client requests. `rules` says each rule in a sentence; `properties` says what
//! must hold. `SIMPLIFICATIONS` in `meta` lists where the simulation differs from its sources.
#![doc = include_str!("about.md")]

mod accept;
mod annotations;
mod anomalies;
mod conditions;
mod figure;
mod ghost;
mod given;
mod learn;
mod measures;
pub mod message;
mod meta;
mod prepare;
mod properties;
mod rules;
mod scenarios;
mod session;
pub mod state;
mod tour;
mod view;

pub use ghost::Ghost;
pub use playground_engine::toolkit::registers as machine;

use message::{Msg, Vote};
pub use meta::MultiPaxos;
use playground_engine::id::NodeId;
use playground_engine::param::Params;
use playground_engine::protocol::given::Given;
use playground_engine::protocol::{
    Cast, Cell, Checks, Ctx, GivenError, Meta, Nodes, Operation, Property, Protocol, Reads, Views, Words,
};
use playground_engine::scenario::Scenario;
use playground_engine::toolkit::client::{ClientRequest, ClientTimer, Clients, Serves};
use playground_engine::toolkit::witness::mark_decided;
use playground_engine::view::{Lens, NodeView};
use state::{Ballot, Disk, Node, Server, ServerDisk, Timer};

impl MultiPaxos {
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

    /// Promises or acceptances that make a majority.
    const fn majority(&self) -> usize {
        self.n / 2 + 1
    }

    /// The servers.
    fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.n).map(NodeId::at)
    }

    /// Returns all servers except `me`.
    fn peers(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        self.servers().filter(move |id| *id != me)
    }

    /// A server's disk, also while it is down.
    fn disk<'a>(&self, nodes: &'a Nodes<Self>, id: NodeId) -> Option<&'a ServerDisk> {
        match nodes.cell(id) {
            Cell::Up(Node::Server(server)) => Some(&server.disk),
            Cell::Down(Disk::Server(disk)) => Some(disk),
            _ => None,
        }
    }
}

/// Returns the state of server `id`; `None` if the node has crashed or is a client.
fn server_of(nodes: &Nodes<MultiPaxos>, id: NodeId) -> Option<&Server> {
    nodes.state(id).and_then(Node::server)
}

impl Serves for MultiPaxos {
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

impl Protocol for MultiPaxos {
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
        figures: |protocol, past| vec![protocol.slot_board(past)],
        figure_steps: |_| figure::STEPS,
        subject: Self::step_subject,
        annotate: Self::fill_cards,
        example: |_, step, source| figure::example(step, source),
        phases: Self::phase_tracks,
        message_label: |_, msg, _| Some(annotations::message_label(msg)),
        ghost_view: Self::ghost_view,
        theory_applies: |_, _, disturbances| disturbances.is_none(),
        ..Views::DEFAULT
    };
    const WORDS: Words<Self> = Words {
        situations: conditions::SITUATIONS,
        values: conditions::VALUES,
        actions: conditions::ACTIONS,
        role_reads: Reads::OwnNode,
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

    fn durable(&self, state: &Node) -> Disk {
        match state {
            Node::Client(client) => Disk::Client { sequence: client.sequence },
            Node::Server(server) => {
                let mut disk = server.disk.clone();
                if self.forgets_promise {
                    disk.promised = Ballot(0);
                }
                Disk::Server(disk)
            }
        }
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, state: &mut Node, from: NodeId, msg: Msg) {
        match (state, msg) {
            (Node::Server(s), Msg::Prepare { ballot, from: first }) => {
                self.on_prepare(ctx, s, from, ballot, first);
            }
            (Node::Server(s), Msg::Promise(msg)) => self.on_promise(ctx, s, from, &msg),
            (Node::Server(s), Msg::Accept { ballot, slot, command, chosen }) => {
                self.on_accept(ctx, s, from, Vote { slot, ballot, command }, chosen);
            }
            (Node::Server(s), Msg::Accepted { ballot, slot }) => self.on_accepted(ctx, s, from, ballot, slot),
            (Node::Server(s), Msg::Refused { ballot, promised }) => {
                self.on_refused(ctx, s, from, ballot, promised);
            }
            (Node::Server(s), Msg::Heartbeat(msg)) => self.on_heartbeat(ctx, s, from, &msg),
            (Node::Server(s), Msg::CatchUp { from: first }) => self.on_catch_up(ctx, s, from, first),
            (Node::Server(s), Msg::Decision(msg)) => self.on_decision(ctx, s, from, &msg),
            (Node::Server(s), Msg::ClientRequest(msg)) => self.on_client_request(ctx, s, from, msg),
            (Node::Client(c), Msg::ClientReply(msg)) => self.asking().on_reply(ctx, c, from, msg),
            (Node::Client(_), _) | (Node::Server(_), Msg::ClientReply(_)) => {}
        }
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, state: &mut Node, timer: Timer) {
        match (state, timer) {
            (Node::Server(s), Timer::Heartbeat) => self.on_heartbeat_due(ctx, s),
            (Node::Server(s), Timer::Election) => self.on_election_timeout(ctx, s),
            (Node::Client(c), Timer::Request) => self.asking().on_request_timeout(ctx, c),
            (Node::Client(c), Timer::Load) => self.asking().on_load(ctx, c),
            (Node::Server(_), Timer::Request | Timer::Load) | (Node::Client(_), _) => {}
        }
    }

    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, state: &mut Node, operation: &Operation) {
        if let Node::Client(client) = state {
            self.asking().on_operation(ctx, client, operation);
        }
    }

    fn given(&self, rows: &[String]) -> Result<Given<Self>, GivenError> {
        given::read(self, rows)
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
            Node::Server(server) => server.disk.log.heap_bytes(),
        }
    }
}

impl MultiPaxos {
    fn ghost_view(&self, ghost: &Ghost, view: &mut NodeView) {
        mark_decided(view, &|cell| {
            ghost.was_chosen(self.majority(), cell.index, Ballot(cell.term), &cell.text)
        });
    }
}
