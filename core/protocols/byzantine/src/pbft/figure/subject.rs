//! Names what a step is about: a sequence number or a request that has none yet, and the view that replicas are moving to.

use super::round::{RequestId, Round, id_of};
use crate::pbft::message::{Msg, Request};
use crate::pbft::signing::Signed;
use crate::pbft::state::{Ending, ReplicaDisk, Seq, View};
use crate::pbft::{Pbft, rules};
use playground_engine::protocol::{Past, PastStep};
use playground_engine::trace::Why;
use playground_engine::value::Value;
use playground_engine::view::StepSubject;

// The labels of a subject's parts.
pub(super) const SEQ: &str = "sequence number";
pub(super) const VIEW: &str = "view";
pub(super) const CLIENT: &str = "client";
pub(super) const REQUEST: &str = "request";

impl Pbft {
    /// Returns the sequence number, request or view that the current step concerns, falling back to earlier steps and then to pending work.
    pub(in crate::pbft) fn step_subject(&self, past: &Past<'_, Self>) -> StepSubject {
        let round = Round::empty(self, past);
        let named = past.steps.iter().rev().find_map(|step| round.step_subject(step));
        named.unwrap_or_else(|| round.unfinished())
    }
}

/// Returns the sequence number that a message names.
pub(super) fn seq_of(msg: &Msg) -> Option<Seq> {
    match msg {
        Msg::PrePrepare(proposal) => Some(proposal.pre_prepare.seq),
        Msg::Vote(vote) => Some(vote.seq),
        Msg::Checkpoint(checkpoint) => Some(checkpoint.seq),
        Msg::State(transfer) => Some(transfer.checkpoints.first()?.seq),
        Msg::Committed(certificate) => Some(certificate.commits.first()?.seq),
        _ => None,
    }
}

/// Returns the sequence number recorded in `why`. For an equivocation, returns the number in the sender's own log.
pub(super) fn seq_in(why: &Why) -> Option<Seq> {
    why.value("seq").or_else(|| why.value("meant"))?.natural()
}

/// Returns the sequence number at which a replica first executed a request.
fn executed_at(disk: &ReplicaDisk, id: RequestId) -> Option<Seq> {
    let is_it = |what: &Ending| matches!(what, Ending::Executed(_, Some(request)) if id_of(request) == id);
    disk.done.iter().find(|done| is_it(&done.what)).map(|done| done.seq)
}

impl Round<'_> {
    /// Returns the sequence number, request or view that `step` concerns. Looks in the step's main explanation, the delivered message,
    /// the other rules that fired, and the sent messages, in that order.
    fn step_subject(&self, step: &PastStep<Pbft>) -> Option<StepSubject> {
        let stated = self.past.reason.filter(|_| step.step == self.past.step);
        let stated = stated.and_then(|why| self.rule_subject(step, &why));
        let received = step.message.as_ref().map(|(.., msg)| &**msg);
        let target = match received {
            Some(Msg::ViewChange(change)) => Some(change.view.0),
            Some(Msg::NewView(new_view)) => Some(new_view.view.0),
            _ => step
                .reasons
                .iter()
                .find(|why| why.is(&rules::TIME_OUT))
                .and_then(|why| why.value("next")?.natural()),
        };
        if let Some(view) = target.filter(|view| View(*view) >= self.latest_view()) {
            return Some(stated.unwrap_or_else(|| self.unfinished()).and(VIEW, view));
        }
        let mut sent = self.past.messages.iter().filter(|message| message.sent_step == step.step);
        stated
            .or_else(|| self.message_subject(received?))
            .or_else(|| step.reasons.iter().find_map(|why| self.rule_subject(step, why)))
            .or_else(|| sent.find_map(|message| self.message_subject(&message.msg)))
    }

    fn rule_subject(&self, step: &PastStep<Pbft>, why: &Why) -> Option<StepSubject> {
        if let Some(seq) = seq_in(why) {
            return Some(StepSubject::new(SEQ, seq));
        }
        let client = match why.value("client") {
            Some(Value::Node(client)) => client,
            _ if why.is(&rules::REQUEST) => step.change.as_ref()?.node,
            _ => return None,
        };
        self.request_subject((client, why.value("timestamp")?.natural()? as u32))
    }

    fn message_subject(&self, msg: &Msg) -> Option<StepSubject> {
        let seq = match msg {
            Msg::Request(request) => return self.request_subject(id_of(request)),
            Msg::Reply(reply) => executed_at(self.disk(reply.signer())?, (reply.client, reply.timestamp)),
            _ => seq_of(msg),
        };
        Some(StepSubject::new(SEQ, seq?))
    }

    /// Identifies a request by its sequence number, or by client and timestamp if it has none yet.
    /// Returns `None` if the request is so old that no replica remembers its sequence number.
    fn request_subject(&self, id @ (client, timestamp): RequestId) -> Option<StepSubject> {
        if let Some(seq) = self.position(id) {
            return Some(StepSubject::new(SEQ, seq));
        }
        let position = self.pbft.client_position(client);
        let is_new = self.disks().all(|(_, disk)| disk.machine.last_sequence(position) < timestamp);
        is_new.then(|| StepSubject::new(CLIENT, client).and(REQUEST, timestamp))
    }

    /// Returns the sequence number at which request `id` was executed or, failing that, an unexecuted one for which it is proposed.
    fn position(&self, id: RequestId) -> Option<Seq> {
        let is_it = |request: &Option<Signed<Request>>| request.as_ref().map(id_of) == Some(id);
        self.disks().find_map(|(_, disk)| executed_at(disk, id)).or_else(|| {
            let open = self.disks().flat_map(|(_, disk)| disk.slots.iter().filter(|slot| !slot.is_executed));
            let mut holding =
                open.filter(|slot| slot.proposal.as_ref().is_some_and(|held| is_it(&held.request)));
            let passed = self.last_executed();
            holding.find(|slot| slot.seq > passed).map(|slot| slot.seq)
        })
    }

    /// Returns the lowest proposed but unexecuted sequence number, falling back to a pending request and then to the last executed number.
    fn unfinished(&self) -> StepSubject {
        let open = self.correct_disks().filter_map(|(_, disk)| {
            Some(disk.slots.iter().find(|slot| !slot.is_executed && slot.proposal.is_some())?.seq)
        });
        let pending = |id| {
            let asks = &self.client(id)?.asks;
            self.request_subject(asks.outstanding.map(|_| (id, asks.sequence))?)
        };
        match (open.min(), self.clients().find_map(pending), self.last_executed()) {
            (None, Some(request), _) => request,
            (None, None, 0) => StepSubject::default(),
            (Some(seq), ..) | (None, None, seq) => StepSubject::new(SEQ, seq),
        }
    }

    /// Returns the sequence number (or request) and the view that this round's figure depicts.
    pub(super) fn shown_subject(&self) -> StepSubject {
        let subject = match (self.seq, self.asked.first()) {
            (Some(seq), _) => StepSubject::new(SEQ, seq),
            (None, Some((client, timestamp))) => StepSubject::new(CLIENT, *client).and(REQUEST, *timestamp),
            (None, None) => StepSubject::default(),
        };
        subject.and(VIEW, self.change.unwrap_or(self.view))
    }
}
