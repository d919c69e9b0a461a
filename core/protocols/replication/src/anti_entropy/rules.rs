//! The rules a step can be explained with. "2007" is the paper on Dynamo.

use super::state::{Key, Version, Word};
use playground_engine::id::NodeId;
use playground_engine::rules;

rules! { list RULES;
    PUTS = "puts", Ordinary, (key: Key, value: Word, version: Version),
        "{me} stores {value} for {key}", "{me} stores {value} for {key} as version {version}, and sends the write to the other replicas once", "Demers et al. 1987 §1.2, direct mail";
    DELETES = "deletes", TurningPoint, (key: Key, version: Version),
        "{me} deletes {key}, leaving a tombstone", "{me} stores a tombstone for {key} as version {version}", "Cassandra, tombstones";
    TAKES = "takes", Ordinary, (key: Key, from: NodeId, version: Version),
        "{me} updates {key} from {from}", "{me} replaces its entry for {key} with version {version} from {from}",
        ["that version is higher than its own" / "that version is not higher than its own; the node acts anyway"], "Demers et al. 1987 §1.3";
    TAKES_UNKNOWN = "takes-unknown", Ordinary, (key: Key, from: NodeId, version: Version),
        "{me} copies {key} from {from}", "{me} stores version {version} of {key} from {from}, since it has neither a value nor a tombstone for that key", "Dynamo 2007 §4.7";
    KEEPS = "keeps", Background, (key: Key, from: NodeId),
        "{me} keeps its own version of {key}", "{me} ignores the version of {key} that {from} sent",
        ["that version is higher than its own" / "that version is not higher than its own"], "Demers et al. 1987 §1.3";
    BEGINS = "begins", TurningPoint, (peer: NodeId),
        "{me} sends {peer} its root hash", "{me} starts a comparison with {peer} at the root of its Merkle tree, whose hash covers all keys", "Dynamo 2007 §4.7";
    IS_SAME = "is-same", Ordinary, (place: u8),
        "{me} has the same hash as it received", "{me} has the received hash at tree node {place}, so the comparison can skip that whole subtree", "Merkle 1987";
    IS_OTHER = "is-other", Ordinary, (place: u8),
        "{me} has a different hash than it received", "{me} has a different hash at tree node {place}, and replies with the hashes of its two children", "Merkle 1987";
    LOOKS_BELOW = "looks-below", Ordinary, (place: u8, differ: u32),
        "{me} compares the hashes one level down", "{me} compares the children of tree node {place}, finds {differ:difference}, and skips any equal subtree", "Dynamo 2007 §4.7";
    SKIPS = "skips", Ordinary, (place: u8),
        "{me} skips the second subtree", "{me} does not descend into tree node {place}",
        ["its hashes are equal" / "its hashes differ too; the node acts anyway"], "a faulty variant of Dynamo 2007 §4.7";
    GIVES = "gives", TurningPoint, (place: u8, peer: NodeId),
        "{me} reaches a leaf that differs, and sends its keys", "{me} sends {peer} what it holds in the key range of the leaf at tree node {place}", "Dynamo 2007 §4.7";
    ENDS = "ends", TurningPoint, (peer: NodeId),
        "{me} ends its comparison with {peer}", "{me} ends the comparison: {peer} has answered for every subtree that differed",
        "Dynamo 2007 §4.7";
    ENDS_UNSURE = "ends-unsure", TurningPoint, (peer: NodeId),
        "{me} assumes that both replicas are now equal", "{me} ends the comparison: {peer} has answered for every tree node that it asked about", "a faulty variant of Dynamo 2007 §4.7";
    ARE_EQUAL = "are-equal", TurningPoint, (peer: NodeId),
        "{me} learns that the root hashes matched", "{me} ends the comparison without sending a key: its root hash matched that of {peer}", "Merkle 1987";
    GIVES_UP = "gives-up", Ordinary, (peer: NodeId),
        "{me} times out waiting for {peer}", "{me} abandons the comparison with {peer}",
        ["a reply did not come in time" / "the timer was fired early"], "a choice of this simulation";
    DROPS = "drops", TurningPoint, (key: Key),
        "{me} drops the tombstone of {key}", "{me} drops the tombstone of {key}, and can no longer tell that deletion from a missed write", "a faulty variant of Cassandra, tombstones";
    IS_ALONE = "is-alone", Ordinary, (),
        "{me} has no such peer", "{me} starts no comparison: the chosen peer is itself, or is not in the cluster", "a choice of this simulation";
}
