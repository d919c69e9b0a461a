//! The view of a node: its role, the answers it collects, its log, and the rest as tables.

use super::message::slot_ranges;
use super::state::{Ballot, Candidate, Disk, Leader, Node, Role, Server, ServerDisk, ServerSet, Slot};
use super::{MultiPaxos, server_of};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Cell, Nodes};
use playground_engine::toolkit::client;
use playground_engine::value::{Say, listed, or};
use playground_engine::view::{
    Answer, Belief, CellState, Fact, Kept, Lens, LogCell, LogFlag, LogView, NodeView, Notch, Panel,
    PhaseTrack, QuorumView, Rank, Row, Threshold,
};

/// If `s` believes that it leads, returns the running leader with the highest ballot above that of `s`, and that ballot.
fn later_leader(nodes: &Nodes<MultiPaxos>, s: &Server) -> Option<(NodeId, Ballot)> {
    let Role::Leader(own) = &s.role else { return None };
    let leads = |(id, node): (NodeId, &Node)| match node {
        Node::Server(Server { role: Role::Leader(leader), .. }) => Some((id, leader.ballot)),
        _ => None,
    };
    nodes.up().filter_map(leads).filter(|(_, ballot)| *ballot > own.ballot).max_by_key(|(_, ballot)| *ballot)
}

/// The phases of a ballot.
const BALLOT_PHASES: &[&str] = &["prepare", "promise", "lead"];

/// The phases of a slot.
const SLOT_PHASES: &[&str] = &["accept", "chosen", "applied"];

impl MultiPaxos {
    /// The view of a node.
    pub(super) fn node_view(&self, nodes: &Nodes<Self>, id: NodeId, lens: &Lens) -> NodeView {
        match nodes.cell(id) {
            Cell::Up(Node::Server(server)) => self.server_view(nodes, id, server, lens),
            Cell::Up(Node::Client(client)) => client::up_view(client),
            Cell::Down(Disk::Server(disk)) => self.crashed_view(nodes, id, disk, lens),
            Cell::Down(Disk::Client { sequence }) => client::down_view(*sequence),
            Cell::Down(Disk::Empty) => plain("crashed", Vec::new()),
        }
    }

    fn server_view(&self, nodes: &Nodes<Self>, id: NodeId, s: &Server, lens: &Lens) -> NodeView {
        let quorum = self.quorum(s);
        let flags = vec![
            LogFlag { label: LogFlag::CHOSEN, index: s.chosen, kept: Kept::Volatile },
            LogFlag { label: "applied", index: s.last_applied, kept: Kept::Volatile },
        ];
        let mut panels = vec![
            Panel::Log(self.log_view(nodes, id, (&s.disk, Some(s)), flags, lens)),
            self.disk_panel(&s.disk),
            self.memory_panel(s),
        ];
        match &s.role {
            Role::Follower => {}
            Role::Candidate(candidate) => panels.push(promised_panel(s, candidate)),
            Role::Leader(leader) => panels.push(open_panel(s, leader)),
        }
        panels.extend(quorum.clone().map(Panel::Quorum));
        panels.push(Panel::table("State machine", Kept::Volatile, ["key", "value"], s.machine.rows()));
        NodeView {
            role: s.role.word().into(),
            rank: match s.role {
                Role::Leader(_) => Rank::Leads,
                Role::Candidate(_) => Rank::Tries,
                Role::Follower => Rank::Plain,
            },
            headline: Some(Fact::new("ballot", s.disk.promised)),
            quorum,
            belief: later_leader(nodes, s).map(|(other, ballot)| Belief {
                thinks: "I lead".phrase(),
                truth: (other, " leads, with ballot ", ballot).phrase(),
            }),
            panels,
        }
    }

    /// A crashed server: what is on its disk, and nothing else.
    fn crashed_view(&self, nodes: &Nodes<Self>, id: NodeId, disk: &ServerDisk, lens: &Lens) -> NodeView {
        let headline = Fact::new("ballot", disk.promised);
        let log = self.log_view(nodes, id, (disk, None), Vec::new(), lens);
        let panels = vec![Panel::Log(log), self.disk_panel(disk)];
        NodeView { headline: Some(headline), ..plain("crashed", panels) }
    }

    /// Returns the quorum to display for a server. A candidate shows its promises. A leader shows the majority that it has just reached,
    /// or else the acceptances for its oldest open slot.
    fn quorum(&self, s: &Server) -> Option<QuorumView> {
        let quorum = |purpose: String, set: ServerSet| QuorumView {
            purpose,
            kept: Kept::Volatile,
            notches: self.servers().map(|node| Notch { node, answer: answer(set, node) }).collect(),
            threshold: Threshold::Of(self.majority()),
        };
        match &s.role {
            Role::Follower => None,
            Role::Candidate(candidate) => {
                Some(quorum(format!("promises for ballot {}", candidate.ballot), candidate.promises))
            }
            Role::Leader(leader) => {
                match leader.reached.0.or(leader.open.front().map(|open| (Some(open.slot), open.votes)))? {
                    (Some(slot), votes) => Some(quorum(format!("slot {slot} accepted"), votes)),
                    (None, promises) => {
                        Some(quorum(format!("promises for ballot {}", leader.ballot), promises))
                    }
                }
            }
        }
    }

    fn log_view(
        &self,
        nodes: &Nodes<Self>,
        id: NodeId,
        (disk, server): (&ServerDisk, Option<&Server>),
        flags: Vec<LogFlag>,
        lens: &Lens,
    ) -> LogView {
        let last = disk.log.last_index();
        let count = lens.log_entries_max as u64;
        let newest = (last + 1).saturating_sub(count).max(1);
        let from = lens.log_from.unwrap_or(newest).max(1);
        let furthest = self.furthest(nodes, id);
        let is_chosen = |slot: Slot| server.is_some_and(|s| s.knows_chosen(slot));
        let cells = disk.log.iter_from(from).take(lens.log_entries_max).map(|(slot, entry)| {
            let Some(accepted) = entry else {
                return LogCell { index: slot, term: 0, text: "gap".into(), state: CellState::Gap };
            };
            // A command is doomed if another server knows that a different command is chosen in its slot.
            let mut others = furthest.into_iter().chain(self.peers(id).filter_map(|id| server_of(nodes, id)));
            let other =
                others.find(|other| other.knows_chosen(slot)).and_then(|other| other.disk.accepted(slot));
            let is_doomed = other.is_some_and(|other| other.command != accepted.command);
            let state = match () {
                () if is_doomed => CellState::Doomed,
                () if is_chosen(slot) => CellState::Committed,
                () => CellState::Uncommitted,
            };
            LogCell { index: slot, term: accepted.ballot.0, text: accepted.command.to_string(), state }
        });
        LogView {
            title: "log",
            kept: Kept::Durable,
            number: "ballot",
            done: "chosen",
            last_index: last,
            cells: cells.collect(),
            flags,
        }
    }

    /// Returns the running server with the longest prefix of chosen slots, excluding server `but`.
    fn furthest<'a>(&self, nodes: &'a Nodes<Self>, but: NodeId) -> Option<&'a Server> {
        self.peers(but).filter_map(|id| server_of(nodes, id)).max_by_key(|server| server.chosen)
    }

    fn disk_panel(&self, disk: &ServerDisk) -> Panel {
        let mut facts = Vec::new();
        if !self.forgets_promise {
            facts.extend(self.promise_facts(disk));
        }
        facts.push(Fact::new("highest ballot used", disk.used));
        Panel::facts("On disk", Kept::Durable, facts)
    }

    fn memory_panel(&self, s: &Server) -> Panel {
        let mut facts = vec![
            Fact::new("leader", or(s.leader, "unknown")),
            Fact::new("chosen", s.chosen),
            Fact::new("applied", s.last_applied),
        ];
        if !s.beyond_gap.is_empty() {
            facts.push(Fact::new("chosen beyond a gap", slot_ranges(&s.beyond_gap)));
        }
        if let Role::Leader(leader) = &s.role {
            facts.push(Fact::new("next slot", leader.next_slot));
            facts.push(Fact::new("open slots", (leader.open.len(), " of ", self.window)));
            facts.push(Fact::new("waiting", leader.waiting.len()));
        }
        if self.applies_over_gaps {
            facts.push(Fact::new("applied over a gap", listed(s.early.clone(), "none")));
        }
        if self.forgets_promise {
            facts.extend(self.promise_facts(&s.disk));
        }
        Panel::facts("In memory", Kept::Volatile, facts)
    }

    /// Returns the facts that show the promised ballot and the server that owns that ballot.
    fn promise_facts(&self, disk: &ServerDisk) -> [Fact; 2] {
        let owner = or(disk.promised.owner(self.n), "nobody");
        [Fact::new("promised ballot", disk.promised), Fact::new("promised to", owner)]
    }

    /// Returns phase tracks for the newest ballot and each of its open slots, or the last applied slot if no slot is open.
    pub(super) fn phase_tracks(&self, nodes: &Nodes<Self>) -> Vec<PhaseTrack> {
        let servers = || self.servers().filter_map(|id| server_of(nodes, id));
        let newest = servers().filter_map(|s| s.ballot().map(|ballot| (ballot, s))).max_by_key(|it| it.0);
        let Some((ballot, s)) = newest else { return Vec::new() };
        let track = |current| PhaseTrack::new(format!("ballot {ballot}"), BALLOT_PHASES, current);
        let slot =
            |slot: Slot, current: usize| PhaseTrack::new(format!("slot {slot}"), SLOT_PHASES, Some(current));
        match &s.role {
            Role::Follower => Vec::new(),
            Role::Candidate(candidate) => vec![track(Some(usize::from(candidate.promises.count() > 1)))],
            Role::Leader(leader) => {
                let mut tracks = vec![track(Some(2))];
                let open = leader.open.iter();
                tracks.extend(open.map(|open| slot(open.slot, usize::from(s.knows_chosen(open.slot)))));
                if leader.open.is_empty() && s.last_applied > 0 {
                    tracks.push(slot(s.last_applied, 2));
                }
                tracks
            }
        }
    }
}

fn answer(set: ServerSet, node: NodeId) -> Answer {
    if set.has(node) { Answer::Yes } else { Answer::Awaited }
}

fn plain(role: &'static str, panels: Vec<Panel>) -> NodeView {
    NodeView { panels, ..NodeView::new(role) }
}

/// Maximum number of rows in a table.
const ROWS_MAX: usize = 16;

fn promised_panel(s: &Server, candidate: &Candidate) -> Panel {
    let rows = candidate.adopted.iter().take(ROWS_MAX).map(|vote| {
        let is_chosen = vote.slot <= candidate.chosen || s.knows_chosen(vote.slot);
        let state = if is_chosen { "chosen" } else { "to be proposed" };
        (vote.slot, vote.ballot, vote.command, state)
    });
    Panel::table("Reported by promises", Kept::Volatile, ["slot", "ballot", "command", "state"], rows)
}

fn open_panel(s: &Server, leader: &Leader) -> Panel {
    let state = |slot, otherwise| if s.knows_chosen(slot) { "chosen, waits for a gap" } else { otherwise };
    let open = leader.open.iter().map(|open| {
        let accepted_by =
            if open.votes.is_empty() { "an earlier majority".phrase() } else { open.votes.phrase() };
        (open.slot, open.command, accepted_by, state(open.slot, "proposed")).cells()
    });
    let bound = leader
        .adopted
        .iter()
        .map(|vote| (vote.slot, vote.command, "", state(vote.slot, "to be proposed")).cells());
    let waiting = leader.waiting.iter().map(|command| ("–", *command, "", "waits").cells());
    let rows = open.chain(bound).chain(waiting).take(ROWS_MAX);
    Panel::table("Open slots", Kept::Volatile, ["slot", "command", "accepted by", "state"], rows)
}
