//! The names that `call` has given to nodes. [`Aliases`] shows its parts only in its serialised form.

use playground_core::script::Aliases;
use serde_json::json;
use std::collections::BTreeSet;

/// Returns the names.
pub fn names(aliases: &Aliases) -> BTreeSet<String> {
    let fields = json!(aliases);
    let called = fields["called"].as_array().into_iter().flatten();
    called.filter_map(|pair| pair[0].as_str().map(String::from)).collect()
}

/// Returns the names without swaps such as `call the leader n1`. On the page, `n1` is always the node with that label.
pub fn without_swaps(aliases: &Aliases) -> Aliases {
    let mut fields = json!(aliases);
    fields["name_owners"] = json!([]);
    serde_json::from_value(fields).unwrap_or_default()
}
