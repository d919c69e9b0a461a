//! The key-value services, as programs see them.

pub(crate) use playground_workload::services::{CONVERGE_US, Service, ServiceRules, Store};

use playground_engine::id::NodeId;
use playground_workload::Object;
use playground_workload::services::Answer;
use serde_json::Value;

/// The types of the requests and replies.
pub(crate) const MESSAGE_TYPES: [&str; 7] =
    ["read", "read_ok", "write", "write_ok", "cas", "cas_ok", "error"];

/// Returns the type and the JSON of the reply to a request. `choose` returns a random number below its argument.
///
/// Fingerprints depend on the sorted fields of stored values and replies, and on these texts of errors.
pub(crate) fn answer(
    store: &mut Store,
    service: Service,
    rules: ServiceRules,
    from: NodeId,
    request: &str,
    choose: &mut dyn FnMut(usize) -> usize,
) -> (&'static str, String) {
    let sorted = serde_json::from_str::<Value>(request).unwrap_or_default().to_string();
    let request = Object::parse(&sorted).unwrap_or_default();
    let answer = store.answer(service, rules, from, &request, choose);
    let mut reply: Value = serde_json::from_str(&answer.body(&request)).unwrap_or_default();
    match answer {
        Answer::Missing => reply["text"] = "the key does not exist".into(),
        Answer::Mismatch(_) => reply["text"] = "the key has another value".into(),
        _ => {}
    }
    (answer.kind(), reply.to_string())
}
