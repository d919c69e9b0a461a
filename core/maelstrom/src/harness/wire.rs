//! Messages as lines of JSON.

use playground_recording::text::excerpt;
use playground_workload::Object;
use serde::de::IgnoredAny;
use serde_json::{Deserializer, Value};

/// The longest type or id that a truncated body keeps.
const FIELD_BYTES_MAX: usize = 64;

/// A message that a node has printed.
pub(super) struct Envelope {
    pub(super) src: String,
    pub(super) dest: String,
    /// An object in compact JSON.
    pub(super) body: String,
    /// Whether the line continues after the message. Maelstrom ignores the rest.
    pub(super) has_trailing_text: bool,
}

/// Parses a line. An error continues a sentence that begins with the node's name.
pub(super) fn parse(line: &str) -> Result<Envelope, String> {
    let (message, has_trailing_text) = match Object::parse(line) {
        Ok(message) => (message, false),
        Err(_) => (first_object(line)?, true),
    };
    let malformed = |problem: &str| format!("printed a message {problem}: {}", excerpt(line));
    let name = |field| message.get(field).ok_or_else(|| malformed(&format!("without a string as “{field}”")));
    let (src, dest) = (name("src")?, name("dest")?);
    if let Some(field) = message.names().find(|field| !["src", "dest", "body", "id"].contains(field)) {
        return Err(malformed(&format!("with the field “{}” outside its “body”", excerpt(field))));
    }
    if message.json("id").is_some_and(|id| !is_integer(id)) {
        return Err(malformed("whose “id” is not a whole number"));
    }
    let body = match message.json("body") {
        None | Some("null") => "{}",
        Some(body) if body.starts_with('{') => body,
        Some(_) => return Err(malformed("whose “body” is not an object")),
    };
    Ok(Envelope { src, dest, body: compact(body), has_trailing_text })
}

/// Returns the object with which a line begins.
fn first_object(line: &str) -> Result<Object<'_>, String> {
    let mut values = Deserializer::from_str(line).into_iter::<IgnoredAny>();
    let problem = match values.next() {
        None => return Err("printed an empty line. Standard output is only for messages.".into()),
        _ if line.starts_with('\u{feff}') => {
            return Err("printed a byte order mark. Use UTF-8 without one.".into());
        }
        _ if !line.starts_with('{') => "is not a JSON object (logs belong on standard error)".into(),
        Some(Err(error)) if error.is_eof() => "ends inside its JSON (a message must be on one line)".into(),
        Some(first) => match first.and_then(|_| Object::parse(&line[..values.byte_offset()])) {
            Ok(message) => return Ok(message),
            Err(error) => format!("is not valid JSON at column {}", error.column()),
        },
    };
    Err(format!("printed a line that {problem}: {}", excerpt(line)))
}

/// Returns whether a JSON value is a whole number, of any length.
pub(super) fn is_integer(json: &str) -> bool {
    json.bytes().all(|byte| byte.is_ascii_digit() || byte == b'-')
}

/// Removes the blanks outside strings. Maelstrom prints none, and nodes without a JSON library rely on that.
fn compact(json: &str) -> String {
    let mut text = json.to_owned();
    if b" \t\r".iter().any(|blank| json.as_bytes().contains(blank)) {
        let (mut is_in_string, mut is_escaped) = (false, false);
        text.retain(|character| {
            is_in_string ^= character == '"' && !is_escaped;
            is_escaped = character == '\\' && !is_escaped;
            is_in_string || !character.is_ascii_whitespace()
        });
    }
    text
}

/// Returns a message with its fields in Maelstrom's order.
pub(super) fn format(id: usize, src: &str, dest: &str, body: &str) -> String {
    format!(r#"{{"id":{id},"src":{},"dest":{},"body":{body}}}"#, Value::from(src), Value::from(dest))
}

/// Returns a body with only its type and its ids.
pub(super) fn truncate(body: &str) -> String {
    let body = Object::parse(body).unwrap_or_default();
    let fields = ["type", "msg_id", "in_reply_to"].into_iter().filter_map(|name| {
        let value = body.json(name).filter(|value| value.len() <= FIELD_BYTES_MAX)?;
        Some(format!(r#""{name}":{value}"#))
    });
    format!("{{{}}}", Vec::from_iter(fields).join(","))
}
