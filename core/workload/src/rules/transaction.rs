//! The reply to a transaction repeats the steps of the request, and fills in the result of each read.

use serde_json::Value;

/// Checks that the reads and writes in a transaction's reply match its request. `has_lists` is `true` for list keys, `false` for registers.
///
/// # Errors
/// Returns what the reply lacks, as a phrase that completes “answered without …”.
pub fn check_steps(asked: &[Value], answered: &[Value], has_lists: bool) -> Result<(), String> {
    if answered.len() != asked.len() {
        return Err(format!("one result for each step of {}", Value::from(asked)));
    }
    for (index, (asked, answered)) in asked.iter().zip(answered).enumerate() {
        if let Some(wanted) = mismatch(asked, answered, has_lists) {
            return Err(format!("{wanted} as step {}", index + 1));
        }
    }
    Ok(())
}

/// Returns a description of the expected read or write if `answered` does not match `asked`, or `None` if it matches.
fn mismatch(asked: &Value, answered: &Value, has_lists: bool) -> Option<String> {
    if asked[0] != "r" {
        return (asked != answered).then(|| asked.to_string());
    }
    match answered.as_array().map(Vec::as_slice) {
        Some([function, key, value]) if *function == asked[0] && *key == asked[1] => {
            (has_lists && !value.is_array() && !value.is_null()).then(|| "a read of an array or null".into())
        }
        _ => Some(format!("a read of key {}", asked[1])),
    }
}
