//! What a program's properties, detectors and assumptions see of a run. `runtime/seen.js` has the other side.

use std::fmt::Write as _;
use std::sync::Arc;

/// The input of a program's properties. Each text is JSON.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Seen {
    /// The run's setup.
    pub(crate) setup: Arc<str>,
    /// The names of the state fields.
    pub(crate) fields: &'static str,
    /// For each node, whether it is up, and its state, with one field on each line.
    pub(crate) nodes: Vec<(bool, Arc<str>)>,
    /// The client calls, if the function may read them.
    pub(crate) calls: Option<Vec<String>>,
    /// The current time and the errors of the clocks, if the program is timed.
    pub(crate) times: Option<String>,
    /// The order of requests and replies: one span for each call.
    pub(crate) spans: Option<Vec<String>>,
}

/// A set of parts of [`Seen`], as bits: the calls with their spans, the times, and then each field of the nodes' states.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Reads(pub(crate) u32);

impl Reads {
    pub(crate) const NOTHING: Self = Self(0);
    pub(crate) const EVERYTHING: Self = Self(u32::MAX);
    const CALLS_BIT: usize = 0;
    const TIMES_BIT: usize = 1;
    const FIRST_FIELD_BIT: usize = 2;
    /// This bit stands for all further fields. JavaScript's bit operations have 31 bits and a sign.
    const LAST_BIT: usize = 30;

    fn has(self, bit: usize) -> bool {
        self.0 >> bit.min(Self::LAST_BIT) & 1 == 1
    }
}

/// A [`Seen`] whose states are split into their fields, so that several parts of it are cheap to take.
pub(crate) struct Split<'a> {
    seen: &'a Seen,
    states: Vec<Vec<&'a str>>,
}

impl<'a> Split<'a> {
    pub(crate) fn new(seen: &'a Seen) -> Self {
        Self { seen, states: seen.nodes.iter().map(|(_, state)| state.split('\n').collect()).collect() }
    }

    /// Returns a text that is equal for two inputs only if they agree on `reads`, on the setup, and on which nodes are up.
    pub(crate) fn part(&self, reads: Reads) -> String {
        let Seen { setup, nodes, calls, times, spans, .. } = self.seen;
        let bits = reads.0.to_string();
        let mut lines = vec![&*bits, setup];
        for ((is_up, _), fields) in nodes.iter().zip(&self.states) {
            lines.push(if *is_up { "up" } else { "down" });
            let read = (Reads::FIRST_FIELD_BIT..).zip(fields).filter(|(bit, _)| reads.has(*bit));
            lines.extend(read.map(|(_, json)| *json));
        }
        if reads.has(Reads::CALLS_BIT) {
            lines.extend(calls.iter().chain(spans).flatten().map(String::as_str));
        }
        lines.extend(times.as_deref().filter(|_| reads.has(Reads::TIMES_BIT)));
        lines.join("\n")
    }
}

impl Seen {
    /// Returns a JSON array of all members. The array ends with the calls if there are neither times nor spans.
    pub(crate) fn to_json(&self) -> String {
        let mut json = String::new();
        self.write(&mut json, None);
        json
    }

    /// Returns a JSON object that the runtime combines with `last` to get this value. In `changed`, each list has only its length
    /// and the items that differ from those of `last`. The object is empty if nothing differs.
    pub(crate) fn changes_since(&self, last: &Self) -> String {
        if self == last {
            return "{}".into();
        }
        // The runtime combines each node with its id and its fields, so it cannot keep the nodes of another setup.
        let has_same_setup = (&self.setup, self.fields) == (&last.setup, last.fields);
        let (mut json, nothing) = (String::from(r#"{"changed":"#), Self::default());
        self.write(&mut json, Some(if has_same_setup { last } else { &nothing }));
        json + "}"
    }

    /// Appends the JSON array of all members. With `last`, each list is written as its changes.
    fn write(&self, json: &mut String, last: Option<&Self>) {
        let state_bytes: usize = self.nodes.iter().map(|(_, state)| state.len() + 12).sum();
        json.reserve(self.setup.len() + self.fields.len() + state_bytes + 256);
        json.extend(["[", &self.setup, ",", self.fields, ","]);
        write_list(json, &self.nodes, last.map(|own| &own.nodes[..]), |json, (is_up, state)| {
            json.extend([if *is_up { "[true,[" } else { "[false,[" }, &state.replace('\n', ","), "]]"]);
        });
        let write_texts = |json: &mut String, list: fn(&Self) -> Option<&[String]>| match list(self) {
            Some(items) => {
                json.push(',');
                write_list(json, items, last.map(|own| list(own).unwrap_or_default()), |json, item| {
                    *json += item
                });
            }
            None => *json += ",null",
        };
        write_texts(json, |seen| seen.calls.as_deref());
        if self.times.is_some() || self.spans.is_some() {
            json.extend([",", self.times.as_deref().unwrap_or("null")]);
        }
        if self.spans.is_some() {
            write_texts(json, |seen| seen.spans.as_deref());
        }
        json.push(']');
    }
}

/// Appends a JSON array of `items`. With `last`, appends an object with the length, and with each changed item under its index.
fn write_list<T: PartialEq>(
    json: &mut String,
    items: &[T],
    last: Option<&[T]>,
    write: impl Fn(&mut String, &T),
) {
    let Some(last) = last else {
        json.push('[');
        for (index, item) in items.iter().enumerate() {
            *json += if index == 0 { "" } else { "," };
            write(json, item);
        }
        return json.push(']');
    };
    _ = write!(json, r#"{{"length":{}"#, items.len());
    for (index, item) in items.iter().enumerate().filter(|(index, item)| last.get(*index) != Some(item)) {
        _ = write!(json, r#","{index}":"#);
        write(json, item);
    }
    json.push('}');
}

/// Returns the JSON array of `items`, each of which is JSON.
pub(crate) fn json_array(items: &[String]) -> String {
    format!("[{}]", items.join(","))
}
