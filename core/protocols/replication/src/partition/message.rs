//! The messages.

use super::state::Epoch;
use super::writes::{Dish, Dot, Writes};
use playground_engine::id::NodeId;
use playground_engine::messages;
use playground_engine::toolkit::servers::ServerSet;
use playground_engine::value::Value;

messages! { list MESSAGES;
    /// The messages.
    pub enum Msg;
    /// A heartbeat: the servers that the sender hears, its side, its newest epoch, whether it reaches that epoch's leader, and its copy.
    Alive { hears: ServerSet, side: ServerSet, epoch: Epoch, is_led: bool, writes: Writes }: E "BEAT" "heartbeat", "I hear {hears}; lunch: {writes}";
    /// A request for a vote, with the servers that the candidate reaches.
    Claim { epoch: Epoch, side: ServerSet }: A "LEAD" "claim", "epoch {epoch}; I reach {side}";
    /// A leader's copy with a new write.
    Store { epoch: Epoch, writes: Writes }: B "ST" "store", "epoch {epoch}; lunch: {writes}";
    /// A vote or an acknowledgement, with the sender's copy.
    Yes { epoch: Epoch, writes: Writes }: A reply "YES" "yes", "epoch {epoch}; lunch: {writes}";
    /// A refusal, with the sender's newest epoch and its copy.
    No { epoch: Epoch, own: Epoch, writes: Writes }: D reply "NO" "no", "epoch {epoch}; my epoch is {own}";
    /// A client's write. A follower forwards it to its leader.
    Put { client: NodeId, number: u64, dish: Dish }: C "PUT" "put", "lunch ← {dish}";
    /// The write is accepted.
    Accepted { number: u64, write: Dot }: C reply "OK" "accepted", "accepted";
    /// The write is refused, and will never take effect.
    Refused { number: u64 }: D reply "NOT" "refused", "refused";
}

impl From<Dot> for Value {
    fn from(dot: Dot) -> Self {
        Self::Ballot(dot.count, Some(dot.by))
    }
}
