//! Finds the few calls that show why a reply is wrong, or that a reply is missing.

use super::checks::{self, Problem, is_acknowledged_before, is_linearizable, result_of, updates};
use super::clients::Call;
use super::{Workload, transactions};
use crate::display::{ENVELOPE, summary_without};
use serde_json::Value;
use std::sync::Arc;

/// The client calls that together demonstrate a workload violation.
pub(crate) struct Conflict {
    /// A heading for the calls, such as “Replies with the same id”.
    pub(crate) title: String,
    /// The index and the description of each call, oldest first.
    pub(crate) calls: Vec<(usize, String)>,
    /// Why the calls conflict, or an empty text if the title says enough.
    pub(crate) explanation: String,
    /// The acknowledged value that is missing, if the failure is an incomplete read of a set.
    pub(crate) missing: Option<u64>,
}

/// Returns the calls that explain why the reply to `calls[index]` is wrong or missing.
pub(crate) fn conflict(workload: Workload, calls: &[Arc<Call>], index: usize) -> Conflict {
    let blamed = &calls[index];
    let blamed_and = |is_involved: &dyn Fn(&Call) -> bool| {
        let involved = calls.iter().enumerate().filter(|(own, call)| *own == index || is_involved(call));
        Vec::from_iter(involved.map(|(index, call)| (index, workload.describe(call))))
    };
    let titled = |title: &str, calls| Conflict {
        title: title.into(),
        calls,
        explanation: String::new(),
        missing: None,
    };
    let Some((_, reply)) = &blamed.reply else {
        return titled("A request without a reply", blamed_and(&|_| false));
    };
    let problem = checks::check(workload, calls, blamed, reply).err();
    let found = match (workload, problem) {
        (_, None) => None,
        (Workload::LinKv | Workload::Register, _) => unordered_calls(calls, blamed),
        (Workload::TxnListAppend(_) | Workload::TxnRwRegister(_), _) => anomaly(workload, calls, index),
        (Workload::UniqueIds, _) => reply.body.get("id").map(|id| {
            let has_id =
                |call: &Call| call.reply.as_ref().is_some_and(|(_, own)| own.body.get("id") == Some(id));
            titled("Replies with the same id", blamed_and(&has_id))
        }),
        (Workload::Broadcast | Workload::GSet, Some(Problem::Behind(_))) => {
            let is_missing = |update: &&Arc<Call>| {
                is_acknowledged_before(update, blamed)
                    && workload
                        .read_result(&reply.body)
                        .as_array()
                        .is_some_and(|all| !all.contains(&update.operation.args[0].into()))
            };
            updates(calls).find(is_missing).map(|update| {
                let (value, involved) =
                    (update.operation.args[0], blamed_and(&|call| call.invoked == update.invoked));
                Conflict { missing: Some(value), ..titled(&format!("Who has {value}"), involved) }
            })
        }
        (Workload::Broadcast | Workload::GSet | Workload::GCounter | Workload::PnCounter, _)
            if blamed.name == "read" =>
        {
            Some(titled("The updates, and the wrong read", blamed_and(&|call| call.name != "read")))
        }
        _ => None,
    };
    found.unwrap_or_else(|| titled("The request and its reply", blamed_and(&|_| false)))
}

/// Returns a minimal set of calls on the key of `blamed` that is not linearizable; `None` if no violation is found.
///
/// Simply removing a write could make a correct read look wrong. So a call is left out by forgetting its reply, after which it may take
/// effect at any later time, or never.
fn unordered_calls(calls: &[Arc<Call>], blamed: &Call) -> Option<Conflict> {
    let key = blamed.operation.args[0];
    let indices = Vec::from_iter((0..calls.len()).filter(|index| calls[*index].operation.args[0] == key));
    let mut kept = Vec::from_iter(indices.iter().map(|index| Call::clone(&calls[*index])));
    let conflicts = |kept: &[Call]| is_linearizable(&Vec::from_iter(kept)) == Some(false);
    conflicts(&kept).then_some(())?;
    for position in 0..kept.len() {
        let reply = kept[position].reply.take();
        if !conflicts(&kept) {
            kept[position].reply = reply;
        }
    }
    let replies = kept.iter().filter_map(|call| Some((call, &call.reply.as_ref()?.1.body["value"])));
    let observed = Vec::from_iter(replies.filter_map(|(call, value)| match call.operation.args[1..] {
        [from, _] => Some(from),
        _ => value.as_u64(),
    }));
    let writes_observed =
        |call: &Call| call.operation.args[1..].last().is_some_and(|value| observed.contains(value));
    let shown =
        indices.into_iter().zip(&kept).filter(|(_, call)| call.reply.is_some() || writes_observed(call));
    Some(Conflict {
        title: format!("Operations on key {key} that no order explains"),
        calls: shown.map(|(index, _)| (index, result_of(&calls[index]))).collect(),
        explanation: "Each operation must take effect at one instant between its request and its reply."
            .into(),
        missing: None,
    })
}

fn anomaly(workload: Workload, calls: &[Arc<Call>], blamed: usize) -> Option<Conflict> {
    let (call, all) = (&calls[blamed], Vec::from_iter(calls.iter().map(Arc::as_ref)));
    let reply = &call.reply.as_ref()?.1;
    (reply.is_error()
        || transactions::is_well_formed(workload, &workload.request(&call.operation), &reply.body))
    .then_some(())?;
    let anomaly = transactions::first_anomaly(workload, workload.isolation()?, &all).ok()??;
    let involved = anomaly
        .transactions
        .iter()
        .map(|own| (own.operation as usize, format!("{}: {}", own.name, own.text)));
    let mut calls = Vec::from_iter(involved);
    calls.sort_unstable_by_key(|(index, _)| *index);
    Some(Conflict {
        title: format!("Transactions with the anomaly {}", anomaly.kind),
        calls,
        explanation: anomaly.sentence,
        missing: None,
    })
}

impl Workload {
    /// Summarises a call's request and reply, such as `add delta 3 → ok`.
    pub(crate) fn describe(self, call: &Call) -> String {
        let brief = |body: &Value| summary_without(body, &ENVELOPE, &[]);
        let request = self.request(&call.operation);
        let request = format!("{} {}", request["type"].as_str().unwrap_or_default(), brief(&request));
        let reply = call.reply.as_ref().map(|(_, reply)| match brief(&reply.body) {
            fields if reply.is_error() => format!(" → error {fields}"),
            fields if !fields.is_empty() => format!(" → {fields}"),
            _ if self.read_result(&reply.body).is_array() => " → []".into(),
            _ => " → ok".into(),
        });
        format!("{}{}", request.trim_end(), reply.unwrap_or_default())
    }

    /// Returns the field of a read's reply that holds the result: `messages` for `broadcast`, and otherwise `value`.
    pub(crate) fn read_result(self, reply: &Value) -> &Value {
        &reply[self.reply_field("read").map_or("value", |field| field.name)]
    }
}
