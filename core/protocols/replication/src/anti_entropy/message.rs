//! The messages.

use super::state::{Entry, Key, Pair};
use playground_engine::messages;
use playground_engine::toolkit::merkle::Digest;

messages! { list MESSAGES;
    /// The messages. `walk` is the number of a comparison, `place` the index of a tree node: the root is 1, its children 2 and 3.
    pub enum Msg;
    /// The sender's hash at a tree node.
    Ask { walk: u32, place: u8, hash: Digest }: A "HASH" "hash", "tree node {place}: {hash}";
    /// The hashes match, so the subtree is equal.
    Same { walk: u32, place: u8 }: A reply "SAME" "same", "tree node {place}";
    /// The hashes differ; these are the hashes of the node's children.
    Below { walk: u32, place: u8, left: Digest, right: Digest }: A reply "DIFF" "differs", "tree node {place}: children {left} and {right}";
    /// All of the sender's entries in a leaf's range.
    Give { walk: u32, place: u8, pairs: Vec<Pair> }: B "KEYS" "keys", "{pairs}";
    /// The entries of that range that the receiver lacks, or has in a lower version.
    Return { walk: u32, place: u8, pairs: Vec<Pair> }: B reply "BACK" "newer keys", "{pairs}";
    /// A client's write, sent by the replica that accepted the write.
    Write { key: Key, entry: Entry }: C "WR" "write", "{key} ← {entry}";
}
