//! Reasons other than a faulty system why a history may have no order, such as a value that was logged with different types, or
//! an object that did not start empty.

use super::Stuck;
use super::model::{ModelKind, Spec};
use super::objects::{has_keys, split};
use super::transactions::plain;
use crate::history::{End, History, NilReads, Operation, Value};
use std::fmt;

/// A possible cause to rule out before blaming the system.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Hint {
    /// The value read was never written, but the same value of another type was.
    OtherType {
        /// The value that was read.
        answered: Value,
        /// The value written.
        written: Value,
    },
    /// No operation wrote this value, and no initial value was specified.
    NeverWritten(Value),
    /// A register that held a value was read as nil, which some clients record for a read without an answer.
    ReadAsNil,
}

impl Hint {
    /// Returns whether the remedy is to specify the initial value ([`Spec::initial`]).
    pub fn wants_initial(&self) -> bool {
        matches!(self, Self::NeverWritten(_))
    }
}

impl fmt::Display for Hint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::OtherType { answered, written } => write!(
                f,
                "{} {} was answered and {} {} was written: they are equal but for their type.",
                answered.kind(),
                answered.to_edn(),
                written.kind(),
                written.to_edn()
            ),
            Self::NeverWritten(value) => write!(f, "Nobody wrote {value}: was it there at first?"),
            Self::ReadAsNil => f.write_str(
                "The read returned nil although the register held a value: the value was lost or the read is stale, \
                 unless this client records nil for a read that got no answer.",
            ),
        }
    }
}

/// Returns a likely reason why the operation in `stuck` cannot be placed.
pub fn hint(history: &History, spec: &Spec, stuck: &Stuck) -> Option<Hint> {
    let history = plain(history, spec.model).ok()?;
    let operations = history.operations();
    let keyed = has_keys(&history, spec.model);
    let operation = &operations[stuck.operation as usize];
    let answered = match (&*operation.f, value_of(&operation.input, keyed).pair()) {
        ("cas", Some((old, _))) => old,
        _ => value_of(operation.output()?, keyed),
    };
    let is_register = spec.model.may_have_keys();
    if *answered == Value::Nil {
        let is_read = matches!(&*operation.f, "read" | "r") && spec.model != ModelKind::Kv;
        let is_open = history.nil_reads() == NilReads::Auto;
        return (is_register && is_read && is_open).then_some(Hint::ReadAsNil);
    }
    let written = |operation: &Operation| {
        let input = value_of(&operation.input, keyed).clone();
        match (&*operation.f, input.pair()) {
            _ if matches!(operation.end, End::Fail { .. }) => Value::Nil,
            ("cas", Some((_, new))) => new.clone(),
            _ => input,
        }
    };
    let mut known = vec![];
    for value in operations.iter().map(written).chain(spec.initial.clone()) {
        add_atoms(&value, &mut known);
    }
    let mut atoms = vec![];
    add_atoms(answered, &mut atoms);
    let strange = atoms.into_iter().find(|atom| !known.contains(atom))?;
    let bare = bare(&strange);
    if let Some(written) = known.into_iter().find(|known| self::bare(known) == bare) {
        return Some(Hint::OtherType { answered: strange, written });
    }
    // Lists and sets are built by several writes, so no single write has the whole value.
    let is_whole = operations.iter().all(|operation| !matches!(&*operation.f, "append" | "add"));
    // After a completed write no initial value explains the answer.
    let is_overwritten =
        stuck.order.iter().map(|placed| &operations[placed.operation as usize]).any(|other| {
            let is_write = matches!(&*other.f, "write" | "put" | "w" | "cas") && other.output().is_some();
            is_write && other.returned() < Some(operation.invoked)
        });
    (is_register && is_whole && !is_overwritten && spec.initial.is_none())
        .then(|| Hint::NeverWritten(answered.clone()))
}

/// Returns the value without its key.
fn value_of(value: &Value, keyed: bool) -> &Value {
    split(value).filter(|_| keyed).map_or(value, |(_, value)| value)
}

/// Appends `value` to `atoms`, flattening lists and skipping nil.
fn add_atoms(value: &Value, atoms: &mut Vec<Value>) {
    match value {
        Value::Nil => {}
        Value::List(values) => values.iter().for_each(|value| add_atoms(value, atoms)),
        value => atoms.push(value.clone()),
    }
}

/// Returns a value's text without what marks its type, so that `1`, `1.0` and `"1"` compare equal.
fn bare(value: &Value) -> String {
    let text = match value {
        Value::Text(text) | Value::Keyword(text) | Value::Number(text) => text.to_string(),
        other => other.to_string(),
    };
    let whole =
        text.split_once('.').filter(|(_, rest)| !rest.is_empty() && rest.bytes().all(|byte| byte == b'0'));
    match whole {
        Some((whole, _)) if whole.parse::<i64>().is_ok() => whole.into(),
        _ => text,
    }
}
