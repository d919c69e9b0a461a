//! The behaviours of Byzantine replicas. Every node runs the correct code; a behaviour alters only its outgoing messages. The
//! alteration is deterministic, so Byzantine replicas tell consistent lies without communicating.
//!
//! A Byzantine replica signs only with its own key, so it cannot invent a client's request or another replica's vote. It can stay
//! silent, send real requests in a different order to some replicas, vote for a digest that nobody proposed, send false replies,
//! and delay or replay messages. Any receiver that checks signatures detects a forgery.

use super::machine::{Answer, Call};
use super::message::{
    Checkpoint, CommittedCert, Msg, NewView, Phase, PrePrepare, PreparedCert, Proposal, Reply, Transfer,
    ViewChange, Vote,
};
use super::signing::{Digest, Signed, Wire};
use super::state::Seq;
use super::{Pbft, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Behaviour, Lie, Told};
use playground_engine::time::MS;
use std::sync::Arc;
use std::time::Duration;

/// The behaviours that a viewer may give a replica, counted from 1.
pub(super) const BEHAVIOURS: &[Behaviour] = &[
    behaviour("silent", "It sends no messages at all."),
    behaviour(
        "equivocates",
        "It sends the two halves of the replicas different orders, by swapping sequence numbers 1 and 2, 3 and 4, and so on. With two concurrent requests, the halves get different requests for the same number.",
    ),
    behaviour(
        "votes for a wrong digest",
        "Its prepares, commits and checkpoints carry a made-up digest, different for each receiver.",
    ),
    behaviour(
        "proposes a wrong digest",
        "As primary, it sends each backup a different digest that does not match the request, in pre-prepares and new-view messages.",
    ),
    behaviour(
        "lies to clients",
        "It sends clients a result other than the one it computed. A write returns no value, so its reply is unchanged.",
    ),
    behaviour(
        "forges signatures",
        "It equivocates, and as primary it adds votes in other replicas’ names to each pre-prepare. It can sign them only with its own key.",
    ),
    behaviour(
        "replays",
        "It sends each of its own messages three times, twice with a delay. It does not replay other nodes’ messages.",
    ),
    behaviour("delays for some", "It delays its messages to every second node by 150 ms."),
    behaviour(
        "hides certificates",
        "It leaves its prepared certificates out of its view-change messages, and out of the new-view that it sends as primary.",
    ),
    behaviour(
        "sends bad proofs",
        "Its view-change and new-view messages, state transfers and commit certificates carry invalid proofs.",
    ),
];

const fn behaviour(name: &'static str, text: &'static str) -> Behaviour {
    Behaviour { name, text }
}

/// The delays after which the copies of a replayed message are sent, in microseconds.
const REPLAYS_US: [u64; 2] = [300 * MS, 900 * MS];

/// The delay that the “delays for some” behaviour adds to a message, in microseconds.
const DELAY_US: u64 = 150 * MS;

/// Returns which half of the nodes `id` is in: 0 or 1. An equivocating replica sends each half a different order.
fn half(id: NodeId) -> u16 {
    id.0 % 2
}

/// Returns the sequence number sent to the other half in place of `seq`: 1 and 2 are swapped, 3 and 4, and so on.
fn swapped(seq: Seq) -> Seq {
    if seq % 2 == 1 { seq + 1 } else { seq.saturating_sub(1) }
}

/// Returns a made-up digest that matches no request and differs for each receiver.
fn wrong(digest: Digest, to: NodeId) -> Digest {
    let mut bytes = digest.0.to_vec();
    bytes.extend_from_slice(&to.0.to_le_bytes());
    Digest::of(&bytes)
}

/// Returns all elements except the first.
fn rest<T: Clone>(all: &Arc<[T]>) -> Arc<[T]> {
    all.get(1..).unwrap_or_default().into()
}

impl Pbft {
    /// Applies a Byzantine behaviour to the outgoing message `msg`, and sends the resulting messages, if any.
    pub(super) fn tell(&self, lie: Lie, msg: Msg, told: &mut Told<Msg>) {
        let msg = match lie.behaviour {
            1 => return told.why(&rules::LIE_SILENT, lie.to),
            2 => self.in_order_of_half(lie, msg, told),
            3 => self.vote_wrongly(lie, msg, told),
            4 => self.propose_wrongly(lie, msg, told),
            5 => self.answer_falsely(lie, msg, told),
            6 => {
                let msg = self.in_order_of_half(lie, msg, told);
                self.forge_votes_for(lie, &msg, told);
                msg
            }
            7 => {
                told.why(&rules::LIE_REPLAY, lie.to);
                REPLAYS_US.iter().for_each(|by_us| told.send_late(msg.clone(), *by_us));
                msg
            }
            8 if half(lie.from) != half(lie.to) => {
                told.why(&rules::LIE_DELAY, (lie.to, Duration::from_micros(DELAY_US)));
                return told.send_late(msg, DELAY_US);
            }
            9 => self.hide_certificates(lie, msg, told),
            10 => self.spoil_proof(lie, msg, told),
            _ => msg,
        };
        told.send(msg);
    }

    /// Signs an altered message with the Byzantine replica's own key.
    fn own<T: Wire>(&self, lie: Lie, body: T) -> Signed<T> {
        Signed::new(&self.keys, lie.from, body)
    }

    /// Equivocates: swaps the sequence number in a message to the half that the Byzantine replica is not in. Alters votes as well
    /// as pre-prepares, so that two Byzantine replicas support each other's lies.
    fn in_order_of_half(&self, lie: Lie, msg: Msg, told: &mut Told<Msg>) -> Msg {
        if half(lie.from) == half(lie.to) {
            return msg;
        }
        match msg {
            Msg::PrePrepare(p) if p.pre_prepare.signer() == lie.from => {
                let seq = swapped(p.pre_prepare.seq);
                let request = p.request.as_ref().map_or((&"null").into(), |request| request.call.into());
                told.why(&rules::LIE_ORDER, (lie.to, seq, p.pre_prepare.seq, request));
                let pre_prepare = self.own(lie, PrePrepare { seq, ..*p.pre_prepare });
                Msg::PrePrepare(Proposal { pre_prepare, ..p })
            }
            Msg::Vote(vote) if vote.signer() == lie.from => {
                let seq = swapped(vote.seq);
                told.why(&rules::VOTES_BOTH_WAYS, (lie.to, seq, vote.seq));
                Msg::Vote(self.own(lie, Vote { seq, ..*vote }))
            }
            msg => msg,
        }
    }

    fn vote_wrongly(&self, lie: Lie, msg: Msg, told: &mut Told<Msg>) -> Msg {
        let mut say = |seq: Seq, digest: Digest| {
            let other = wrong(digest, lie.to);
            told.why(&rules::LIE_DIGEST, (lie.to, seq, other, digest));
            other
        };
        match msg {
            Msg::Vote(vote) if vote.signer() == lie.from => {
                let digest = say(vote.seq, vote.digest);
                Msg::Vote(self.own(lie, Vote { digest, ..*vote }))
            }
            Msg::Checkpoint(checkpoint) if checkpoint.signer() == lie.from => {
                let digest = say(checkpoint.seq, checkpoint.digest);
                Msg::Checkpoint(self.own(lie, Checkpoint { digest, ..*checkpoint }))
            }
            msg => msg,
        }
    }

    fn propose_wrongly(&self, lie: Lie, msg: Msg, told: &mut Told<Msg>) -> Msg {
        let mut spoiled = |p: &Proposal| {
            let PrePrepare { seq, digest, .. } = *p.pre_prepare;
            let other = wrong(digest, lie.to);
            told.why(&rules::LIE_DIGEST, (lie.to, seq, other, digest));
            let pre_prepare = self.own(lie, PrePrepare { digest: other, ..*p.pre_prepare });
            Proposal { pre_prepare, ..p.clone() }
        };
        match msg {
            Msg::PrePrepare(p) if p.pre_prepare.signer() == lie.from => Msg::PrePrepare(spoiled(&p)),
            Msg::NewView(new) if new.signer() == lie.from => {
                let proposals = new.proposals.iter().map(spoiled).collect();
                Msg::NewView(self.own(lie, NewView { proposals, ..(*new).clone() }))
            }
            msg => msg,
        }
    }

    /// Falsifies the result in a reply, in the same way at every Byzantine replica. A write's reply has no value, so it is left unchanged.
    fn answer_falsely(&self, lie: Lie, msg: Msg, told: &mut Told<Msg>) -> Msg {
        match msg {
            Msg::Reply(reply) if reply.signer() == lie.from && reply.answer != Answer::Done => {
                told.why(&rules::LIE_ANSWER, lie.to);
                let answer = match reply.answer {
                    Answer::Value(value) => Answer::Value(value.wrapping_add(1)),
                    Answer::Swapped(swapped) => Answer::Swapped(!swapped),
                    Answer::Done => Answer::Done,
                };
                Msg::Reply(self.own(lie, Reply { answer, ..*reply }))
            }
            msg => msg,
        }
    }

    /// If `msg` is the replica's own pre-prepare, sends matching votes in the other replicas' names, signed with its own key.
    fn forge_votes_for(&self, lie: Lie, msg: &Msg, told: &mut Told<Msg>) {
        let Msg::PrePrepare(Proposal { pre_prepare, .. }) = msg else { return };
        if pre_prepare.signer() != lie.from {
            return;
        }
        let PrePrepare { view, seq, digest } = **pre_prepare;
        told.why(&rules::LIE_FORGE, (lie.to, seq));
        for phase in [Phase::Prepare, Phase::Commit] {
            for victim in self.replicas().filter(|other| ![lie.from, lie.to].contains(other)) {
                let vote = Vote { phase, view, seq, digest };
                told.send(Msg::Vote(Signed::with_key_of(&self.keys, lie.from, victim, vote)));
            }
        }
        // Its own commit needs no forging.
        told.send(Msg::Vote(self.own(lie, Vote { phase: Phase::Commit, view, seq, digest })));
    }

    /// Invalidates the proof in `msg`: removes a signature from a certificate, claims an unproved checkpoint, changes the
    /// pre-prepares of a new-view, or alters a transferred state.
    fn spoil_proof(&self, lie: Lie, msg: Msg, told: &mut Told<Msg>) -> Msg {
        let spoiled = match &msg {
            Msg::ViewChange(change) if change.signer() == lie.from => {
                let mut change = (**change).clone();
                if change.prepared.is_empty() {
                    change.stable += self.checkpoint_interval;
                } else {
                    let short = change
                        .prepared
                        .iter()
                        .map(|cert| PreparedCert { prepares: rest(&cert.prepares), ..cert.clone() });
                    change.prepared = short.collect();
                }
                Msg::ViewChange(self.own(lie, change))
            }
            Msg::NewView(new) if new.signer() == lie.from => {
                let mut new = (**new).clone();
                new.proposals = if new.proposals.is_empty() {
                    let seq = new.view_changes.iter().map(|change| change.stable).max().unwrap_or(0) + 1;
                    let pre_prepare = self.own(lie, PrePrepare { view: new.view, seq, digest: Digest::NULL });
                    [Proposal { pre_prepare, request: None }].into()
                } else {
                    rest(&new.proposals)
                };
                Msg::NewView(self.own(lie, new))
            }
            Msg::State(transfer) => {
                let mut machine = transfer.machine;
                let (timestamp, _) = machine.last_reply(0);
                machine.apply(0, timestamp.wrapping_add(1), Call::Add { key: 0, by: 1 });
                Msg::State(Arc::new(Transfer { machine, checkpoints: transfer.checkpoints.clone() }))
            }
            Msg::Committed(cert) => {
                Msg::Committed(CommittedCert { commits: rest(&cert.commits), ..cert.clone() })
            }
            _ => return msg,
        };
        told.why(&rules::LIE_PROOF, lie.to);
        spoiled
    }

    fn hide_certificates(&self, lie: Lie, msg: Msg, told: &mut Told<Msg>) -> Msg {
        match msg {
            Msg::ViewChange(change) if change.signer() == lie.from && !change.prepared.is_empty() => {
                told.why(&rules::LIE_HIDE, (lie.to, change.prepared.len()));
                Msg::ViewChange(self.without_certificates(lie, &change))
            }
            Msg::NewView(new) if new.signer() == lie.from => self.begin_without_certificates(lie, new, told),
            msg => msg,
        }
    }

    fn without_certificates(&self, lie: Lie, change: &ViewChange) -> Signed<ViewChange> {
        self.own(lie, ViewChange { prepared: [].into(), ..change.clone() })
    }

    /// Rebuilds a new-view as if the primary's own view-change had no prepared certificates. This matches the view-change that the
    /// primary sent earlier, so the backups cannot detect the omission.
    fn begin_without_certificates(&self, lie: Lie, new: Signed<NewView>, told: &mut Told<Msg>) -> Msg {
        let is_own =
            |change: &&Signed<ViewChange>| change.signer() == lie.from && !change.prepared.is_empty();
        let Some(own) = new.view_changes.iter().find(is_own) else { return Msg::NewView(new) };
        told.why(&rules::LIE_HIDE, (lie.to, own.prepared.len()));
        let bare = self.without_certificates(lie, own);
        let shown = |change: &Signed<ViewChange>| if change == own { bare.clone() } else { change.clone() };
        let view_changes: Arc<[_]> = new.view_changes.iter().map(shown).collect();
        let beginning = self.beginning(&view_changes);
        let proposals = beginning.proposals(new.view, |pre_prepare| self.own(lie, pre_prepare));
        Msg::NewView(self.own(lie, NewView { view: new.view, view_changes, proposals }))
    }
}
