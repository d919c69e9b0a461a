//! Safety properties, liveness goals and gauges.

use super::{Nodes, Protocol};
use crate::base::id::NodeId;
use crate::base::quantity::{Milli, Unit};
use crate::base::value::{Value, fill};
use crate::spec::rule::Values;

/// A safety property: a condition that must hold after every step.
pub struct Property<P: Protocol> {
    /// Stable name: `election-safety`.
    pub id: &'static str,
    /// In prose, with its source: `At most one leader is elected in a term (Raft Figure 3).`
    pub text: &'static str,
    /// Checks the cluster after a node has acted. Only that node's changes can cause a new violation, so checking those is
    /// enough.
    pub check: Check<P>,
}

/// A liveness goal: a condition that must be reached once faults have ended.
pub struct Goal<P: Protocol> {
    /// Stable name: `logs-agree`.
    pub id: &'static str,
    /// In prose: `Once faults have ended, a leader is elected and all logs become equal.`
    pub text: &'static str,
    /// The time allowed for reaching the goal after all faults have been repaired, in microseconds of simulated time.
    pub within_us: u64,
    /// Returns whether the cluster has reached the goal.
    pub is_reached: fn(&P, &Nodes<P>) -> bool,
}

/// A value, per node or for the whole cluster, that changes over time. Its curve is computed on demand by replaying the
/// recipe, so a gauge does not slow an ordinary run.
pub struct Gauge<P: Protocol> {
    /// Stable name: `lag`.
    pub id: &'static str,
    /// Display name: `Updates behind the primary`.
    pub title: &'static str,
    /// The gauge's unit.
    pub unit: Unit,
    /// Returns the value at a node, or `None` if that node has none. Report a cluster-wide value at the first node only.
    pub value: fn(&P, &Nodes<P>, NodeId) -> Option<Milli>,
}

/// A property's check. Its arguments are the protocol, the ghost, all nodes, and the node that just acted.
pub type Check<P> = fn(&P, &<P as Protocol>::Ghost, &Nodes<P>, NodeId) -> Verdict;

/// The result of a check. `Err` describes the violation in one sentence.
pub type Verdict = Result<(), String>;

/// Declares a protocol's properties, followed by its goals:
///
/// ```
/// mod properties {
///     use playground_core::{id::NodeId, properties, protocol::Nodes, protocols::ping_pong::PingPong, time::S};
///
///     properties! { PingPong;
///         "counted-once" = "No rally is counted twice.", counted_once;
///         goal "a-rally" = "Once faults have ended, a rally comes to its end.", within 2 * S, has_rally;
///     }
///
///     fn counted_once(_: &PingPong, _: &(), nodes: &Nodes<PingPong>, actor: NodeId) -> Result<(), String> {
///         match nodes.state(actor) {
///             Some(node) if node.completed >= node.rally => Err(format!("{actor} has counted {}", node.completed)),
///             _ => Ok(()),
///         }
///     }
///
///     fn has_rally(_: &PingPong, nodes: &Nodes<PingPong>) -> bool {
///         nodes.up().any(|(_, node)| node.completed > 0)
///     }
/// }
/// assert_eq!((properties::PROPERTIES[0].id, properties::CHECKS.goals[0].within_us), ("counted-once", 2_000_000));
/// ```
///
/// | syntax | meaning |
/// |---|---|
/// | `PingPong;` | the protocol |
/// | `"counted-once"` | a stable name, which twins and tests use |
/// | `= "No rally …"` | the property in prose, with its source |
/// | `counted_once;` | its [`Check`](crate::protocol::Check), called after each step with the protocol, the ghost, all nodes and the node that acted |
/// | `#[unprovable]` before the id | the check reads time, or a past that the model checker does not keep, so the checker proves nothing about it |
/// | `goal … within 2 * S` | a [`Goal`](crate::protocol::Goal) instead, and how long it may take after everything has healed |
///
/// The declaration can instead supply a template for the violation's description:
///
/// ```text
/// "full-lease" = "A lease runs its full length unless its owner ends it.", ended_early,
///     "{owner} lost the lock on {lock} before its lease was over" (owner, lock);
/// ```
///
/// The function then returns `None` if the property holds, and otherwise `Some` with one value per name: `()`, a single
/// value or a tuple. `{me}` is the node that just acted.
///
/// The macro defines the constants `PROPERTIES` and `CHECKS`, for use in the [`Protocol`] implementation.
#[macro_export]
macro_rules! properties {
    (
        $protocol:ty;
        $($(#[$flag:ident])? $id:literal = $text:literal, $check:expr $(, $broken:literal ($($value:ident),*))?;)*
        $(goal $goal:literal = $wanted:literal, within $within_us:expr, $is_reached:expr;)*
    ) => {
        /// The properties, checked after every step.
        pub(super) const PROPERTIES: &[$crate::protocol::Property<$protocol>] = &[$($crate::protocol::Property {
            id: $id,
            text: $text,
            check: $crate::properties!(@check $check $(, $broken $($value)*)?),
        }),*];

        /// The goals and the unprovable properties, as the base of the protocol's `Checks`.
        pub(super) const CHECKS: $crate::protocol::Checks<$protocol> = $crate::protocol::Checks {
            goals: &[$($crate::protocol::Goal {
                id: $goal,
                text: $wanted,
                within_us: $within_us,
                is_reached: $is_reached,
            }),*],
            unprovable: &[$($($crate::properties!(@$flag $id),)?)*],
            ..$crate::protocol::Checks::DEFAULT
        };
    };
    (@unprovable $id:literal) => { $id };
    (@check $check:expr) => { $check };
    (@check $find:expr, $broken:literal $($value:ident)*) => {
        |protocol, ghost, nodes, actor| {
            const NAMES: &[&str] = &[$(stringify!($value)),*];
            const _: () = $crate::rule::check($broken, NAMES);
            $crate::protocol::verdict::<_, _, { NAMES.len() }>(protocol, ghost, nodes, actor, $find, ($broken, NAMES))
        }
    };
}

/// Returns `Err` with the filled-in template if `find` finds a violation.
#[doc(hidden)]
pub fn verdict<P: Protocol, V: Values, const COUNT: usize>(
    protocol: &P,
    ghost: &P::Ghost,
    nodes: &Nodes<P>,
    actor: NodeId,
    find: impl Fn(&P, &P::Ghost, &Nodes<P>, NodeId) -> Option<V>,
    sentence: (&str, &[&str]),
) -> Verdict {
    const { assert!(COUNT == V::COUNT, "another number of values than of names") }
    match find(protocol, ghost, nodes, actor) {
        Some(values) => Err(describe_violation(&values.told(), sentence, &|value| nodes.say(value), actor)),
        None => Ok(()),
    }
}

/// Fills in the template of a violation's description.
fn describe_violation(
    values: &[Value],
    (sentence, names): (&str, &[&str]),
    format: &dyn Fn(Value) -> String,
    actor: NodeId,
) -> String {
    let values = values[..names.len()].iter().copied().chain([actor.into()]);
    fill(sentence, &[names, &["me"]].concat(), &values.map(format).collect::<Vec<_>>())
}
