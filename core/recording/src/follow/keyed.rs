//! Finds a value of one key. Transactions and `kafka` count each key's values from 1, so a number alone identifies no write.

use crate::Workload;
use serde_json::Value;

/// What stands between the value and the key: `7 of key 9`.
pub(crate) const OF_KEY: &str = " of key ";

/// Returns whether a workload repeats its values for each key.
pub const fn has_keyed_values(workload: Workload) -> bool {
    matches!(workload, Workload::Kafka | Workload::TxnListAppend | Workload::TxnRwRegister)
}

/// A value that was written to a key.
pub(super) struct KeyedValue {
    workload: Workload,
    key: String,
    value: i64,
}

impl KeyedValue {
    pub(super) fn parse(workload: Workload, typed: &str) -> Option<Self> {
        let (value, key) = typed.split_once(OF_KEY).filter(|_| has_keyed_values(workload))?;
        Some(Self { workload, key: key.trim().trim_matches('"').into(), value: value.trim().parse().ok()? })
    }

    /// Returns whether a JSON text has the value together with its key.
    pub(super) fn occurs_in(&self, json: &str) -> bool {
        json.contains(&self.key)
            && json.contains(&self.value.to_string())
            && serde_json::from_str(json).is_ok_and(|json| self.is_within(&json))
    }

    fn is_within(&self, json: &Value) -> bool {
        match json {
            Value::Array(items) => self.is_in_tuple(items) || items.iter().any(|item| self.is_within(item)),
            Value::Object(fields) => {
                let names_key = fields.get("key").is_some_and(|key| self.is_key(key));
                fields.iter().any(|(name, field)| match name.as_str() {
                    "msg" | "message" if names_key => *field == self.value,
                    "value" | "val" | "from" | "to" if names_key => self.is_in_state(field),
                    _ => (*name == self.key && self.is_in_state(field)) || self.is_within(field),
                })
            }
            _ => false,
        }
    }

    /// Looks in a micro-operation such as `["append", 9, 7]`, or in a list that follows its key.
    fn is_in_tuple(&self, items: &[Value]) -> bool {
        match items {
            // An acknowledged send has `[offset, value]`.
            [function, key, Value::Array(sent)] if function == "send" => {
                self.is_key(key) && sent.last().is_some_and(|value| *value == self.value)
            }
            [Value::String(_), key, Value::Number(value)] => {
                self.is_key(key) && value.as_i64() == Some(self.value)
            }
            _ => items
                .windows(2)
                .any(|pair| pair[1].is_array() && self.is_key(&pair[0]) && self.is_in_state(&pair[1])),
        }
    }

    /// Looks in a log of `[offset, value]` pairs, a list or a register. A single number beside a log's key is usually an offset.
    fn is_in_state(&self, state: &Value) -> bool {
        match (self.workload, state) {
            (Workload::Kafka, Value::Array(log)) => log.iter().any(|entry| entry[1] == self.value),
            (Workload::TxnListAppend, Value::Array(list)) => list.contains(&self.value.into()),
            (Workload::TxnRwRegister, register) => *register == self.value,
            _ => false,
        }
    }

    fn is_key(&self, json: &Value) -> bool {
        *json == self.key || self.key.parse().is_ok_and(|key: i64| *json == key)
    }
}
