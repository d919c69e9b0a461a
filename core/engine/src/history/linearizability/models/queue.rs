//! A first-in-first-out queue.

use crate::history::Value;
use crate::history::linearizability::model::{Answer, Asked, Model};
use std::sync::Arc;

/// A queue.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Queue {
    /// The initial elements, oldest first.
    pub initial: Arc<[Value]>,
}

/// A queue operation with its result.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum QueueCall {
    /// Adds this value at the back.
    Enqueue(Value),
    /// A dequeue that returned this value.
    Dequeue(Value),
    /// A dequeue of unknown outcome, which removes whichever value is at the front.
    DequeueAny,
    /// A dequeue that found the queue empty.
    Empty,
}

impl Model for Queue {
    type State = Arc<[Value]>;
    type Call = QueueCall;

    fn initial(&self) -> Self::State {
        Arc::clone(&self.initial)
    }

    fn step(&self, state: &Self::State, call: &QueueCall) -> Option<Self::State> {
        match call {
            QueueCall::Enqueue(value) => Some(state.iter().chain([value]).cloned().collect()),
            QueueCall::Dequeue(value) => (state.first()? == value).then(|| state[1..].into()),
            QueueCall::DequeueAny => (!state.is_empty()).then(|| state[1..].into()),
            QueueCall::Empty => state.is_empty().then(|| Arc::clone(state)),
        }
    }

    fn is_pure(&self, call: &QueueCall) -> bool {
        *call == QueueCall::Empty
    }

    fn is_answer(&self, call: &QueueCall) -> bool {
        !matches!(call, QueueCall::Enqueue(_))
    }

    fn call(&self, asked: Asked<'_>) -> Result<Option<QueueCall>, String> {
        match (asked.f, asked.answer) {
            ("enqueue" | "push" | "offer", _) => Ok(Some(QueueCall::Enqueue(asked.input.clone()))),
            ("dequeue" | "pop" | "poll", Answer::Ok(Value::Nil)) => Ok(Some(QueueCall::Empty)),
            ("dequeue" | "pop" | "poll", Answer::Ok(value)) => Ok(Some(QueueCall::Dequeue(value.clone()))),
            ("dequeue" | "pop" | "poll", _) => Ok(Some(QueueCall::DequeueAny)),
            _ => Err(asked.unknown("enqueue or dequeue")),
        }
    }

    fn heap_bytes(&self, state: &Self::State) -> usize {
        size_of_val(&**state)
    }

    fn show(&self, state: &Self::State) -> String {
        Value::List(Arc::clone(state)).to_string()
    }
}
