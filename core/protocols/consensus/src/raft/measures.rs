//! The measures of a Raft run, in addition to those that every protocol has.

use super::message::MESSAGES;
use super::theory;
use playground_engine::id::NodeId;
use playground_engine::measure::{
    Asked, Evidence, Measure, Theory, Unit, consensus_time_p50, consensus_time_p95, ratio,
};
use playground_engine::protocol::kind_named;
use playground_engine::trace::MarkKind;

/// Messages that replicate entries: AppendEntries with entries, and its answers.
const REPLICATION: [u8; 3] = [
    kind_named(MESSAGES, "AppendEntries"),
    kind_named(MESSAGES, "AppendEntries success"),
    kind_named(MESSAGES, "AppendEntries refused"),
];
/// Messages that elections take: votes and pre-votes.
const ELECTION: [u8; 6] = [
    kind_named(MESSAGES, "RequestVote"),
    kind_named(MESSAGES, "vote granted"),
    kind_named(MESSAGES, "vote refused"),
    kind_named(MESSAGES, "PreVote"),
    kind_named(MESSAGES, "pre-vote granted"),
    kind_named(MESSAGES, "pre-vote refused"),
];

/// Operations from here on are not commands for the state machine.
const COMMANDS_END: u8 = playground_engine::toolkit::client::TURN;

/// Position of the operation that reads.
const GET: u8 = 1;

/// Returns whether a command becomes a log entry. A read does only if reads go through the log.
fn is_logged(run: &Evidence<'_>, asked: &Asked) -> bool {
    let spares = |id: &&str| run.params.is_on(id);
    let logs_reads = || !["reads", "twin-local-read", "twin-lease-read"].iter().any(spares);
    asked.operation < COMMANDS_END && (asked.operation != GET || logs_reads())
}

/// Returns the commands that took effect as log entries.
fn commands<'a>(run: &'a Evidence<'_>) -> impl Iterator<Item = &'a Asked> {
    run.operations.iter().filter(|asked| is_logged(run, asked) && asked.took_us().is_some())
}

/// Returns the share of candidacies that did not win.
fn vain_candidacies(run: &Evidence<'_>) -> Option<f64> {
    let (stood, won) = (run.marked(MarkKind::NewTerm), run.marked(MarkKind::Elected));
    ratio(stood.saturating_sub(won), stood)
}

/// Returns the share of split votes among the terms that had a split vote or a leader. A term is split if it had several candidates
/// at once and no winner. The newest term is not counted as split, since it may still elect a leader.
fn split_votes(run: &Evidence<'_>) -> Option<f64> {
    let elected = run.numbers(MarkKind::Elected);
    // The term of each server's latest candidacy, and the terms that had two candidates at once.
    let (mut standing, mut contested): (Vec<(Option<NodeId>, u64)>, Vec<u64>) = (Vec::new(), Vec::new());
    for mark in run.marks.iter().filter(|mark| mark.kind == MarkKind::NewTerm) {
        standing.retain(|(node, _)| *node != mark.node);
        contested.extend(standing.iter().map(|(_, term)| *term).find(|term| *term == mark.number));
        standing.push((mark.node, mark.number));
    }
    contested.sort_unstable();
    contested.dedup();
    let newest = run.numbers(MarkKind::NewTerm).last().copied();
    let is_split = |term: &&u64| elected.binary_search(term).is_err() && Some(**term) < newest;
    let split = contested.iter().filter(is_split).count() as u64;
    ratio(split, split + elected.chunk_by(|a, b| a == b).count() as u64)
}

/// The theoretical commit latency: AppendEntries to a majority, and the replies.
const ROUND_TRIP: Theory =
    Theory { formula: "2 message delays: one round trip", value: theory::commit_latency };

/// Raft's measures.
pub(super) const MEASURES: &[Measure] = &[
    Measure {
        id: "takeover",
        title: "Time to elect after a fault",
        unit: Unit::Micros,
        text: "The time from the last fault at a leader until another was elected. The theory (thesis §9.3, plus the delay of the last \
               heartbeat) assumes that the leader crashes at a random moment between two heartbeats, all other servers are up, a share p \
               of terms ends in a split vote, every message takes l (the current mean link delay), clients are idle, a leader appends \
               a no-op, and pre-vote and check-quorum are off. It is shown for p up to 40 %, and for more than five members only with \
               constant delays. A crash just after the leader has sent a message adds half a heartbeat interval.",
        value: |run| run.takeover(),
        theory: Some(Theory {
            formula: "(Tmin + (Tmax − Tmin) / n + l) / (1 − p) + 2l − heartbeat / 2",
            value: theory::time_to_elect,
        }),
    },
    Measure {
        id: "command-latency",
        title: "Command latency, median",
        unit: Unit::Micros,
        text: "The time from request to reply, for commands that go through the log: to the leader, to a majority and back (the commit), and \
               back to the client. Reads that bypass the log do not count. The theory assumes that every message takes the current mean \
               link delay.",
        value: |run| run.latency(50, |asked| is_logged(run, asked)),
        theory: Some(Theory {
            formula: "4 message delays with a known leader, 2 of them to commit",
            value: theory::command_latency,
        }),
    },
    Measure {
        id: "commit-latency",
        title: "Commit latency, median",
        unit: Unit::Micros,
        text: "The time from when the leader appends a client’s command until a leader’s commitIndex reaches it. This is Raft’s consensus \
               time. No-ops, configurations and overwritten entries do not count. The theory assumes that every message takes the current \
               mean link delay.",
        value: |run| run.consensus_time(50),
        theory: Some(ROUND_TRIP),
    },
    Measure {
        id: "messages-per-command",
        title: "Replication messages per command",
        unit: Unit::Count,
        text: "Non-empty AppendEntries, their replies and rejected heartbeats, divided by the commands that took effect. Reads that \
               bypass the log do not count. Batching lowers the number; retransmissions and new leaders’ no-ops raise it. The theory \
               assumes a long run with one busy client and no faults: a command takes 2 (n − 1) messages, and twice that if a heartbeat \
               falls within its round trip.",
        value: |run| ratio(run.sent_of(&REPLICATION), commands(run).count() as u64),
        theory: Some(Theory {
            formula: "2 (n − 1) (1 + round trip / heartbeat)",
            value: theory::messages_per_command,
        }),
    },
    Measure {
        id: "messages-per-election",
        title: "Messages per election",
        unit: Unit::Count,
        text: "Vote and pre-vote requests and their replies, divided by the leaders elected. Split votes raise the number; a leadership \
               transfer needs no pre-votes. A single candidate takes 2 (n − 1) messages, or twice that with pre-vote. The theory gives \
               the mean for a first election without faults or pre-vote, with l and p as for split votes.",
        value: |run| ratio(run.sent_of(&ELECTION), run.marked(MarkKind::Elected)),
        theory: Some(Theory {
            formula: "2 (n − 1) for each of (1 + n l − lⁿ) / (1 − p) candidates",
            value: theory::messages_per_election,
        }),
    },
    Measure {
        id: "vain-candidacies",
        title: "Failed candidacies",
        unit: Unit::Share,
        text: "The share of candidacies that did not win, because of split votes, lost requests or out-of-date logs.",
        value: vain_candidacies,
        theory: None,
    },
    Measure {
        id: "split-votes",
        title: "Split votes",
        unit: Unit::Share,
        text: "Terms with several candidates and no winner, as a share of those terms plus the terms with a leader. In the theory (thesis \
               §9.2), s of n servers time out uniformly within a range, and a message takes the fraction l of that range. With \
               probability p, too many time out within l of the first. The value is the mean over runs with one election, constant \
               delays, no faults and no pre-vote. One split makes a run’s share one half, so the mean is about p / 2.",
        value: split_votes,
        theory: Some(Theory {
            formula: "Σ (1 − p) pʲ j / (j + 1), with p = Σ C(s, k) lᵏ (1 − l)ˢ⁻ᵏ, k from s − ⌊n / 2⌋ to s",
            value: theory::split_votes,
        }),
    },
    consensus_time_p50(ROUND_TRIP),
    consensus_time_p95(),
];
