//! Compares JSON with that of the release. A field may be added, but none removed or changed.

use serde_json::{Value, json};
use std::mem::discriminant;

/// The fields whose strings are sentences, which may be reworded.
const SENTENCES: [&str; 16] = [
    "advice",
    "bounds",
    "caption",
    "effect",
    "hint",
    "meanings",
    "note",
    "notes",
    "problems",
    "reason",
    "sentence",
    "simplifications",
    "summary",
    "text",
    "warnings",
    "witness",
];
/// The fields that depend on the machine.
const MEASURED: [&str; 2] = ["seconds", "bytes_per_state"];

/// How the answer to one command may differ besides.
pub(super) struct Leeway<'a> {
    /// The fields that keep only their shape, such as those that depend on a search's random draws.
    pub varies: Vec<&'a str>,
    /// The lists that may gain items anywhere. `.` is a list at the top.
    pub grows: Vec<&'a str>,
}

/// Compares the arrays of all values that a command printed. The error names the first difference.
pub(super) fn compare(current: &Value, released: &Value, leeway: &Leeway<'_>) -> Result<(), String> {
    leeway.compare(current, released, ".", false)
}

impl Leeway<'_> {
    /// Compares the values of `field`, or of an item of it.
    fn compare(&self, current: &Value, released: &Value, field: &str, varies: bool) -> Result<(), String> {
        let varies = varies || self.varies.contains(&field) || MEASURED.contains(&field);
        let is_kept = match (current, released) {
            (Value::Object(current), Value::Object(released)) => {
                return released.iter().try_for_each(|(name, value)| {
                    let found = current.get(name).ok_or_else(|| format!(".{name} is missing"))?;
                    self.compare(found, value, name, varies).map_err(|why| format!(".{name}{why}"))
                });
            }
            (Value::Array(current), Value::Array(released)) => {
                return self.compare_items(current, released, field, varies);
            }
            _ if varies => discriminant(current) == discriminant(released),
            (Value::String(_), Value::String(_)) if SENTENCES.contains(&field) => true,
            _ => current == released,
        };
        if is_kept { Ok(()) } else { Err(format!(" is {current}, released {released}")) }
    }

    fn compare_items(
        &self,
        current: &[Value],
        released: &[Value],
        field: &str,
        varies: bool,
    ) -> Result<(), String> {
        let compare = |index: usize, found: &Value, item: &Value| {
            self.compare(found, item, field, varies).map_err(|why| format!("[{index}]{why}"))
        };
        let mut found = current.iter().enumerate();
        if varies && current.is_empty() == released.is_empty() {
            found.try_for_each(|(index, found)| compare(index, found, &released[0]))
        } else if self.grows.contains(&field) {
            released.iter().enumerate().try_for_each(|(index, item)| {
                if current.iter().any(|found| compare(index, found, item).is_ok()) {
                    return Ok(());
                }
                compare(index, current.get(index).ok_or_else(|| format!("[{index}] is missing"))?, item)
            })
        } else if current.len() == released.len() {
            found.try_for_each(|(index, found)| compare(index, found, &released[index]))
        } else {
            Err(format!(" has {} items, released {}", current.len(), released.len()))
        }
    }
}

#[test]
fn only_added_fields_wording_and_the_given_leeway_are_accepted() {
    let released = json!({ "step": 3, "text": "a", "found": [{ "link": "a" }], "ids": [1, 2], "path": [1] });
    let leeway = Leeway { varies: vec!["found"], grows: vec!["ids"] };
    let with = |name: &str, value: Value| {
        let mut current = released.clone();
        current[name] = value;
        compare(&current, &released, &leeway).err()
    };
    assert_eq!(with("new", json!(1)), None);
    assert_eq!(with("text", json!("b")), None);
    assert_eq!(with("found", json!([{ "link": "b" }, { "link": "c" }])), None);
    assert_eq!(with("ids", json!([1, 9, 2])), None);
    assert_eq!(with("step", json!(4)).unwrap(), ".step is 4, released 3");
    assert_eq!(with("text", json!(null)).unwrap(), ".text is null, released \"a\"");
    assert_eq!(with("found", json!([{}])).unwrap(), ".found[0].link is missing");
    assert_eq!(with("found", json!([])).unwrap(), ".found has 0 items, released 1");
    assert_eq!(with("ids", json!([1])).unwrap(), ".ids[1] is missing");
    assert_eq!(with("path", json!([1, 2])).unwrap(), ".path has 2 items, released 1");
}
