//! Replication and commitment (§5.3, §5.4.2).

use super::super::message::Command;
use crate::id::NodeId;
use crate::protocols::raft::state::{Index, Term};
use crate::rules;

rules! { list REPLICATION;
    NO_OP = "no-op", Ordinary, (index: Index, term: Term),
        "{me} begins with an empty entry",
        "{me} appends a no-op at index {index}, so that it can commit in its term {term}",
        [], "Raft §8";
    APPEND = "append", Ordinary, (client: NodeId, index: Index, term: Term, sequence: u32),
        "{me} puts the command of {client} into its log",
        "{me} appends the command of {client} at index {index}, in term {term}",
        ["leads term {term}" / "does not lead term {term}",
         "command {sequence} is new" / "command {sequence} is known already"], "Raft §5.3";
    HEARTBEAT_DUE = "heartbeat-due", Background, (term: Term),
        "{me} says that it still leads",
        "{me} tells its followers that it still leads term {term}",
        [], "Raft §5.2";
    SEND_REST = "send-rest", Ordinary, (follower: NodeId, next: Index, last: Index),
        "{me} sends {follower} what it lacks",
        "{me} sends {follower} its entries from {next} on",
        ["last index {last} ≥ nextIndex {next}" / "last index {last} < nextIndex {next}"], "Raft §5.3";
    REFUSE_LEADER = "refuse-leader", Ordinary, (leader: NodeId, term: Term, own: Term),
        "{me} refuses {leader}: its term is over",
        "{me} refuses {leader}: its term {term} is over",
        ["term {term} ≥ {own}" / "term {term} < {own}"], "Raft §5.1";
    HEARTBEAT = "heartbeat", Background, (leader: NodeId, prev_term: Term, prev_index: Index),
        "{me} hears its leader",
        "{me} hears its leader {leader}",
        ["has entry ({prev_term},{prev_index})" / "lacks entry ({prev_term},{prev_index})"], "Raft §5.2";
    ACCEPT = "accept", Ordinary, (leader: NodeId, prev_term: Term, prev_index: Index, last: Index),
        "{me} puts the entries of {leader} into its log",
        "{me} accepts entries up to {last} from {leader}",
        ["has entry ({prev_term},{prev_index}) before them" / "lacks entry ({prev_term},{prev_index}) before them"], "Raft §5.3";
    REFUSE_SHORT = "refuse-short", Ordinary, (leader: NodeId, prev_term: Term, prev_index: Index, last: Index),
        "{me} refuses the entries of {leader}: it lacks earlier ones",
        "{me} refuses entries of {leader}: its log ends at {last}",
        ["has entry ({prev_term},{prev_index})" / "lacks entry ({prev_term},{prev_index})"], "Raft §5.3";
    REFUSE_CONFLICT = "refuse-conflict", Ordinary, (leader: NodeId, prev_term: Term, prev_index: Index, own: Term),
        "{me} refuses the entries of {leader}: it has another one before them",
        "{me} refuses entries of {leader}: its entry at {prev_index} is of term {own}, not {prev_term}",
        ["has entry ({prev_term},{prev_index})" / "has term {own} at {prev_index}, not {prev_term}"], "Raft §5.3";
    TRUNCATE = "truncate", TurningPoint, (first: Index, own: Term, its: Term, entry: Option<Command>),
        "{me} drops {entry}: its leader has another entry there",
        "{me} deletes its log from entry {first} of term {own} on: the leader has one of term {its} there",
        ["term {own} at {first}, leader has {its}" / "no conflict at {first}"], "Raft §5.3";
    FOLLOWED = "followed", Background, (follower: NodeId),
        "{me} hears that {follower} still follows",
        "{me} hears that {follower} follows it, with no more entries than before",
        [], "Raft §5.2";
    MATCH = "match", Ordinary, (follower: NodeId, index: Index, before: Index),
        "{me} learns that {follower} has entry {index}",
        "{me} learns that {follower} has its entries up to {index}",
        ["matches up to {index} > matchIndex {before}" / "matches up to {index} ≤ matchIndex {before}"], "Raft §5.3";
    BACK_UP = "back-up", Ordinary, (follower: NodeId, next: Index, before: Index, refused: Index, matches: Index),
        "{me} goes back in its log to find what {follower} lacks",
        "{me} goes back to index {next} for {follower}",
        ["refused after index {refused} > matchIndex {matches}" / "refused after index {refused} ≤ matchIndex {matches}",
         "nextIndex {next} < {before}" / "nextIndex {next} ≥ {before}"], "Raft §5.3";
    IGNORE_REFUSAL = "ignore-refusal", Background, (follower: NodeId, next: Index, before: Index, refused: Index, matches: Index),
        "{me} hears nothing new from {follower}",
        "{me} ignores a refusal of {follower}: it knows as much already",
        ["refused after index {refused} > matchIndex {matches}" / "refused after index {refused} ≤ matchIndex {matches}",
         "nextIndex {next} < {before}" / "nextIndex {next} ≥ {before}"], "Raft §5.3";
    IGNORE_OLD_REFUSAL = "ignore-refusal-term", Background, (follower: NodeId, term: Term),
        "{me} hears from {follower} too late",
        "{me} ignores a refusal of {follower}: it is about a message of an earlier term",
        ["about a message of term {term}" / "about a message of a term before {term}"], "Raft §5.1";
    IGNORE_NOT_LEADING = "ignore-not-leading", Background, (follower: NodeId, term: Term),
        "{me} hears from {follower}, but leads no more",
        "{me} ignores {follower}: it does not lead",
        ["leads term {term}" / "does not lead term {term}"], "Raft §5.1";
    COMMIT = "commit", TurningPoint, (index: Index, holders: usize, servers: usize, majority: usize, term: Term, entry: Option<Command>),
        "{me} commits {entry}: {holders} of {servers} have confirmed it",
        "{me} commits up to index {index}",
        ["on {holders} of {servers:server}, {majority} needed" / "only on {holders} of {servers:server}",
         "of its own term {term}" / "of the earlier term {term}"], "Raft §5.4.2";
    COMMIT_OLD = "commit-old", TurningPoint, (index: Index, holders: usize, servers: usize, majority: usize, term: Term, own: Term),
        "{me} commits entry {index}, although it may still be lost",
        "{me} commits up to index {index} by counting, although that entry is of the earlier term {term}",
        ["on {holders} of {servers:server}, {majority} needed" / "only on {holders} of {servers:server}",
         "of its own term {own}" / "of term {term}, not {own}, not checked"], "the broken twin of Raft §5.4.2";
    HOLD_COMMIT = "hold-commit", Ordinary, (index: Index, holders: usize, servers: usize, majority: usize, term: Term, own: Term),
        "{me} does not commit entry {index} yet: it may still be lost",
        "{me} does not commit index {index} by counting: it is of the earlier term {term}",
        ["on {holders} of {servers:server}, {majority} needed" / "only on {holders} of {servers:server}",
         "of its own term {own}" / "of term {term}, not {own}"], "Raft §5.4.2";
    STUCK = "stuck", TurningPoint, (index: Index, holders: usize, servers: usize, majority: usize, entry: Option<Command>),
        "{me} can’t commit {entry}: only {holders} of {servers} have confirmed it",
        "{me} needs {majority} of {servers:server} for index {index}, and answers no client for it until then", "Raft §5.3";
    LEARN_COMMIT = "learn-commit", Ordinary, (leader_commit: Index, commit: Index, before: Index),
        "{me} learns that entry {commit} is committed",
        "{me} learns that entries up to {commit} are committed",
        ["leaderCommit {leader_commit} > {before}" / "leaderCommit {leader_commit} ≤ {before}"], "Raft §5.3";
    APPLY = "apply", Background, (first: Index, last: Index),
        "{me} carries out the commands up to entry {last}",
        "{me} applies its entries up to {last} to its state machine",
        ["committed up to {last}" / "committed only below {first}"], "Raft §5.3";
}
