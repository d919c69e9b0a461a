//! Clients (§4.1).

use crate::id::NodeId;
use crate::rules;
use crate::toolkit::client::ClientRules;
use crate::toolkit::registers::Call;

rules! { list CLIENTS;
    CLIENT_STARTS = "client-starts", Background, (),
        "{me} waits for something to do",
        "{me} waits for something to do", "PBFT §4.1";
    REQUEST = "request", Ordinary, (replica: NodeId, timestamp: u32, call: Call),
        "{me} sends {replica} the request “{call}”",
        "{me} sends its request {timestamp} to {replica}", "PBFT §4.1";
    RETRY = "retry", Ordinary, (timestamp: u32),
        "{me} has waited long enough and asks all replicas",
        "{me} has no f + 1 matching replies and sends its request {timestamp} to all replicas", "PBFT §4.1";
    COUNT_REPLY = "count-reply", Ordinary, (replica: NodeId, timestamp: u32, count: usize, needed: usize),
        "{me} has the answer of {replica} and waits for another like it",
        "{me} counts the reply of {replica} to request {timestamp} and waits for more: {count} of f + 1 = {needed} agree", "PBFT §4.1";
    ACCEPT = "accept", Ordinary, (timestamp: u32, count: usize, needed: usize),
        "{me} has its answer: enough replicas say the same",
        "{me} accepts the answer to request {timestamp}: of any f + 1 = {needed:replica} at least one is correct, if no more than f lie",
        ["{count:reply agrees|replies agree}, f + 1 = {needed} needed" / "only {count} of f + 1 = {needed:reply that agrees|replies that agree}"], "PBFT §4.1";
    ACCEPT_FIRST = "accept-first", TurningPoint, (timestamp: u32, count: usize, needed: usize),
        "{me} believes the first answer",
        "{me} takes the first answer to request {timestamp} for true",
        ["{count:reply agrees|replies agree}, f + 1 = {needed} needed" / "only {count} of f + 1 = {needed:reply that agrees|replies that agree}, not checked"], "the broken twin of PBFT §4.1";
    LATE_REPLY = "late-reply", Background, (replica: NodeId, timestamp: u32),
        "{me} has its answer already",
        "{me} ignores a reply of {replica} to request {timestamp}: it does not wait for it any more", "PBFT §4.1";
    NO_SUCH_REPLICA = "no-such-replica", Ordinary, (replica: u64),
        "{me} asks the primary: there is no replica {replica}",
        "{me} was to ask replica {replica} first, but there is none: it asks the primary", "the playground's choice";
    QUEUE = "queue", Ordinary, (position: usize),
        "{me} keeps the request for later",
        "{me} waits for an answer and keeps the request for later, as number {position} in its queue; how long it takes counts from now", "PBFT §4.1";
    BUSY = "busy", Background, (),
        "{me} still waits for an answer",
        "{me} waits for an answer before it thinks of its next request", "the playground's choice";
    QUEUE_FULL = "queue-full", Ordinary, (waiting: usize),
        "{me} refuses: too much is waiting",
        "{me} refuses the operation: its queue of {waiting} is full", "the playground's choice";
}

/// Rules that clients of PBFT share with those of other protocols.
pub static CLIENT: ClientRules = ClientRules {
    starts: CLIENT_STARTS,
    request: REQUEST,
    queue: QUEUE,
    busy: BUSY,
    queue_full: QUEUE_FULL,
    ..ClientRules::new("PBFT §4.1", "PBFT §4.1", "PBFT §4.1")
};
