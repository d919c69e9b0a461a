//! Tells a reader about a condition: why it holds by accident, and the state in which a wait has failed.

use super::atom::Atom;
use super::logs::{log_of, running_servers};
use super::value::ValueOf;
use super::{Condition, Until};
use crate::base::id::NodeId;
use crate::base::value::Say;
use crate::language::describe;
use crate::language::resolve::Resolver;
use crate::language::selector::Selector;
use crate::language::words::quoted;
use crate::run::session::Session;
use crate::spec::operation::OperationKind;
use crate::view::{Lens, LogView, OperationView};
use std::collections::BTreeSet;

/// Maximum number of nodes, and of parts of a condition, listed when describing the current state to the user.
const NODES_MAX: usize = 8;

impl Until {
    pub(super) fn atoms(&self) -> impl Iterator<Item = &Atom> {
        self.condition
            .walk()
            .into_iter()
            .filter_map(|part| if let Condition::Atom(atom) = part { Some(atom) } else { None })
    }

    /// Returns a note if the condition holds for a reason that was probably not intended.
    pub(in crate::language) fn note(&self, session: &Session, resolver: &Resolver<'_>) -> Option<String> {
        if self.condition.contains(&|part| !matches!(part, Condition::Atom(_) | Condition::All(_))) {
            return None;
        }
        self.atoms().find_map(|atom| match atom {
            Atom::Value(own) if own.counts_missing => {
                let node = own.value.subject.nodes(resolver).into_iter().next()?;
                let is_missing = own.value.label.at(resolver, node).is_none();
                is_missing.then(|| {
                    format!(
                        "this is true only because {} {}",
                        resolver.name(node),
                        shown(resolver, &own.value, node)
                    )
                })
            }
            Atom::State { subject, is: true, states, .. } if states.has_answered() => {
                let mut last =
                    subject.nodes(resolver).into_iter().filter_map(|node| last_command(session, node));
                let refused = last.find(|operation| operation.is_refused)?;
                Some(format!(
                    "“{}” of {} has failed: the answer is a refusal",
                    session.operation_phrase(&refused),
                    session.name(refused.node)
                ))
            }
            _ => None,
        })
    }

    /// Describes the actual state, for the error of a failed wait. Empty if there is nothing to add.
    pub(in crate::language) fn describe_state(&self, session: &Session, resolver: &Resolver<'_>) -> String {
        let parts = self.atoms().map(|atom| atom.describe_state(session, resolver));
        let mut seen = BTreeSet::from([String::new()]);
        parts.filter(|part| seen.insert(part.clone())).take(NODES_MAX).collect::<Vec<_>>().join("; ")
    }
}

impl Atom {
    fn describe_state(&self, session: &Session, resolver: &Resolver<'_>) -> String {
        let each = |nodes: Vec<NodeId>, describe: &dyn Fn(NodeId) -> String| {
            let all = nodes
                .into_iter()
                .take(NODES_MAX)
                .map(|node| format!("{} {}", resolver.name(node), describe(node)));
            all.collect::<Vec<_>>().join(", ")
        };
        // The error says why the selector matches no node.
        let list = |selector: &Selector, describe: &dyn Fn(NodeId) -> String| {
            resolver.one(selector).map_or_else(|error| error.text, |nodes| each(nodes, describe))
        };
        let log = |node| log_of(resolver.view(node)).map_or("has no log".into(), flags_text);
        match self {
            Self::State { subject, states, .. } if states.has_answered() => {
                list(&subject.selector, &|node| match last_command(session, node) {
                    None => "has not been asked for anything".into(),
                    Some(last) if last.returned.is_none() => {
                        format!("waits for the answer to “{}”", session.operation_phrase(&last))
                    }
                    Some(_) => "is answered".into(),
                })
            }
            Self::State { subject, .. } => {
                list(&subject.selector, &|node| describe::role(&resolver.world.node_frame(node, &Lens::BARE)))
            }
            Self::Value(comparison) => {
                let all = comparison
                    .labels()
                    .map(|value| list(&value.subject.selector, &|node| shown(resolver, value, node)));
                all.collect::<Vec<_>>().join(", ")
            }
            Self::Entry { selector, .. } => {
                selector.as_ref().map_or_else(|| each(running_servers(resolver), &log), |own| list(own, &log))
            }
            Self::Settled => each(running_servers(resolver), &log),
            Self::Quiet | Self::Flight { .. } => {
                format!("{} messages in flight", resolver.world.kernel().flights().count())
            }
            Self::Partition
            | Self::Clocks(_)
            | Self::Anomaly(_)
            | Self::Failure { .. }
            | Self::Event(_)
            | Self::Goal(_)
            | Self::Situation(_) => String::new(),
        }
    }
}

/// Formats a node's value, or says that it has none.
fn shown(resolver: &Resolver<'_>, ValueOf { label, .. }: &ValueOf, node: NodeId) -> String {
    let row = label.row.as_ref().map(|row| format!(" of {}", row.text)).unwrap_or_default();
    let value = label.at(resolver, node).map(|value| resolver.with_story_names(value.say(resolver.roster())));
    value.unwrap_or_else(|| format!("has no {}", quoted(&format!("{}{row}", label.text))))
}

/// Describes a log's length and flags: `has 4 entries (commit 3, applied 3)`.
fn flags_text(log: &LogView) -> String {
    let flags: Vec<_> = log.flags.iter().map(|flag| format!("{} {}", flag.label, flag.index)).collect();
    format!("has {} entries ({})", log.last_index, flags.join(", "))
}

/// Returns the last client operation invoked on a node, ignoring administrative ones.
fn last_command(session: &Session, node: NodeId) -> Option<OperationView> {
    let is_command = |call: &str| {
        let id = call.split(' ').next().unwrap_or_default();
        session.meta().operations.iter().any(|spec| spec.id == id && spec.kind != OperationKind::Steer)
    };
    session
        .operations()
        .into_iter()
        .rev()
        .find(|operation| operation.node == node && is_command(&operation.call))
}
