//! Reads a file that has only the completions of transactions, as in the examples of Elle.

use crate::Order;
use crate::parse::has_steps;
use playground_engine::history::{EventOrder, Format, History, Value};
use playground_engine::internal::read_records;

/// The fields allowed in a record that has no `type` field. Any other field might indicate that the transaction failed.
const PLAIN_FIELDS: [&str; 5] = ["process", "f", "value", "time", "index"];

/// A history read from a file that records only the completion of each transaction, not its invocation.
pub struct Completions {
    /// The transactions, arranged as if they ran sequentially. This sequence is not their real-time order.
    pub history: History,
    /// The order that the file records: per-client order if every transaction names its process, and otherwise only data dependencies.
    pub known_order: Order,
}

struct Completion {
    line: u32,
    process: Value,
    /// Whether the transaction committed; `None` if the outcome is unknown.
    has_committed: Option<bool>,
    has_type: bool,
    function: String,
    value: Value,
    time: Option<i64>,
    index: Option<i64>,
}

impl Completions {
    /// Parses EDN or JSON records. Returns `None` unless every record is a valid completion and at least one holds a transaction.
    pub fn read(bytes: &[u8], format: Option<Format>, order: EventOrder) -> Option<Self> {
        let mut all = vec![];
        let mut visit = |record, line| {
            let Value::Map(fields) = record else { return false };
            let is_nemesis =
                field(&fields, "process").and_then(name).is_some_and(|process| process == "nemesis");
            is_nemesis || Completion::read(&fields, line).map(|completion| all.push(completion)).is_some()
        };
        read_records(bytes, format, &mut visit).ok()?;
        // If other records have a type, a record without a type may be an invocation.
        if !all.iter().any(|own| has_steps(&own.value))
            || all.iter().any(|own| own.has_type != all[0].has_type)
        {
            return None;
        }
        if order == EventOrder::Time && all.iter().all(|own| own.time.is_some()) {
            all.sort_by_key(|own| own.time);
        } else if order == EventOrder::Time && all.iter().all(|own| own.index.is_some()) {
            all.sort_by_key(|own| own.index);
        }
        let has_processes = all.iter().all(|own| own.process != Value::Nil);
        let mut history = History::default();
        for own in all {
            let index = history.invoke(own.process, &own.function, own.value.clone(), own.line.into());
            match own.has_committed {
                Some(true) => history.ok(index, own.value),
                Some(false) => history.fail(index, Value::Nil),
                None => history.info(index, Value::Nil),
            }
        }
        Some(Self { history, known_order: if has_processes { Order::Process } else { Order::Data } })
    }
}

impl Completion {
    fn read(fields: &[(Value, Value)], line: u32) -> Option<Self> {
        let names: Vec<String> = fields.iter().map(|(key, _)| name(key).unwrap_or_default()).collect();
        let is_repeated = |wanted: &str| names.iter().filter(|own| *own == wanted).count() > 1;
        if is_repeated("type") || PLAIN_FIELDS.into_iter().any(is_repeated) {
            return None;
        }
        let kind = field(fields, "type");
        let has_committed = match kind.and_then(name).as_deref() {
            Some("ok") => Some(true),
            Some("fail") => Some(false),
            Some("info") => None,
            None if names.iter().all(|own| PLAIN_FIELDS.contains(&own.as_str())) => Some(true),
            _ => return None,
        };
        // Jepsen writes -1 for an event without a time or an index.
        let clock = |wanted| match field(fields, wanted) {
            Some(&Value::Int(time)) if time != -1 => Some(time),
            _ => None,
        };
        Some(Self {
            line,
            process: field(fields, "process").cloned().unwrap_or_default(),
            has_committed,
            has_type: kind.is_some(),
            function: field(fields, "f").and_then(name).unwrap_or_else(|| "txn".into()),
            value: field(fields, "value").cloned().unwrap_or_default(),
            time: clock("time"),
            index: clock("index"),
        })
    }
}

fn field<'a>(fields: &'a [(Value, Value)], wanted: &str) -> Option<&'a Value> {
    fields.iter().find(|(key, _)| name(key).is_some_and(|own| own == wanted)).map(|(_, value)| value)
}

/// Returns the text of a keyword or string, in lower case and without a leading colon; `None` for other values.
fn name(value: &Value) -> Option<String> {
    let (Value::Keyword(name) | Value::Text(name)) = value else { return None };
    Some(name.trim_start_matches(':').to_ascii_lowercase())
}
