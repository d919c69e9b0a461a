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
