//! The rules a step can be explained with.

use super::state::Word;
use playground_engine::id::NodeId;
use playground_engine::rules;
use playground_engine::toolkit::vector_clock::Relation;

rules! { list RULES;
    WORKS = "works", Background, (lamport: u32),
        "{me} has a local event", "{me} has a local event: it adds 1 to its own vector entry, and its Lamport time is {lamport}", "Lamport 1978, IR1";
    TELLS = "tells", Ordinary, (other: NodeId, lamport: u32),
        "{me} sends {other} a message", "{me} sends {other} a message that carries its vector and its Lamport time {lamport}", "Lamport 1978, IR2 (a)";
    HEARS = "hears", Ordinary, (from: NodeId, event: u32, relation: Relation, lamport: u32),
        "{me} merges {from}’s clocks into its own",
        "{me} merges the clocks of the event with {from}’s vector entry {event}, and its Lamport time becomes {lamport}; that event’s order relative to {me}’s previous one: {relation}",
        "Lamport 1978, IR2 (b); Mattern 1989 §7";
    HEARS_FIRST = "hears-first", Ordinary, (from: NodeId, event: u32, lamport: u32),
        "{me} merges {from}’s clocks into its own", "{me} merges the clocks of the event with {from}’s vector entry {event} in its own first event, and its Lamport time becomes {lamport}",
        "Lamport 1978, IR2 (b); Mattern 1989 §7";
    HEARS_IN_VAIN = "hears-in-vain", Ordinary, (from: NodeId, event: u32),
        "{me} does not merge {from}’s vector", "{me} ignores the vector of the event with {from}’s vector entry {event}, and increments only its own entry",
        "a faulty variant of Mattern 1989 §7";
    POSTS = "posts", TurningPoint, (word: Word),
        "{me} posts “{word}”", "{me} broadcasts “{word}”, which depends on every post that it has delivered", "Birman et al. 1991 §5.1";
    RELEASES = "releases", TurningPoint, (word: Word, first: Word),
        "{me} delivers “{first}”, and then the buffered “{word}”", "{me} takes “{word}” out of its hold-back queue, now that “{first}” is delivered",
        ["every post it depends on is delivered" / "a post it depends on is missing"], "Birman et al. 1991 §5.1";
    READS = "reads", TurningPoint, (word: Word, from: NodeId),
        "{me} delivers “{word}”", "{me} delivers {from}’s post “{word}” to its reader",
        ["it has delivered every post that {from} had" / "{from} had delivered more; the node acts anyway"], "Birman et al. 1991 §5.1";
    KEEPS_BACK = "keeps-back", TurningPoint, (word: Word, from: NodeId),
        "{me} buffers “{word}”: an earlier post is missing",
        "{me} keeps {from}’s post “{word}” in its hold-back queue until it has delivered every post that {from} had",
        ["it has delivered every post that {from} had" / "{from} had delivered more"], "Birman et al. 1991 §5.1";
    COMES_TWICE = "comes-twice", Background, (word: Word, from: NodeId),
        "{me} ignores an old or duplicate post", "{me} already has {from}’s post “{word}”, or a later post from {from}", "a choice of this simulation";
    TALKS_TO_ITSELF = "talks-to-itself", Ordinary, (),
        "{me} sends nothing", "{me} sends nothing: the receiver must be another process of this run", "a choice of this simulation";
    DROPS_OLDEST = "drops-oldest", TurningPoint, (word: Word, from: NodeId),
        "{me} drops “{word}”: its hold-back queue is full", "{me} drops {from}’s post “{word}”, the oldest in its full hold-back queue",
        "a choice of this simulation";
}
