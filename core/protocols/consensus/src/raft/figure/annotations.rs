//! The annotations of the cluster diagram: node cards, counters, the phase strip and message labels.

use super::{Cluster, committing_config, copies, leadership, read_replies, tone};
use crate::raft::message::{AppendOutcome, Command, Entry, Msg};
use crate::raft::state::{Config, Node, Role, Server, ServerSet, Term};
use playground_engine::id::NodeId;
use playground_engine::protocol::Tone;
use playground_engine::toolkit::labels;
use playground_engine::view::{Counter, Epoch, Frame, MessageLook, PhaseTrack, StepSubject};

const TERM_PHASES: &[&str] = &["election", "leader elected"];
const ENTRY_PHASES: &[&str] = &["appended", "majority confirmed", "committed"];

impl Cluster<'_> {
    /// Fills in each node's term, state and quorum counters for the topology picture, and the indicator of the current phase.
    pub(in crate::raft) fn annotate(&self, frame: &mut Frame) {
        frame.annotations.phases = self.phases();
        for (id, _) in self.past.nodes.iter() {
            let (card, term) = (frame.card_mut(id), self.disk(id).map_or(Term(0), |disk| disk.current_term));
            card.epoch =
                (term.0 > 0).then(|| Epoch::new(format!("term {term}"), Some(tone(term)), self.is_old(term)));
            card.value.clear();
            match self.past.nodes.state(id) {
                Some(Node::Client(client)) => card.value = labels::client(client),
                Some(Node::Server(s)) => (card.value, card.counters) = (value(id, s), self.counters(id, s)),
                // A role is not on disk.
                None if self.past.ghost.leader_of(term) == Some(id) => card.role = "was leader".into(),
                None if id.index() < self.raft.n => card.role = "server".into(),
                None => {}
            }
        }
    }

    fn phases(&self) -> Option<PhaseTrack> {
        if let Some((index, holder)) = self.subject_entry() {
            // A stale entry was never committed, although the snapshot beside it was.
            if index == holder.disk.log.base() && holder.disk.stale_entry.is_some() {
                return None;
            }
            let term = holder.disk.term_at(index)?;
            let leader =
                self.leader_of(holder.disk.current_term).filter(|(_, s)| s.disk.term_at(index) == Some(term));
            let is_confirmed = leader.is_some_and(|(_, s)| s.config.has_majority(copies(s, index)));
            let is_committed = index <= self.committed_in(&holder.disk).max(holder.commit_index);
            let current = Some(if is_committed { 2 } else { usize::from(is_confirmed) });
            return Some(PhaseTrack::new(format!("index {index}, term {term}"), ENTRY_PHASES, current));
        }
        let term = Term(self.past.subject.number("term")?);
        let stands = |s: &Server| matches!(s.role, Role::Candidate(_)) && s.disk.current_term == term;
        let is_led = self.leader_of(term).is_some();
        let track = PhaseTrack::new(format!("term {term}"), TERM_PHASES, Some(is_led.into()));
        // An election that has been won is over, even if the winner has crashed and a loser is still a candidate.
        let is_open = self.past.ghost.leader_of(term).is_none() && self.running().any(|(_, s)| stands(s));
        (is_led || is_open).then_some(track)
    }

    fn counters(&self, id: NodeId, s: &Server) -> Vec<Counter> {
        let (term, before) = (s.disk.current_term, self.before(id));
        let of_term =
            |what, set, term: Term, color| count(what, s.config, set, &StepSubject::new("term", term), color);
        let of_index = |config: Config, index| {
            // The leader counts what it has heard, which may be less than the copies that the logs show.
            count("acks", config, copies(s, index), &StepSubject::new("index", index), tone(term))
        };
        match &s.role {
            Role::Follower => return vec![],
            Role::PreCandidate(votes) => return of_term("pre-votes", votes.granted, term.next(), Tone::E),
            Role::Candidate(votes) => return of_term("votes", votes.granted, term, tone(term)),
            Role::Leader(leader) if before.is_some_and(|old| !old.leads()) => {
                return of_term("votes", leader.votes.granted, term, tone(term));
            }
            Role::Leader(_) => {}
        }
        if let Some(old) = before.filter(|old| old.commit_index < s.commit_index) {
            return of_index(committing_config(old, s, s.commit_index), s.commit_index);
        }
        if let Some(replies) = read_replies(id, s) {
            return of_term("confirmed", replies, term, Tone::E);
        }
        let (open, last) = (self.working_index(s).max(s.commit_index + 1), s.disk.log.last_index());
        let was_short = |index: &u64| !s.config.has_majority(copies(before.unwrap_or(s), *index));
        let mut wanted = self.past.subject.number("index").into_iter().chain([open, last]);
        wanted
            .find(|index| (open..=last).contains(index) && was_short(index))
            .map_or(vec![], |index| of_index(s.config, index))
    }
}

/// Returns a counter of the progress of `set` towards a majority of `config`, or two counters (old and new) if `config` is joint.
fn count(what: &str, config: Config, set: ServerSet, subject: &StepSubject, tone: Tone) -> Vec<Counter> {
    let half = |name: &str, voters: ServerSet| {
        Counter::new(&format!("{name}{what}"), set.and(voters).iter().collect(), voters.majority())
            .about(subject.clone(), tone)
    };
    match config.is_joint() {
        true => vec![half("old ", config.old), half("new ", config.voters)],
        false => vec![half("", config.voters)],
    }
}

/// Returns the text shown on a server: “hands over to n2” or “voted for n2” during a leader change, otherwise its register values.
fn value(id: NodeId, s: &Server) -> String {
    let vote = s
        .disk
        .voted_for
        .filter(|candidate| *candidate != id && s.role == Role::Follower && s.leader.is_none());
    match (leadership(s).and_then(|leader| leader.transfer), vote) {
        (Some(target), _) => format!("hands over to {target}"),
        (None, Some(candidate)) => format!("voted for {candidate}"),
        (None, None) => labels::registers(&s.machine),
    }
}

/// Returns the look of a message. A colour always stands for a term, so a message has its sender's term colour or is neutral.
/// Heartbeats and their replies keep the faint look of their kind.
pub(in crate::raft) fn message_look(msg: &Msg) -> Option<MessageLook> {
    let term = match msg {
        Msg::AppendEntries(msg) if msg.entries.is_empty() => return None,
        Msg::AppendEntriesReply(reply)
            if reply.outcome == (AppendOutcome::Success { match_index: reply.prev_log_index }) =>
        {
            return None;
        }
        Msg::RequestVote(ask) => ask.term,
        Msg::RequestVoteReply(reply) => reply.term,
        Msg::AppendEntries(msg) => msg.term,
        Msg::AppendEntriesReply(reply) => reply.term,
        Msg::InstallSnapshot(msg) => msg.term,
        Msg::InstallSnapshotReply { term, .. } | Msg::TimeoutNow { term } => *term,
        Msg::PreVote(_)
        | Msg::PreVoteReply(_)
        | Msg::ClientRequest(_)
        | Msg::ClientReply(_)
        | Msg::ReadIndex(_)
        | Msg::ReadIndexReply(_) => return Some(MessageLook::new(None)),
    };
    Some(MessageLook::of_epoch(tone(term), "term", term.0))
}

/// Returns the short label drawn on a message, such as `heartbeat`.
pub(in crate::raft) fn message_label(msg: &Msg) -> String {
    let answer = |is_granted| if is_granted { "yes" } else { "no" };
    match msg {
        Msg::RequestVote(_) => "vote?".into(),
        Msg::RequestVoteReply(reply) => format!("vote {}", answer(reply.granted)),
        Msg::PreVote(_) => "pre-vote?".into(),
        Msg::PreVoteReply(reply) => format!("pre-vote {}", answer(reply.granted)),
        Msg::AppendEntries(msg) => match &msg.entries[..] {
            [] => "heartbeat".into(),
            [Entry { command: Command::Config(_), .. }] => "append members".into(),
            [Entry { command: Command::Given, .. }] => "append 1 entry".into(),
            [entry] => format!("append {}", entry.command),
            entries => format!("append {} entries", entries.len()),
        },
        Msg::AppendEntriesReply(reply) => match reply.outcome {
            AppendOutcome::Success { match_index } if match_index == reply.prev_log_index => "ok".into(),
            AppendOutcome::Success { match_index } => format!("has entry {match_index}"),
            AppendOutcome::Mismatch { .. } => "no: logs differ".into(),
            AppendOutcome::StaleTerm => format!("no: in term {}", reply.term),
        },
        Msg::ClientRequest(request) => labels::request(request.call),
        Msg::ClientReply(reply) => labels::reply(*reply),
        Msg::TimeoutNow { .. } => "time out now".into(),
        Msg::InstallSnapshot(_) => "snapshot chunk".into(),
        Msg::InstallSnapshotReply { .. } => "snapshot reply".into(),
        Msg::ReadIndex(_) => "read index?".into(),
        Msg::ReadIndexReply(read) => format!("read index {}", read.read_index),
    }
}
