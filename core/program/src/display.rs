//! Shows any JSON as a phrase, a summary or a list of facts.

use crate::data;
use crate::error::one_line;
use playground_engine::prelude::*;
use playground_engine::value::Phrase;
use serde_json::Value as Json;

/// The names of the message fields that are used for routing and dispatch, as opposed to the payload.
pub(crate) const ENVELOPE: [&str; 4] = ["type", "src", "msg_id", "in_reply_to"];
/// Maximum length of a list or object that a message's summary shows in full, in characters.
const NESTED_CHARS_MAX: usize = 16;

/// Converts a message's JSON to labelled values for display, omitting its `type` field.
pub(crate) fn message(json: &str, roster: &[Member]) -> Vec<Fact> {
    let facts = data::parse(json).and_then(|body| {
        let others = body.as_object()?.iter().filter(|(name, _)| *name != "type");
        Some(
            others
                .map(|(name, value)| Fact::new(crate::error::one_line(name), phrase(value, roster)))
                .collect(),
        )
    });
    facts.unwrap_or_else(|| vec![Fact::new("content", one_line(json))])
}

/// Summarises a message's fields in one line, omitting `type` and empty lists, and abbreviating long lists and objects.
/// `, ` occurs only between fields, because message labels wrap there.
pub(crate) fn summary(json: &str, roster: &[Member]) -> String {
    data::parse(json).map_or_else(|| one_line(json), |body| summary_without(&body, &["type"], roster))
}

/// Like [`summary`], without the fields named in `omitted`.
pub(crate) fn summary_without(body: &Json, omitted: &[&str], roster: &[Member]) -> String {
    let fields = body.as_object().into_iter().flatten();
    let parts = fields.filter(|(name, _)| !omitted.contains(&name.as_str())).filter_map(|(name, value)| {
        let text = phrase(value, roster).say(roster);
        let is_long = text.chars().count() > NESTED_CHARS_MAX;
        let brief = match value {
            Json::Array(items) if items.is_empty() => return None,
            Json::Array(items) if is_long && items.len() == 1 => "[1 item]".into(),
            Json::Array(items) if is_long => format!("[{} items]", items.len()),
            Json::Object(_) if is_long => "{…}".into(),
            _ => text.replace(", ", ","),
        };
        Some(format!("{} {brief}", one_line(name)))
    });
    Vec::from_iter(parts).join(", ")
}

/// Converts `value` to a displayable `Phrase`. Numbers and node names become typed values instead of text, so conditions can compare them.
pub(crate) fn phrase(value: &Json, roster: &[Member]) -> Phrase {
    match value {
        Json::Number(number) => match (number.as_i64(), number.as_f64()) {
            (Some(whole), _) => whole.phrase(),
            (_, Some(real)) if number.is_f64() => Phrase::real(real),
            _ => number.to_string().phrase(),
        },
        Json::String(text) => match roster.iter().position(|member| member.name == *text) {
            Some(index) => NodeId::at(index).phrase(),
            // Without its quotes, `"1"` would look like a number, and `""` like nothing.
            None if text.is_empty() || serde_json::from_str::<Json>(text).is_ok() => {
                one_line(&value.to_string()).phrase()
            }
            None => one_line(text).phrase(),
        },
        Json::Array(items) => {
            ("[", Vec::from_iter(items.iter().map(|item| phrase(item, roster))), "]").phrase()
        }
        Json::Object(fields) => {
            // Simple values come first, since the end may be cut off.
            let mut fields = Vec::from_iter(fields);
            fields.sort_by_key(|(_, value)| value.is_array() || value.is_object());
            let fields = fields.iter().map(|(name, value)| (one_line(name), ": ", phrase(value, roster)));
            ("{", Vec::from_iter(fields), "}").phrase()
        }
        Json::Null | Json::Bool(_) => value.to_string().phrase(),
    }
}
