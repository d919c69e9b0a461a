//! The consensus model: every proposal returns the first value proposed.

use crate::history::Value;
use crate::history::linearizability::model::{Answer, Asked, Model};

/// An object that decides once, on a proposed value (Herlihy, *Wait-Free Synchronization*, 1991). It starts as nil, which means
/// undecided.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Consensus;

/// A proposal and its result.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Propose {
    /// The value proposed.
    pub value: Value,
    /// The decided value that the proposal returned, or `None` if its outcome is unknown.
    pub decided: Option<Value>,
}

impl Model for Consensus {
    type State = Value;
    type Call = Propose;

    fn initial(&self) -> Value {
        Value::Nil
    }

    fn step(&self, state: &Value, call: &Propose) -> Option<Value> {
        let decided = if *state == Value::Nil { &call.value } else { state };
        call.decided.as_ref().is_none_or(|returned| returned == decided).then(|| decided.clone())
    }

    fn is_pure(&self, call: &Propose) -> bool {
        // A proposal that returned a value other than its own was not the first, so it changed nothing.
        call.decided.as_ref().is_some_and(|returned| *returned != call.value)
    }

    fn call(&self, asked: Asked<'_>) -> Result<Option<Propose>, String> {
        let decided = match (asked.f, asked.answer) {
            ("propose", Answer::Ok(value)) => Some(value.clone()),
            ("propose", _) => None,
            _ => return Err(asked.unknown("propose")),
        };
        Ok(Some(Propose { value: asked.input.clone(), decided }))
    }

    fn show(&self, state: &Value) -> String {
        state.to_string()
    }
}
