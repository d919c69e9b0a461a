//! The clients' recent rounds, reconstructed from the steps of a run.

use super::super::message::Msg;
use super::super::state::{Client, Held, Round};
use super::super::{Part, Quorum, rules};
use playground_engine::id::{NodeId, OperationId};
use playground_engine::protocol::{Cell, Past, PastStep};
use playground_engine::toolkit::registers::Call;
use playground_engine::view::StepSubject;

/// A round with the replies that counted towards its quorum. Late replies are left out.
pub(super) struct PastRound {
    pub(super) client: NodeId,
    pub(super) operation: OperationId,
    /// The sequence number of this round of requests, counted per client.
    pub(super) number: u32,
    /// Whether the operation is a read. In ABD, reads and writes each have a query round and a store round.
    pub(super) is_of_read: bool,
    pub(super) stores: bool,
    /// For a store round, the versions being written; for a query round, the newest versions among the replies.
    pub(super) held: Held,
    pub(super) replies: Vec<(NodeId, Held)>,
    /// The number of replies that the round needs: the client's W for a store round, or R for a query round.
    pub(super) needed: u8,
    /// The step at which the round began; 0 if it began before the recent steps that `Past` keeps.
    pub(super) began: u64,
    /// The last step at which the round began or counted a reply.
    pub(super) active: u64,
    /// Whether the round had a quorum of replies at step `active`.
    pub(super) is_complete: bool,
    /// Whether the operation returned at that step.
    pub(super) has_returned: bool,
}

impl PastRound {
    fn new(id: NodeId, client: &Client, round: &Round, began: u64) -> Self {
        let mut new = Self {
            client: id,
            operation: round.wish.0,
            number: round.number,
            is_of_read: matches!(round.wish.1, Call::Get { .. }),
            stores: round.stores,
            held: round.held.clone(),
            replies: vec![],
            needed: if round.stores { client.w } else { client.r },
            began,
            active: began,
            is_complete: false,
            has_returned: false,
        };
        round.answers.iter().for_each(|reply| new.count(reply.clone(), began));
        new
    }

    fn count(&mut self, reply: (NodeId, Held), step: u64) {
        self.held.merge(&reply.1);
        self.replies.push(reply);
        self.active = step;
    }

    fn is(&self, round: &Round) -> bool {
        (self.operation, self.stores) == (round.wish.0, round.stores)
    }

    /// Returns a `StepSubject` that identifies this round's client and operation.
    pub(super) fn subject(&self) -> StepSubject {
        StepSubject::new("client", self.client).and("operation", self.operation)
    }

    /// Returns whether this is a query round whose client has since changed its read quorum R, so that it would contradict the R shown.
    pub(super) fn is_outdated(&self, past: &Past<'_, Quorum>) -> bool {
        !self.stores && client_in(past.nodes.cell(self.client)).is_some_and(|client| client.r != self.needed)
    }

    pub(super) fn has(&self, node: NodeId) -> bool {
        self.replies.iter().any(|(from, _)| *from == node)
    }

    /// Returns whether this round reached its quorum before `other` began. The same step counts, since a client can do both in one step.
    pub(super) fn precedes(&self, other: &Self) -> bool {
        self.is_complete && self.active <= other.began
    }

    /// Returns whether both rounds were running at some step.
    pub(super) fn overlaps(&self, other: &Self) -> bool {
        !self.precedes(other) && !other.precedes(self)
    }

    /// Returns whether this is the store round of a write or a delete, and not a write-back.
    pub(super) const fn is_write(&self) -> bool {
        self.stores && !self.is_of_read
    }
}

fn client_in<D>(cell: &Cell<Part, D>) -> Option<&Client> {
    if let Cell::Up(Part::Client(client)) = cell { Some(&**client) } else { None }
}

/// Returns the running clients.
pub(super) fn clients<'a>(past: &Past<'a, Quorum>) -> Vec<(NodeId, &'a Client)> {
    past.nodes.iter().filter_map(|(id, cell)| Some((id, client_in(cell)?))).collect()
}

/// Returns the rounds that are complete or still open, oldest first. A round that a crash ended is left out.
pub(super) fn recent(past: &Past<'_, Quorum>) -> Vec<PastRound> {
    let mut rounds = vec![];
    past.steps.iter().for_each(|step| follow(&mut rounds, step));
    let clients = clients(past);
    let open = || clients.iter().filter_map(|(id, client)| Some((*id, *client, client.round.as_ref()?)));
    rounds.retain(|known| known.is_complete || open().any(|(_, _, round)| known.is(round)));
    for (id, client, round) in open() {
        if !rounds.iter().any(|known| known.is(round)) {
            rounds.insert(0, PastRound::new(id, client, round, 0));
        }
    }
    rounds
}

/// Updates the rounds with one step.
fn follow(rounds: &mut Vec<PastRound>, step: &PastStep<Quorum>) {
    let Some(change) = &step.change else { return };
    let Some(client) = client_in(&*change.after) else { return };
    let before = client_in(&*change.before).and_then(|client| client.round.as_ref());
    if let Some(round) = before {
        let index = rounds.iter().rposition(|known| known.is(round)).unwrap_or_else(|| {
            rounds.push(PastRound::new(change.node, client, round, 0));
            rounds.len() - 1
        });
        let known = &mut rounds[index];
        known.needed = if round.stores { client.w } else { client.r };
        if let Some(open) = client.round.as_ref().filter(|open| known.is(open)) {
            if let Some(reply) = open.answers.get(known.replies.len()) {
                known.count(reply.clone(), step.step);
            }
        } else {
            let done = client.done.as_ref().filter(|done| known.is(done));
            // The message comes first, because read repair has already changed the replies in the client's state.
            if let Some(reply) = delivered_reply(step).or_else(|| done?.answers.last().cloned()) {
                known.count(reply, step.step);
                (known.is_complete, known.has_returned) = (true, done.is_some());
            }
        }
    }
    let is_new = |round: &&Round| before.is_none_or(|before| before.number != round.number);
    if let Some(round) = client.round.as_ref().filter(is_new) {
        rounds.push(PastRound::new(change.node, client, round, step.step));
    }
}

fn delivered_reply(step: &PastStep<Quorum>) -> Option<(NodeId, Held)> {
    let (from, _, msg) = step.message.as_ref()?;
    match &**msg {
        Msg::Tell { held, .. } => Some((*from, held.clone())),
        Msg::Stored { .. } => Some((*from, Held::default())),
        _ => None,
    }
}

/// Returns the client operation that the figure should show: that of the most recent step that was part of an operation.
pub(in crate::quorum) fn subject(past: &Past<'_, Quorum>) -> StepSubject {
    let mut rounds = recent(past);
    rounds.retain(|round| !round.is_outdated(past));
    let round = past.steps.iter().rev().find_map(|step| round_of(past, &rounds, step));
    round.or(rounds.last()).map(PastRound::subject).unwrap_or_default()
}

/// Returns the latest round of the client operation that the current step concerns.
pub(super) fn in_focus<'a>(past: &Past<'_, Quorum>, rounds: &'a [PastRound]) -> Option<&'a PastRound> {
    rounds.iter().rfind(|round| Some(round.operation.into()) == past.subject.value("operation"))
}

/// Returns the client's round of requests that `step` is part of. A read repair is attributed to the read that triggered it,
/// and a hinted handoff to the original write.
fn round_of<'a>(
    past: &Past<'_, Quorum>,
    rounds: &'a [PastRound],
    step: &PastStep<Quorum>,
) -> Option<&'a PastRound> {
    // Neither a lost message nor a reply that is no longer needed changes an operation.
    if step.rules.iter().all(|rule| *rule == rules::HAS_ENOUGH.words.id) {
        return None;
    }
    let sent = || past.messages.iter().rfind(|message| message.sent_step == step.step);
    let (from, to, msg) =
        step.message.clone().or_else(|| sent().map(|sent| (sent.from, sent.to, sent.msg.clone())))?;
    let sent_step = step.delivered.and_then(|id| past.message(id)).map_or(step.step, |own| own.sent_step);
    // A late query of an earlier operation would show a result that the client's card no longer has.
    let is_superseded = |round: &PastRound| {
        let is_later = |other: &PastRound| other.number > round.number && other.operation != round.operation;
        rounds.iter().any(|other| other.client == round.client && is_later(other))
    };
    rounds.iter().rfind(|round| match &*msg {
        Msg::Ask { .. } if is_superseded(round) => false,
        Msg::Ask { number } | Msg::Store { number, .. } => (round.client, round.number) == (from, *number),
        Msg::Tell { number, .. } | Msg::Stored { number } => (round.client, round.number) == (to, *number),
        Msg::Repair { .. } => round.client == from && round.has_returned && round.active <= sent_step,
        Msg::Hand { held } => round.is_write() && held.0.iter().any(|own| round.held.0.contains(own)),
        Msg::Taken { .. } => round.is_write() && round.has(to),
    })
}
