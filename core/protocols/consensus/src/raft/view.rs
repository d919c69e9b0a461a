//! The view of a node: its role, the answers it collects, its log, and the rest as tables.

use super::machine::PIECES;
use super::state::{Config, Disk, Index, Leader, Node, ReadAsked, Role, Server, ServerDisk, ServerSet, Term};
use super::{Ghost, Raft, server_of};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Cell, Nodes};
use playground_engine::time::Time;
use playground_engine::toolkit::client;
use playground_engine::toolkit::witness::mark_decided;
use playground_engine::value::{Say, or};
use playground_engine::view::{
    Answer, Belief, CellState, Fact, Kept, Lens, LogCell, LogFlag, LogView, NodeView, Notch, Panel,
    PhaseTrack, QuorumView, Rank, Tally, Threshold,
};

/// If `s` believes that it leads, returns the running leader with the highest term above that of `s`, and that term.
fn later_leader(nodes: &Nodes<Raft>, s: &Server) -> Option<(NodeId, Term)> {
    let Role::Leader(_) = s.role else { return None };
    let leads = |(id, node): (NodeId, &Node)| match node {
        Node::Server(other) if matches!(other.role, Role::Leader(_)) => Some((id, other.disk.current_term)),
        _ => None,
    };
    nodes.up().filter_map(leads).filter(|(_, term)| *term > s.disk.current_term).max_by_key(|(_, term)| *term)
}

/// The phases of a term.
const PHASES: &[&str] = &["election", "replication", "commit"];

/// The phases of a hand-over (thesis §3.10).
const TRANSFER_PHASES: &[&str] = &["catch-up", "TimeoutNow"];

/// The phases of a change of one member.
const CHANGE_PHASES: &[&str] = &["appended", "committed"];

/// The phases of a change by joint consensus (§6).
const JOINT_PHASES: &[&str] = &["C_old,new", "C_new appended", "C_new committed"];

impl Raft {
    /// The picture of a node.
    pub(super) fn node_view(&self, nodes: &Nodes<Self>, id: NodeId, lens: &Lens) -> NodeView {
        match nodes.cell(id) {
            Cell::Up(Node::Server(server)) => self.server_view(nodes, id, server, lens),
            Cell::Up(Node::Client(client)) => client::up_view(client),
            Cell::Down(Disk::Server(disk)) => self.crashed_view(nodes, id, disk, lens),
            Cell::Down(Disk::Client { sequence }) => client::down_view(*sequence),
            Cell::Down(Disk::Empty) => NodeView::new("crashed"),
        }
    }

    fn server_view(&self, nodes: &Nodes<Self>, id: NodeId, s: &Server, lens: &Lens) -> NodeView {
        let quorum = quorum_of(id, s, s.config, "");
        let flags = flags_of(s.commit_index, s.last_applied, &s.disk);
        let mut panels = vec![Panel::Log(self.log_view(nodes, id, &s.disk, s.commit_index, flags, lens))];
        if lens.panels {
            panels.extend(self.panels(id, s, quorum.as_ref()));
        }
        NodeView {
            role: role_word(id, s).into(),
            rank: match s.role {
                Role::Leader(_) => Rank::Leads,
                Role::PreCandidate(_) | Role::Candidate(_) => Rank::Tries,
                Role::Follower => Rank::Plain,
            },
            headline: Some(Fact::new("term", s.disk.current_term)),
            quorum,
            belief: later_leader(nodes, s).map(|(other, term)| Belief {
                thinks: "I am the leader".phrase(),
                truth: (other, " leads, in term ", term).phrase(),
            }),
            panels,
        }
    }

    /// All that a running server knows, apart from its log.
    fn panels(&self, id: NodeId, s: &Server, quorum: Option<&QuorumView>) -> Vec<Panel> {
        let mut panels = vec![self.disk_panel(&s.disk), self.memory_panel(s)];
        if let Role::Leader(leader) = &s.role {
            panels.push(self.progress_panel(s, id, leader));
        }
        match &s.role {
            Role::Follower => {}
            _ if s.config.is_joint() => {
                let half = |voters| Config { voters, ..Config::default() };
                let (old, new) = (half(s.config.old), half(s.config.voters));
                panels.extend(quorum_of(id, s, old, "old: ").map(Panel::Quorum));
                panels.extend(quorum_of(id, s, new, "new: ").map(Panel::Quorum));
            }
            _ => panels.extend(quorum.cloned().map(Panel::Quorum)),
        }
        panels.extend(self.config_panel(s.config, s.config_index));
        panels.extend(snapshot_panel(&s.disk));
        panels.push(Panel::table("State machine", Kept::Volatile, ["key", "value"], s.machine.rows()));
        panels
    }

    /// A crashed server: what is on its disk, and nothing else.
    fn crashed_view(&self, nodes: &Nodes<Self>, id: NodeId, disk: &ServerDisk, lens: &Lens) -> NodeView {
        let (config, config_index) = disk.config_at(disk.log.last_index(), self.first_config());
        NodeView {
            headline: Some(Fact::new("term", disk.current_term)),
            panels: [
                Panel::Log(self.log_view(nodes, id, disk, 0, flags_of(0, 0, disk), lens)),
                self.disk_panel(disk),
            ]
            .into_iter()
            .chain(self.config_panel(config, config_index))
            .chain(snapshot_panel(disk))
            .collect(),
            ..NodeView::new("crashed")
        }
    }

    fn log_view(
        &self,
        nodes: &Nodes<Self>,
        id: NodeId,
        disk: &ServerDisk,
        commit_index: Index,
        flags: Vec<LogFlag>,
        lens: &Lens,
    ) -> LogView {
        let last = disk.log.last_index();
        let count = lens.log_entries_max as u64;
        let newest = (last + 1).saturating_sub(count).max(1);
        let from = lens.log_from.unwrap_or(newest).max(disk.log.base() + 1);
        // Every entry conflicts from the first index at which the log differs from another server's committed entries.
        let furthest = self.furthest_commit(nodes, id);
        let kept = furthest.map(|other| (disk.log.common_prefix(&other.disk.log), other.commit_index));
        let doomed_from = kept.filter(|(same, commit)| same < commit).map_or(last, |(same, _)| same) + 1;
        let cells = disk.log.iter_from(from).take(lens.log_entries_max).map(|(index, entry)| LogCell {
            index,
            term: entry.term.0,
            text: entry.command.to_string(),
            state: match index {
                _ if index >= doomed_from => CellState::Doomed,
                _ if index <= commit_index => CellState::Committed,
                _ => CellState::Uncommitted,
            },
        });
        LogView {
            title: "log",
            kept: Kept::Durable,
            number: "term",
            done: "committed",
            last_index: last,
            cells: cells.collect(),
            flags,
        }
    }

    /// Returns the running server, other than `but`, with the highest commit index.
    fn furthest_commit<'a>(&self, nodes: &'a Nodes<Self>, but: NodeId) -> Option<&'a Server> {
        self.peers(but).filter_map(|id| server_of(nodes, id)).max_by_key(|server| server.commit_index)
    }

    fn disk_panel(&self, disk: &ServerDisk) -> Panel {
        let mut facts = vec![Fact::new("currentTerm", disk.current_term)];
        if !self.forgets_vote {
            facts.push(voted_for(disk));
        }
        if let Some(term) = disk.stale_entry {
            facts.push(Fact::new("stale entry", ("index ", disk.log.base(), ", term ", term)));
        }
        Panel::facts("On disk", Kept::Durable, facts)
    }

    fn memory_panel(&self, s: &Server) -> Panel {
        let mut facts = vec![
            Fact::new("leader", or(s.leader, "unknown")),
            Fact::new("commitIndex", s.commit_index),
            Fact::new("lastApplied", s.last_applied),
        ];
        if self.notes_leader() {
            facts.push(Fact::new("hears a leader", s.hears_leader));
        }
        if s.config_index > 0 {
            let is_committed = s.config_index <= s.commit_index;
            facts.push(Fact::new(
                "configuration",
                if is_committed { "committed" } else { "not known to be committed" },
            ));
        }
        if self.forgets_vote {
            facts.push(voted_for(&s.disk));
        }
        let waits = |reads: &[ReadAsked]| {
            let read = |read: &ReadAsked| (read.client, ": ", read.call, " at ", read.read_index);
            Fact::new("reads waiting", reads.iter().map(read).collect::<Vec<_>>())
        };
        if !s.reads.is_empty() {
            facts.push(waits(&s.reads));
        }
        if let Role::Leader(leader) = &s.role {
            facts.extend(leader.transfer.map(|target| Fact::new("handing over to", target)));
            facts.extend(leader.catching_up.as_ref().map(|now| {
                Fact::new("catching up", (now.server, ", round ", now.round, " to entry ", now.target))
            }));
            if self.reads_by_lease {
                facts.push(Fact::new("lease until, own clock", Time(leader.reads.lease_until_us)));
            }
            if self.counts_rounds() {
                facts.push(Fact::new("round", leader.reads.round));
                facts.push(waits(&leader.reads.asked));
            }
        }
        if let Some(partial) = &s.partial {
            let (pieces, last) = (partial.pieces, partial.last_included_index);
            facts.push(Fact::new("snapshot coming in", (pieces, " of ", PIECES, " pieces, up to ", last)));
        }
        Panel::facts("In memory", Kept::Volatile, facts)
    }

    fn progress_panel(&self, s: &Server, me: NodeId, leader: &Leader) -> Panel {
        let row = |id: NodeId| {
            let progress = &leader.progress[id.index()];
            let mut row = vec![id.phrase(), progress.next_index.phrase(), progress.match_index.phrase()];
            if self.counts_rounds() {
                row.push(progress.round.phrase());
            }
            if self.check_quorum {
                row.push(leader.heard.has(id).phrase());
            }
            row
        };
        let mut columns = vec!["follower", "nextIndex", "matchIndex"];
        if self.counts_rounds() {
            columns.push("round");
        }
        if self.check_quorum {
            columns.push("heard");
        }
        Panel::Table {
            title: "Followers".into(),
            kept: Kept::Volatile,
            columns: columns.into_iter().map(Into::into).collect(),
            rows: s.config.members().without(me).iter().map(row).collect(),
            leads: Vec::new(),
        }
    }

    /// Returns the panel that shows `config`; `None` if it is the first configuration and includes all servers.
    fn config_panel(&self, config: Config, index: Index) -> Option<Panel> {
        if config == self.first_config() && self.first_members() == self.n {
            return None;
        }
        let mut facts = match config.is_joint() {
            true => vec![Fact::new("C_old", config.old), Fact::new("C_new", config.voters)],
            false => vec![Fact::new("voters", config.voters)],
        };
        if !config.learners.is_empty() {
            facts.push(Fact::new("learners", config.learners));
        }
        facts.push(Fact::new("from", or((index > 0).then_some(("entry ", index)), "the beginning")));
        Some(Panel::facts("Configuration", Kept::Durable, facts))
    }

    /// Where the newest term stands: electing, replicating, or with all committed.
    pub(super) fn phase_tracks(&self, nodes: &Nodes<Self>) -> Vec<PhaseTrack> {
        let servers = || self.servers().filter_map(|id| server_of(nodes, id));
        let Some(term) = servers().map(|s| s.disk.current_term).max() else { return Vec::new() };
        let leader = servers().find(|s| s.disk.current_term == term && matches!(s.role, Role::Leader(_)));
        let stands = |s: &Server| matches!(s.role, Role::PreCandidate(_) | Role::Candidate(_));
        let current = match leader {
            // With no leader and no candidate, no phase is current: the election timers are running.
            None => servers().any(stands).then_some(0),
            Some(leader) if leader.commit_index < leader.disk.log.last_index() => Some(1),
            Some(_) => Some(2),
        };
        let lacks_leader = if term > Term(0) && current.is_none() { ", no leader" } else { "" };
        let title = format!("term {term}{lacks_leader}");
        let mut tracks = vec![PhaseTrack::new(title, PHASES, current)];
        tracks.extend(leader.and_then(change_track));
        tracks.extend(leader.and_then(transfer_track));
        tracks
    }
}

/// Returns the role to display for a server. A follower that cannot vote is a “learner” or “no member”.
pub(super) fn role_word(id: NodeId, s: &Server) -> &'static str {
    match s.role {
        Role::Follower if s.config.learners.has(id) => "learner",
        Role::Follower if !s.config.electorate().has(id) => "no member",
        _ => s.role.word(),
    }
}

/// Returns the quorum to display for a server, such as a candidate's votes or the replicas of a leader's newest entry.
/// For a joint configuration, lists all voters and counts the old and new sets separately, since each needs a majority (§6).
fn quorum_of(id: NodeId, s: &Server, config: Config, half: &str) -> Option<QuorumView> {
    let term = s.disk.current_term;
    let last = s.disk.log.last_index();
    let (purpose, yes, no) = match &s.role {
        Role::Follower => return None,
        Role::PreCandidate(votes) => {
            (format!("pre-votes for term {}", term.next()), votes.granted, votes.refused)
        }
        Role::Candidate(votes) => (format!("votes for term {term}"), votes.granted, votes.refused),
        // Until a follower has acknowledged an entry, show the votes that elected the leader.
        Role::Leader(leader) if config.electorate().count() > 1 && leader.has_nobody(id) => {
            (format!("votes for term {term}"), leader.votes.granted, leader.votes.refused)
        }
        Role::Leader(leader) if !leader.reads.asked.is_empty() => {
            let round = leader.reads.asked.iter().map(|read| read.round).min().unwrap_or(0);
            let have = leader.acked(id, round).and(config.electorate());
            (format!("replies to heartbeat round {round}, for a read"), have, ServerSet::default())
        }
        Role::Leader(leader) => {
            let has = |node: &NodeId| *node == id || leader.progress[node.index()].match_index >= last;
            let have = config.electorate().iter().filter(has).fold(ServerSet::default(), ServerSet::with);
            (format!("entry {last} replicated"), have, ServerSet::default())
        }
    };
    let answer = |node| match () {
        () if yes.has(node) => Answer::Yes,
        () if no.has(node) => Answer::No,
        () => Answer::Awaited,
    };
    let voters = config.electorate();
    let tally = |of: ServerSet| Tally { count: yes.and(of).count(), of: of.count(), needed: of.majority() };
    let threshold = match config.is_joint() {
        true => Threshold::Joint([tally(config.old), tally(config.voters)]),
        false => Threshold::Of(voters.majority()),
    };
    let notches = voters.iter().map(|node| Notch { node, answer: answer(node) }).collect();
    Some(QuorumView { purpose: format!("{half}{purpose}"), kept: Kept::Volatile, notches, threshold })
}

/// Returns the phase track of the leader's leadership transfer, if one is in progress.
fn transfer_track(leader: &Server) -> Option<PhaseTrack> {
    let Role::Leader(Leader { transfer: Some(target), progress, .. }) = &leader.role else { return None };
    let is_level = progress[target.index()].match_index >= leader.disk.log.last_index();
    let current = Some(usize::from(is_level));
    Some(PhaseTrack::new(format!("leadership transfer to {target}"), TRANSFER_PHASES, current))
}

/// Returns the phase track of the leader's latest membership change, if there was one.
fn change_track(leader: &Server) -> Option<PhaseTrack> {
    let is_committed = leader.config_index <= leader.commit_index;
    let before = leader.disk.config_at(leader.config_index.saturating_sub(1), Config::default()).0;
    let (phases, current) = match () {
        () if leader.config_index == 0 => return None,
        () if leader.config.is_joint() => (JOINT_PHASES, Some(0)),
        () if before.is_joint() => (JOINT_PHASES, Some(1 + usize::from(is_committed))),
        () => (CHANGE_PHASES, Some(usize::from(is_committed))),
    };
    Some(PhaseTrack::new(format!("configuration {}", leader.config), phases, current))
}

/// Returns the commit, applied and snapshot markers of a log, in a fixed order. A marker at index 0 is not drawn.
fn flags_of(commit: Index, applied: Index, disk: &ServerDisk) -> Vec<LogFlag> {
    let flags = [
        LogFlag { label: LogFlag::COMMIT, index: commit, kept: Kept::Volatile },
        LogFlag { label: "applied", index: applied, kept: Kept::Volatile },
    ];
    flags.into_iter().chain(snapshot_flag(disk)).collect()
}

fn snapshot_flag(disk: &ServerDisk) -> Option<LogFlag> {
    disk.snapshot.as_ref()?;
    Some(LogFlag { label: LogFlag::SNAPSHOT, index: disk.log.base(), kept: Kept::Durable })
}

fn snapshot_panel(disk: &ServerDisk) -> Option<Panel> {
    let snapshot = disk.snapshot.as_ref()?;
    let values: Vec<_> = snapshot.machine.rows().map(|(key, value)| (key, " ", value)).collect();
    let facts = vec![
        Fact::new("lastIncludedIndex", snapshot.last_included_index),
        // With a stale entry, this is the term that the server compares and sends for that index.
        Fact::new("lastIncludedTerm", disk.base_term()),
        Fact::new("configuration", snapshot.config),
        Fact::new("state", values),
    ];
    Some(Panel::facts("Snapshot", Kept::Durable, facts))
}

/// Marks the committed entries that a server does not know to be committed, or is about to lose.
pub(super) fn witness(ghost: &Ghost, view: &mut NodeView) {
    mark_decided(view, &|cell| {
        let entry = ghost.committed().get(cell.index);
        entry.is_some_and(|entry| entry.term.0 == cell.term && entry.command.to_string() == cell.text)
    });
}

fn voted_for(disk: &ServerDisk) -> Fact {
    Fact::new("votedFor", or(disk.voted_for, "nobody"))
}
