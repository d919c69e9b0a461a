//! Ghost state: the history that the properties need. Handlers cannot read it.

use super::message::Entry;
use super::reads::Reads;
use super::state::{Client, Index, Node, Role, ServerSet, Term};
use super::{Raft, server_of};
use playground_engine::id::NodeId;
use playground_engine::protocol::{DiskLoss, Nodes};
use playground_engine::toolkit::client::acknowledged::Acknowledged;
use playground_engine::toolkit::client_history::ClientHistory;
use playground_engine::toolkit::log::Log;
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// The history of a cluster that the properties of Figure 3 need.
#[derive(Debug, Clone, Default)]
pub struct Ghost {
    /// Each server as it was last seen.
    seen: Vec<Seen>,
    /// The first leader of each term.
    leaders: Arc<BTreeMap<Term, NodeId>>,
    /// Every entry that was ever committed, as it was when first committed.
    committed: Log<Entry>,
    /// Pairs of the highest index committed and the term in which it was committed, in the order of commitment.
    commit_terms: Arc<Vec<(Index, Term)>>,
    /// Servers that lead or heard a leader within the minimum election timeout.
    hearing: ServerSet,
    /// For each server that asked for pre-votes: its term at the time, and the servers that have heard a leader ever since.
    heard_since: Vec<(Term, ServerSet)>,
    /// Terms begun while a majority heard a leader, and that leader's term.
    disruptive: Arc<BTreeMap<Term, Term>>,
    /// Reads under way.
    reads: Reads,
    /// The answers that clients got.
    history: ClientHistory,
    /// The writes acknowledged to clients. Only anomaly detectors need them, so the model checker, which has no clock, omits them.
    acknowledged: Acknowledged,
    /// Whether the run began from given logs. Only the figure needs that, so it is excluded from the hash.
    pub(super) has_given_logs: bool,
    /// The changes made by the last step. Recomputed at each step, and excluded from the hash.
    news: News,
}

impl Hash for Ghost {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.leaders, &self.committed, &self.commit_terms).hash(hasher);
        (self.hearing, &self.heard_since, &self.disruptive, &self.reads.asked, &self.history).hash(hasher);
    }
}

/// A summary of a server's state, used to detect whether a step changed anything that a property depends on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) struct Seen {
    pub(super) standing: Standing,
    pub(super) term: Term,
    pub(super) last_index: Index,
    pub(super) digest: u64,
    pub(super) last_applied: Index,
    hears_leader: bool,
}

/// A server's role without the role's data, or `Down` if the server has crashed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum Standing {
    #[default]
    Down,
    Follower,
    PreCandidate,
    Candidate,
    Leader,
}

/// The changes of a step.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct News {
    /// Whether the step changed anything that a property depends on. If not, the other fields are not kept up to date.
    pub(super) any: bool,
    /// The node that acted.
    pub(super) actor: NodeId,
    /// The state of the acting node before the step.
    pub(super) before: Seen,
    /// Whether the actor became leader.
    pub(super) elected: bool,
    /// How the step changed the acting node's log.
    pub(super) log: LogChange,
    /// The inclusive range of log indices that the acting node applied in this step; empty if the first exceeds the last.
    pub(super) applied: (Index, Index),
    /// Whether the acting node committed an entry that no node had committed before.
    pub(super) committed: bool,
}

/// The change of a log.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum LogChange {
    #[default]
    Same,
    /// Entries were appended, starting at this index.
    Appended(Index),
    /// Entries were deleted, and possibly replaced.
    Rewritten,
}

impl Ghost {
    /// Creates the ghost of a run that begins from given logs. Logs do not show which entries were committed, so none counts as committed.
    pub(super) fn of_given_logs() -> Self {
        Self { has_given_logs: true, ..Self::default() }
    }

    /// Records what `actor` did in the step that just ended.
    pub(super) fn observe(&mut self, raft: &Raft, nodes: &Nodes<Raft>, actor: NodeId) {
        self.news.any = false;
        self.reads.forget_news();
        self.history.forget_news();
        self.acknowledged.forget_news();
        if actor.index() >= raft.n {
            let client = nodes.state(actor).and_then(Node::client);
            let (position, seen) = (raft.client_position(actor), client.map(Client::seen));
            self.history.observe(position, seen);
            if nodes.now().is_some() {
                self.acknowledged.observe_client(position, seen, &self.history);
            }
            return self.reads.observe(raft, actor, client, &self.committed);
        }
        let now = glance(raft, nodes, actor);
        if self.seen.len() <= actor.index() {
            self.seen.resize(raft.n, Seen::default());
            self.heard_since.resize(raft.n, <(Term, ServerSet)>::default());
        }
        let before = std::mem::replace(&mut self.seen[actor.index()], now);
        if nodes.disk_loss() == Some((actor, DiskLoss::Unwritten)) {
            self.forget_unwritten(raft, nodes, before.last_applied);
        }
        if before == now {
            return;
        }
        self.news = News {
            any: true,
            actor,
            before,
            elected: now.standing == Standing::Leader
                && (before.standing, before.term) != (Standing::Leader, now.term),
            log: log_change(raft, nodes, actor, before, now),
            applied: (
                if before.last_applied <= now.last_applied { before.last_applied + 1 } else { 1 },
                now.last_applied,
            ),
            committed: false,
        };
        if self.news.elected && !self.leaders.contains_key(&now.term) {
            Arc::make_mut(&mut self.leaders).insert(now.term, actor);
        }
        self.remember_commits(raft, nodes, actor, now);
        self.remember_hearing(nodes, actor, before, now);
        if self.news.applied.0 <= self.news.applied.1 && nodes.now().is_some() {
            self.remember_applied(raft, nodes, actor);
        }
    }

    /// Takes each server's current state as the baseline for the next step, without recording any change.
    pub(super) fn refresh(&mut self, raft: &Raft, nodes: &Nodes<Raft>) {
        self.news.any = false;
        self.heard_since.resize(raft.n, <(Term, ServerSet)>::default());
        self.seen.clear();
        self.seen.extend((0..raft.n).map(|at| glance(raft, nodes, NodeId::at(at))));
    }

    /// The changes of the last step at a server, if there are any.
    ///
    /// SUBTLE: the loss of a message counts as a step of its receiver, but the ghost does not observe that step. `news` then still
    /// describes the previous step, which may belong to another server.
    pub(super) fn news(&self, actor: NodeId) -> Option<&News> {
        (self.news.any && self.news.actor == actor).then_some(&self.news)
    }

    /// Reads under way, and the one that was just answered.
    pub(super) fn reads(&self) -> &Reads {
        &self.reads
    }

    /// The answers that clients got.
    pub(super) fn history(&self) -> &ClientHistory {
        &self.history
    }

    /// The writes that clients got an answer to.
    pub(super) fn acknowledged(&self) -> &Acknowledged {
        &self.acknowledged
    }

    /// The first leader of a term.
    pub(super) fn leader_of(&self, term: Term) -> Option<NodeId> {
        self.leaders.get(&term).copied()
    }

    /// Returns the latest term that has had a leader; 0 if none has.
    pub(super) fn last_led_term(&self) -> Term {
        self.leaders.last_key_value().map_or(Term(0), |(term, _)| *term)
    }

    /// The entries that were ever committed.
    pub(super) fn committed(&self) -> &Log<Entry> {
        &self.committed
    }

    /// Index up to which entries were committed in terms before this one.
    pub(super) fn committed_before(&self, term: Term) -> Index {
        self.commit_terms.iter().filter(|(_, of)| *of < term).map(|(index, _)| *index).max().unwrap_or(0)
    }

    /// If a term was begun while a majority heard a leader: that leader's term.
    pub(super) fn disrupted_by(&self, term: Term) -> Option<Term> {
        self.disruptive.get(&term).copied()
    }

    /// Servers as last seen.
    pub(super) fn seen(&self) -> impl Iterator<Item = (NodeId, &Seen)> {
        self.seen.iter().enumerate().map(|(at, seen)| (NodeId::at(at), seen))
    }

    /// A server that had applied entries up to `applied` crashed while its disk hung. If it was the only voter, it has committed
    /// entries that never reached a disk. No message told of them, so they do not count as committed.
    fn forget_unwritten(&mut self, raft: &Raft, nodes: &Nodes<Raft>, applied: Index) {
        let disks = raft.servers().filter_map(|id| raft.disk(nodes, id));
        let kept = disks.map(|disk| disk.log.common_prefix(&self.committed)).max().unwrap_or(0);
        if kept < applied {
            self.committed.truncate(kept);
            Arc::make_mut(&mut self.commit_terms).iter_mut().for_each(|(index, _)| *index = kept.min(*index));
            self.reads.asked.iter_mut().flatten().for_each(|(_, since)| *since = kept.min(*since));
        }
    }

    fn remember_applied(&mut self, raft: &Raft, nodes: &Nodes<Raft>, actor: NodeId) {
        let Some(disk) = raft.disk(nodes, actor) else { return };
        let (first, last) = self.news.applied;
        for (index, entry) in disk.log.iter_from(first).take_while(|(index, _)| *index <= last) {
            self.acknowledged.observe_applied(index, raft.request_of(entry));
        }
        if disk.log.digest_at(last) != self.committed.digest_at(last) {
            self.acknowledged.note_conflict();
        }
    }

    fn remember_commits(&mut self, raft: &Raft, nodes: &Nodes<Raft>, actor: NodeId, now: Seen) {
        let known = self.committed.last_index();
        if now.last_applied <= known {
            return;
        }
        let Some(disk) = raft.disk(nodes, actor) else { return };
        for (_, entry) in disk.log.iter_from(known + 1).take_while(|(at, _)| *at <= now.last_applied) {
            self.committed.append(*entry);
        }
        let last = self.committed.last_index();
        let terms = Arc::make_mut(&mut self.commit_terms);
        match terms.last_mut() {
            Some((index, term)) if *term == now.term => *index = last,
            _ => terms.push((last, now.term)),
        }
        self.news.committed = true;
    }

    fn remember_hearing(&mut self, nodes: &Nodes<Raft>, actor: NodeId, before: Seen, now: Seen) {
        if now.hears_leader {
            self.hearing.insert(actor);
        } else if self.hearing.has(actor) {
            self.hearing.remove(actor);
            self.heard_since.iter_mut().for_each(|(_, set)| set.remove(actor));
        }
        // SUBTLE: a reply to a server's first PreVote in a term may arrive after it has sent a second PreVote. So the servers that
        // hear a leader are tracked from the first PreVote.
        let asked = self.heard_since[actor.index()];
        if now.standing == Standing::PreCandidate && asked.0 != now.term {
            self.heard_since[actor.index()] = (now.term, self.hearing);
        }
        let begins_term =
            now.term > before.term && matches!(now.standing, Standing::Candidate | Standing::Leader);
        if begins_term {
            let heard = if asked.0 == before.term && asked.0 > Term(0) { asked.1 } else { self.hearing };
            let is_handed_over = server_of(nodes, actor)
                .is_some_and(|s| matches!(s.role, Role::Candidate(votes) if votes.is_handed_over));
            if !is_handed_over {
                self.remember_disruption(nodes, heard, now.term);
            }
        }
    }

    /// Records term `begun` as disruptive if `heard` is a majority of a leader's configuration. `heard` holds the servers that have
    /// heard that leader ever since the candidate asked for pre-votes.
    fn remember_disruption(&mut self, nodes: &Nodes<Raft>, heard: ServerSet, begun: Term) {
        let leader = self.seen().find(|(id, seen)| seen.standing == Standing::Leader && heard.has(*id));
        let Some((leader, term)) = leader.map(|(id, seen)| (id, seen.term)) else { return };
        let Some(config) = server_of(nodes, leader).map(|server| server.config) else { return };
        let hearers = self.seen().filter(|(id, seen)| heard.has(*id) && seen.term == term);
        let hearers = hearers.fold(ServerSet::default(), |set, (id, _)| set.with(id));
        if config.has_majority(hearers) {
            Arc::make_mut(&mut self.disruptive).entry(begun).or_insert(term);
        }
    }
}

fn glance(raft: &Raft, nodes: &Nodes<Raft>, id: NodeId) -> Seen {
    let Some(disk) = raft.disk(nodes, id) else { return Seen::default() };
    let on_disk = Seen {
        term: disk.current_term,
        last_index: disk.log.last_index(),
        digest: disk.log.digest(),
        ..Seen::default()
    };
    server_of(nodes, id).map_or(on_disk, |server| Seen {
        standing: match server.role {
            Role::Follower => Standing::Follower,
            Role::PreCandidate(_) => Standing::PreCandidate,
            Role::Candidate(_) => Standing::Candidate,
            Role::Leader(_) => Standing::Leader,
        },
        last_applied: server.last_applied,
        hears_leader: server.hears_leader,
        ..on_disk
    })
}

fn log_change(raft: &Raft, nodes: &Nodes<Raft>, actor: NodeId, before: Seen, now: Seen) -> LogChange {
    if (before.last_index, before.digest) == (now.last_index, now.digest)
        || now.last_index + before.last_index == 0
    {
        return LogChange::Same;
    }
    let was = if before.last_index == 0 {
        true
    } else {
        raft.disk(nodes, actor)
            .is_some_and(|disk| disk.log.digest_at(before.last_index) == Some(before.digest))
    };
    if was { LogChange::Appended(before.last_index + 1) } else { LogChange::Rewritten }
}
