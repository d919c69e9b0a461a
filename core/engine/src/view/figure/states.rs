//! A state diagram with the current state marked. Without members it is a small directed graph.

use std::fmt;

/// A state machine of two to four states, and the nodes that are in each.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct States {
    /// The states, in reading order.
    pub states: Vec<State>,
    /// The transitions between different states.
    pub transitions: Vec<Transition>,
    /// The transition to highlight at the current step, as `(from, to)` indices into `states`.
    pub current: Option<(usize, usize)>,
}

/// A state. It is marked as current if it has members.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct State {
    /// The state's name.
    pub name: String,
    /// What a node does in it, in a few words.
    pub meaning: String,
    /// The nodes that are in it.
    pub members: Vec<StateMember>,
}

/// A node in a state. It is displayed as `c1 (3 failed)`.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct StateMember {
    /// The name of the node that is in the state, such as `c1`.
    pub name: String,
    /// A short text on the node's progress towards its next transition, such as `3 failed`. May be empty.
    pub detail: String,
}

impl fmt::Display for StateMember {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.detail.is_empty() {
            write!(f, "{}", self.name)
        } else {
            write!(f, "{} ({})", self.name, self.detail)
        }
    }
}

/// A transition.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Transition {
    /// The index of the state that it leaves.
    pub from: usize,
    /// The index of the state that it enters.
    pub to: usize,
    /// A short description of the condition that triggers the transition.
    pub condition: String,
}

impl States {
    /// Adds a state without members.
    #[must_use]
    pub fn state(mut self, name: impl Into<String>, meaning: impl Into<String>) -> Self {
        self.states.push(State { name: name.into(), meaning: meaning.into(), members: vec![] });
        self
    }

    /// Adds a transition between the states with these indices.
    #[must_use]
    pub fn transition(mut self, from: usize, to: usize, condition: impl Into<String>) -> Self {
        self.transitions.push(Transition { from, to, condition: condition.into() });
        self
    }

    /// Puts a node into the state with this index, if there is one.
    pub fn place(&mut self, state: usize, name: impl Into<String>, detail: impl Into<String>) {
        if let Some(state) = self.states.get_mut(state) {
            state.members.push(StateMember { name: name.into(), detail: detail.into() });
        }
    }

    /// Returns the text equivalent: a line for each state with its members, then one for each transition.
    pub fn describe(&self) -> Vec<String> {
        let has_members = self.states.iter().any(|state| !state.members.is_empty());
        let states = self.states.iter().map(|state| {
            if !has_members {
                return format!("{}: {}", state.name, state.meaning);
            }
            let members: Vec<_> = state.members.iter().map(ToString::to_string).collect();
            let members = if members.is_empty() { "none".into() } else { members.join(", ") };
            format!("{} ({}): {members}", state.name, state.meaning)
        });
        let transitions = self.transitions.iter().filter_map(|it| {
            let (from, to) = (self.states.get(it.from)?, self.states.get(it.to)?);
            Some(format!("from {} to {}: {}", from.name, to.name, it.condition))
        });
        states.chain(transitions).collect()
    }
}
