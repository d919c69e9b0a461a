//! Converts transactions of one micro-operation to plain operations.
//!
//! Many histories hold lists of micro-operations, such as `:f :txn, :value [[:w x 1]]`, which Elle checks as transactions. A
//! list of one is equivalent to `:f :write, :value [x 1]` and is checked as that. Longer lists are rejected, because no model
//! here supports transactions.

use super::model::{Misfit, ModelKind};
use crate::history::{End, History, Operation, Value};
use std::borrow::Cow;

/// Returns the history with its one-step transactions converted to plain operations.
///
/// # Errors
/// Fails if a transaction has several micro-operations, or if transactions are mixed with plain operations.
pub(super) fn plain(history: &History, model: ModelKind) -> Result<Cow<'_, History>, Misfit> {
    let operations = history.operations();
    let is_named = |operation: &Operation| &*operation.f == "txn";
    let several = operations.iter().enumerate().find_map(|(at, operation)| match &operation.input {
        Value::List(steps) if steps.len() > 1 && steps.iter().all(|step| matches!(step, Value::List(_))) => {
            let is_transaction =
                is_named(operation) || (model.may_have_keys() && micros(&operation.input).is_some());
            is_transaction.then_some((at, operation))
        }
        _ => None,
    });
    if let Some((at, operation)) = several {
        let wanted = format!(
            "multi-step transactions are not checked (quorum transactions checks them): wanted one step, such as [[:r x nil]], found {}",
            operation.input
        );
        return Err(Misfit::of(at, operation, wanted));
    }
    if !model.may_have_keys() || !operations.iter().any(|operation| micros(&operation.input).is_some()) {
        return Ok(Cow::Borrowed(history));
    }
    for (at, operation) in operations.iter().enumerate() {
        let answer = operation.output().unwrap_or(&operation.input);
        for value in [&operation.input, answer] {
            if single(value).is_none() {
                let wanted = format!(
                    "wanted a transaction of one micro-operation, such as [[:r x nil]], found {value}"
                );
                return Err(Misfit::of(at, operation, wanted));
            }
        }
    }
    Ok(Cow::Owned(history.reworded(reword)))
}

fn reword(operation: &mut Operation) {
    let keyed = |value: &Value| {
        let (f, key, value) = single(value)?;
        Some((f.into(), Value::list([key.clone(), value.clone()])))
    };
    if let End::Ok { value, .. } = &mut operation.end
        && let Some((_, answer)) = keyed(value)
    {
        *value = answer;
    }
    if let Some((f, input)) = keyed(&operation.input) {
        (operation.f, operation.input) = (f, input);
    }
}

/// Returns the function, key and value of a transaction's only micro-operation.
fn single(value: &Value) -> Option<(&str, &Value, &Value)> {
    let [only] = micros(value)? else { return None };
    micro(only)
}

/// Returns the micro-operations of a transaction, or `None` if `value` is not one. A single one needs no enclosing list.
fn micros(value: &Value) -> Option<&[Value]> {
    match value {
        one if micro(one).is_some() => Some(std::slice::from_ref(one)),
        Value::List(all) if !all.is_empty() && all.iter().all(|one| micro(one).is_some()) => Some(all),
        _ => None,
    }
}

fn micro(value: &Value) -> Option<(&str, &Value, &Value)> {
    let Value::List(parts) = value else { return None };
    match &**parts {
        [Value::Keyword(f) | Value::Text(f), key, value]
            if matches!(&**f, "r" | "w" | "append" | "read" | "write") =>
        {
            Some((f, key, value))
        }
        _ => None,
    }
}
