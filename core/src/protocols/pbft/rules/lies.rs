//! The reasons of Byzantine nodes, which do not do what their code says (§2).

use crate::id::NodeId;
use crate::protocols::pbft::signing::Digest;
use crate::protocols::pbft::state::Seq;
use crate::rules;
use crate::value::Value;
use std::time::Duration;

rules! { list LIES;
    LIE_SILENT = "lie-silent", TurningPoint, (to: NodeId),
        "{me} keeps a message to {to} to itself",
        "{me} lies: it keeps its message to {to} to itself", "PBFT §2";
    LIE_ORDER = "lie-order", TurningPoint, (to: NodeId, told: Seq, meant: Seq, request: Value),
        "{me} lies: “{request}” is number {meant} for some, and {told} for others",
        "{me} lies: it tells {to} sequence number {told} where the other half hears {meant}", "PBFT §2";
    VOTES_BOTH_WAYS = "votes-both-ways", Ordinary, (to: NodeId, told: Seq, meant: Seq),
        "{me} keeps up its lie: it votes for both orders",
        "{me} lies: it tells {to} sequence number {told} where the other half hears {meant}", "PBFT §2";
    LIE_DIGEST = "lie-digest", TurningPoint, (to: NodeId, seq: Seq, told: Digest, meant: Digest),
        "{me} lies to {to} about number {seq}",
        "{me} lies: it tells {to} {told} at {seq}, not {meant}", "PBFT §2";
    LIE_ANSWER = "lie-answer", TurningPoint, (to: NodeId),
        "{me} gives {to} a false answer",
        "{me} lies: it tells {to} another answer", "PBFT §2";
    LIE_FORGE = "lie-forge", TurningPoint, (to: NodeId, seq: Seq),
        "{me} sends {to} votes that others never gave",
        "{me} lies: it sends {to} votes at {seq} in the names of others, signed with its own key", "PBFT §2";
    LIE_REPLAY = "lie-replay", TurningPoint, (to: NodeId),
        "{me} sends {to} the same message three times",
        "{me} sends {to} the same message three times, two of them late", "PBFT §2";
    LIE_DELAY = "lie-delay", TurningPoint, (to: NodeId, by: Duration),
        "{me} holds a message to {to} back",
        "{me} holds its message to {to} back for {by}", "PBFT §2";
    LIE_PROOF = "lie-proof", TurningPoint, (to: NodeId),
        "{me} sends {to} a false proof",
        "{me} lies: it sends {to} what the proof with it does not bear out", "PBFT §2";
    LIE_HIDE = "lie-hide", TurningPoint, (to: NodeId, prepared: usize),
        "{me} hides from {to} what it knows",
        "{me} lies: it hides its certificates from {to} (of requests: {prepared})", "PBFT §2";
}
