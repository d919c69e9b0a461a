//! What the replies of a key-value store say about its state.

use crate::error::{KEY_DOES_NOT_EXIST, PRECONDITION_FAILED, is_definite};
use playground_engine::history::{History, MISMATCH, NilReads, Value};

/// Returns an empty history, in which a read of nil says that the key does not exist.
pub fn history() -> History {
    History::default().with_nil_reads(NilReads::Value)
}

/// Returns whether an error reports the state of a key, and so is a result of the operation.
pub fn is_observation(function: &str, code: u64) -> bool {
    matches!((function, code), ("read" | "cas", KEY_DOES_NOT_EXIST) | ("cas", PRECONDITION_FAILED))
}

/// Records the reply to an operation whose input is `[key, argument]`: its value, which only a read needs, or its error code.
pub fn complete(history: &mut History, index: usize, reply: Result<Value, u64>) {
    let operation = &history.operations()[index];
    let (function, input) = (operation.f.clone(), operation.input.clone());
    let key = input.pair().map_or(Value::Nil, |(key, _)| key.clone());
    match (&*function, reply) {
        ("read", Ok(value)) => history.ok(index, Value::list([key, value])),
        (_, Ok(_)) => history.ok(index, input),
        ("read", Err(KEY_DOES_NOT_EXIST)) => history.ok(index, Value::list([key, Value::Nil])),
        (_, Err(code)) if is_observation(&function, code) => {
            history.fail(index, Value::Keyword(MISMATCH.into()));
        }
        (_, Err(code)) if is_definite(code) => history.fail(index, Value::Nil),
        (_, Err(_)) => {}
    }
}
