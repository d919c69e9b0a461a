//! Words JSON for a reader who has not seen the program's source. [`display`] shows JSON as its author wrote it.

use crate::call::call_for_json;
use crate::data;
use crate::display::{self, ENVELOPE};
use crate::error::one_line;
use crate::inspection;
use crate::protocol::Interpreted;
use crate::reader::Reader;
use crate::state::Msg;
use playground_engine::internal::identifier_words;
use playground_engine::prelude::*;
use playground_engine::value::Phrase;
use serde_json::Value as Json;

/// Maximum length of a value from `show.fields` that a message's summary shows in full, in characters.
const VALUE_CHARS_MAX: usize = 48;

/// Returns the result of the program's `show.fields` for `msg`; `None` if the default applies.
pub(crate) fn own_fields(protocol: &Interpreted, msg: &Msg) -> Result<Option<Vec<Fact>>, String> {
    if protocol.program.definition.show.fields.is_none() {
        return Ok(None);
    }
    let json = call_for_json(protocol.program, format!("fields [{},{}]", msg.json, protocol.setup))
        .map_err(|error| error.within("show.fields", None).to_string())?;
    let result = Reader::new(&json, "show.fields");
    result.is_given().then(|| inspection::facts(&result, protocol)).transpose()
}

/// Returns a message's fields in one line. Long values are cut after a word.
pub(crate) fn summary(facts: &[Fact], roster: &[Member]) -> String {
    let mut parts = vec![];
    for fact in facts {
        // A summary wraps at `, `, which must therefore occur only between fields.
        let mut text = fact.value.say(roster).replace(", ", " ");
        if let Some((limit, _)) = text.char_indices().nth(VALUE_CHARS_MAX) {
            let end = text[..limit].rfind(' ').unwrap_or(limit);
            text.replace_range(end.., " …");
        }
        parts.push(format!("{} {text}", fact.label));
    }
    parts.join(", ")
}

/// Returns the default fields of a built-in program's message.
pub(crate) fn message(json: &str, roster: &[Member]) -> Vec<Fact> {
    let members = members(&data::parse(json).unwrap_or_default(), roster);
    members.into_iter().map(|(name, value)| Fact { label: name.into(), value }).collect()
}

/// Words a value without brackets or quotes. A node's name becomes a link, also in a string that lists names with commas.
pub(crate) fn value(json: &Json, roster: &[Member]) -> Phrase {
    let mut separator = ", ";
    let mut parts = vec![];
    match json {
        Json::Null => {}
        Json::Bool(flag) => return Phrase::Value(Value::from(*flag)),
        Json::Number(_) => return display::phrase(json, roster),
        Json::String(text) => {
            for part in one_line(text).split(separator) {
                let index = roster.iter().position(|member| member.name == part);
                parts
                    .push(index.map_or_else(|| part.to_owned().phrase(), |index| NodeId::at(index).phrase()));
            }
        }
        Json::Array(items) => {
            if items.iter().any(|item| item.is_array() || item.is_object()) {
                separator = "; ";
            }
            parts.extend(items.iter().map(|item| value(item, roster)));
        }
        Json::Object(_) => {
            for (name, value) in members(json, roster) {
                parts.push((name, " ", value).phrase());
            }
        }
    }
    if parts.is_empty() { Phrase::Value(Value::None) } else { Phrase::joined(parts, separator) }
}

/// Returns the members of `object`, without a message's type and routing ids. A number whose name ends in `Ms` becomes a time.
fn members(object: &Json, roster: &[Member]) -> Vec<(String, Phrase)> {
    let all = object.as_object().into_iter().flatten();
    all.filter(|(name, _)| !ENVELOPE.contains(&name.as_str()))
        .map(|(name, json)| {
            let (name, value) = match name.strip_suffix("Ms").zip(json.as_f64()) {
                Some((name, ms)) => (name, Phrase::Value(Value::Time((ms * 1e3).round() as i64))),
                None => (name.as_str(), value(json, roster)),
            };
            (one_line(&identifier_words(name)), value)
        })
        .collect()
}
