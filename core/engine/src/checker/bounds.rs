//! The limits of a search and its network model.

use serde::{Deserialize, Serialize};

/// The limits and options of a search. States beyond the limits are not visited.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bounds {
    /// Maximum number of distinct states.
    pub states_max: u64,
    /// Maximum number of transitions from the initial state.
    pub depth_max: u32,
    /// Maximum number of messages lost on a path; `None` for no limit.
    pub drops: Option<u8>,
    /// Maximum number of deliveries on a path that leave a duplicate in the network. Ignored for [`NetworkKind::Set`].
    pub duplicates: u8,
    /// Maximum number of crashes on a path. A crashed node may restart at any time.
    pub crashes: u8,
    /// Maximum number of client operations on a path. Each member is offered its first write and its first read, or every
    /// operation if all have few arguments. The n-th operation writes the n-th value; other arguments have their defaults.
    pub commands: u8,
    /// Maximum number of timers fired on a path; `None` for no limit.
    pub timers: Option<u8>,
    /// The semantics of the network.
    pub network: NetworkKind,
    /// The search order.
    pub order: Order,
    /// Whether to merge states that differ only in the names of interchangeable nodes ([`crate::protocol::Checks::symmetric`]).
    /// This visits fewer states and finds violations of the same properties.
    pub symmetry: bool,
    /// Number of random executions that a `chaos::Search` runs if the model checker finds nothing. The model checker
    /// itself ignores this. Stored settings call it `futures`.
    #[serde(rename = "futures")]
    pub random_runs: u32,
}

impl Default for Bounds {
    fn default() -> Self {
        Self {
            states_max: 1_000_000,
            depth_max: u32::MAX,
            drops: Some(0),
            duplicates: 0,
            crashes: 0,
            commands: 0,
            timers: None,
            network: NetworkKind::Multiset,
            order: Order::BreadthFirst,
            symmetry: false,
            random_runs: 0,
        }
    }
}

/// The delivery semantics of the network.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum NetworkKind {
    /// A message once sent can be delivered at any later time, again and again (Gray and Lamport's specifications).
    Set,
    /// A message is delivered once, in any order.
    Multiset,
    /// A message is delivered once, in order on each link.
    Fifo,
}

/// The order in which states are expanded.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Order {
    /// Shallowest state first. The counterexample is a shortest one.
    BreadthFirst,
    /// Alternates between the shallowest state and the one that has used the least of the budgets. This quickly finds short
    /// counterexamples, and long ones that use little of the budgets. The counterexample need not be a shortest one.
    Mixed,
    /// Deepest state first. The frontier needs little memory.
    DepthFirst,
}
