//! The topology's cards and message labels, and the phase strip. Their counts are the figure's.

use super::Part;
use super::round::{Round, call_words, state_text};
use super::subject::{SEQ, VIEW, seq_in, seq_of};
use super::tallies::matching_replies;
use crate::pbft::machine::Call;
use crate::pbft::message::{Msg, Phase};
use crate::pbft::state::{Client, ReplicaDisk, carries_its_request};
use crate::pbft::view::{PHASES, VIEW_PHASES};
use crate::pbft::{Pbft, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::Past;
use playground_engine::view::{Counter, Epoch, Frame, NodeCard, PhaseTrack, Rank, StepSubject, Tone};

const CHECKPOINT_PHASES: &[&str] = &["executed", "checkpoint", "stable"];
const CATCH_UP_PHASES: &[&str] = &["missed", "proof sent", "proof accepted"];

impl Pbft {
    /// Fills in each node's role, view, state and vote counter for the topology picture, and the indicator of the current phase.
    pub(in crate::pbft) fn annotate_round(&self, past: &Past<'_, Self>, frame: &mut Frame) {
        let round = Round::of_step(self, past);
        frame.annotations.phases = round.track();
        frame.annotations.routine_timers = &["status"];
        let latest = round.latest_view();
        for (index, card) in frame.cards_mut().enumerate() {
            let id = NodeId::at(index);
            card.counters.clear();
            if let Some(disk) = round.disk(id) {
                let (role, rank) = match (disk.is_active(), self.primary(disk.view) == id) {
                    (true, true) if past.nodes.state(id).is_none() => ("was primary", Rank::Plain),
                    (true, true) => ("primary", Rank::Leads),
                    (false, true) => ("next primary", Rank::Tries),
                    (_, false) => ("backup", Rank::Plain),
                };
                // A repaired replica still counts towards f, and the diagram still marks it.
                let role =
                    if past.nodes.is_correct(id) || card.is_byzantine { role } else { "was Byzantine" };
                let view = format!("{}view {}", if disk.is_active() { "" } else { "to " }, disk.view);
                (card.role, card.rank, card.value) = (role.to_owned(), rank, state_text(disk));
                card.epoch = Some(Epoch::new(view, None, disk.view < latest));
                card.counters.extend(round.replica_counter(id, disk));
            } else if let Some(client) = round.client(id) {
                round.annotate_client(id, client, card);
            } else {
                card.role = if self.is_replica(id) { "replica" } else { "client" }.to_owned();
            }
        }
    }

    /// Returns the short label drawn on a message, such as `prepare #3`.
    pub(in crate::pbft) fn label_of(&self, msg: &Msg) -> String {
        let seq = seq_of(msg).unwrap_or(0);
        match msg {
            Msg::Request(request) => format!("request {}", call_words(request.call)),
            Msg::PrePrepare(proposal) if !carries_its_request(proposal) => format!("pre-prepare #{seq} ?"),
            Msg::PrePrepare(proposal) => match proposal.request.as_ref().filter(|_| self.clients > 1) {
                Some(request) => format!("pre-prepare #{seq} {}", self.letter(request.signer())),
                None => format!("pre-prepare #{seq}"),
            },
            Msg::Vote(vote) => {
                let forged = if vote.is_genuine(&self.keys) { "" } else { "forged " };
                format!("{forged}{} #{seq}", if vote.phase == Phase::Prepare { "prepare" } else { "commit" })
            }
            Msg::Reply(reply) => format!("reply {}", reply.answer),
            Msg::Checkpoint(_) => format!("checkpoint #{seq}"),
            Msg::ViewChange(change) => format!("view-change {}", change.view),
            Msg::NewView(new_view) => format!("new-view {}", new_view.view),
            Msg::Status(status) => format!("status: at #{}", status.executed),
            Msg::State(_) => format!("state at #{seq}"),
            Msg::Committed(_) => format!("certificate #{seq}"),
        }
    }
}

impl Round<'_> {
    fn annotate_client(&self, id: NodeId, client: &Client, card: &mut NodeCard) {
        let asks = &client.asks;
        card.value = match (asks.outstanding, asks.answered) {
            (Some(pending), _) => format!("{}…", call_words(pending.call)),
            (None, Some(done)) => match done.call {
                Call::Get { .. } => format!("read {}", done.answer),
                call => format!("{call}: {}", done.answer),
            },
            (None, None) => String::new(),
        };
        let has_accepted = self.reasons_of(id).iter().any(|why| why.is(self.pbft.asking().accept));
        let count = matching_replies(client);
        let is_drawn =
            [self.view, self.current_view()].iter().any(|view| self.count(id, Part::Reply(*view)).is_some());
        if is_drawn && (asks.outstanding.is_some() || has_accepted) {
            let subject = self.past.subject.clone();
            card.counters.push(counter("replies", count, self.replies_needed()).about(subject, Tone::D));
        }
    }

    /// Returns a counter for the quorum that replica `id` is collecting or has just completed; `None` if it is Byzantine or has crashed.
    fn replica_counter(&self, id: NodeId, disk: &ReplicaDisk) -> Option<Counter> {
        self.past.nodes.state(id).filter(|_| self.past.nodes.is_correct(id))?;
        let completed = self.completed(id, disk);
        let part = completed.or_else(|| self.collected(disk))?;
        let (what, tone, needed) = match part {
            Part::Vote(Phase::Prepare, _) => ("prepares", Tone::B, self.pbft.needed(Phase::Prepare)),
            Part::Vote(Phase::Commit, _) => ("commits", Tone::C, self.pbft.quorum()),
            Part::ViewChange(_) => ("view-changes", Tone::E, self.pbft.quorum()),
            _ => ("checkpoints", Tone::E, self.pbft.quorum()),
        };
        let subject = match part {
            Part::ViewChange(view) => StepSubject::new(VIEW, view),
            _ => StepSubject::new(SEQ, self.seq?).and(VIEW, disk.view),
        };
        let count = self.count(id, part).filter(|count| *count < needed || completed.is_some())?;
        Some(counter(what, count, needed).about(subject, tone))
    }

    /// Returns the last phase of the round that a replica completed in this step.
    fn completed(&self, id: NodeId, disk: &ReplicaDisk) -> Option<Part> {
        self.reasons_of(id).iter().rev().find_map(|why| match why {
            _ if why.is(&rules::NEW_VIEW) => Some(Part::ViewChange(disk.view)),
            _ if seq_in(why) != self.seq => None,
            _ if why.is(&rules::STABLE) => Some(Part::Checkpoint),
            _ if why.is(&rules::COMMITTED) => Some(Part::Vote(Phase::Commit, disk.view)),
            _ => (why.is(&rules::PREPARED) || why.is(&rules::PREPARED_UNMATCHED))
                .then_some(Part::Vote(Phase::Prepare, disk.view)),
        })
    }

    /// Returns the phase for which the replica with this `disk` is still collecting a quorum, if any.
    fn collected(&self, disk: &ReplicaDisk) -> Option<Part> {
        if !disk.is_active() {
            return Some(Part::ViewChange(disk.view));
        }
        let slot = disk.slot(self.seq?)?;
        if slot.committed.is_some() {
            return disk.snapshots.iter().any(|(seq, _)| *seq == slot.seq).then_some(Part::Checkpoint);
        }
        let phase = if slot.is_prepared_in(disk.view) { Phase::Commit } else { Phase::Prepare };
        slot.proposal_in(disk.view).map(|_| Part::Vote(phase, disk.view))
    }

    /// Returns the phase indicator for the request or view change that the current step concerns, with the furthest phase reached as current.
    fn track(&self) -> Option<PhaseTrack> {
        let (mut title, view) = (self.name()?, self.current_view());
        let (phases, current) = if let Some(target) = self.discussed_change() {
            title = format!("To view {target}");
            (VIEW_PHASES, usize::from(self.new_view(target).is_some()))
        } else if self.caught_up_now().is_some() {
            (CATCH_UP_PHASES, 2)
        } else if self.proof_in_flight().is_some() {
            (CATCH_UP_PHASES, 1)
        } else if self.correct_disks().any(|(_, disk)| Some(disk.stable.seq) == self.seq) {
            (CHECKPOINT_PHASES, 2)
        } else if self.has_reached(Part::Checkpoint) {
            (CHECKPOINT_PHASES, 1)
        } else {
            let reached = Part::of_view(view).into_iter().rposition(|part| self.has_reached(part));
            (PHASES, reached.map_or(usize::from(self.is_carried_over(view)), |index| index + 1))
        };
        Some(PhaseTrack::new(title, phases, Some(current)))
    }
}

fn counter(what: &str, count: usize, needed: usize) -> Counter {
    let mut counter = Counter::new(what, vec![], needed);
    counter.count = count;
    counter
}
