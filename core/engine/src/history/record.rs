//! Converts maps to events, accepting the common field names in any letter case.

use super::notes::{NoteKind, Notes};
use super::scan::Cursor;
use super::time::{Timestamp, timestamp};
use super::value::Value;
use super::{Format, interval};
use std::sync::Arc;

/// The aliases of a field, in lower case and without `-` and `_`. The first alias that a map has is used.
pub(super) type Names = &'static [&'static str];

pub(super) const PROCESS: Names = &[
    "process",
    "processid",
    "client",
    "clientid",
    "thread",
    "threadid",
    "worker",
    "workerid",
    "proc",
    "pid",
    "session",
    "sessionid",
];
pub(super) const FUNCTION: Names = &["f", "op", "operation", "function", "func", "method"];
const TIME: Names =
    &["time", "timestamp", "@timestamp", "ts", "timens", "timeus", "timems", "nanos", "millis"];

/// The models' function names, which match in any letter case. Other names are kept as written.
const FUNCTIONS: [&str; 26] = [
    "read",
    "get",
    "r",
    "write",
    "put",
    "w",
    "cas",
    "append",
    "add",
    "inc",
    "increment",
    "dec",
    "decrement",
    "enqueue",
    "push",
    "offer",
    "dequeue",
    "pop",
    "poll",
    "acquire",
    "lock",
    "release",
    "unlock",
    "propose",
    "delete",
    "txn",
];

/// The type of an event.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Type {
    Invoke,
    Ok,
    Fail,
    Info,
}

impl Type {
    const ALL: [Self; 4] = [Self::Invoke, Self::Ok, Self::Fail, Self::Info];

    pub(super) fn of(name: &str) -> Option<Self> {
        let name = name.strip_prefix(':').unwrap_or(name);
        Self::ALL.into_iter().find(|own| own.name().eq_ignore_ascii_case(name))
    }

    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Invoke => "invoke",
            Self::Ok => "ok",
            Self::Fail => "fail",
            Self::Info => "info",
        }
    }
}

/// An invocation or a completion.
#[derive(Debug, Clone)]
pub(super) struct Event {
    pub(super) place: Cursor,
    pub(super) process: Value,
    pub(super) kind: Type,
    /// The function name, which a completion may omit.
    pub(super) f: Option<Arc<str>>,
    /// The value, paired with its key if it has one.
    pub(super) value: Value,
    pub(super) has_value: bool,
    pub(super) error: Value,
    pub(super) time: Option<Timestamp>,
    pub(super) index: Option<Timestamp>,
    /// Whether the event comes from a record that holds both the call and the return of an operation. The two events share one `place`.
    pub(super) is_interval: bool,
}

/// An error in a map: what was expected, and the value found instead, or nil.
pub(super) struct Invalid(pub(super) String, pub(super) Value);

/// The fields of a map that have not been taken yet, each with its name normalised and as written.
pub(super) struct Fields<'a>(Vec<(String, &'a str, &'a Value)>);

impl<'a> Fields<'a> {
    pub(super) fn new(pairs: &'a [(Value, Value)]) -> Self {
        let field = |(key, value): &'a (Value, Value)| {
            let written = name_of(key)?;
            let letters = written.chars().filter(|c| !matches!(c, '-' | '_' | ':' | ' '));
            Some((letters.map(|c| c.to_ascii_lowercase()).collect(), written, value))
        };
        Self(pairs.iter().filter_map(field).collect())
    }

    pub(super) fn get(&self, names: Names) -> Option<&'a Value> {
        self.position(names).map(|at| self.0[at].2)
    }

    /// Removes and returns the field with the first of `names` that is present.
    pub(super) fn take(&mut self, names: Names) -> Result<Option<&'a Value>, Invalid> {
        let Some(at) = self.position(names) else { return Ok(None) };
        let (name, written, value) = self.0.remove(at);
        match self.0.iter().find(|(other, _, second)| *other == name && *second != value) {
            Some((_, _, second)) => {
                Err(Invalid(format!("one {written} field, not a second"), (*second).clone()))
            }
            None => Ok(Some(value)),
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Adds the fields of another map.
    pub(super) fn extend(&mut self, other: Self) {
        self.0.extend(other.0);
    }

    /// Adds a note about the fields that were not taken.
    pub(super) fn note_rest(&self, line: u32, notes: &mut Notes) {
        if !self.0.is_empty() {
            notes.add(NoteKind::IgnoredFields, line);
            self.0.iter().for_each(|(_, written, _)| notes.name(NoteKind::IgnoredFields, written));
        }
    }

    fn position(&self, names: Names) -> Option<usize> {
        names.iter().find_map(|name| self.0.iter().position(|(own, ..)| own == name))
    }
}

/// Returns the events of a map: one, or two for an interval, or none for the nemesis.
pub(super) fn events_of(
    pairs: &[(Value, Value)],
    place: Cursor,
    format: Format,
    notes: &mut Notes,
) -> Result<Vec<Event>, Invalid> {
    let mut fields = Fields::new(pairs);
    let process = fields.take(PROCESS)?;
    if process.is_some_and(is_nemesis) {
        notes.add(NoteKind::NemesisEvents, place.line);
        return Ok(vec![]);
    }
    let process = process.map(process_of).transpose()?;
    let kind = fields.get(&["type"]).and_then(name_of).and_then(Type::of);
    if kind.is_none() && interval::is_interval(&fields) {
        return interval::events_of(fields, process, place, notes);
    }
    let key = if format == Format::Edn { ":process 0" } else { "\"process\":0" };
    // Elle takes transactions without a process for those of one client.
    let process = process.or(fields.get(&["value"]).is_some_and(is_transaction).then_some(Value::Nil));
    let process = process.ok_or_else(|| Invalid(format!("who asked, such as {key}"), Value::Nil))?;
    let found = fields.take(&["type"])?.cloned().unwrap_or_default();
    let kind = kind.ok_or_else(|| Invalid("a type: invoke, ok, fail or info".into(), found))?;
    let value = fields.take(&["value"])?;
    let f = match fields.take(FUNCTION)? {
        None | Some(Value::Nil) if value.is_some_and(is_transaction) && kind == Type::Invoke => {
            Some("txn".into())
        }
        None | Some(Value::Nil) if kind != Type::Invoke => None,
        f => Some(function_of(f.unwrap_or(&Value::Nil))?),
    };
    // Jepsen writes -1 for an event without a time or an index.
    let mut clock = |names| Ok(fields.take(names)?.filter(|own| **own != Value::Int(-1)));
    let (time, index) = (clock(TIME)?, clock(&["index"])?);
    let event = Event {
        place,
        process,
        kind,
        f,
        has_value: value.is_some(),
        value: keyed(fields.take(&["key"])?, value.cloned().unwrap_or_default()),
        error: fields.take(&["error"])?.cloned().unwrap_or_default(),
        time: time.and_then(timestamp),
        index: index.and_then(timestamp),
        is_interval: false,
    };
    if time.is_some_and(|time| *time != Value::Nil) && event.time.is_none() {
        fields.0.push((String::new(), "time", &Value::Nil));
    }
    fields.note_rest(place.line, notes);
    Ok(vec![event])
}

pub(super) fn keyed(key: Option<&Value>, value: Value) -> Value {
    match key {
        Some(key) => Value::list([key.clone(), value]),
        None => value,
    }
}

/// Returns the text of a keyword or a string.
pub(super) fn name_of(value: &Value) -> Option<&str> {
    match value {
        Value::Keyword(name) | Value::Text(name) => Some(name),
        _ => None,
    }
}

pub(super) fn is_nemesis(process: &Value) -> bool {
    name_of(process).is_some_and(|name| name.trim_start_matches(':').eq_ignore_ascii_case("nemesis"))
}

pub(super) fn function_of(value: &Value) -> Result<Arc<str>, Invalid> {
    let name =
        name_of(value).ok_or_else(|| Invalid("a function in f, such as read".into(), value.clone()))?;
    let bare = name.strip_prefix(':').unwrap_or(name);
    Ok(FUNCTIONS.into_iter().find(|known| known.eq_ignore_ascii_case(bare)).unwrap_or(name).into())
}

pub(super) fn process_of(value: &Value) -> Result<Value, Invalid> {
    let process = match value {
        Value::Int(_) | Value::Keyword(_) | Value::Text(_) => Some(value.clone()),
        // Data frame libraries write integers as `0.0`.
        Value::Number(text) => {
            let whole = text.split_once('.').filter(|(_, rest)| rest.bytes().all(|digit| digit == b'0'));
            whole.and_then(|(whole, _)| whole.parse().ok()).map(Value::Int)
        }
        _ => None,
    };
    process.ok_or_else(|| Invalid("a process, such as 0".into(), value.clone()))
}

/// Returns whether a value is a list of steps such as `[:append 1 2]`, which Elle accepts without a function.
fn is_transaction(value: &Value) -> bool {
    let is_step =
        |step: &Value| matches!(step, Value::List(parts) if parts.first().and_then(name_of).is_some());
    matches!(value, Value::List(steps) if !steps.is_empty() && steps.iter().all(is_step))
}
