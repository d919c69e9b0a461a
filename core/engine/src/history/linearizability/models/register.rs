//! The register model, which also serves for each key of a key-value store.

use crate::history::Value;
use crate::history::linearizability::model::{Answer, Asked, Model, ModelKind};
use std::sync::Arc;

/// A register.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Register {
    /// Selects the supported operations: those of a register, a compare-and-swap register, or a key-value store.
    pub kind: ModelKind,
    /// The initial value. `None` means nil.
    pub initial: Option<Value>,
    /// Whether appending a string to nil starts a list, as in Jepsen's list-append, rather than a string.
    pub appends_lists: bool,
}

/// A register operation with its result.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum RegisterCall {
    /// A read that returned this value.
    Read(Value),
    /// Writes this value.
    Write(Value),
    /// A compare-and-swap that succeeded or, if its outcome is unknown, may have.
    Cas {
        /// The expected value.
        old: Value,
        /// The new value.
        new: Value,
    },
    /// A compare-and-swap that failed because the register did not hold this value.
    Mismatch(Value),
    /// Appends this value.
    Append(Value),
    /// Adds a number.
    Add {
        /// The amount to add.
        by: i64,
        /// The resulting sum, if the operation returned it.
        sum: Option<i64>,
    },
}

impl Model for Register {
    type State = Value;
    type Call = RegisterCall;

    fn initial(&self) -> Value {
        self.initial.clone().unwrap_or_default()
    }

    fn step(&self, state: &Value, call: &RegisterCall) -> Option<Value> {
        match call {
            RegisterCall::Read(value) => {
                (state == value || (*state == Value::Nil && self.means_nil(value))).then(|| state.clone())
            }
            RegisterCall::Write(value) => Some(value.clone()),
            RegisterCall::Cas { old, new } => (state == old).then(|| new.clone()),
            RegisterCall::Mismatch(old) => (state != old).then(|| state.clone()),
            RegisterCall::Append(value) => self.append(state, value),
            RegisterCall::Add { by, sum } => {
                let before = match state {
                    // Text counts as 0, as in the simulated protocols' registers.
                    Value::Nil | Value::Text(_) => 0,
                    Value::Int(number) => *number,
                    _ => return None,
                };
                let after = before.wrapping_add(*by);
                sum.is_none_or(|sum| sum == after).then_some(Value::Int(after))
            }
        }
    }

    fn is_pure(&self, call: &RegisterCall) -> bool {
        matches!(call, RegisterCall::Read(_) | RegisterCall::Mismatch(_))
    }

    fn grows(&self, call: &RegisterCall) -> bool {
        matches!(call, RegisterCall::Append(_)) || self.is_pure(call)
    }

    fn may_grow_to(&self, state: &Value, call: &RegisterCall) -> bool {
        match (state, call) {
            (Value::Text(text), RegisterCall::Read(Value::Text(whole))) => whole.starts_with(&**text),
            (Value::List(values), RegisterCall::Read(Value::List(whole))) => whole.starts_with(values),
            _ => true,
        }
    }

    fn is_answer(&self, call: &RegisterCall) -> bool {
        !matches!(
            call,
            RegisterCall::Write(_) | RegisterCall::Append(_) | RegisterCall::Add { sum: None, .. }
        )
    }

    fn call(&self, asked: Asked<'_>) -> Result<Option<RegisterCall>, String> {
        let input = asked.input;
        let may_cas = self.kind != ModelKind::Register;
        Ok(Some(match asked.f {
            "read" | "get" | "r" => match asked.answer {
                Answer::Ok(value) => RegisterCall::Read(value.clone()),
                _ => return Ok(None),
            },
            "write" | "put" | "w" => RegisterCall::Write(input.clone()),
            "cas" if may_cas => {
                let wanted = || format!("wanted [old new] for cas, or [key [old new]], found {input}");
                let (old, new) = input.pair().ok_or_else(wanted)?;
                match asked.answer {
                    Answer::Mismatch => RegisterCall::Mismatch(old.clone()),
                    _ => RegisterCall::Cas { old: old.clone(), new: new.clone() },
                }
            }
            "append" if self.kind == ModelKind::Kv => RegisterCall::Append(input.clone()),
            "delete" if self.kind == ModelKind::Kv => RegisterCall::Write(self.initial()),
            "add" if self.kind == ModelKind::Kv => add_of(input, asked.answer)?,
            _ => {
                return Err(asked.unknown(match self.kind {
                    ModelKind::Register => "read or write",
                    ModelKind::CasRegister => "read, write or cas",
                    _ => "get, put, delete, append, add or cas",
                }));
            }
        }))
    }

    fn heap_bytes(&self, state: &Value) -> usize {
        match state {
            Value::Text(text) => text.len(),
            Value::List(values) => size_of_val(&**values),
            _ => 0,
        }
    }

    fn show(&self, state: &Value) -> String {
        state.to_string()
    }
}

impl Register {
    /// Returns whether a read of `value` also fits a register that holds nil: some stores return "" for a missing key.
    pub(in crate::history::linearizability) fn means_nil(&self, value: &Value) -> bool {
        self.initial.is_none() && matches!(value, Value::Text(text) if text.is_empty())
    }

    fn append(&self, state: &Value, value: &Value) -> Option<Value> {
        match (state, value) {
            (Value::Nil, Value::Text(_)) if !self.appends_lists => Some(value.clone()),
            (Value::Text(text), Value::Text(more)) => Some(Value::Text(format!("{text}{more}").into())),
            (Value::Nil, _) => Some(Value::list([value.clone()])),
            (Value::List(values), _) => {
                let longer: Arc<[Value]> = values.iter().chain([value]).cloned().collect();
                Some(Value::List(longer))
            }
            _ => None,
        }
    }
}

/// Converts an addition to a call. Its result either echoes the amount or is a pair of the amount and the sum.
fn add_of(input: &Value, answer: Answer<'_>) -> Result<RegisterCall, String> {
    let Value::Int(by) = *input else { return Err(format!("wanted a whole number to add, found {input}")) };
    let sum = match answer {
        Answer::Ok(value) => match value.pair() {
            Some((_, Value::Int(sum))) => Some(*sum),
            _ => None,
        },
        _ => None,
    };
    Ok(RegisterCall::Add { by, sum })
}
