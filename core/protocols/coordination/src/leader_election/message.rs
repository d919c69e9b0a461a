//! The messages: those of leases first, then those that bully and ring share.

use playground_engine::id::NodeId;
use playground_engine::messages;
use playground_engine::time::LocalTime;

messages! { list MESSAGES;
    /// The messages. `asked` is the time of the request by the node's own clock. Replies echo it, so that a leader counts its lease
    /// from before the store granted it, never from after.
    #[derive(Copy)]
    pub enum Msg;
    /// Node to store: requests the lease if no other node holds it.
    Acquire { claim: u32, asked: LocalTime }: A "ASK" "acquire", "claim {claim}";
    /// Leader to store: requests that the lease be renewed for its full length.
    Renew { claim: u32, asked: LocalTime }: E "REN" "renew", "claim {claim}";
    /// Leader to store: releases the lease.
    Release { claim: u32 }: C "REL" "release", "claim {claim}";
    /// Store to node: grants or renews the lease. `until` is the expiry by the store's clock, so the node cannot time the lease by it.
    Granted { claim: u32, asked: LocalTime, until: LocalTime }: A reply "YES" "granted", "until {until} on the store's clock";
    /// Store to node: refuses a request or renewal. `leader` is the current holder, if any.
    Taken { claim: u32, asked: LocalTime, leader: Option<NodeId> }: D reply "NO" "taken", "leader: {leader}";
    /// Store to each node that it has refused: the lease is now free.
    Free: C reply "FREE" "free", "the lease is free";
    /// Bully: challenges a node with a higher number. Ring: carries a candidate's number to the successor.
    Election { number: u32 }: B "ELEC" "election", "number {number}";
    /// Bully: a node with a higher number is running. Ring: acknowledges a message, so that its sender does not skip this node.
    Answer { number: u32 }: B reply "OK" "answer", "to number {number}";
    /// Announces the winner of an election.
    Coordinator { leader: NodeId, number: u32 }: D "LEAD" "coordinator", "{leader}, number {number}";
    /// Bully and ring: the leader's heartbeat.
    Beat { number: u32 }: E "BEAT" "heartbeat", "number {number}";
}
