//! Access to Clojure's values, whether they were read from EDN or from Fressian.

use playground_engine::history::Value;
use playground_engine::internal::read_edn_forms;
use playground_recording::Json;

/// Returns a map's value for a keyword or string, or nil.
pub(super) fn field<'a>(map: &'a Value, name: &str) -> &'a Value {
    entries(map).iter().find(|(key, _)| word(key) == Some(name)).map_or(&Value::Nil, |(_, value)| value)
}

/// Returns a map's entries. Other values have none.
pub(super) fn entries(value: &Value) -> &[(Value, Value)] {
    if let Value::Map(pairs) = value { pairs } else { &[] }
}

/// Returns a list's elements. Other values have none.
pub(super) fn elements(value: &Value) -> &[Value] {
    if let Value::List(values) = value { values } else { &[] }
}

/// Returns the text of a keyword or string.
pub(super) fn word(value: &Value) -> Option<&str> {
    if let Value::Keyword(text) | Value::Text(text) = value { Some(text) } else { None }
}

/// Returns the keywords and strings of a list.
pub(super) fn words(value: &Value) -> impl Iterator<Item = &str> {
    elements(value).iter().filter_map(word)
}

/// Returns an integer that fits the type.
pub(super) fn integer<T: TryFrom<i64>>(value: &Value) -> Option<T> {
    if let Value::Int(number) = value { T::try_from(*number).ok() } else { None }
}

/// Returns the form with which a text begins, or nil.
pub(super) fn first_form(text: &str) -> Value {
    let mut first = None;
    // What follows the form need not be EDN, so an error means nothing.
    let _ = read_edn_forms(text.as_bytes(), &mut |form, _| {
        first.get_or_insert(form);
        Ok(())
    });
    first.unwrap_or_default()
}

/// Returns a field of a pretty-printed map, or nil. Its key is found by its indentation, because the other fields may
/// be huge, or hold Java objects.
pub(super) fn printed_field(text: &str, name: &str) -> Value {
    let fields = text.trim_start().trim_start_matches("{:").split("\n :");
    let mut rests = fields.filter_map(|field| field.strip_prefix(name));
    rests.find(|rest| rest.starts_with(char::is_whitespace)).map_or(Value::Nil, first_form)
}

/// Formats a value as JSON.
pub(super) fn json(value: &Value) -> Json {
    with_json_numbers(value).to_json().into()
}

/// Removes the suffixes of Clojure's big numbers, and turns any number that JSON lacks into a string.
fn with_json_numbers(value: &Value) -> Value {
    match value {
        Value::Number(text) => match text.trim_end_matches(['N', 'M']) {
            digits if digits.parse::<serde_json::Number>().is_ok() => Value::Number(digits.into()),
            _ => Value::text(text),
        },
        Value::List(values) => Value::list(values.iter().map(with_json_numbers)),
        Value::Map(pairs) => {
            Value::Map(pairs.iter().map(|(key, value)| (key.clone(), with_json_numbers(value))).collect())
        }
        other => other.clone(),
    }
}
