//! The sentence under the figure: a violation, or the round's progress.

use super::round::{Round, executed};
use super::tallies::matching_replies;
use super::{Part, Subject};
use crate::pbft::message::{Msg, Phase, digest_of};
use crate::pbft::signing::Digest;
use crate::pbft::state::{ReplicaDisk, Seq, View};
use playground_engine::id::NodeId;

/// A violation that the figure shows.
pub(super) struct Harm {
    pub(super) sentence: String,
    /// The nodes at which it happened.
    pub(super) witnesses: Vec<NodeId>,
}

/// Two replicas, each with the digest that it chose.
type Conflict = [(NodeId, Digest); 2];

/// Returns two replicas that chose different digests in the same view.
fn conflict(choices: impl Iterator<Item = (NodeId, View, Digest)>) -> Option<Conflict> {
    let mut firsts: Vec<(NodeId, View, Digest)> = vec![];
    for (id, view, digest) in choices {
        match firsts.iter().find(|first| first.1 == view).copied() {
            Some((first, _, chosen)) if chosen != digest => return Some([(first, chosen), (id, digest)]),
            Some(_) => {}
            None => firsts.push((id, view, digest)),
        }
    }
    None
}

/// Returns `1 matching commit` or `3 matching commits`.
fn matching(count: usize, noun: &str) -> String {
    format!("{count} matching {noun}{}", if count == 1 { "" } else { "s" })
}

impl Round<'_> {
    /// Returns two correct replicas that executed different requests at a sequence number, in whatever views.
    pub(super) fn disagreement(&self, seq: Seq) -> Option<Conflict> {
        conflict(
            self.correct_disks()
                .filter_map(|(id, disk)| Some((id, View(0), digest_of(executed(disk, seq)?.1)))),
        )
    }

    fn conflicting_certificates(&self, seq: Seq) -> Option<Conflict> {
        let prepared =
            self.correct_disks().filter_map(|(id, disk)| Some((id, disk.slot(seq)?.prepared.as_ref()?)));
        conflict(prepared.map(|(id, certificate)| (id, certificate.view(), certificate.digest())))
    }

    /// Returns a correct replica that executed a sequence number before the previous one.
    fn executed_early(&self, seq: Seq) -> Option<NodeId> {
        let is_early = |disk: &ReplicaDisk| {
            let order = |seq| disk.done.iter().position(|done| done.seq == seq);
            let is_missing =
                seq > disk.stable.seq + 1 && disk.slot(seq - 1).is_none_or(|slot| !slot.is_executed);
            executed(disk, seq).is_some() && (is_missing || order(seq - 1) > order(seq))
        };
        self.correct_disks().find(|(_, disk)| self.pbft.executes_at_once && is_early(disk)).map(|(id, _)| id)
    }

    /// Returns whether a sequence number has conflicting certificates, or was executed out of order.
    pub(super) fn is_violated(&self, seq: Seq) -> bool {
        self.conflicting_certificates(seq).is_some() || self.executed_early(seq).is_some()
    }

    /// Returns whether a client has accepted a result that reached it only in forged replies.
    fn is_deceived(&self, id: NodeId) -> bool {
        let Some(client) = self.waiting_here(id).filter(|client| client.asks.outstanding.is_none()) else {
            return false;
        };
        let accepted = client.asks.answered.map(|answered| (id, client.asks.sequence, answered.answer));
        let is_accepted = |msg: &Msg| matches!(msg, Msg::Reply(reply) if Some((reply.client, reply.timestamp, reply.answer)) == accepted);
        let mut replies = self.past.messages.iter().filter(|message| is_accepted(&message.msg)).peekable();
        !self.is_partly_inferred() && replies.peek().is_some() && replies.all(|message| message.is_forged)
    }

    pub(super) fn harm(&self) -> Option<Harm> {
        let seq = self.seq?;
        let split = |conflict: Conflict, verb: &str, result: &str| {
            let [first, second] = conflict
                .map(|(id, digest)| format!("{} {verb} {}", self.past.name(id), self.subject(digest).mark()));
            let sentence = format!("{first} and {second} at sequence number {seq}: {result}.");
            Harm { sentence, witnesses: conflict.map(|(id, _)| id).into() }
        };
        if let Some(conflict) = self.disagreement(seq) {
            return Some(split(conflict, "executed", "two correct replicas disagree"));
        }
        if let Some(conflict) = self.conflicting_certificates(seq) {
            return Some(split(conflict, "prepared", "conflicting certificates in one view"));
        }
        if let Some(id) = self.executed_early(seq) {
            let sentence = format!(
                "{} executed sequence number {seq} before {}: out of order.",
                self.past.name(id),
                seq - 1
            );
            return Some(Harm { sentence, witnesses: vec![id] });
        }
        let client = self.clients().find(|id| self.is_deceived(*id))?;
        let sentence =
            format!("{} accepted a false result, forged by a Byzantine replica.", self.past.name(client));
        Some(Harm { sentence, witnesses: vec![client] })
    }

    /// Returns a sentence about the furthest phase that the round has reached.
    pub(super) fn progress(&self) -> String {
        let later = self.checkpoint_progress().or_else(|| self.reply_progress());
        later.or_else(|| self.view_change_progress()).or_else(|| self.vote_progress()).unwrap_or_else(|| {
            let primary = self.primary_name(self.current_view());
            match (self.seq, self.asked.first()) {
                (Some(seq), _) => format!("The backups need a valid pre-prepare for sequence number {seq} from the primary, {primary}."),
                (None, Some((client, _))) => {
                    format!("{}’s request needs a sequence number from the primary, {primary}.", self.past.name(*client))
                }
                (None, None) => "A request passes through three phases: pre-prepare, prepare and commit.".to_owned(),
            }
        })
    }

    /// Returns `2 of 4 replicas` for the correct replicas that pass a test, or `None` if none does.
    fn share(&self, passes: impl Fn(NodeId, &ReplicaDisk) -> bool) -> Option<String> {
        let count = self.correct_disks().filter(|(id, disk)| passes(*id, disk)).count();
        let all = self.pbft.replicas().filter(|id| self.past.nodes.is_correct(*id)).count();
        let correct = if all < self.pbft.n { "correct " } else { "" };
        (count > 0).then(|| format!("{count} of {all} {correct}replicas"))
    }

    fn checkpoint_progress(&self) -> Option<String> {
        let seq = self.seq.filter(|_| self.change.is_none())?;
        let share = self.share(|_, disk| disk.stable.seq == seq)?;
        Some(format!("The checkpoint is stable at {share}, so the log up to {seq} is discarded there."))
    }

    fn reply_progress(&self) -> Option<String> {
        let clients = self.clients().filter_map(|id| Some((id, self.waiting_here(id)?)));
        let (id, client) = clients.max_by_key(|(_, client)| matching_replies(client))?;
        let (name, count, f) = (self.past.name(id), matching_replies(client), self.pbft.faulty_max());
        let byzantine = self.pbft.replicas().filter(|id| !self.past.nodes.is_correct(*id)).count();
        let needed = f + 1;
        Some(match client.asks.outstanding {
            _ if count == 0 => return None,
            Some(_) if self.change.is_some() && !self.has_begun => return None,
            Some(_) if count < client.replies().len() => {
                format!(
                    "The replies to {name} differ, so it keeps waiting until f + 1 = {needed} of them match."
                )
            }
            Some(_) => format!("{name} has {count} of the f + 1 = {needed} matching replies that it needs."),
            None if count < needed => {
                format!("{name} accepted the first reply without waiting for f + 1 = {needed} to match.")
            }
            None if byzantine > f => {
                format!("{name} accepted {count} matching replies, but more than f replicas are Byzantine.")
            }
            None => format!(
                "{name} accepts the result: of f + 1 = {needed} matching replies, at least one is from a correct replica."
            ),
        })
    }

    fn view_change_progress(&self) -> Option<String> {
        let view = self.change.filter(|_| !self.has_begun)?;
        let share = self.share(|_, disk| disk.view == view)?;
        let (primary, quorum) = (self.primary_name(view), self.pbft.quorum());
        Some(format!(
            "{share} asked for view {view}. Its primary, {primary}, needs {quorum} view-change messages to start it."
        ))
    }

    fn vote_progress(&self) -> Option<String> {
        let (seq, view) = (self.seq?, self.current_view());
        let (prepares, commits) = (self.pbft.needed(Phase::Prepare), self.pbft.needed(Phase::Commit));
        let is_committed = |disk: &ReplicaDisk| {
            executed(disk, seq).is_some() || disk.slot(seq).is_some_and(|slot| slot.committed.is_some())
        };
        if let Some(share) = self.share(|_, disk| is_committed(disk)) {
            return Some(format!(
                "Committed at {share}, with {}. They execute in order, then reply.",
                matching(commits, "commit")
            ));
        }
        let accepted = self
            .correct_disks()
            .filter_map(|(id, _)| Some((id, view, self.accepted(id, view)?.pre_prepare.digest)));
        if let Some(conflict) = conflict(accepted) {
            let [first, second] = conflict
                .map(|(id, digest)| format!("{} to {}", self.subject(digest).mark(), self.past.name(id)));
            let primary = self.primary_name(view);
            return Some(format!(
                "{primary} equivocated: it proposed {first} but {second}. Neither is committed at a correct replica."
            ));
        }
        let renumbered = |(id, _)| match self.accepted_in(id, Part::PrePrepare(view))? {
            Subject::Renumbered(other) => Some((self.past.name(id), other)),
            _ => None,
        };
        if let Some((name, other)) = self.correct_disks().find_map(renumbered) {
            let primary = self.primary_name(view);
            return Some(format!(
                "{primary} equivocated: {name} got the request as sequence number {other}, not {seq}."
            ));
        }
        if let Some(share) =
            self.share(|id, _| self.count(id, Part::Vote(Phase::Prepare, view)) == Some(prepares))
        {
            let (prepares, commits) = (matching(prepares, "prepare"), matching(commits, "commit"));
            return Some(format!(
                "Prepared at {share}, with the pre-prepare and {prepares}. Committing takes {commits}."
            ));
        }
        let share = self.share(|id, _| self.accepted(id, view).is_some())?;
        let source = if self.is_carried_over(view) {
            "The pre-prepare in the new-view message"
        } else {
            "The pre-prepare"
        };
        Some(format!(
            "{source} is logged at {share}. Preparing also takes {}.",
            matching(prepares, "prepare")
        ))
    }
}
