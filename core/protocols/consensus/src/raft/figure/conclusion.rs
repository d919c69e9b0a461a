//! The sentence under the figure.

use super::{Cluster, committing_config, copies, leadership, number, read_replies};
use crate::raft::properties::leader_not_deposed;
use crate::raft::reads::fresh_reads;
use crate::raft::rules;
use crate::raft::state::{Config, Index, Role, Server, ServerSet, Term};
use playground_engine::id::NodeId;
use playground_engine::trace::Why;

impl Cluster<'_> {
    /// Describes a safety violation, if there is one. `loss` is a server that has lost a committed entry, with that entry's index.
    pub(super) fn harm(&self, loss: Option<(NodeId, Index)>) -> Option<String> {
        let ghost = self.past.ghost;
        for (id, s) in self.running().filter(|(_, s)| s.leads()) {
            let term = s.disk.current_term;
            if let Some(first) = ghost.leader_of(term).filter(|first| *first != id) {
                return Some(format!("{first} and {id} were both elected in term {term}."));
            }
        }
        if let Some((id, index)) = loss {
            let (index, entry) = match self.replaced_command(id, index) {
                Some((index, label)) => (index, format!("The entry “{label}”")),
                None => (index, format!("An entry of term {}", ghost.committed().get(index)?.term)),
            };
            return Some(format!("{entry} was committed at index {index}, but {id} has gone on without it."));
        }
        if let Some(read) = ghost.reads().stale {
            let new =
                self.past.actor().and_then(|id| fresh_reads(self.raft, ghost, self.past.nodes, id).err());
            return Some(
                new.unwrap_or_else(|| format!("Earlier, {}", read.describe(self.raft, "read"))) + ".",
            );
        }
        Some(leader_not_deposed(self.raft, ghost, self.past.nodes, self.past.actor()?).err()? + ".")
    }

    /// Returns the figure's caption: what the current step revealed about the logs, or else the status of the entry or election it concerns.
    pub(super) fn conclusion(&self) -> String {
        let event = self.past.reason.and_then(|why| self.event(&why, self.past.actor()?));
        event.unwrap_or_else(|| match (self.subject_entry(), self.past.subject.number("term")) {
            (Some((index, holder)), _) => self.entry_state(index, holder),
            (None, Some(term)) => self.election_state(Term(term)),
            (None, None) if self.past.subject.is_empty() => {
                "The logs are empty, and there is no leader yet.".into()
            }
            (None, None) => String::new(),
        })
    }

    fn event(&self, why: &Why, actor: NodeId) -> Option<String> {
        let (s, index) = (self.server(actor)?, self.named_index().unwrap_or(0));
        let say = |name: &str| self.past.nodes.say(why.value(name));
        let last_committed = self.past.ghost.committed().last_index();
        let reads_alone =
            why.is(&rules::LOCAL_READ) || why.is(&rules::FOLLOWER_LOCAL_READ) || why.is(&rules::LEASE_READ);
        Some(match () {
            () if why.is(&rules::TRUNCATE) => format!(
                "At index {index}, {actor} has replaced an uncommitted entry of term {} with the leader’s.",
                say("own")
            ),
            () if why.is(&rules::REFUSE_SHORT) || why.is(&rules::REFUSE_CONFLICT) => {
                format!("{actor} lacks the leader’s entry at index {}.", say("prev_index"))
            }
            () if why.is(&rules::BACK_UP) => {
                format!("{actor} has moved its nextIndex for {} back to {index}.", say("follower"))
            }
            () if !s.leads() && self.before(actor).is_some_and(Server::leads) => {
                let cause = match () {
                    () if self.before(actor)?.disk.current_term < s.disk.current_term => {
                        "it has seen a later term"
                    }
                    () if why.is(&rules::LOST_QUORUM) || why.is(&rules::LOST_QUORUM_JOINT) => {
                        "it has not heard from a majority"
                    }
                    () => "it is not among the new voters",
                };
                format!("{actor} has stepped down: {cause}.")
            }
            () if why.is(&rules::INSTALL_STALE) || why.is(&rules::INSTALL_AGAIN) => {
                format!("{actor} has the snapshot, but has kept its stale entry at index {index}.")
            }
            () if why.is(&rules::BACK_UP_STALE) => {
                format!("{} has rejected index {index}, although its snapshot covers it.", say("follower"))
            }
            () if why.is(&rules::READ_EARLY) && index < last_committed => {
                format!("{actor} has chosen read index {index}, but index {last_committed} is committed.")
            }
            () if index > 0 && index == s.disk.log.base() => {
                format!("{actor} has a snapshot in place of the entries up to index {index}.")
            }
            () if reads_alone && s.last_applied < last_committed => format!(
                "{actor} has answered a read from its log up to index {}, but index {last_committed} is committed.",
                s.last_applied
            ),
            () if is_candidate_behind(why) => {
                format!("The log of {} is less up to date than that of {actor}.", say("candidate"))
            }
            () => {
                let confirmations = collected(actor, s.config, read_replies(actor, s)?, "confirmations");
                format!("A read waits at {actor}, which has {confirmations}.")
            }
        })
    }

    /// Returns a sentence on whether the entry at `index` in `holder`'s log is committed, and if not, why.
    fn entry_state(&self, index: Index, holder: &Server) -> String {
        let leader = self.leader_of(holder.disk.current_term);
        let is_committed = index <= self.committed_in(&holder.disk);
        let mut state = format!("Index {index} is {}committed", if is_committed { "" } else { "not " });
        let differs = |own: &Term| {
            self.running().any(|(_, s)| s.disk.term_at(index).is_some_and(|other| other != *own))
        };
        if let Some(own) = holder.disk.term_at(index).filter(|own| is_committed && differs(own)) {
            state += &format!(" with the entry of term {own}");
        }
        let is_superseded = !is_committed && index <= self.past.ghost.committed().last_index();
        let Some((id, s)) = leader else {
            return if is_superseded {
                format!("Another entry is committed at index {index}.")
            } else {
                state + "."
            };
        };
        let (term, confirmed) = (s.disk.current_term, copies(s, index));
        if is_committed {
            let Some(old) = self.before(id).filter(|old| old.commit_index < index && index <= s.commit_index)
            else {
                return state + ".";
            };
            return format!(
                "{state}: {id} knows of {}.{}",
                tally(committing_config(old, s, index), confirmed, "copies"),
                self.threat(s, index)
            );
        }
        match s.disk.term_at(index).filter(|own| *own < term && !is_superseded) {
            Some(own) if s.config.has_majority(confirmed) => format!(
                "{state}, although a majority has it: it is from term {own}, and {id} leads term {term}.{}",
                self.threat(s, index)
            ),
            Some(own) if !self.raft.commits_old_terms => format!(
                "{state}: it is from term {own}, so {id} can commit it only with an entry of term {term}."
            ),
            _ => format!(
                "{id} has not committed index {index}: it knows of {}.",
                tally(s.config, confirmed, "copies")
            ),
        }
    }

    /// Returns a sentence naming a server that lacks `leader`'s entry at `index` but could still win an election (Figure 8); empty if none.
    fn threat(&self, leader: &Server, index: Index) -> String {
        let disks = || leader.config.electorate().iter().filter_map(|id| Some((id, self.disk(id)?)));
        for (id, rival) in
            disks().filter(|(_, disk)| disk.last_term() > leader.disk.term_at(index).unwrap_or_default())
        {
            let voters =
                disks().filter(|(_, disk)| disk.is_up_to_date(rival.last_term(), rival.log.last_index()));
            let voters = voters.fold(ServerSet::default(), |set, (id, _)| set.with(id));
            if rival.log.common_prefix(&leader.disk.log) < index && leader.config.has_majority(voters) {
                return format!(" {id} lacks it, and can still win an election.");
            }
        }
        String::new()
    }

    fn election_state(&self, term: Term) -> String {
        if let Some(id) = self.past.ghost.leader_of(term) {
            return match self.leader_of(term).and_then(|(_, s)| leadership(s)) {
                Some(_) if self.is_old(term) => {
                    format!("{id} won term {term}, and has not heard of a later one.")
                }
                Some(leader) => format!(
                    "{id} leads term {term}, elected by {}.",
                    self.past.nodes.say(leader.votes.granted)
                ),
                None => format!("{id} won term {term}, but no longer leads."),
            };
        }
        let is_untouched = |id| self.disk(id).is_some_and(|disk| disk.voted_for.is_none());
        let ghost = self.past.ghost;
        if ghost.has_given_logs && ghost.last_led_term() == Term(0) && self.raft.servers().all(is_untouched) {
            return "The logs are given. They do not show which entries were committed.".into();
        }
        let counts = self.running().filter_map(|(id, s)| {
            let (votes, what) = match s.role {
                Role::Candidate(votes) if s.disk.current_term == term => (votes, "votes"),
                Role::PreCandidate(votes) if s.disk.current_term.next() == term => (votes, "pre-votes"),
                _ => return None,
            };
            Some(format!(" {id} has {}.", collected(id, s.config, votes.granted, what)))
        });
        // A pre-vote asks about a term without starting it.
        let has_started =
            self.raft.servers().filter_map(|id| self.disk(id)).any(|disk| disk.current_term >= term);
        let state = if has_started { "has no leader" } else { "has not started" };
        counts.take(2).fold(format!("Term {term} {state}."), |text, count| text + &count)
    }
}

/// Returns whether `why` records that the candidate's log is less up to date than the voter's.
fn is_candidate_behind(why: &Why) -> bool {
    (number(why, "its_term"), number(why, "its_index")) < (number(why, "own_term"), number(why, "own_index"))
}

/// Formats the progress of `set` towards a majority, such as “2 of the 3 copies needed”. Covers both majorities if `config` is joint.
fn tally(config: Config, set: ServerSet, what: &str) -> String {
    let count = |voters: ServerSet| format!("{} of the {}", set.and(voters).count(), voters.majority());
    let new = count(config.voters);
    match config.is_joint() {
        true => format!("{} {what} needed among the old voters, and {new} among the new", count(config.old)),
        false => format!("{new} {what} needed"),
    }
}

/// Formats the answers that server `id` has collected like [`tally`], and says so if the only answer is its own.
fn collected(id: NodeId, config: Config, set: ServerSet, what: &str) -> String {
    let is_alone = !config.is_joint() && set.and(config.voters) == ServerSet::only(id);
    tally(config, set, what) + if is_alone { ", its own" } else { "" }
}
