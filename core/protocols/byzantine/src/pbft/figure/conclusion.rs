//! The sentence under the figure: the round's progress.

use super::harm::conflict;
use super::round::{Round, executed};
use super::tallies::matching_replies;
use super::{Part, Subject};
use crate::pbft::message::{Phase, digest_of};
use crate::pbft::rules;
use crate::pbft::state::{ReplicaDisk, Slot};
use playground_engine::id::NodeId;

/// Returns `1 matching commit` or `3 matching commits`.
fn matching(count: usize, noun: &str) -> String {
    format!("{count} matching {noun}{}", if count == 1 { "" } else { "s" })
}

impl Round<'_> {
    /// Returns a sentence about the furthest phase that the round has reached.
    pub(super) fn progress(&self) -> String {
        let later = self.news().or_else(|| self.checkpoint_progress()).or_else(|| self.reply_progress());
        later.or_else(|| self.view_change_progress()).or_else(|| self.vote_progress()).unwrap_or_else(|| {
            let primary = self.primary_name(self.current_view());
            match (self.seq, self.asked.first()) {
                (Some(seq), _) => format!("Each correct backup needs a valid pre-prepare for sequence number {seq} from the primary, {primary}."),
                (None, Some((client, _))) => {
                    format!("{}’s request needs a sequence number from the primary, {primary}.", self.past.name(*client))
                }
                (None, None) => "A request passes through three phases: pre-prepare, prepare and commit.".to_owned(),
            }
        })
    }

    /// Describes the current step if it is outside normal operation: a view change, Byzantine behaviour, or a lagging replica catching up.
    fn news(&self) -> Option<String> {
        if self.discussed_change().is_some() {
            return self.view_change_progress().or_else(|| self.carried_over());
        }
        let (seq, quorum) = (self.seq?, self.pbft.quorum());
        if let Some((from, to, _)) = &self.past.steps.last()?.message {
            let (from, to) = (self.past.name(*from), self.past.name(*to));
            if self.past.reason.is_some_and(|why| why.is(&rules::REJECT_SIGNATURE)) {
                return Some(format!(
                    "{to} rejected a vote that {from} forged in another replica’s name: it is not counted."
                ));
            }
            if self.past.reason.is_some_and(|why| why.is(&rules::LIE_ORDER)) {
                return Some(format!(
                    "{to} lied (equivocated): its pre-prepares give one request two sequence numbers."
                ));
            }
            if let Some(part) = self.caught_up_now() {
                let votes = matching(quorum, if part == Part::State { "checkpoint" } else { "commit" });
                return Some(format!(
                    "{to} was behind. It accepted {from}’s proof for number {seq}: {votes}."
                ));
            }
        }
        let message = self.proof_in_flight()?;
        let (from, to) = (self.past.name(message.from), self.past.name(message.to));
        Some(format!("{to} has not executed number {seq}, so {from} has sent it what it missed."))
    }

    fn carried_over(&self) -> Option<String> {
        let view = self.change?;
        let what =
            match self.new_view(view)?.proposals.iter().filter(|proposal| proposal.request.is_some()).count()
            {
                0 => "no request".to_owned(),
                1 => "1 prepared request, which keeps its sequence number".to_owned(),
                count => format!("{count} prepared requests, which keep their sequence numbers"),
            };
        Some(format!("{} started view {view}. It carries over {what}.", self.primary_name(view)))
    }

    /// Returns `2 of 4 replicas` for the correct replicas that pass a test, or `None` if none does.
    fn share(&self, passes: impl Fn(NodeId, &ReplicaDisk) -> bool) -> Option<String> {
        let count = self.correct_disks().filter(|(id, disk)| passes(*id, disk)).count();
        let all = self.pbft.replicas().filter(|id| self.past.nodes.is_correct(*id)).count();
        // A crashed replica still has its disk and is counted, although it is not correct.
        let is_any_down = self.pbft.replicas().any(|id| self.past.nodes.state(id).is_none());
        let correct = match (all < self.pbft.n, is_any_down) {
            (false, _) => "",
            (true, false) => "correct ",
            (true, true) => "non-Byzantine ",
        };
        (count > 0).then(|| format!("{count} of {all} {correct}replicas"))
    }

    fn checkpoint_progress(&self) -> Option<String> {
        let seq = self.seq?;
        if let Some(share) = self.share(|_, disk| disk.stable.seq == seq) {
            return Some(format!(
                "The checkpoint is stable at {share}: there, the log up to {seq} is discarded and the watermarks have moved."
            ));
        }
        let share = self.share(|_, disk| disk.snapshots.iter().any(|(own, _)| *own == seq))?;
        Some(format!(
            "{share} executed number {seq} and took a checkpoint. Making it stable takes {}.",
            matching(self.pbft.quorum(), "checkpoint")
        ))
    }

    fn reply_progress(&self) -> Option<String> {
        let clients = self.clients().filter_map(|id| Some((id, self.waiting_here(id)?)));
        let is_actor = |id| self.past.actor() == Some(id);
        let clients = clients
            .filter(|(id, _)| is_actor(*id) || self.count(*id, Part::Reply(self.current_view())).is_some());
        let (id, client) = clients.max_by_key(|(id, client)| (is_actor(*id), matching_replies(client)))?;
        let (name, count, f) = (self.past.name(id), matching_replies(client), self.pbft.faulty_max());
        let byzantine = self.pbft.replicas().filter(|id| !self.past.nodes.is_correct(*id)).count();
        let needed = f + 1;
        Some(match client.asks.outstanding {
            _ if count == 0 => return None,
            Some(_) if self.change.is_some() && !self.has_begun && !is_actor(id) => return None,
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
            None if self.change.is_some() && self.has_begun => format!(
                "{} has taken over as the primary, and {name} accepted the result from f + 1 = {needed} matching replies.",
                self.primary_name(self.current_view())
            ),
            None => format!(
                "{name} accepted the result: of f + 1 = {needed} matching replies, at least one is from a correct replica."
            ),
        })
    }

    fn view_change_progress(&self) -> Option<String> {
        let view = self.change.filter(|_| !self.has_begun)?;
        let share = self.share(|_, disk| disk.view == view)?;
        let (primary, quorum) = (self.primary_name(view), self.pbft.quorum());
        // The diagram has no tally for a primary that is crashed or Byzantine.
        let id = self.pbft.primary(view);
        let count = self.count(id, Part::ViewChange(view)).filter(|_| self.past.nodes.is_correct(id));
        let tally = count.map_or_else(String::new, |count| {
            format!(
                " Its primary, {primary}, has {count} of the {quorum} view-change messages that it needs."
            )
        });
        Some(format!("{share} asked for view {view}.{tally}"))
    }

    fn vote_progress(&self) -> Option<String> {
        let (seq, view) = (self.seq?, self.current_view());
        let (prepares, commits) = (self.pbft.needed(Phase::Prepare), self.pbft.needed(Phase::Commit));
        let is_waiting = |slot: &Slot| slot.committed.is_some() && !slot.is_executed;
        let waiting = self.share(|_, disk| disk.slot(seq).is_some_and(is_waiting));
        let waiting =
            waiting.map_or_else(String::new, |share| format!(" At {share} it waits for an earlier number."));
        let is_done = |disk: &ReplicaDisk| match executed(disk, seq) {
            Some((committed_in, _)) => committed_in >= view || self.requests.len() == 1,
            None => seq <= disk.stable.seq.min(disk.executed),
        };
        let done = self
            .share(|_, disk| is_done(disk))
            .map_or_else(String::new, |share| format!(", and executed at {share}"));
        if !(done.is_empty() && waiting.is_empty()) {
            return Some(format!(
                "Number {seq} is committed with {}{done}.{waiting}",
                matching(commits, "commit")
            ));
        }
        let accepted = self
            .correct_disks()
            .filter_map(|(id, _)| Some((id, view, self.accepted(id, view)?.request.as_ref())));
        if let Some(conflict) = conflict(accepted) {
            let [first, second] = conflict.map(|(id, request)| {
                format!("{} to {}", self.mark(self.subject(digest_of(request))), self.past.name(id))
            });
            let primary = self.primary_name(view);
            return Some(format!("{primary} lied (equivocated): it proposed {first} but {second}."));
        }
        let renumbered = |(id, _)| match self.accepted_in(id, Part::PrePrepare(view))? {
            Subject::Renumbered(other) => Some(other),
            _ => None,
        };
        if let Some(other) = self.correct_disks().find_map(renumbered) {
            let (primary, low, high) = (self.primary_name(view), seq.min(other), seq.max(other));
            return Some(format!(
                "{primary} lied (equivocated): it gave one request two sequence numbers, {low} and {high}."
            ));
        }
        let votes = if self.pbft.ignores_digests {
            format!("{prepares} prepare{} for any digest", if prepares == 1 { "" } else { "s" })
        } else {
            matching(prepares, "prepare")
        };
        if let Some(share) =
            self.share(|id, _| self.count(id, Part::Vote(Phase::Prepare, view)) == Some(prepares))
        {
            let commits = matching(commits, "commit");
            return Some(format!(
                "Number {seq} is prepared at {share}, with the pre-prepare and {votes}. Committing takes {commits}."
            ));
        }
        let share = self.share(|id, _| self.accepted(id, view).is_some())?;
        let source = if self.is_carried_over(view) { " in the new-view message" } else { "" };
        Some(format!(
            "The pre-prepare for number {seq}{source} is logged at {share}. Preparing also takes {votes}."
        ))
    }
}
