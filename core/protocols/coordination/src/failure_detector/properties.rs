//! The promises of a failure detector, checked after every step. Accuracy is not guaranteed.

use super::FailureDetector;
use super::state::{Data, Detector};
use playground_engine::prelude::*;

/// The silence after which phi exceeds every configurable threshold, as a multiple of the longest interval that phi learns from.
const SILENCES_MAX: u64 = 5;

properties! { FailureDetector;
    // The properties that the model checker cannot prove. They concern suspicions, and without time no node is ever suspected.
    #[unprovable]
    "suspected-in-time" = "Strong completeness: a crashed node is eventually suspected by every node that keeps running (Chandra and Toueg 1996). Both detectors must suspect a peer once it has been silent for five times the longest interval that phi can learn, plus the acceptable pause, by the observer’s clock and while the observer was running.",
        |protocol, _, nodes, actor| {
            let node = nodes.state(actor)?;
            // The longer of phi's two initial intervals can exceed the outage limit.
            let interval_max_us = protocol.longest_us.max(protocol.beat_us + protocol.beat_us / 4);
            let bound_us = SILENCES_MAX * interval_max_us + protocol.pause_us;
            let mut missed = node.peers.iter().filter(|peer| peer.suspected != [true; 2]);
            let peer = missed.find(|peer| peer.silence_us(node.looked_at) > bound_us)?;
            Some((peer.node, Duration::from_micros(peer.silence_us(node.looked_at))))
        },
        "{me} has not heard from {other} for {silence}, yet one of its detectors does not suspect it" (other, silence);
    #[unprovable]
    "wrong-once" = "The timeout can be wrong about a node many times, but not twice at the same length: each mistake makes it longer, until it reaches the outage limit or a restart resets it (Chandra and Toueg 1996, Figure 10).",
        |protocol, _, nodes, actor| {
            let mut suspects = nodes.state(actor)?.peers.iter().filter(|peer| peer.is_suspected(Detector::Timeout));
            let peer = suspects.find(|peer| protocol.longer_us > 0 && peer.timeout_us <= peer.too_short_us.min(protocol.longest_us - 1))?;
            Some((peer.node, Duration::from_micros(peer.timeout_us)))
        },
        "{me} suspects {other} after {timeout} again, although that timeout has already proved too short" (other, timeout);
    #[unprovable]
    "same-data" = "A readmitted node has, for each key, a version at least as new as that of the node that readmits it.",
        |_, _, nodes, actor| {
            let node = nodes.state(actor)?;
            let returned = node.taken_back?;
            let lacks = node.data.lacking(&data(nodes, returned).versions());
            lacks.first().map(|pair| (returned, pair.1.value, pair.0))
        },
        "{me} readmits {other}, which lacks {value} for {key}" (other, value, key);
    goal "suspects-the-crashed" = "Once faults have ended and heartbeats arrive on time, both detectors of every node suspect exactly the nodes that have crashed.",
        within 20 * S, |_, nodes| {
            let is_right = |peer: &super::Peer| peer.suspected == [nodes.state(peer.node).is_none(); 2];
            nodes.up().all(|(_, node)| node.peers.iter().all(is_right))
        };
    goal "all-data-everywhere" = "Once faults have ended, all running nodes have the same data, provided that no disk has lost any.",
        within 20 * S, |_, nodes| {
            let mut all = nodes.up().map(|(_, node)| node.data);
            all.next().is_none_or(|first| all.all(|data| data == first))
        };
}

/// The most that a watcher's clock may run slow, in parts per million.
const SLOWNESS_MAX_PPM: i32 = 100_000;

pub(super) const ASSUMPTIONS: &[Assumption<FailureDetector>] = &[
    Assumption {
        id: "bounded-drift",
        text: "no clock runs more than 10 % slow",
        properties: &["suspected-in-time"],
        violated: |step| {
            let (Command::ClockSpeed { node, .. } | Command::ClockDrift { node, .. }) = *step.command? else {
                return None;
            };
            (step.clock_drift_ppm(node) < -SLOWNESS_MAX_PPM)
                .then(|| format!("{}’s clock does", step.say(node)))
        },
        is_of_fault_model: false,
        ..Assumption::DEFAULT
    },
    Assumption {
        id: "growing-timeout",
        text: "the timeout is set to grow after a mistake",
        properties: &["wrong-once"],
        violated: |step| (step.protocol.longer_us == 0).then(|| "it is fixed: longer-ms is 0".into()),
        ..Assumption::DEFAULT
    },
    // A heartbeat in flight can list versions that its sender's disk has lost since.
    Assumption::durable_disks(&["same-data"]),
];

/// The data of a node, whether it runs or not.
pub(super) fn data(nodes: &Nodes<FailureDetector>, id: NodeId) -> &Data {
    match nodes.cell(id) {
        Cell::Up(node) => &node.data,
        Cell::Down(disk) => &disk.data,
    }
}
