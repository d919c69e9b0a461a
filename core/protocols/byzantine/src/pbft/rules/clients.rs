//! Clients (§4.1).

use playground_engine::id::NodeId;
use playground_engine::rules;
use playground_engine::toolkit::client::ClientRules;
use playground_engine::toolkit::registers::Call;

rules! { list CLIENTS;
    CLIENT_STARTS = "client-starts", Background, (),
        "{me} is idle",
        "{me} has no request to send yet", "PBFT §4.1";
    REQUEST = "request", Ordinary, (replica: NodeId, timestamp: u32, call: Call),
        "{me} sends the request “{call}” to {replica}",
        "{me} sends its request {timestamp} to {replica}", "PBFT §4.1";
    RETRY = "retry", Ordinary, (timestamp: u32),
        "{me} times out and sends its request to all replicas",
        "{me} has no result yet, so it broadcasts request {timestamp}: the primary may be faulty", "PBFT §4.1";
    COUNT_REPLY = "count-reply", Ordinary, (replica: NodeId, timestamp: u32, count: usize, needed: usize),
        "{me} has a reply from {replica} and waits for more that match",
        "{me} counts the reply from {replica} to request {timestamp}: {count} of the f + 1 = {needed} matching replies it needs", "PBFT §4.1";
    ACCEPT = "accept", Ordinary, (timestamp: u32, count: usize, needed: usize),
        "{me} accepts the result: f + 1 replies match",
        "{me} accepts the result of request {timestamp}: if at most f replicas are faulty, any f + 1 = {needed:replica} include a correct one",
        ["{count:matching reply|matching replies}, f + 1 = {needed} needed" / "only {count} of f + 1 = {needed:matching reply|matching replies}"], "PBFT §4.1";
    ACCEPT_FIRST = "accept-first", TurningPoint, (timestamp: u32, count: usize, needed: usize),
        "{me} accepts the first reply",
        "{me} accepts the first reply to request {timestamp}, although it may come from a Byzantine replica",
        ["{count:matching reply|matching replies}, f + 1 = {needed} needed" / "only {count} of f + 1 = {needed:matching reply|matching replies}; the node acts anyway"], "a faulty variant of PBFT §4.1";
    LATE_REPLY = "late-reply", Background, (replica: NodeId, timestamp: u32),
        "{me} ignores a late reply",
        "{me} ignores the reply from {replica} to request {timestamp}: that request is no longer outstanding", "PBFT §4.1";
    NO_SUCH_REPLICA = "no-such-replica", Ordinary, (replica: u64),
        "{me} sends to the primary: there is no replica {replica}",
        "{me} was told to contact replica {replica} first, but there is no such replica, so it contacts the primary", "a choice of this simulation";
    QUEUE = "queue", Ordinary, (position: usize),
        "{me} queues the request",
        "{me} already has a request outstanding, so it queues this one at position {position}; its latency counts from now", "PBFT §4.1";
    BUSY = "busy", Background, (),
        "{me} is still waiting for a result",
        "{me} issues no new request until the outstanding one is answered", "a choice of this simulation";
    QUEUE_FULL = "queue-full", Ordinary, (waiting: usize),
        "{me} refuses the operation: its queue is full",
        "{me} refuses the operation: its queue of {waiting} is full", "a choice of this simulation";
}

/// Rules that clients of PBFT share with those of other protocols.
pub(crate) static CLIENT: ClientRules = ClientRules {
    starts: CLIENT_STARTS,
    request: REQUEST,
    queue: QUEUE,
    busy: BUSY,
    queue_full: QUEUE_FULL,
    ..ClientRules::new("PBFT §4.1", "PBFT §4.1", "PBFT §4.1")
};
