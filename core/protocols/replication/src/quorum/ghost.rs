//! The ghost state: the history that the properties need, and the staleness of reads, which no client can observe.

use super::anomalies::Tracker;
use super::answers::Answers;
use super::staleness::{BEHIND_MAX, Reads};
use super::state::{Client, Held, Round, name};
use super::view::OPERATION;
use super::{Part, Quorum, Versions};
use playground_engine::id::{NodeId, OperationId};
use playground_engine::protocol::Nodes;
use playground_engine::toolkit::client_history::ClientHistory;
use playground_engine::toolkit::pbs;
use playground_engine::toolkit::registers::{CLIENTS_MAX, Call};
use playground_engine::toolkit::shown::Shown;
use playground_engine::value::{Phrase, Say};
use playground_engine::view::{Belief, Fact, NodeView, Panel};
use std::collections::VecDeque;
use std::hash::{Hash, Hasher};

/// Maximum number of completed writes that are remembered. A read that misses only older writes is not counted as stale.
const WRITES_MAX: usize = 32;
/// The factor that converts a probability to millionths.
const MILLION: f64 = 1e6;

/// A record of writes, reads and replica contents, kept for properties and measures.
#[derive(Debug, Clone, Default, Hash)]
pub struct Ghost {
    /// The latest completed writes, in order of completion, each with the number of replicas that acknowledged it.
    writes: VecDeque<(Held, u8)>,
    /// The number of writes completed so far.
    ended: u32,
    clients: [Seen; CLIENTS_MAX],
    /// The store of each replica.
    homes: Vec<Held>,
    reads: Reads,
    /// The least R and the least W that any client had.
    pub(super) least: Option<[u8; 2]>,
    /// The answers that clients of the ABD register got.
    history: ClientHistory,
    pub(super) answers: Answers,
    /// If the last step ended a read that missed a write despite overlapping quorums: the value read, the value
    /// missed, and the number of replicas that had acknowledged the missed write.
    pub(super) missed: Option<[u32; 3]>,
    /// If a replica went back to an older version in the last step: its values before and after.
    pub(super) went_back: Option<[u32; 2]>,
    tombstones: Tombstones,
    /// Whether a disk has lost data.
    has_lost_data: Shown<bool>,
    /// Whether the last write was at more or fewer than W replicas when some operation began.
    has_spread: Shown<bool>,
    pub(super) tracker: Shown<Tracker>,
}

/// A client, as it was last seen.
#[derive(Debug, Clone, Default, Hash)]
struct Seen {
    /// The client's latest operation: its id, the number of writes completed when it began, and the probabilities, in
    /// millionths, that a read would then miss the last write, the last two, and so on, given how far each write had spread.
    begun: (OperationId, u32, [u32; BEHIND_MAX]),
    ended: OperationId,
    /// The client's last stale read, with the value that the read missed.
    old: Option<(OperationId, u32)>,
}

/// The newest tombstones that replicas have stored. A run without deletes has none, and then they add nothing to a fingerprint.
#[derive(Debug, Clone, Default)]
struct Tombstones(Held);

impl Hash for Tombstones {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.0.0.iter().for_each(|tombstone| tombstone.hash(hasher));
    }
}

impl Ghost {
    /// Creates the ghost of a given state, whose clients' answers must continue `history`.
    pub(super) fn with_history(history: ClientHistory) -> Self {
        let mut ghost = Self { history: history.clone(), ..Self::default() };
        ghost.answers.history = history;
        ghost
    }

    /// Records the step that `actor` has just taken.
    pub(super) fn observe(&mut self, quorum: &Quorum, nodes: &Nodes<Quorum>, actor: NodeId) {
        self.history.forget_news();
        self.answers.begin_step(nodes.now().is_none());
        (self.missed, self.went_back) = (None, None);
        self.tracker.0.begin_step();
        self.has_lost_data.0 |= nodes.disk_loss().is_some();
        if let Some(at) = quorum.client_at(actor) {
            let state = nodes.state(actor);
            let client =
                state.and_then(|part| if let Part::Client(client) = part { Some(&**client) } else { None });
            if quorum.versions == Versions::Abd {
                self.history.observe(at, client.map(Client::seen));
            } else {
                self.answers.on_client(at, client);
            }
            if let Some(client) = client {
                self.observe_client(quorum, nodes, (actor, at), client);
            }
        } else {
            self.observe_replica(quorum, nodes, actor);
            self.tracker.0.on_store(quorum, nodes, actor);
        }
        self.tracker.0.end_step(quorum, nodes);
    }

    fn observe_replica(&mut self, quorum: &Quorum, nodes: &Nodes<Quorum>, actor: NodeId) {
        let Some(held) = quorum.homes(nodes).nth(actor.index()) else { return };
        self.homes.resize(quorum.n, Held::default());
        let before = &mut self.homes[actor.index()];
        if nodes.disk_loss().is_some() {
            before.clone_from(held);
        } else if before != held {
            // A purge does not count as going back, but the tombstone is remembered, so storing an older value afterwards does.
            let now = if quorum.purge_us > 0 { held.with_tombstones_of(before) } else { held.clone() };
            if now != *held {
                self.tracker.0.purged_by = Some(actor);
            }
            self.went_back = (!now.covers(before)).then(|| [before.shown(), held.shown()]);
            *before = now;
            self.tombstones.0.merge(&held.tombstones());
        }
    }

    fn observe_client(
        &mut self,
        quorum: &Quorum,
        nodes: &Nodes<Quorum>,
        (id, at): (NodeId, usize),
        client: &Client,
    ) {
        let least = self.least.unwrap_or([client.r, client.w]);
        self.least = Some([least[0].min(client.r), least[1].min(client.w)]);
        if let Some(done) = client.done.as_ref().filter(|done| done.wish.0 != self.clients[at].ended) {
            self.clients[at].ended = done.wish.0;
            if done.answers.iter().any(|(from, _)| !quorum.is_home(*from)) {
                self.tracker.0.sloppy.get_or_insert(id);
            }
            match done.wish.1 {
                Call::Get { .. } => self.observe_read(quorum, nodes, (id, at), done, [client.r, client.w]),
                _ => {
                    self.observe_write(quorum, nodes, done);
                    self.tracker.0.on_written(quorum, nodes, (id, at), &done.held);
                }
            }
        }
        if let Some(round) = client.round.as_ref().filter(|round| round.wish.0 != self.clients[at].begun.0) {
            let mut chances = [0; BEHIND_MAX];
            let copies = |held: &Held| self.homes.iter().filter(|home| home.covers(held)).count();
            for ((held, _), chance) in self.writes.iter().rev().zip(&mut chances) {
                *chance = (pbs::missed(quorum.n, copies(held), client.r.into()) * MILLION) as u32;
            }
            self.has_spread.0 |=
                self.writes.back().is_some_and(|(held, _)| copies(held) != usize::from(client.w));
            self.clients[at].begun = (round.wish.0, self.ended, chances);
            self.tracker.0.on_begin(at, round.wish.1);
            if matches!(round.wish.1, Call::Get { .. }) {
                self.answers.on_begin_read(at);
            }
        }
    }

    fn observe_write(&mut self, quorum: &Quorum, nodes: &Nodes<Quorum>, done: &Round) {
        // Once all tombstones are purged, versions may start again below them.
        let Tombstones(tombstones) = &self.tombstones;
        if quorum.purge_us > 0
            && tombstones.covers(&done.held)
            && !quorum.stores(nodes).any(Held::has_tombstone)
        {
            self.writes.retain(|(held, _)| !tombstones.covers(held));
        }
        self.ended += 1;
        self.writes.push_back((done.held.clone(), done.sure));
        self.writes.drain(..self.writes.len().saturating_sub(WRITES_MAX));
    }

    /// Records the end of a read, and finds the writes that it missed. Only writes that were complete when the read began count.
    fn observe_read(
        &mut self,
        quorum: &Quorum,
        nodes: &Nodes<Quorum>,
        (id, at): (NodeId, usize),
        done: &Round,
        quorums: [u8; 2],
    ) {
        let is_linearizable = self.history(quorum).verdict(Some(at)).is_ok();
        self.answers.on_read(at, &done.held, is_linearizable);
        let (_, before, chances) = self.clients[at].begun;
        let since = (self.ended - before) as usize;
        let known = self.writes.len().saturating_sub(since);
        let may_lack_tombstones = quorum.purge_us > 0 || done.held.0.is_empty();
        let read = if may_lack_tombstones {
            done.held.with_tombstones_of(&self.tombstones.0)
        } else {
            done.held.clone()
        };
        let missed = || self.writes.iter().take(known).filter(|(held, _)| !read.covers(held));
        self.missed = missed()
            .find(|(_, sure)| quorum.meet(done.sure, *sure))
            .map(|(held, sure)| [done.held.shown(), held.shown(), u32::from(*sure)]);
        let last_missed = missed().next_back().map(|(held, _)| held);
        if let Some(held) = last_missed {
            self.clients[at].old = Some((done.wish.0, held.shown()));
        }
        self.tracker.0.on_read(quorum, nodes, (id, at), done, last_missed);
        self.reads.count(quorums, missed().count(), &chances[..known.min(BEHIND_MAX)]);
    }

    /// Returns the history of all clients' operations.
    pub(super) fn history(&self, quorum: &Quorum) -> &ClientHistory {
        if quorum.versions == Versions::Abd { &self.history } else { &self.answers.history }
    }

    /// Returns the value of the write that a read missed, if it is its client's last read to miss one.
    pub(super) fn missed_by(&self, read: OperationId) -> Option<u32> {
        self.clients.iter().filter_map(|seen| seen.old).find(|(id, _)| *id == read).map(|(_, value)| value)
    }

    /// Returns whether R + W > N holds for the smallest R and the smallest W that any client has used so far.
    pub(super) fn was_strict(&self, quorum: &Quorum) -> bool {
        self.least.is_none_or(|[r, w]| quorum.meet(r, w))
    }

    /// Adds to a client's view a false belief if its last read was stale, and the chart of stale reads.
    pub(super) fn witness(&self, quorum: &Quorum, view: &mut NodeView) {
        let facts = view.panels.iter().filter_map(|panel| match panel {
            Panel::Facts { facts, .. } => Some(facts),
            _ => None,
        });
        let Some(last) = facts.flatten().find(|fact| fact.label == OPERATION) else { return };
        let old = self.clients.iter().filter_map(|seen| seen.old).find(|(id, _)| id.phrase() == last.value);
        // The card of a client that is reading or writing is about that newer operation.
        let old = old.filter(|_| view.role == "client");
        if let (Some((_, missed)), Some(Fact { value: Phrase::Parts(parts), .. })) = (old, &view.headline) {
            let (thinks, truth) =
                (("x is ", parts[0].clone()).phrase(), (name(missed), " had already been written").phrase());
            view.belief = Some(Belief { thinks, truth });
        }
        if !self.reads.is_empty() {
            view.panels.insert(0, self.staleness(quorum));
        }
    }

    /// Returns the chart of how many versions behind reads were.
    pub(super) fn staleness(&self, quorum: &Quorum) -> Panel {
        let is_misordered = self.tracker.0.has_misordered_versions;
        let mut series = self.reads.series(quorum, !is_misordered && self.has_theory(quorum));
        if is_misordered {
            for curve in &mut series.curves {
                curve.label += " by version only";
            }
        }
        Panel::Series(series)
    }

    /// Whether the formulas hold: quorums overlap, or one client's writes have stayed at W replicas drawn at random.
    fn has_theory(&self, quorum: &Quorum) -> bool {
        let has_twin = quorum.trusts_first || quorum.takes_any || quorum.skips_write_back;
        let is_plain = !has_twin
            && !self.has_lost_data.0
            && quorum.stand_ins().next().is_none()
            && self.tombstones.0.0.is_empty();
        let is_random = quorum.writes_few && quorum.versions != Versions::Abd && quorum.clients == 1;
        is_plain && (self.was_strict(quorum) || (is_random && !quorum.repairs && !self.has_spread.0))
    }
}
