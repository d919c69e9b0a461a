//! The reasons for refusing a command, and their messages.

use crate::base::id::{MessageId, NodeId};
use crate::base::link::LinkProfileError;
use crate::view::DiskState;
use std::fmt;

/// The reason why a command was refused. A refused command changes nothing.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Refusal {
    /// The run has no such node.
    NoNode(NodeId),
    /// The message is not in flight: it was delivered, lost, or not sent yet.
    NoMessage(MessageId),
    /// The node has no such running timer.
    NoTimer(NodeId),
    /// The node is crashed.
    Crashed(NodeId),
    /// The node is paused.
    Paused(NodeId),
    /// The node is not crashed.
    NotCrashed(NodeId),
    /// The node is not paused.
    NotPaused(NodeId),
    /// The node's disk was never copied.
    NoCopy(NodeId),
    /// The node's disk is already in this state.
    DiskIsSo(NodeId, DiskState),
    /// The message is held until its sender's pending writes reach the disk.
    Unsaved(NodeId),
    /// The link is cut.
    Cut(NodeId, NodeId),
    /// The protocol has no such operation, or not on this node.
    NoOperation,
    /// The operation's arguments are invalid.
    Arguments {
        /// A description of the expected arguments: `value from 0 to 999`.
        wanted: String,
    },
    /// The protocol has no such Byzantine behaviour.
    NoBehaviour,
    /// The node is a client, and only servers can be Byzantine.
    HonestClient(NodeId),
    /// The link profile is out of bounds.
    Profile(LinkProfileError),
    /// The replay diverges: a path found without simulated time, or a saved branch, cannot be reproduced in this run.
    Elsewhere,
    /// The duration exceeds the limit for one command.
    TooLong,
    /// A limit of the run is reached. Holds the name of what is limited, such as `commands` or `branches`.
    Full(&'static str),
}

impl Refusal {
    /// Formats the refusal, using `name` for the names of nodes.
    pub fn told(&self, name: &dyn Fn(NodeId) -> String) -> String {
        match self {
            Self::NoNode(node) => format!("there is no node {node}"),
            Self::NoMessage(id) => format!("message {id} is not in flight"),
            Self::NoTimer(node) => format!("{} has no such timer running", name(*node)),
            Self::Crashed(node) => format!("{} is crashed: restart it first", name(*node)),
            Self::Paused(node) => format!("{} is paused: resume it first", name(*node)),
            Self::NotCrashed(node) => format!("{} is not crashed", name(*node)),
            Self::NotPaused(node) => format!("{} is not paused", name(*node)),
            Self::NoCopy(node) => format!("the disk of {} has no backup", name(*node)),
            Self::DiskIsSo(node, state) => format!("the disk of {} {} already", name(*node), state.words()),
            Self::Unsaved(node) => format!("it is waiting for a disk write at {}", name(*node)),
            Self::Cut(from, to) => {
                format!("the link from {} to {} is cut: heal it first", name(*from), name(*to))
            }
            Self::NoOperation => "this node has no such operation".into(),
            Self::Arguments { wanted } => format!("this operation wants {wanted}"),
            Self::NoBehaviour => "the protocol has no such Byzantine behaviour".into(),
            Self::HonestClient(node) => {
                format!("{} is a client: only servers can be Byzantine", name(*node))
            }
            Self::Profile(error) => error.to_string(),
            Self::Elsewhere => {
                "it was found in the untimed model, and takes a different path once time passes".into()
            }
            Self::TooLong => "that is too long: the limit is one hour at a time".into(),
            Self::Full(what) => format!("the run has too many {what} already"),
        }
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.told(&|node| node.to_string()))
    }
}

impl std::error::Error for Refusal {}
