//! Ghost state: the history that the properties need. Handlers cannot read it. The properties consider only correct replicas.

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

/// The history of a cluster that the properties need.
#[derive(Debug, Clone, Default)]
pub struct Ghost {
    /// For each sequence number and request digest, the replicas that executed that request while they were correct.
    executed: Arc<BTreeMap<(Seq, Digest), Doers>>,
    /// For each sequence number, view and request digest, the replicas that prepared that request while they were correct.
    prepared: Arc<BTreeMap<(Seq, View, Digest), Doers>>,
    /// For each checkpoint and state digest, the replicas that had that state while they were correct.
    states: Arc<BTreeMap<(Seq, Digest), Doers>>,
    /// For each client: the latest timestamp that a correct replica executed, and the results computed for it (normally only one).
    answers: Vec<(u32, Vec<Answer>)>,
    /// The answers that clients got.
    history: ClientHistory,
    /// The writes acknowledged to clients. Only anomaly detectors need them, so the model checker, which has no clock, omits them.
    acknowledged: Acknowledged,
    /// Replicas whose disks have lost confirmed writes. Only an assumption needs them.
    lost_data: Doers,
    /// For each node, a summary of its state when it was last observed.
    seen: Vec<Seen>,
    /// The violations found in the last step. Recomputed at each step, and excluded from the hash.
    news: News,
}

impl Hash for Ghost {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.executed, &self.prepared, &self.states, &self.answers, &self.history).hash(hasher);
    }
}

/// The set of replicas that executed, prepared or checkpointed the same thing: bit `i` for replica `i`.
///
/// SUBTLE: every such replica is recorded, not only the first. A replica may be marked Byzantine later, and the properties compare
/// only replicas that are still correct.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
struct Doers(u128);

const _: () = assert!(super::meta::REPLICAS_MAX <= 128, "a bit for each replica");

impl Doers {
    const fn has(self, id: NodeId) -> bool {
        self.0 >> id.0 & 1 == 1
    }

    /// Returns the first replica in the set that is still correct.
    fn correct(self, nodes: &Nodes<Pbft>) -> Option<NodeId> {
        (0..128).map(NodeId).find(|id| self.has(*id) && nodes.is_correct(*id))
    }
}

/// Adds replica `who` to the set stored under the key `what`.
fn note<K: Ord + Clone>(all: &mut Arc<BTreeMap<K, Doers>>, what: K, who: NodeId) {
    if !all.get(&what).is_some_and(|doers| doers.has(who)) {
        Arc::make_mut(all).entry(what).or_default().0 |= 1 << who.0;
    }
}

/// Removes replica `who` from every set whose key satisfies `is_undone`.
fn take_back<K: Ord + Clone>(all: &mut Arc<BTreeMap<K, Doers>>, who: NodeId, is_undone: impl Fn(&K) -> bool) {
    Arc::make_mut(all).retain(|what, doers| {
        if is_undone(what) {
            doers.0 &= !(1 << who.0);
        }
        doers.0 != 0
    });
}

/// Returns a replica that is still correct and is recorded at `seq` with a digest other than `digest`, if there is one.
fn rival(
    all: &BTreeMap<(Seq, Digest), Doers>,
    seq: Seq,
    digest: Digest,
    nodes: &Nodes<Pbft>,
) -> Option<NodeId> {
    let here = all.range((seq, Digest::NULL)..=(seq, Digest::LAST));
    here.filter(|((_, other), _)| *other != digest).find_map(|(_, doers)| doers.correct(nodes))
}

/// Returns the sequence number and state of each checkpoint whose state the replica holds.
fn states(disk: &ReplicaDisk) -> impl Iterator<Item = (Seq, &Machine)> {
    let stable = disk.stable.machine.iter().map(|machine| (disk.stable.seq, machine));
    stable.chain(disk.snapshots.iter().map(|(seq, machine)| (*seq, machine)))
}

fn last_state(disk: &ReplicaDisk) -> Seq {
    states(disk).map(|(seq, _)| seq).max().unwrap_or(0)
}

/// A summary of a node's state, used to detect what a step changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
struct Seen {
    executed: Seq,
    /// The last executed sequence number that was reported to `Ghost::acknowledged`.
    noted: Seq,
    /// The number of prepared certificates, the sum of their sequence numbers, and the sum of their views.
    prepared: (usize, Seq, View),
    /// The sequence number of the latest checkpoint whose state the replica holds.
    checkpoint: Seq,
    /// Timestamp of the answer a client accepted last.
    answered: u32,
}

/// The property violations that the last step revealed.
#[derive(Debug, Clone, Default)]
pub(super) struct News {
    pub(super) actor: NodeId,
    /// The lowest sequence number at which the actor and another correct replica executed different requests, and that other replica.
    pub(super) disagrees: Option<(Seq, NodeId)>,
    /// A sequence number that the actor executed out of order, and the number that it executed just before.
    pub(super) out_of_order: Option<(Seq, Seq)>,
    /// A sequence number and view in which the actor and another correct replica prepared different requests, and that other replica.
    pub(super) two_certificates: Option<(Seq, View, NodeId)>,
    /// A checkpoint at which the actor and another correct replica had different states, and that other replica.
    pub(super) differs: Option<(Seq, NodeId)>,
    /// The timestamp and result of a request for which the client accepted a result that no correct replica computed.
    pub(super) false_reply: Option<(u32, Answered)>,
}

impl Ghost {
    /// Records what `actor` did in the step that just ended, and any violations that the step revealed.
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

    /// Takes each node's current state as the baseline for the next step, without recording any change.
    pub(super) fn refresh(&mut self, pbft: &Pbft, nodes: &Nodes<Pbft>) {
        self.make_room(pbft);
        for (at, seen) in self.seen.iter_mut().enumerate() {
            *seen = glance(pbft, nodes, NodeId::at(at));
        }
    }

    /// Returns the violations found in the last observed step, if `actor` took that step.
    ///
    /// SUBTLE: the loss of a message counts as a step of its receiver, but the ghost does not observe that step. `news` then still
    /// describes the previous step, which may belong to another node.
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

    /// Handles data loss on a node's disk. If a hanging disk never wrote an update, no message reported it, so the ghost undoes it.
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

    /// Records the requests that a replica has newly executed. Includes Byzantine replicas, since a client may accept their replies.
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
                self.news.disagrees.get_or_insert((seq, who));
            }
        }
        self.see_states(nodes, disk, actor);
        self.forget(|seq| seq + 4 * pbft.window < disk.stable.seq);
        self.see_answers_given(disk);
    }

    /// Records the replica's new checkpoint states, and checks that other correct replicas have the same states there (§4.3).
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

    /// Discards the records of old sequence numbers: those far below a correct replica's stable checkpoint, on which a quorum agreed.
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

/// Returns the number of prepared certificates and the sums of their sequence numbers and views, to detect a new certificate.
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
