//! The clients' requests, and the forms of their replies.

use crate::Workload;
use serde_json::{Value, json};

/// The field that holds the result in a successful reply.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ReplyField {
    /// The field's name.
    pub name: &'static str,
    /// The JSON type that the field must have.
    pub form: Form,
}

/// The JSON type that a field of a reply must have.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Form {
    /// Any value.
    Any,
    /// An array.
    Array,
    /// A whole number.
    Integer,
}

impl ReplyField {
    /// Describes the field for the error message about a reply that lacks it, for example `an array as “messages”`.
    pub fn description(self) -> String {
        match (self.form, self.name) {
            (Form::Any, "value") => "a “value”".into(),
            (Form::Any, name) => format!("an “{name}”"),
            (Form::Array, name) => format!("an array as “{name}”"),
            (Form::Integer, name) => format!("a whole number as “{name}”"),
        }
    }
}

impl Workload {
    /// Returns the body of a request whose arguments are numbers, without `msg_id`.
    pub fn request(self, kind: &str, arguments: &[i64]) -> Value {
        match (self, arguments) {
            (Self::Echo, [number]) => json!({ "type": kind, "echo": format!("Please echo {number}") }),
            (Self::Broadcast, [value]) => json!({ "type": kind, "message": value }),
            (Self::GSet, [value]) => json!({ "type": kind, "element": value }),
            (Self::GCounter | Self::PnCounter, [delta]) => json!({ "type": kind, "delta": delta }),
            (Self::LinKv, [key]) => json!({ "type": kind, "key": key }),
            (Self::LinKv, [key, value]) => json!({ "type": kind, "key": key, "value": value }),
            (Self::LinKv, [key, from, to]) => json!({ "type": kind, "key": key, "from": from, "to": to }),
            _ => json!({ "type": kind }),
        }
    }

    /// Returns the reply field that holds the result of a request of type `kind`.
    /// Returns `None` for plain acknowledgements, and for the Kafka and transaction workloads.
    pub fn reply_field(self, kind: &str) -> Option<ReplyField> {
        let (name, form) = match (self, kind) {
            (Self::Echo, "echo") => ("echo", Form::Any),
            (Self::UniqueIds, "generate") => ("id", Form::Any),
            (Self::Broadcast, "read") => ("messages", Form::Array),
            (Self::GSet, "read") => ("value", Form::Array),
            (Self::GCounter | Self::PnCounter, "read") => ("value", Form::Integer),
            (Self::LinKv, "read") => ("value", Form::Any),
            _ => return None,
        };
        Some(ReplyField { name, form })
    }
}
