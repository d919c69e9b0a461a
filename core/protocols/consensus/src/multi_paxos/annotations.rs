//! The slot or ballot that a step is about, and what the topology says: cards, counters, the phase strip and the labels of messages.

use super::message::Msg;
use super::state::{Ballot, Node, Role, Server, ServerSet};
use super::{MultiPaxos, rules, server_of};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Past, Tone};
use playground_engine::rule::Weight;
use playground_engine::toolkit::labels;
use playground_engine::trace::Why;
use playground_engine::view::{Counter, Epoch, Frame, PhaseTrack, StepSubject};

const BALLOT_PHASES: &[&str] = &["phase 1", "leading"];
const SLOT_PHASES: &[&str] = &["proposed", "chosen", "applied"];

impl MultiPaxos {
    /// Returns the slot of a lost message, or the slot or ballot named in the current step's explanation. For a routine step, returns
    /// the slot or ballot that the cluster is working on.
    pub(super) fn step_subject(&self, past: &Past<'_, Self>) -> StepSubject {
        // A client knows no slot, and the latest one may belong to another command.
        if past.actor().is_some_and(|id| id.index() >= self.n) {
            return StepSubject::default();
        }
        if past.reason.is_none()
            && let Some((_, _, msg)) = past.steps.last().and_then(|step| step.message.as_ref())
            && let Msg::Accept { slot, .. } | Msg::Accepted { slot, .. } = &**msg
        {
            return StepSubject::new("slot", *slot);
        }
        let number = |name| past.reason?.value(name)?.natural();
        let is = |test: fn(Why) -> bool| past.reason.is_some_and(test);
        let missed = number("first").filter(|_| is(|why| why.is(&rules::CATCH_UP)));
        if let Some(slot) = number("slot").or(number("last")).or(missed) {
            return StepSubject::new("slot", slot);
        }
        let named = number("ballot")
            .filter(|_| !is(|why| why.rule.weight == Weight::Background || why.is(&rules::START)));
        let newest = self.servers().filter_map(|id| server_of(past.nodes, id)).max_by_key(|s| s.ballot());
        let is_preparing = newest.is_some_and(|s| matches!(s.role, Role::Candidate(_)));
        let working = self.last_slot(past).min(past.ghost.chosen().last_index() + 1);
        if named.is_none() && !is_preparing && working > 0 {
            return StepSubject::new("slot", working);
        }
        let ballot = named.map(Ballot).or(newest.and_then(Server::ballot));
        ballot.map(|ballot| StepSubject::new("ballot", ballot)).unwrap_or_default()
    }

    /// Returns the candidate or leader of the ballot that the current step concerns.
    pub(super) fn subject_proposer<'a>(&self, past: &Past<'a, Self>) -> Option<(NodeId, &'a Server)> {
        let ballot = Ballot(past.subject.number("ballot")?);
        let id = ballot.owner(self.n)?;
        Some((id, server_of(past.nodes, id).filter(|s| s.ballot() == Some(ballot))?))
    }

    /// Returns whether a majority has promised a ballot higher than `ballot`.
    pub(super) fn is_old(&self, past: &Past<'_, Self>, ballot: Ballot) -> bool {
        let disks = self.servers().filter_map(|id| self.disk(past.nodes, id));
        disks.filter(|disk| disk.promised > ballot).count() >= self.majority()
    }

    /// Fills in each node's ballot, state and quorum counter for the topology picture, and the indicator of the current phase.
    pub(super) fn fill_cards(&self, past: &Past<'_, Self>, frame: &mut Frame) {
        frame.annotations.phases = self.subject_track(past);
        for (id, _) in past.nodes.iter() {
            let (card, ballot) =
                (frame.card_mut(id), self.disk(past.nodes, id).map_or(Ballot(0), |disk| disk.promised));
            card.epoch = (ballot.0 > 0)
                .then(|| Epoch::new(format!("ballot {ballot}"), None, self.is_old(past, ballot)));
            card.value.clear();
            match past.nodes.state(id) {
                Some(Node::Client(client)) => card.value = labels::client(client),
                Some(Node::Server(s)) => {
                    if matches!(&s.role, Role::Leader(leader) if self.is_old(past, leader.ballot)) {
                        card.role = "old leader".into();
                    }
                    card.value = labels::registers(&s.machine);
                    card.counters = self.counter(past, id, s).into_iter().collect();
                }
                // A role is not on disk, and a leader that has proposed nothing leaves no trace there.
                None if self.has_led(past, id) => card.role = "was leader".into(),
                None if id.index() < self.n => card.role = "server".into(),
                None => {}
            }
        }
    }

    /// Returns whether a server's disk shows that it has proposed a command in its last ballot, as only a leader does.
    fn has_led(&self, past: &Past<'_, Self>, id: NodeId) -> bool {
        let disk = self.disk(past.nodes, id).filter(|disk| disk.promised <= disk.used);
        disk.is_some_and(|disk| {
            disk.accepted(disk.log.last_index()).is_some_and(|last| last.ballot == disk.used)
        })
    }

    /// Returns a counter of the promises or acceptances that a server is collecting, or of the quorum that it reached in this step.
    fn counter(&self, past: &Past<'_, Self>, id: NodeId, s: &Server) -> Option<Counter> {
        let completes = |why: &Why| why.is(&rules::ELECTED) || why.is(&rules::CHOSEN);
        let (slot, by): (_, ServerSet) = match &s.role {
            Role::Follower => return None,
            Role::Candidate(candidate) => (None, candidate.promises),
            Role::Leader(leader)
                if leader.reached.0.is_some()
                    && past.actor() == Some(id)
                    && past.steps.last()?.reasons.iter().any(completes) =>
            {
                leader.reached.0?
            }
            Role::Leader(leader) => {
                let mut waiting = leader.open.iter().filter(|open| !s.knows_chosen(open.slot));
                let open = waiting
                    .clone()
                    .find(|open| Some(open.slot) == past.subject.number("slot"))
                    .or(waiting.next())?;
                (Some(open.slot), open.votes)
            }
        };
        let (what, subject, tone) = match slot {
            Some(slot) => ("accepted", StepSubject::new("slot", slot), Tone::B),
            None => ("promises", StepSubject::new("ballot", s.ballot()), Tone::A),
        };
        Some(Counter::new(what, by.iter().collect(), self.majority()).about(subject, tone))
    }

    fn subject_track(&self, past: &Past<'_, Self>) -> Option<PhaseTrack> {
        let (phases, current) = match past.subject.number("slot") {
            None if self.skips_phase_1 => return None,
            None => (BALLOT_PHASES, matches!(self.subject_proposer(past)?.1.role, Role::Leader(_)).into()),
            Some(slot) if slot > self.last_slot(past) => return None,
            Some(slot) if past.ghost.chosen_in(slot, self.majority()).is_empty() => (SLOT_PHASES, 0),
            Some(slot) => {
                let mut servers = self.servers().filter_map(|id| server_of(past.nodes, id));
                (
                    SLOT_PHASES,
                    1 + usize::from(servers.any(|s| s.last_applied >= slot || s.early.contains(&slot))),
                )
            }
        };
        let is_old = past.subject.number("ballot").is_some_and(|ballot| self.is_old(past, Ballot(ballot)));
        let title = past.subject.say(past.nodes.roster()) + if is_old { " (pre-empted)" } else { "" };
        Some(PhaseTrack::new(title, phases, Some(current)))
    }
}

/// Returns the short label drawn on a message, such as `accepted slot 3`.
pub(super) fn message_label(msg: &Msg) -> String {
    match msg {
        Msg::Prepare { ballot, .. } => format!("prepare ballot {ballot}"),
        Msg::Promise(promise) => match &promise.votes[..] {
            [] => "promise".into(),
            [vote] => format!("promise, had slot {}", vote.slot),
            votes => format!("promise, {} slots", votes.len()),
        },
        Msg::Accept { command, .. } => format!("accept {command}"),
        Msg::Accepted { slot, .. } => format!("accepted slot {slot}"),
        Msg::Refused { .. } => "refused".into(),
        Msg::Heartbeat(_) => "heartbeat".into(),
        Msg::CatchUp { from } => format!("missing slot {from}"),
        Msg::Decision(_) => "chosen values".into(),
        Msg::ClientRequest(request) => labels::request(request.call),
        Msg::ClientReply(reply) => labels::reply(*reply),
    }
}
