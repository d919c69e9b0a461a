//! Leaves that compare a step with earlier ones: `commitIndex of n1 decreases`, `the leader steps down`.

use super::Window;
use super::action::Action;
use super::literal::are_equal;
use super::state::States;
use super::subject::{Count, Subject};
use super::value::Label;
use crate::base::id::NodeId;
use crate::base::value::Phrase;
use crate::language::resolve::Resolver;
use crate::view::Status;
use std::cmp::Ordering;

/// A change at some nodes. It stays true once it has happened, except for [`ChangeKind::Enters`].
#[derive(Debug, Clone)]
pub(super) struct Change {
    pub(super) subject: Subject,
    pub(super) kind: ChangeKind,
    memory: Memory,
}

#[derive(Debug, Clone)]
pub(super) enum ChangeKind {
    /// Nodes do something.
    Does(Action),
    /// A value changes, in this direction if one is given. While a node is without the value, its last one counts.
    Value { label: Label, direction: Option<Ordering> },
    /// Nodes leave some states; with `stays_up`, not by crashing.
    Leaves { states: States, stays_up: bool },
    /// Nodes that had the subject's role are now in some other states.
    Enters(States),
    /// Another node has the subject's role than the last that had it.
    Replaced,
}

#[derive(Debug, Clone, Default)]
struct Memory {
    /// The nodes that could change in the next step.
    watched: Vec<NodeId>,
    /// The last value of each node, by index.
    values: Vec<Option<Phrase>>,
    /// The nodes that have changed.
    changed: Vec<NodeId>,
    has_happened: bool,
}

impl Change {
    pub(super) fn new(subject: Subject, kind: ChangeKind) -> Self {
        Self { subject, kind, memory: Memory::default() }
    }

    pub(super) fn forget(&mut self) {
        self.memory = Memory::default();
    }

    /// Takes note of a step, and returns whether the change has happened.
    pub(super) fn observe(&mut self, resolver: &Resolver<'_>, window: Window) -> bool {
        if resolver.world.step() <= window.since {
            self.forget();
        } else if self.memory.has_happened {
            return true;
        }
        let Self { subject, kind, memory } = self;
        let mut nodes = match kind {
            ChangeKind::Does(action) => {
                let before = std::mem::replace(&mut memory.watched, subject.nodes(resolver));
                let actors = if action.is_in_new_role() { &memory.watched } else { &before };
                let counts = |node: &NodeId| actors.contains(node) && resolver.world.step() > window.since;
                add(&mut memory.changed, action.actor(resolver).filter(counts));
                if memory.changed.is_empty() && subject.count.only_grows() {
                    return false;
                }
                memory.watched.clone()
            }
            ChangeKind::Value { label, direction } => {
                let nodes = subject.nodes(resolver);
                memory.note_values(resolver, &nodes, label, *direction);
                nodes
            }
            ChangeKind::Leaves { states, stays_up } => {
                let nodes = subject.nodes(resolver);
                let has_left = |node: &NodeId| {
                    !(states.holds(resolver, *node) || *stays_up && resolver.status(*node) == Status::Crashed)
                };
                add(&mut memory.changed, memory.watched.iter().copied().filter(has_left));
                memory.watched = nodes.iter().copied().filter(|node| states.holds(resolver, *node)).collect();
                nodes
            }
            ChangeKind::Enters(states) => {
                // A leader that steps down and crashes later did not crash as leader. But `all followers` are those at the first crash.
                let has_entered = |node: &NodeId| states.holds(resolver, *node);
                let is_share = !matches!(subject.count, Count::AtLeast(_));
                if states.is_crashed() && !(is_share && memory.watched.iter().any(has_entered)) {
                    memory.watched.retain(has_entered);
                }
                add(&mut memory.watched, subject.nodes(resolver));
                return subject.holds_among(resolver, &memory.watched, &|node| states.holds(resolver, node));
            }
            ChangeKind::Replaced => {
                let nodes = subject.nodes(resolver);
                if !nodes.is_empty() {
                    // The role may have been vacant when the window began, as after `crash leader`.
                    if memory.watched.is_empty() && resolver.world.step() > window.since {
                        memory.watched = last_holders(resolver, subject, window.since);
                    }
                    memory.has_happened = !memory.watched.is_empty() && memory.watched != nodes;
                    memory.watched = nodes;
                }
                return memory.has_happened;
            }
        };
        add(&mut nodes, memory.changed.iter().copied());
        let holds = subject.holds_among(resolver, &nodes, &|node| memory.changed.contains(&node));
        // `no server stops being leader` can still become false.
        memory.has_happened = holds && subject.count.only_grows();
        holds
    }
}

/// Replays the run up to step `end`, and returns the last nodes that had the subject's role.
fn last_holders(resolver: &Resolver<'_>, subject: &Subject, end: u64) -> Vec<NodeId> {
    let Some(session) = resolver.session else { return vec![] };
    let (mut replay, mut holders) = (session.replay(), vec![]);
    for step in 0..end {
        replay.seek(step);
        let nodes = subject.nodes(&Resolver::of(&replay, resolver.aliases));
        if !nodes.is_empty() {
            holders = nodes;
        }
    }
    holders
}

impl Memory {
    fn note_values(
        &mut self,
        resolver: &Resolver<'_>,
        nodes: &[NodeId],
        label: &Label,
        direction: Option<Ordering>,
    ) {
        let roster = resolver.roster();
        self.values.resize(roster.len(), None);
        for node in nodes {
            let (Some(value), last) = (label.at(resolver, *node), &mut self.values[node.index()]) else {
                continue;
            };
            if last.as_ref() == Some(value) {
                continue;
            }
            let has_changed = last.replace(value.clone()).is_some_and(|last| match direction {
                Some(_) => label.compare(value, label, &last) == direction,
                None => !are_equal(value, &last, roster),
            });
            add(&mut self.changed, has_changed.then_some(*node));
        }
    }
}

/// Adds nodes to a list without duplicates.
fn add(list: &mut Vec<NodeId>, nodes: impl IntoIterator<Item = NodeId>) {
    for node in nodes {
        if !list.contains(&node) {
            list.push(node);
        }
    }
}
