//! Adds a run's partitions and messages to its recording.
//!
//! A message without a receipt is blamed on a partition if its link was cut while it could have been in flight, and is given the run's
//! median latency. Maelstrom may check a link before it waits for the latency, so a message can arrive just after a partition begins.

use super::edn::{field, word, words};
use super::history::Partition;
use super::journal::{Journal, is_client};
use playground_engine::history::Value;
use playground_recording::{
    Delivery, Endpoint, EndpointId, EndpointKind, Fault, FaultKind, LossCause, Message, Recording,
};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// Maelstrom stops its nodes at slightly different times, so the last messages may find no receiver.
const SHUTDOWN_US: u64 = 1_000_000;

/// Returns the journal's time at which the history's clock began, if any request matches an operation.
///
/// A node's k-th request of a type is never sent before the k-th such invocation, and usually just after it. So the
/// smallest difference between the two is the best estimate.
pub(super) fn history_origin_us(recording: &Recording, journal: &Journal) -> Option<u64> {
    let mut invocations = BTreeMap::<_, VecDeque<u64>>::new();
    for operation in &recording.operations {
        let key = (recording.name(operation.node), &*operation.function);
        invocations.entry(key).or_default().push_back(operation.invoked_us);
    }
    let differences = journal.sends.iter().filter(|sent| is_client(&sent.from)).filter_map(|sent| {
        let invoked_us = invocations.get_mut(&(&*sent.to, word(&sent.kind)?))?.pop_front()?;
        Some(sent.stamp.time_us.saturating_sub(invoked_us))
    });
    differences.min()
}

/// Adds the faults. A ring of majorities may cut some links in one direction only.
pub(super) fn add_partitions(recording: &mut Recording, partitions: &[Partition]) -> Result<(), String> {
    let ids = node_ids(recording);
    let id = |name: &String| {
        ids.get(name).copied().ok_or_else(|| format!("a partition names {name:?}, which is not a node"))
    };
    for partition in partitions {
        let links = partition.links.iter().map(|(from, to)| Ok((id(from)?, id(to)?)));
        let links = links.collect::<Result<BTreeSet<_>, String>>()?;
        let (mut both_ways, one_way): (Vec<_>, Vec<_>) =
            links.iter().copied().partition(|(from, to)| links.contains(&(*to, *from)));
        both_ways.retain(|(from, to)| from < to);
        let fault = |kind| Fault { kind, start_us: partition.start_us, end_us: partition.end_us };
        if !both_ways.is_empty() {
            recording.faults.push(fault(FaultKind::Partition(both_ways)));
        }
        if !one_way.is_empty() {
            recording.faults.push(fault(FaultKind::OneWay(one_way)));
        }
    }
    Ok(())
}

/// Returns the neighbours of each node, from a map of names.
pub(super) fn topology(recording: &Recording, offered: &Value) -> Vec<Vec<EndpointId>> {
    if *offered == Value::Nil {
        return vec![];
    }
    let ids = node_ids(recording);
    let neighbours =
        |node| words(field(offered, recording.name(node))).filter_map(|name| ids.get(name).copied());
    recording.nodes().map(|node| neighbours(node).collect()).collect()
}

/// Adds the messages with their clients and services. The faults must be on the journal's clock already.
pub(super) fn add_messages(recording: &mut Recording, journal: Journal) {
    let mut ids = node_ids(recording);
    let mut endpoint = |name: &str| {
        *ids.entry(name.into()).or_insert_with(|| {
            let kind = if is_client(name) { EndpointKind::Client } else { EndpointKind::Service };
            recording.endpoints.push(Endpoint { name: name.into(), kind });
            EndpointId(recording.endpoints.len() as u32 - 1)
        })
    };
    let mut latencies_us = vec![];
    for sent in journal.sends {
        let sent_us = sent.stamp.time_us;
        let received_us = journal.receipts.get(&sent.id).map(|stamp| stamp.time_us.max(sent_us));
        if !is_client(&sent.from) && !is_client(&sent.to) {
            latencies_us.extend(received_us.map(|time_us| time_us - sent_us));
        }
        recording.messages.push(Message {
            from: endpoint(&sent.from),
            to: endpoint(&sent.to),
            sent_us,
            body: sent.body,
            is_truncated: sent.is_truncated,
            is_duplicate: false,
            delivery: received_us.map_or(Delivery::Pending, |time_us| Delivery::Delivered { time_us }),
        });
    }
    recording.duration_us = recording.duration_us.max(journal.end_us);
    mark_losses(recording, latencies_us);
}

/// Decides what became of the messages without a receipt. The journal has no event for a drop, which happens at some
/// time while the message is in flight.
fn mark_losses(recording: &mut Recording, mut latencies_us: Vec<u64>) {
    latencies_us.sort_unstable();
    let median_us = latencies_us.get(latencies_us.len() / 2).copied().unwrap_or(0);
    let longest_us = latencies_us.last().copied().unwrap_or(0);
    let duration_us = recording.duration_us;
    let last_us = |fault: &Fault| fault.end_us.map_or(duration_us, |end_us| end_us - 1);
    for message in recording.messages.iter_mut().filter(|message| message.delivery == Delivery::Pending) {
        let (due_us, latest_us) = (message.sent_us + median_us, message.sent_us + longest_us);
        let repaired = recording.faults.partition_point(|fault| last_us(fault) < message.sent_us);
        let mut during = recording.faults[repaired..].iter().take_while(|fault| fault.start_us <= latest_us);
        if let Some(fault) = during.find(|fault| fault.kind.cuts(message.from, message.to)) {
            let time_us = due_us.clamp(fault.start_us, last_us(fault));
            message.delivery = Delivery::Lost { time_us, cause: LossCause::Partition };
        } else if latest_us + SHUTDOWN_US < duration_us {
            message.delivery = Delivery::Lost { time_us: due_us, cause: LossCause::Unknown };
        }
    }
}

fn node_ids(recording: &Recording) -> BTreeMap<String, EndpointId> {
    recording.nodes().map(|id| (recording.name(id).into(), id)).collect()
}
