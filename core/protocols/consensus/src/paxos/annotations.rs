//! The ballot that a step is about, and what the topology says: cards, counters, the phase strip and the labels of messages.

use super::figure::VALUE_TONES;
use super::message::{Ballot, Msg, Word};
use super::state::{Learner, Phase, Proposer};
use super::view::PHASES;
use super::{Agent, Paxos, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Cell, Member, Past, Tone};
use playground_engine::toolkit::role_set::RoleSet;
use playground_engine::trace::Why;
use playground_engine::value::{Say, Value};
use playground_engine::view::{Counter, Epoch, Frame, PhaseTrack, Rank, StepSubject};

/// Returns the ballot of a lost message, the ballot named in the current step's explanation, or else the ballot that a step named
/// most recently.
pub(super) fn subject(past: &Past<'_, Paxos>) -> StepSubject {
    if past.reason.is_none()
        && let Some((_, _, msg)) = past.steps.last().and_then(|step| step.message.as_ref())
        && let Msg::Prepare { ballot }
        | Msg::Promise { ballot, .. }
        | Msg::Accept { ballot, .. }
        | Msg::Accepted { ballot, .. }
        | Msg::Refused { ballot, .. } = **msg
    {
        return StepSubject::new("ballot", ballot);
    }
    let earlier = past.steps.iter().rev().flat_map(|step| step.reasons.iter().rev());
    // `REPORTED` names the earlier ballot of the reported value, but the step concerns the ballot being prepared.
    let named = |why: &Why| why.value("ballot").filter(|_| !why.is(&rules::REPORTED));
    let ballot = past.reason.iter().chain(earlier).find_map(named);
    ballot.map(|ballot| StepSubject::new("ballot", ballot)).unwrap_or_default()
}

/// Returns the ballot that the current step concerns.
pub(super) fn subject_ballot(past: &Past<'_, Paxos>) -> Option<Ballot> {
    let Value::Ballot(round, owner) = past.subject.value("ballot")? else { return None };
    Some(Ballot { round, owner })
}

/// The latest use of a ballot that its proposer has begun more than once, because it forgot its rounds.
#[derive(Clone, Copy)]
pub(super) struct Reuse {
    /// The step at which the proposer began the ballot again.
    pub(super) step: u64,
    /// The value that the proposer has proposed since that step, if any.
    pub(super) value: Option<Word>,
}

/// Returns the latest use of `ballot`, if its proposer has begun it more than once in the recent steps.
pub(super) fn latest_reuse(past: &Past<'_, Paxos>, ballot: Ballot) -> Option<Reuse> {
    let sent = || past.messages.iter().filter(|sent| !sent.is_duplicate && Some(sent.from) == ballot.owner);
    let mut prepares = sent().filter(|sent| matches!(*sent.msg, Msg::Prepare { ballot: of } if of == ballot));
    let first = prepares.next()?.sent_step;
    let step = prepares.next_back()?.sent_step;
    let value = sent().find_map(|sent| match *sent.msg {
        Msg::Accept { ballot: of, value } if of == ballot && sent.sent_step > step => Some(value),
        _ => None,
    });
    (step > first).then_some(Reuse { step, value })
}

impl Paxos {
    /// Fills in each node's role, ballot and value for the topology picture, and the indicator of the current phase.
    pub(super) fn fill_cards(&self, past: &Past<'_, Self>, frame: &mut Frame) {
        frame.annotations.phases = subject_ballot(past).map(|ballot| self.ballot_track(past, ballot));
        for (id, _) in past.nodes.iter() {
            let (role, ballot, value) = if id.index() < self.proposers {
                let proposer = past.nodes.playing::<Proposer>(id);
                let value = proposer.and_then(|p| {
                    let proposed = p.phase.proposal().map(|proposal| ("proposes ", proposal.value));
                    p.chosen
                        .map(|value| ("learned ", value))
                        .or(proposed)
                        .or(p.wish.map(|wish| ("wants ", wish.value)))
                });
                ("proposer", proposer.and_then(|p| p.phase.ballot()), value)
            } else if self.acceptor_number(id).is_some() {
                let disk = self.acceptor_of(past.nodes, id).copied().unwrap_or_default();
                ("acceptor", disk.promised, disk.accepted.map(|proposal| ("accepted ", proposal.value)))
            } else {
                (
                    "learner",
                    None,
                    past.nodes.playing::<Learner>(id).and_then(|l| Some(("learned ", l.learned?))),
                )
            };
            let card = frame.card_mut(id);
            // Paxos has no leader.
            (card.role, card.rank) = (role.into(), Rank::Plain);
            card.tone = value.map(|(_, value)| value_tone(value));
            card.value = value.map(|value| past.nodes.say(value)).unwrap_or_default();
            // The card shows the promised ballot, so an acceptance in an earlier ballot names that ballot.
            if self.acceptor_number(id).is_some()
                && let Some(accepted) = self.acceptor_of(past.nodes, id).and_then(|disk| disk.accepted)
                && Some(accepted.ballot) < ballot
            {
                card.value = past.nodes.say(accepted);
            }
            card.epoch = ballot.map(|ballot| {
                Epoch::new(past.nodes.say(("ballot ", ballot)), None, self.is_outbid(past, ballot))
            });
            card.counters = self.counter(past, id).into_iter().collect();
        }
    }

    /// Returns whether a majority of acceptors has promised a ballot higher than `ballot`.
    pub(super) fn is_outbid(&self, past: &Past<'_, Self>, ballot: Ballot) -> bool {
        let promised = self.acceptors().filter_map(|id| self.acceptor_of(past.nodes, id)?.promised);
        promised.filter(|promised| *promised > ballot).count() >= self.majority()
    }

    /// Returns a counter of the promises or acceptances that node `id` is collecting, or of the quorum that it reached in this step.
    fn counter(&self, past: &Past<'_, Self>, id: NodeId) -> Option<Counter> {
        let change =
            past.steps.last().and_then(|step| step.change.as_ref()).filter(|change| change.node == id);
        let count = |what, tone, ballot: Ballot, by: RoleSet| {
            let counter = Counter::new(what, by.among(self.acceptors()).collect(), self.majority());
            Some(counter.about(StepSubject::new("ballot", ballot), tone))
        };
        match (change.map_or(past.nodes.cell(id), |change| &change.before), past.nodes.state(id)?) {
            (Cell::Up(Agent::Proposer(before)), Agent::Proposer(now)) => match (&before.phase, &now.phase) {
                (_, Phase::Preparing { ballot, promises, .. }) => {
                    count("promises", Tone::E, *ballot, *promises)
                }
                (Phase::Preparing { .. }, Phase::Proposing { proposal, prepared, .. }) => {
                    count("promises", Tone::E, proposal.ballot, prepared.0.0)
                }
                (_, Phase::Proposing { proposal, accepted, .. })
                | (Phase::Proposing { .. }, Phase::Succeeded { proposal, accepted }) => {
                    count("accepted", value_tone(proposal.value), proposal.ballot, *accepted)
                }
                _ => None,
            },
            (Cell::Up(Agent::Learner(before)), Agent::Learner(now)) if before.learned.is_none() => {
                let votes = now.votes.iter().flatten();
                let counted = *votes.max_by_key(|vote| {
                    (Some(vote.value) == now.learned, Some(vote.ballot) == subject_ballot(past), **vote)
                })?;
                count(
                    "accepted",
                    value_tone(counted.value),
                    counted.ballot,
                    (0..self.n).filter(|at| now.votes[*at] == Some(counted)).collect(),
                )
            }
            _ => None,
        }
    }

    /// Returns the phase strip of `ballot`. For a reused ballot, the strip shows the latest use.
    fn ballot_track(&self, past: &Past<'_, Self>, ballot: Ballot) -> PhaseTrack {
        let reuse = latest_reuse(past, ballot);
        let proposals = past.ghost.proposals().iter().filter(|(proposal, _)| {
            proposal.ballot == ballot && reuse.is_none_or(|reuse| reuse.value == Some(proposal.value))
        });
        let since = reuse.map_or(0, |reuse| reuse.step);
        let mut recent = past.messages.iter().filter(|sent| sent.end.is_none_or(|end| end.step > since));
        let is_promise = |msg: &Msg| matches!(msg, Msg::Promise { ballot: own, .. } if *own == ballot);
        let current = match proposals.max_by_key(|(_, by)| by.count()) {
            None => usize::from(recent.any(|message| is_promise(&message.msg))),
            Some((_, by)) if by.count() < self.majority() => 2,
            Some((proposal, _)) => {
                3 + usize::from(past.nodes.up().any(|(_, agent)| learned(agent) == Some(proposal.value)))
            }
        };
        let remark = match () {
            () if reuse.is_some() => " (reused)",
            () if current >= 3 => "",
            () if self.is_outbid(past, ballot) => " (pre-empted)",
            () if is_abandoned(past, ballot) => " (abandoned)",
            () => "",
        };
        let title = past.nodes.say(("ballot ", ballot)) + remark;
        PhaseTrack::new(title, PHASES, Some(current))
    }
}

/// Returns the value that a proposer or learner believes was chosen.
pub(super) const fn learned(agent: &Agent) -> Option<Word> {
    match agent {
        Agent::Proposer(proposer) => proposer.chosen,
        Agent::Learner(learner) => learner.learned,
        Agent::Acceptor(_) => None,
    }
}

/// Returns the short label drawn on a message.
pub(super) fn message_label(msg: Msg, roster: &[Member]) -> String {
    match msg {
        Msg::Prepare { ballot } => ("prepare ", ballot).say(roster),
        Msg::Promise { ballot, accepted: None } => ("promise ", ballot).say(roster),
        Msg::Promise { accepted: Some(had), .. } => ("promise, had ", had.value).say(roster),
        Msg::Accept { value, .. } => ("accept ", value).say(roster) + "?",
        Msg::Accepted { value, .. } => ("accepted ", value).say(roster),
        Msg::Refused { ballot, .. } => ("refused ", ballot).say(roster),
        Msg::Ask => "what is chosen?".into(),
    }
}

/// Returns the colour of the value that `msg` carries, if any.
pub(super) fn message_tone(msg: Msg) -> Option<Tone> {
    match msg {
        Msg::Promise { accepted, .. } => accepted.map(|had| value_tone(had.value)),
        Msg::Accept { value, .. } | Msg::Accepted { value, .. } => Some(value_tone(value)),
        Msg::Prepare { .. } | Msg::Refused { .. } | Msg::Ask => None,
    }
}

const fn value_tone(value: Word) -> Tone {
    VALUE_TONES[value as usize % VALUE_TONES.len()]
}

/// Returns whether the ballot's proposer no longer works on that ballot.
pub(super) fn is_abandoned(past: &Past<'_, Paxos>, ballot: Ballot) -> bool {
    let is_pursued = |p: &Proposer| p.phase.is_open() && p.phase.ballot() == Some(ballot);
    ballot.owner.is_some_and(|id| !past.nodes.playing::<Proposer>(id).is_some_and(is_pursued))
}
