//! PBFT: practical Byzantine fault tolerance, by Miguel Castro and Barbara Liskov, OSDI 1999, and *Practical Byzantine
//! Fault Tolerance and Proactive Recovery*, ACM TOCS 20(4), 2002.
//!
//! # The idea
//!
//! Replicas run the same deterministic state machine, and some of them may lie: send different things to different
//! receivers, keep silent, answer falsely. Of n = 3f + 1 replicas f may, and the others still execute the same requests
//! in the same order (§3). Signatures keep a Byzantine replica from impersonating another.
//!
//! # Quorums
//!
//! A *certificate* is a set of signed messages of a quorum of different replicas that say the same. With n = 3f + 1 and
//! quorums of 2f + 1, any two certificates share at least f + 1 replicas, one of which is correct; and the correct ones
//! are enough for a quorum, so faulty replicas cannot block it by staying silent (§4). For any other n, quorums of ⌈(n + f + 1) / 2⌉ do the
//! same with f = ⌊(n − 1) / 3⌋: two of them share more than f replicas.
//!
//! # The normal case
//!
//! Views are numbered; the primary of view v is replica v mod n. A client sends its request to the primary (§4.1). The
//! primary gives it a sequence number and multicasts a *pre-prepare*; backups that accept it multicast a *prepare*; a
//! replica with the pre-prepare and enough matching prepares has *prepared* the request: no other request can be prepared
//! at this number in this view. It multicasts a *commit*, and with a quorum of commits the request is *committed*: every
//! later view will know of it. It is executed when everything before it was, and every replica replies to the client,
//! which waits for f + 1 matching replies: one of them is from a correct replica (§4.2).
//!
//! # Garbage collection
//!
//! After every K requests a replica multicasts a digest of its state. A quorum of equal digests proves a *stable
//! checkpoint*; the log up to it is discarded. Sequence numbers must lie between the watermarks h, the stable
//! checkpoint, and H = h + L (§4.3).
//!
//! # View changes
//!
//! A backup that waits too long for a request to be executed stops taking part in its view and multicasts a
//! *view-change*: its stable checkpoint with its proof, and the certificates of all it prepared above it. The primary of
//! the next view collects a quorum of them. Whatever is committed anywhere was prepared by a quorum, so some correct
//! replica among them has the certificate. The primary proposes all of that again, with null requests in the gaps, and
//! sends it as *new-view* together with the view-changes, so that everybody can work out the same and compare (§4.4). A replica that
//! sees f + 1 others move joins them; the timeout doubles from one view to the next (§4.5.2).
//!
//! # Byzantine replicas
//!
//! A replica that is made Byzantine keeps its correct code; only the messages that leave it are changed. Properties speak of correct
//! replicas, and one that was ever Byzantine is not one. With more than f of them the properties are not guaranteed.
//!
//! # Modules
//!
//! [`message`] and [`state`] define the messages and the nodes' state; [`signing`] creates and verifies signatures. `client` is
//! §4.1, and `normal`, `checkpoint` and `view_change` are §4.2 to §4.4. `certificate` validates certificates and computes a new
//! view. `paper` applies the paper's rules where a faulty variant (a *twin*) does not. `patience` is the view-change timer,
//! `catch_up` resends lost messages, and `lies` implements the Byzantine behaviours. `SIMPLIFICATIONS` in `meta` lists where the
//! simulation differs from its sources.
#![doc = include_str!("about.md")]

mod anomalies;
mod catch_up;
mod certificate;
mod checkpoint;
mod client;
mod conditions;
mod describe;
mod figure;
mod ghost;
mod lies;
pub mod machine;
pub mod message;
mod meta;
mod normal;
mod panels;
mod paper;
mod patience;
mod properties;
mod rings;
mod rules;
mod scenarios;
pub mod signing;
pub mod state;
mod tour;
mod view;
mod view_change;

pub use ghost::Ghost;

use message::Msg;
pub use meta::Pbft;
use playground_engine::id::NodeId;
use playground_engine::param::Params;
use playground_engine::protocol::{
    Cast, Cell, Checks, Ctx, Lie, Meta, Nodes, Operation, Property, Protocol, Reads, Told, Views, Words,
};
use playground_engine::scenario::Scenario;
use playground_engine::view::{Lens, NodeView};
use signing::{Keys, Signed, Wire};
use state::{Client, Disk, Node, Replica, ReplicaDisk, Seq, Timer, View};

impl Pbft {
    /// f: how many replicas may be Byzantine.
    #[doc(hidden)]
    pub const fn faulty_max(&self) -> usize {
        (self.n - 1) / 3
    }

    /// Returns the quorum size in this configuration, and its formula for display.
    const fn quorum_rule(&self) -> (usize, &'static str) {
        let f = self.faulty_max();
        match (self.needs_f_plus_1, self.needs_2f_plus_1) {
            (true, _) => (f + 1, "f + 1"),
            (_, true) => (2 * f + 1, "2f + 1"),
            _ => (self.quorum_due(), "⌈(n + f + 1) / 2⌉"),
        }
    }

    /// Returns the number of replicas that a certificate needs in this configuration.
    #[doc(hidden)]
    pub const fn quorum(&self) -> usize {
        self.quorum_rule().0
    }

    /// The primary of a view (§4).
    #[doc(hidden)]
    pub fn primary(&self, view: View) -> NodeId {
        NodeId::at((view.0 % self.n as u64) as usize)
    }

    fn leads(&self, me: NodeId, disk: &ReplicaDisk) -> bool {
        disk.is_active() && self.primary(disk.view) == me
    }

    /// The high watermark H.
    #[doc(hidden)]
    pub fn high(&self, disk: &ReplicaDisk) -> Seq {
        disk.stable.seq + self.window
    }

    #[doc(hidden)]
    pub fn is_in_window(&self, disk: &ReplicaDisk, seq: Seq) -> bool {
        disk.stable.seq < seq && seq <= self.high(disk)
    }

    /// The replicas.
    #[doc(hidden)]
    pub fn replicas(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.n).map(NodeId::at)
    }

    fn is_replica(&self, id: NodeId) -> bool {
        id.index() < self.n
    }

    fn is_client(&self, id: NodeId) -> bool {
        (self.n..self.n + self.clients).contains(&id.index())
    }

    /// Position of a client among the clients.
    fn client_position(&self, client: NodeId) -> usize {
        client.index().saturating_sub(self.n)
    }

    /// Signs as this node: a handler has no other key.
    fn sign<T: Wire>(&self, ctx: &Ctx<'_, Self>, body: T) -> Signed<T> {
        Signed::new(&self.keys, ctx.me(), body)
    }

    /// Returns whether a signature is valid. The faulty variant that skips signature checks accepts every signature.
    #[doc(hidden)]
    pub fn is_genuine<T>(&self, signed: &Signed<T>) -> bool {
        self.believes_signatures || signed.is_genuine(&self.keys)
    }

    /// Returns whether a message is accepted as signed by a replica. Records a reason if the signer or the signature is invalid.
    fn is_of_replica<T>(&self, ctx: &mut Ctx<'_, Self>, signed: &Signed<T>) -> bool {
        let signer = signed.signer();
        if !self.is_replica(signer) {
            ctx.why(&rules::REJECT_SIGNER, [], signer);
            return false;
        }
        if signed.is_genuine(&self.keys) {
            return true;
        }
        let rule =
            if self.believes_signatures { &rules::BELIEVE_SIGNATURE } else { &rules::REJECT_SIGNATURE };
        ctx.why(rule, [false], signer);
        self.believes_signatures
    }

    /// Sends a message to every other replica.
    fn multicast(&self, ctx: &mut Ctx<'_, Self>, msg: &Msg) {
        let me = ctx.me();
        for id in self.replicas().filter(|id| *id != me) {
            ctx.send(id, msg.clone());
        }
    }

    /// A replica's disk, also while it is down.
    fn disk<'a>(&self, nodes: &'a Nodes<Self>, id: NodeId) -> Option<&'a ReplicaDisk> {
        match nodes.cell(id) {
            Cell::Up(Node::Replica(replica)) => Some(&replica.disk),
            Cell::Down(Disk::Replica(disk)) => Some(disk),
            _ => None,
        }
    }
}

impl Protocol for Pbft {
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
        figures: |protocol, past| vec![protocol.phase_diagram(past)],
        figure_steps: Self::steps_to_draw,
        subject: Self::step_subject,
        annotate: Self::annotate_round,
        example: |_, step, source| properties::example(step, source),
        phases: Self::phase_tracks,
        message_label: |protocol, msg, _| Some(protocol.label_of(msg)),
        message_summary: |protocol, msg, _| protocol.summary_of(msg),
        message_fields: Self::fields_of,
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

    /// Gives each node its key.
    fn seeded(self, seed: u64) -> Self {
        Self { keys: Keys::new(seed, self.n + self.clients), ..self }
    }

    fn cast(&self) -> Cast {
        Cast::servers_and_clients(self.n, self.clients)
    }

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, durable: Disk) -> Node {
        if !self.is_replica(ctx.me()) {
            let timestamp = if let Disk::Client { timestamp } = durable { timestamp } else { 0 };
            let asks = self.asking().clients.start(ctx, timestamp);
            return Node::Client(Client { asks, ..Client::default() });
        }
        self.set_status_timer(ctx);
        if let Disk::Replica(disk) = durable {
            ctx.why(&rules::RESTART, [], (disk.view, disk.executed));
            let mut replica = Box::new(Replica::new(*disk));
            self.resume(ctx, &mut replica);
            return Node::Replica(replica);
        }
        ctx.why(&rules::START, [], ());
        Node::Replica(Box::new(Replica::new(ReplicaDisk::default())))
    }

    fn durable(&self, state: &Node) -> Disk {
        match state {
            Node::Client(client) => Disk::Client { timestamp: client.asks.sequence },
            Node::Replica(replica) => Disk::Replica(Box::new(replica.disk.clone())),
        }
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, state: &mut Node, from: NodeId, msg: Msg) {
        match (state, msg) {
            (Node::Replica(r), Msg::Request(msg)) => self.on_request(ctx, r, from, &msg),
            (Node::Replica(r), Msg::PrePrepare(msg)) => self.on_pre_prepare(ctx, r, msg),
            (Node::Replica(r), Msg::Vote(msg)) => self.on_vote(ctx, r, &msg),
            (Node::Replica(r), Msg::Checkpoint(msg)) => self.on_checkpoint(ctx, r, msg),
            (Node::Replica(r), Msg::ViewChange(msg)) => self.on_view_change(ctx, r, msg),
            (Node::Replica(r), Msg::NewView(msg)) => self.on_new_view(ctx, r, msg),
            (Node::Replica(r), Msg::Status(msg)) => self.on_status(ctx, r, &msg),
            (Node::Replica(r), Msg::State(msg)) => self.on_state(ctx, r, from, &msg),
            (Node::Replica(r), Msg::Committed(msg)) => self.on_committed(ctx, r, from, msg),
            (Node::Client(c), Msg::Reply(msg)) => self.on_reply(ctx, c, &msg),
            (Node::Client(_), _) | (Node::Replica(_), Msg::Reply(_)) => {}
        }
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, state: &mut Node, timer: Timer) {
        match (state, timer) {
            (Node::Replica(r), Timer::ViewChange) => self.on_patience_over(ctx, r),
            (Node::Replica(r), Timer::Status) => self.on_status_due(ctx, r),
            (Node::Client(c), Timer::Request) => self.asking().on_request_timeout(ctx, c),
            (Node::Client(c), Timer::Load) => self.asking().clients.on_load(ctx, &mut c.asks),
            (Node::Replica(_), Timer::Request | Timer::Load) | (Node::Client(_), _) => {}
        }
    }

    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, state: &mut Node, operation: &Operation) {
        if let Node::Client(client) = state {
            self.on_client_operation(ctx, client, operation);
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

    fn tamper(&self, lie: Lie, msg: Msg, told: &mut Told<Msg>) {
        self.tell(lie, msg, told);
    }

    fn heap_bytes(&self, state: &Node) -> usize {
        match state {
            Node::Client(client) => size_of_val(client.replies()),
            Node::Replica(r) => {
                let slot = |slot: &std::sync::Arc<state::Slot>| {
                    size_of::<state::Slot>() + 8 * (slot.prepares.len() + slot.commits.len())
                };
                size_of::<Replica>() + r.disk.slots.iter().map(slot).sum::<usize>()
            }
        }
    }
}
