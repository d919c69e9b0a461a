//! The ghost: the past, as far as the properties need it. No handler sees it. Properties see correct replicas only.

use super::Pbft;
use super::machine::{Answer, Machine};
use super::message::digest_of;
use super::signing::Digest;
use super::state::{Client, Ending, Node, ReplicaDisk, Seq, View};
use playground_engine::id::NodeId;
use playground_engine::protocol::{DiskLoss, Nodes};
use playground_engine::toolkit::client::Answered;
use playground_engine::toolkit::client::acknowledged::Acknowledged;
use playground_engine::toolkit::client_history::ClientHistory;
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// The past of a cluster, as far as its properties ask for it.
#[derive(Debug, Clone, Default)]
pub struct Ghost {
    /// The requests that replicas executed at each sequence number while they were correct, and who did.
    executed: Arc<BTreeMap<(Seq, Digest), Doers>>,
    /// The requests that replicas prepared at each sequence number in each view while they were correct, and who did.
    prepared: Arc<BTreeMap<(Seq, View, Digest), Doers>>,
    /// The states that replicas had at checkpoints while they were correct, and who did.
    states: Arc<BTreeMap<(Seq, Digest), Doers>>,
    /// For each client: the latest timestamp that a correct replica executed, and the answers it had, as a rule one.
    answers: Vec<(u32, Vec<Answer>)>,
    /// The answers that clients got.
    history: ClientHistory,
    /// The writes that clients got an answer to. Only anomalies need them, so explorations, which have no time, do without.
    acknowledged: Acknowledged,
    /// Replicas whose disks have lost confirmed writes. Only an assumption needs them.
    lost_data: Doers,
    /// For each node, what was seen of it last.
    seen: Vec<Seen>,
    /// The properties that the last step broke. Made anew by each step, so they are no part of what is remembered.
    news: News,
}

impl Hash for Ghost {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.executed, &self.prepared, &self.states, &self.answers, &self.history).hash(hasher);
    }
}

/// Replicas that did the same: bit `i` for replica `i`.
///
/// SUBTLE: all of them are remembered, since whoever is marked Byzantine later is no correct replica any more, and what is
/// promised is that no two of those differ.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
struct Doers(u128);

const _: () = assert!(super::meta::REPLICAS_MAX <= 128, "a bit for each replica");

impl Doers {
    const fn has(self, id: NodeId) -> bool {
        self.0 >> id.0 & 1 == 1
    }

    /// The first of them that is still correct.
    fn correct(self, nodes: &Nodes<Pbft>) -> Option<NodeId> {
        (0..128).map(NodeId).find(|id| self.has(*id) && nodes.is_correct(*id))
    }
}

/// Notes that a replica did something.
fn note<K: Ord + Clone>(all: &mut Arc<BTreeMap<K, Doers>>, what: K, who: NodeId) {
    if !all.get(&what).is_some_and(|doers| doers.has(who)) {
        Arc::make_mut(all).entry(what).or_default().0 |= 1 << who.0;
    }
}

/// Forgets that a replica did some things.
fn take_back<K: Ord + Clone>(all: &mut Arc<BTreeMap<K, Doers>>, who: NodeId, is_undone: impl Fn(&K) -> bool) {
    Arc::make_mut(all).retain(|what, doers| {
        if is_undone(what) {
            doers.0 &= !(1 << who.0);
        }
        doers.0 != 0
    });
}

/// A replica that is still correct and did something else at a sequence number, if there is one.
fn rival(
    all: &BTreeMap<(Seq, Digest), Doers>,
    seq: Seq,
    digest: Digest,
    nodes: &Nodes<Pbft>,
) -> Option<NodeId> {
    let here = all.range((seq, Digest::NULL)..=(seq, Digest::LAST));
    here.filter(|((_, other), _)| *other != digest).find_map(|(_, doers)| doers.correct(nodes))
}

/// The states of checkpoints that a replica has.
fn states(disk: &ReplicaDisk) -> impl Iterator<Item = (Seq, &Machine)> {
    let stable = disk.stable.machine.iter().map(|machine| (disk.stable.seq, machine));
    stable.chain(disk.snapshots.iter().map(|(seq, machine)| (*seq, machine)))
}

fn last_state(disk: &ReplicaDisk) -> Seq {
    states(disk).map(|(seq, _)| seq).max().unwrap_or(0)
}

/// A node at a glance.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
struct Seen {
    executed: Seq,
    /// The last execution that the acknowledged writes were told of.
    noted: Seq,
    /// Sequence number and view of the newest certificates: how many of them there are, and their greatest.
    prepared: (usize, Seq, View),
    /// The last checkpoint it has a state of.
    checkpoint: Seq,
    /// Timestamp of the answer a client accepted last.
    answered: u32,
}

/// The faults that the last step has shown.
#[derive(Debug, Clone, Default)]
pub(super) struct News {
    pub(super) actor: NodeId,
    /// Executed where another correct replica executed something else.
    pub(super) disagrees: Option<(Seq, NodeId)>,
    /// Executed before something that comes before it: where, and what was executed last.
    pub(super) out_of_order: Option<(Seq, Seq)>,
    /// Prepared what conflicts with another correct replica's certificate.
    pub(super) two_certificates: Option<(Seq, View, NodeId)>,
    /// Has another state at a checkpoint than another correct replica had.
    pub(super) differs: Option<(Seq, NodeId)>,
    /// Accepted an answer that no correct replica gave.
    pub(super) false_reply: Option<(u32, Answered)>,
}

impl Ghost {
    /// Looks at the node that just acted.
    pub(super) fn observe(&mut self, pbft: &Pbft, nodes: &Nodes<Pbft>, actor: NodeId) {
        self.news = News { actor, ..News::default() };
        self.history.forget_news();
        self.acknowledged.forget_news();
        if let Some((_, loss)) = nodes.disk_loss() {
            self.on_disk_loss(pbft, nodes, actor, loss);
        }
        if let Some(disk) = pbft.disk(nodes, actor).filter(|_| nodes.now().is_some()) {
            self.see_requests(pbft, disk, actor);
        }
        if !nodes.is_correct(actor) {
            return;
        }
        self.make_room(pbft);
        if let Some(client) = actor.index().checked_sub(pbft.n) {
            let seen = nodes.state(actor).and_then(Node::client).map(|client| client.asks.seen());
            self.history.observe(client, seen);
            if nodes.now().is_some() {
                self.acknowledged.observe_client(client, seen, &self.history);
            }
        }
        if let Some(disk) = pbft.disk(nodes, actor) {
            self.see_executed(pbft, nodes, disk, actor);
            self.see_prepared(nodes, disk, actor);
        } else if let Some(Node::Client(client)) = nodes.state(actor) {
            self.see_answer(pbft, actor, client);
        }
    }

    /// Sees every node as it is now, as if it had been so before.
    pub(super) fn refresh(&mut self, pbft: &Pbft, nodes: &Nodes<Pbft>) {
        self.make_room(pbft);
        for (at, seen) in self.seen.iter_mut().enumerate() {
            *seen = glance(pbft, nodes, NodeId::at(at));
        }
    }

    /// The faults that the last step of a node has shown.
    ///
    /// SUBTLE: a message lost on its way to a node is a step of that node that nobody observes; what is known then is
    /// still the news of the step before, perhaps of another node.
    pub(super) fn news(&self, actor: NodeId) -> Option<&News> {
        (self.news.actor == actor).then_some(&self.news)
    }

    /// The answers that clients got.
    pub(super) fn history(&self) -> &ClientHistory {
        &self.history
    }

    /// The writes that clients got an answer to.
    pub(super) fn acknowledged(&self) -> &Acknowledged {
        &self.acknowledged
    }

    /// Whether a replica's disk has ever lost confirmed writes.
    pub(super) const fn has_lost_data(&self, replica: NodeId) -> bool {
        self.lost_data.has(replica)
    }

    /// A node goes on from what its disk has now. What a hanging disk never wrote was never sent either, so it is taken back.
    fn on_disk_loss(&mut self, pbft: &Pbft, nodes: &Nodes<Pbft>, actor: NodeId, loss: DiskLoss) {
        self.seen.resize(pbft.n + pbft.clients, Seen::default());
        let kept = glance(pbft, nodes, actor);
        self.seen[actor.index()] = kept;
        if !pbft.is_replica(actor) {
            return;
        }
        if loss != DiskLoss::Unwritten {
            self.lost_data.0 |= 1 << actor.0;
            return;
        }
        let Some(disk) = pbft.disk(nodes, actor) else { return };
        let prepared_in =
            |seq| disk.slot(seq).and_then(|slot| slot.prepared.as_ref()).map(|cert| cert.view());
        take_back(&mut self.executed, actor, |(seq, _)| *seq > kept.executed);
        take_back(&mut self.states, actor, |(seq, _)| *seq > kept.checkpoint);
        take_back(&mut self.prepared, actor, |(seq, view, _)| {
            *seq > disk.stable.seq && Some(*view) > prepared_in(*seq)
        });
    }

    /// Notes where a replica has executed requests, also a Byzantine one: its answers may be the ones that a client accepts.
    fn see_requests(&mut self, pbft: &Pbft, disk: &ReplicaDisk, actor: NodeId) {
        self.seen.resize(pbft.n + pbft.clients, Seen::default());
        let last = std::mem::replace(&mut self.seen[actor.index()].noted, disk.executed);
        for done in disk.done.iter().rev().take_while(|done| done.seq != last) {
            if let Ending::Executed(_, request) = &done.what {
                self.acknowledged.observe_applied(done.seq, pbft.request_of(request.as_ref()));
            }
        }
    }

    fn make_room(&mut self, pbft: &Pbft) {
        self.seen.resize(pbft.n + pbft.clients, Seen::default());
        self.answers.resize(pbft.clients, (0, vec![]));
    }

    fn see_executed(&mut self, pbft: &Pbft, nodes: &Nodes<Pbft>, disk: &ReplicaDisk, actor: NodeId) {
        let mut last = std::mem::replace(&mut self.seen[actor.index()].executed, disk.executed);
        if last == disk.executed {
            return;
        }
        let new = disk.done.iter().rev().take_while(|done| done.seq != last).count();
        for done in disk.done.iter().skip(disk.done.len() - new) {
            let Ending::Executed(_, request) = &done.what else {
                last = done.seq;
                continue;
            };
            if done.seq != last + 1 {
                self.news.out_of_order = Some((done.seq, last));
            }
            last = done.seq;
            let (seq, digest) = (done.seq, digest_of(request.as_ref()));
            note(&mut self.executed, (seq, digest), actor);
            if let Some(who) = rival(&self.executed, seq, digest, nodes) {
                self.news.disagrees = Some((seq, who));
            }
        }
        self.see_states(nodes, disk, actor);
        self.forget(|seq| seq + 4 * pbft.window < disk.stable.seq);
        self.see_answers_given(disk);
    }

    /// §4.3: a checkpoint proves a state because correct replicas have the same one there.
    fn see_states(&mut self, nodes: &Nodes<Pbft>, disk: &ReplicaDisk, actor: NodeId) {
        let last = std::mem::replace(&mut self.seen[actor.index()].checkpoint, last_state(disk));
        for (seq, machine) in states(disk).filter(|(seq, _)| *seq > last) {
            let digest = super::machine::digest_of_state(machine);
            note(&mut self.states, (seq, digest), actor);
            if let Some(who) = rival(&self.states, seq, digest, nodes) {
                self.news.differs = Some((seq, who));
            }
        }
    }

    /// Forgets what lies far below a stable checkpoint of a correct replica. A quorum has executed it alike.
    fn forget(&mut self, is_old: impl Fn(Seq) -> bool) {
        if self.executed.keys().next().is_some_and(|(seq, _)| is_old(*seq)) {
            Arc::make_mut(&mut self.executed).retain(|(seq, _), _| !is_old(*seq));
        }
        if self.states.keys().next().is_some_and(|(seq, _)| is_old(*seq)) {
            Arc::make_mut(&mut self.states).retain(|(seq, _), _| !is_old(*seq));
        }
        if self.prepared.keys().next().is_some_and(|(seq, ..)| is_old(*seq)) {
            Arc::make_mut(&mut self.prepared).retain(|(seq, ..), _| !is_old(*seq));
        }
    }

    fn see_answers_given(&mut self, disk: &ReplicaDisk) {
        for (client, (latest, answers)) in self.answers.iter_mut().enumerate() {
            let (timestamp, answer) = disk.machine.last_reply(client);
            if timestamp > *latest {
                (*latest, *answers) = (timestamp, vec![answer]);
            } else if timestamp == *latest && timestamp > 0 && !answers.contains(&answer) {
                answers.push(answer);
                answers.sort_unstable();
            }
        }
    }

    fn see_prepared(&mut self, nodes: &Nodes<Pbft>, disk: &ReplicaDisk, actor: NodeId) {
        let now = newest(disk);
        if std::mem::replace(&mut self.seen[actor.index()].prepared, now) == now {
            return;
        }
        for cert in disk.slots.iter().filter_map(|slot| slot.prepared.as_ref()) {
            let (seq, view, digest) = (cert.seq(), cert.view(), cert.digest());
            note(&mut self.prepared, (seq, view, digest), actor);
            let here = self.prepared.range((seq, view, Digest::NULL)..=(seq, view, Digest::LAST));
            let mut others = here.filter(|((.., other), _)| *other != digest);
            if let Some(who) = others.find_map(|(_, doers)| doers.correct(nodes)) {
                self.news.two_certificates = Some((seq, view, who));
            }
        }
    }

    fn see_answer(&mut self, pbft: &Pbft, actor: NodeId, client: &Client) {
        let (timestamp, Some(answered)) = (client.believed, client.asks.answered) else { return };
        let seen = &mut self.seen[actor.index()];
        if std::mem::replace(&mut seen.answered, timestamp) == timestamp {
            return;
        }
        let (latest, answers) = &self.answers[pbft.client_position(actor)];
        // Answers to earlier timestamps are forgotten. Only a client whose disk lost data asks for one again.
        if *latest < timestamp || (*latest == timestamp && !answers.contains(&answered.answer)) {
            self.news.false_reply = Some((timestamp, answered));
        }
    }
}

/// Whatever certificate is new, one of these differs: their number, or the sum of their places.
fn newest(disk: &ReplicaDisk) -> (usize, Seq, View) {
    let certs = || disk.slots.iter().filter_map(|slot| slot.prepared.as_ref());
    let sum = |(seqs, views): (Seq, u64), cert: &super::message::PreparedCert| {
        (seqs.wrapping_add(cert.seq()), views.wrapping_add(cert.view().0))
    };
    let (seqs, views) = certs().fold((0, 0), sum);
    (certs().count(), seqs, View(views))
}

fn glance(pbft: &Pbft, nodes: &Nodes<Pbft>, id: NodeId) -> Seen {
    if let Some(disk) = pbft.disk(nodes, id) {
        return Seen {
            executed: disk.executed,
            noted: disk.executed,
            prepared: newest(disk),
            checkpoint: last_state(disk),
            answered: 0,
        };
    }
    let answered = nodes.state(id).and_then(Node::client).map_or(0, |client| client.believed);
    Seen { answered, ..Seen::default() }
}
