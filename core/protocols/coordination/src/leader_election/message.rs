//! The messages: those of leases first, then those that bully and ring share.

use playground_engine::id::NodeId;
use playground_engine::messages;
use playground_engine::time::LocalTime;

messages! { list MESSAGES;
    /// The messages. `asked` is the node's own time when it asked: answers bring it back, so that a leader counts its lease from
    /// before the store gave it, never from after.
    #[derive(Copy)]
    pub enum Msg;
    /// Node to store: the lease is to be mine if nobody has it.
    Acquire { claim: u32, asked: LocalTime }: A "ASK" "acquire", "claim {claim}";
    /// Leader to store: let my lease begin anew.
    Renew { claim: u32, asked: LocalTime }: E "REN" "renew", "claim {claim}";
    /// Leader to store: I lead no longer.
    Release { claim: u32 }: C "REL" "release", "claim {claim}";
    /// Store to node: it is yours, until my clock shows this. The node can't use that time: its own clock is another.
    Granted { claim: u32, asked: LocalTime, until: LocalTime }: A reply "YES" "granted", "until {until} on the store's clock";
    /// Store to node: it is not yours.
    Taken { claim: u32, asked: LocalTime, leader: Option<NodeId> }: D reply "NO" "taken", "leader: {leader}";
    /// Store to whoever was refused: now it can be had.
    Free: C reply "FREE" "free", "the lease is free";
    /// Bully: are you up? Ring: the largest number so far.
    Election { number: u32 }: B "ELEC" "election", "number {number}";
    /// Bully: I am up, and larger. Ring: I have it, so you need not send it to the next.
    Answer { number: u32 }: B reply "OK" "answer", "to number {number}";
    /// The election is over.
    Coordinator { leader: NodeId, number: u32 }: D "LEAD" "coordinator", "{leader}, number {number}";
    /// The leader of bully and ring is still there.
    Beat { number: u32 }: E "BEAT" "heartbeat", "number {number}";
}
