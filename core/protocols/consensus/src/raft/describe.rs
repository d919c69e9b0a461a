//! Text for messages: a one-line summary, and the fields under the paper's names.

use super::machine::PIECES;
use super::message::{
    AppendEntries, AppendEntriesReply, AppendOutcome, Entries, InstallSnapshot, PreVote, PreVoteReply,
    RequestVote, VoteReply,
};
use super::state::ReadAsked;
use playground_engine::protocol::{Member, Payload};
use playground_engine::value::Say;
use playground_engine::view::Fact;

impl Payload for RequestVote {
    fn summary(&self, _: &[Member]) -> String {
        let note = if self.is_handed_over { ", leadership transfer" } else { "" };
        format!("term {}, last entry ({},{}){note}", self.term, self.last_log_term, self.last_log_index)
    }

    fn fields(&self) -> Vec<Fact> {
        let mut facts = vec![
            Fact::new("term", self.term),
            Fact::new("candidateId", self.candidate),
            Fact::new("lastLogIndex", self.last_log_index),
            Fact::new("lastLogTerm", self.last_log_term),
        ];
        if self.is_handed_over {
            facts.push(Fact::new("leadership transfer", "yes"));
        }
        facts
    }
}

impl Payload for PreVote {
    fn summary(&self, roster: &[Member]) -> String {
        format!("proposed {}", self.0.summary(roster))
    }

    fn fields(&self) -> Vec<Fact> {
        self.0.fields()
    }
}

impl Payload for VoteReply {
    fn summary(&self, _: &[Member]) -> String {
        format!("term {}, {}", self.term, granted(self.granted))
    }

    fn fields(&self) -> Vec<Fact> {
        vec![Fact::new("term", self.term), Fact::new("voteGranted", self.granted)]
    }
}

impl Payload for PreVoteReply {
    fn summary(&self, _: &[Member]) -> String {
        format!("for term {}, {}", self.asked, granted(self.granted))
    }

    fn fields(&self) -> Vec<Fact> {
        vec![
            Fact::new("term", self.term),
            Fact::new("asked for term", self.asked),
            Fact::new("voteGranted", self.granted),
        ]
    }
}

impl Payload for AppendEntries {
    fn summary(&self, _: &[Member]) -> String {
        let first = self.prev_log_index + 1;
        let what = match self.entries.len() as u64 {
            0 => format!("term {}, commit {}", self.term, self.leader_commit),
            1 => format!("term {}, entry {first}", self.term),
            count => format!("term {}, entries {first}–{}", self.term, first + count - 1),
        };
        what + &round(self.round)
    }

    fn fields(&self) -> Vec<Fact> {
        let mut facts = vec![
            Fact::new("term", self.term),
            Fact::new("leaderId", self.leader),
            Fact::new("prevLogIndex", self.prev_log_index),
            Fact::new("prevLogTerm", self.prev_log_term),
            Fact::new("entries", list(&self.entries)),
            Fact::new("leaderCommit", self.leader_commit),
        ];
        push_round(&mut facts, self.round);
        facts
    }
}

impl Payload for AppendEntriesReply {
    fn summary(&self, _: &[Member]) -> String {
        let (term, prev) = (self.term, self.prev_log_index);
        match self.outcome {
            AppendOutcome::Success { match_index } => {
                format!("term {term}, matches to {match_index}{}", round(self.round))
            }
            AppendOutcome::Mismatch { first_index, .. } => {
                format!("term {term}, lacks entry {prev}, go back to {first_index}")
            }
            AppendOutcome::StaleTerm => format!("rejected: the term is now {term}"),
        }
    }

    fn fields(&self) -> Vec<Fact> {
        let mut facts = vec![
            Fact::new("term", self.term),
            Fact::new("success", self.is_success()),
            Fact::new("prevLogIndex", self.prev_log_index),
        ];
        match self.outcome {
            AppendOutcome::Success { match_index } => facts.push(Fact::new("matchIndex", match_index)),
            AppendOutcome::Mismatch { conflict_term, first_index } => {
                facts.push(Fact::new("conflicting term", conflict_term));
                facts.push(Fact::new("first index of it", first_index));
            }
            AppendOutcome::StaleTerm => {}
        }
        push_round(&mut facts, self.round);
        facts
    }
}

impl Payload for InstallSnapshot {
    fn summary(&self, _: &[Member]) -> String {
        let last = self.snapshot.last_included_index;
        format!("term {}, snapshot up to {last}, pieces {}–{}", self.term, self.offset + 1, self.end)
    }

    fn fields(&self) -> Vec<Fact> {
        vec![
            Fact::new("term", self.term),
            Fact::new("lastIncludedIndex", self.snapshot.last_included_index),
            Fact::new("lastIncludedTerm", self.snapshot.last_included_term),
            Fact::new("configuration", self.snapshot.config),
            Fact::new("offset", self.offset),
            Fact::new("data", ("pieces ", self.offset + 1, " to ", self.end, " of ", PIECES)),
            Fact::new("done", self.is_done()),
        ]
    }
}

impl Payload for ReadAsked {
    fn summary(&self, roster: &[Member]) -> String {
        let index =
            if self.read_index == 0 { String::new() } else { format!(", read index {}", self.read_index) };
        format!("{} for {}{index}", self.call, self.client.say(roster))
    }

    fn fields(&self) -> Vec<Fact> {
        let mut facts = vec![Fact::new("client", self.client), Fact::new("request", self.call)];
        if self.read_index > 0 {
            facts.push(Fact::new("readIndex", self.read_index));
        }
        facts
    }
}

/// Formats a heartbeat round as a suffix for a summary; empty for round 0, which means that no read uses rounds.
fn round(round: u32) -> String {
    if round == 0 { String::new() } else { format!(", round {round}") }
}

fn push_round(facts: &mut Vec<Fact>, round: u32) {
    if round > 0 {
        facts.push(Fact::new("round", round));
    }
}

fn granted(granted: bool) -> &'static str {
    if granted { "granted" } else { "refused" }
}

/// Formats the first `SHOWN` entries as `term: command`, and counts the rest.
fn list(entries: &Entries) -> String {
    const SHOWN: usize = 8;
    let shown: Vec<_> =
        entries.iter().take(SHOWN).map(|entry| format!("{}: {}", entry.term, entry.command)).collect();
    match entries.len() {
        0 => "none: a heartbeat".into(),
        count if count > SHOWN => format!("{} and {} more", shown.join(", "), count - SHOWN),
        _ => shown.join(", "),
    }
}
