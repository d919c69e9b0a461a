//! Reads states and messages. In their JSON, a set or a map is an array that begins with a tag: see `runtime/data.js`.

use serde_json::Value as Json;
use std::borrow::Cow;

const TAG_START: char = '\u{fdd0}';
const SET_TAG: &str = "\u{fdd0}Set";
const MAP_TAG: &str = "\u{fdd0}Map";

/// Parses `json`, converting encoded JavaScript `Set`s to arrays and `Map`s to objects. Returns `None` if a string is not valid Unicode.
pub(crate) fn parse(json: &str) -> Option<Json> {
    let mut value = serde_json::from_str(json).ok()?;
    if has_tags(json) {
        remove_tags(&mut value);
    }
    Some(value)
}

/// Returns whether `json` contains the tag character that marks an encoded JavaScript `Set` or `Map`.
pub(crate) fn has_tags(json: &str) -> bool {
    json.contains(TAG_START)
}

/// Rewrites the encoded JavaScript sets and maps in `text` for display, as `Set [1,2]` and `Map [["a",1]]`.
pub(crate) fn readable(text: &str) -> Cow<'_, str> {
    if !has_tags(text) {
        return text.into();
    }
    let rewrite = |text: String, (tag, name): (&str, &str)| {
        let opening = format!("{name} [");
        text.replace(&format!("[\"{tag}\","), &opening).replace(&format!("[\"{tag}\""), &opening)
    };
    [(SET_TAG, "Set"), (MAP_TAG, "Map")].into_iter().fold(text.into(), rewrite).replace(TAG_START, "").into()
}

fn remove_tags(value: &mut Json) {
    match value {
        Json::Object(fields) => fields.values_mut().for_each(remove_tags),
        Json::Array(items) => {
            items.iter_mut().for_each(remove_tags);
            match items.first().and_then(Json::as_str) {
                Some(SET_TAG) => _ = items.remove(0),
                Some(MAP_TAG) => {
                    let key = |key: &Json| key.as_str().map_or_else(|| key.to_string(), String::from);
                    *value = items[1..].iter().map(|entry| (key(&entry[0]), entry[1].clone())).collect();
                }
                _ => {}
            }
        }
        _ => {}
    }
}
