//! Clients, and reads that do not go through the log (§8; thesis §6.3, §6.4).

use crate::raft::state::{Index, Term};
use playground_engine::id::NodeId;
use playground_engine::rules;
use playground_engine::toolkit::client::ClientRules;
use std::time::Duration;

rules! { list CLIENTS;
    // Clients.
    REPLY_APPLIED = "reply-applied", Ordinary, (client: NodeId, sequence: u32, index: Index),
        "{me} replies to {client}: the request is done",
        "{me} replies to {client}: request {sequence} is committed and applied",
        ["entry {index} is applied" / "entry {index} is not applied"], "Raft §8";
    LOCAL_READ = "local-read", TurningPoint, (client: NodeId, applied: Index),
        "{me} answers {client} without confirming its leadership",
        "{me} answers {client} from its own state, applied up to {applied}, without confirming that it is still the leader",
        ["is a majority by itself" / "no majority has confirmed its leadership since the read arrived; the node acts anyway",
         "has committed an entry of its term" / "has committed no entry of its term; the node acts anyway"], "a faulty variant of Raft §8";
    REPLY_AGAIN = "reply-again", Ordinary, (client: NodeId, sequence: u32),
        "{me} repeats its reply to {client}",
        "{me} answers {client} from the client’s session: request {sequence} was already applied",
        ["request {sequence} is new" / "request {sequence} was applied before"], "Raft thesis §6.3";
    IGNORE_OLD_COMMAND = "ignore-old-command", Background, (client: NodeId, sequence: u32),
        "{me} ignores an old request from {client}",
        "{me} ignores request {sequence} from {client}: a later one was already applied",
        ["request {sequence} is new" / "request {sequence} is old"], "Raft thesis §6.3";
    IGNORE_IN_LOG = "ignore-in-log", Background, (client: NodeId, sequence: u32, index: Index),
        "{me} already has this request from {client}",
        "{me} already has {client}’s request {sequence} in its log, at index {index}",
        ["request {sequence} is not in the log" / "request {sequence} is at index {index}"], "Raft thesis §6.3";
    REDIRECT = "redirect", Ordinary, (client: NodeId, leader: NodeId),
        "{me} redirects {client} to {leader}",
        "{me} redirects {client} to {leader}, the last leader it knows of",
        ["leads" / "does not lead"], "Raft §8";
    REDIRECT_UNKNOWN = "redirect-unknown", Ordinary, (client: NodeId),
        "{me} rejects {client}: it knows of no leader",
        "{me} rejects {client}’s request, and has no leader to redirect it to",
        ["leads" / "does not lead"], "Raft §8";

    // Reads that do not go through the log.
    READ_ASKED = "read-asked", Ordinary, (client: NodeId, index: Index, round: u32, term: Term),
        "{me} confirms its leadership before answering {client}",
        "{me} notes read index {index} for {client}’s read, and confirms its leadership with heartbeat round {round}",
        ["has committed an entry of its term {term}" / "has committed no entry of its term {term} yet: waits for index {index}"], "Raft thesis §6.4";
    READ_EARLY = "read-early", TurningPoint, (client: NodeId, index: Index, round: u32, term: Term),
        "{me} picks a read index for {client} too early",
        "{me} notes read index {index} for {client}’s read and begins heartbeat round {round}, although later entries may be committed",
        ["has committed an entry of its term {term}" / "has committed no entry of its term {term} yet; the node acts anyway"], "a faulty variant of Raft thesis §6.4";
    READ_INDEX = "read-index", Ordinary, (client: NodeId, round: u32, index: Index, applied: Index),
        "{me} answers {client}: its leadership is confirmed",
        "{me} answers {client} from its state machine: it was still the leader when the read arrived",
        ["a majority answered round {round} or a later one" / "no majority has answered round {round}",
         "applied {applied} ≥ read index {index}" / "applied {applied} < read index {index}"], "Raft thesis §6.4";
    ASK_READ_INDEX = "ask-read-index", Ordinary, (client: NodeId, leader: NodeId),
        "{me} asks {leader} for the read index before answering {client}",
        "{me} receives a read from {client}, and asks {leader}, the last leader it knows of, how far the log is committed",
        [], "Raft thesis §6.4";
    TELL_READ_INDEX = "tell-read-index", Ordinary, (follower: NodeId, index: Index, round: u32),
        "{me} sends {follower} the read index",
        "{me} sends {follower} read index {index}: it was still the leader when the request arrived",
        ["a majority answered round {round} or a later one" / "no majority has answered round {round}"], "Raft thesis §6.4";
    AWAIT_INDEX = "await-index", Ordinary, (client: NodeId, applied: Index, index: Index),
        "{me} delays {client}’s read until it catches up",
        "{me} delays {client}’s read until it has applied its log up to {index}",
        ["applied {applied} ≥ read index {index}" / "applied {applied} < read index {index}"], "Raft thesis §6.4";
    FOLLOWER_READ = "follower-read", Ordinary, (client: NodeId, applied: Index, index: Index),
        "{me} answers {client}: it has reached the read index",
        "{me} answers {client} from its state machine: it has applied its log up to read index {index}",
        ["applied {applied} ≥ read index {index}" / "applied {applied} < read index {index}"], "Raft thesis §6.4";
    FOLLOWER_LOCAL_READ = "follower-local-read", TurningPoint, (client: NodeId, applied: Index),
        "{me} answers {client} without asking the leader",
        "{me} answers {client} from its own state, applied up to {applied}, without asking for the read index",
        ["has applied up to the read index" / "has no read index from a leader; the node acts anyway"], "a faulty variant of Raft thesis §6.4";
    LEASE = "lease", Background, (round: u32, length: Duration),
        "{me} holds a read lease",
        "{me} may serve reads locally for {length} from the start of round {round}",
        ["a majority answered round {round}" / "no majority has answered round {round}"], "Raft thesis §6.4.1";
    LEASE_READ = "lease-read", Ordinary, (client: NodeId, left: Duration),
        "{me} answers {client} under its lease",
        "{me} answers {client} from its state machine without contacting anyone: it trusts its clock",
        ["is a majority by itself" / "no majority has confirmed its leadership since the read arrived; the node acts anyway",
         "the lease lasts {left} more by its own clock" / "the lease has expired",
         "has committed an entry of its term" / "has committed no entry of its term"], "Raft thesis §6.4.1";
}

/// The rules of clients.
pub(crate) static CLIENT: ClientRules = ClientRules::new("Raft §8", "Raft §8", "Raft thesis §6.3");
