//! The values that the keys held before the history began.

use crate::Workload;
use crate::transaction::{Initial, Transaction};
use crate::words::abridged;
use playground_engine::history::{Value, read_value};
use playground_engine::internal::read_json;
use playground_engine::linearizability::Misfit;
use std::collections::{HashMap, HashSet};

impl Initial {
    /// Parses initial values from JSON or EDN: either a map from keys to values, or a single value that applies to all keys.
    pub(crate) fn read(text: &str, all: &[Transaction], workload: Workload) -> Result<Self, Misfit> {
        let value = read_json(text).or_else(|_| read_value(text)).map_err(|error| {
            misfit(&format!("one value such as 0, or a map such as {{:x 5, :y 7}} ({error})"))
        })?;
        let checked = |value: &Value| match (workload, value) {
            (Workload::RwRegister, _) | (_, Value::Nil | Value::List(_)) => Ok(value.clone()),
            _ => Err(misfit(&format!(
                "a list such as [1 2], because the keys hold lists, found {}",
                abridged(value)
            ))),
        };
        let (pairs, default) = match value {
            Value::Map(pairs) => (pairs.to_vec(), Value::Nil),
            Value::Text(word) if word.contains(['=', ':']) && !text.trim_start().starts_with('"') => {
                return Err(misfit(&format!(
                    "a map such as {{:x 5, :y 7}}, or a text in quotes, found {word:.60}"
                )));
            }
            // `read_value` returns a keyword as a string.
            Value::Text(word) if text.trim_start().starts_with(':') => (vec![], Value::Keyword(word)),
            value => (vec![], value),
        };
        let keys: HashSet<&Value> = all.iter().flat_map(|own| &own.steps).map(|step| &step.key).collect();
        let mut by_key = HashMap::new();
        for (key, value) in pairs {
            let used = spellings(&key).into_iter().find(|spelling| keys.contains(spelling));
            if by_key.insert(used.unwrap_or_else(|| key.clone()), checked(&value)?).is_some() {
                return Err(misfit(&format!("one value for key {key}, found two")));
            }
        }
        Ok(Self { by_key, default: checked(&default)? })
    }

    pub(crate) fn of(&self, key: &Value) -> &Value {
        self.by_key.get(key).unwrap_or(&self.default)
    }
}

/// Returns `key` followed by its equivalents as a string, a keyword and, if possible, an integer, since JSON object keys are always strings.
fn spellings(key: &Value) -> Vec<Value> {
    let name = match key {
        Value::Keyword(name) | Value::Text(name) => name.clone(),
        _ => key.to_string().into(),
    };
    let number = name.parse().ok().map(Value::Int);
    [key.clone(), Value::Text(name.clone()), Value::Keyword(name)].into_iter().chain(number).collect()
}

fn misfit(wanted: &str) -> Misfit {
    Misfit { operation: None, source: 0, wanted: format!("initial values: wanted {wanted}") }
}
