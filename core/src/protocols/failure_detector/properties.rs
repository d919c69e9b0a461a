//! The promises of a failure detector, checked after every step. That it is right is not among it.

use super::FailureDetector;
use super::state::{Data, Detector};
use crate::prelude::*;

/// After so many times the longest interval that phi learns from, phi is above any threshold that can be set, whatever the
/// intervals were.
const SILENCES_MAX: u64 = 5;

properties! { FailureDetector;
    "suspected-in-time" = "Whoever is silent for five times the longest interval that counts is suspected by both detectors. So a crashed node ends up suspected by all that run: strong completeness (Chandra and Toueg 1996).",
        |protocol, (), nodes, actor| {
            let node = nodes.state(actor)?;
            let bound_us = SILENCES_MAX * protocol.longest_us;
            let mut missed = node.peers.iter().filter(|peer| peer.suspected != [true; 2]);
            let peer = missed.find(|peer| peer.silence_us(node.looked_at) > bound_us)?;
            Some((peer.node, Duration::from_micros(peer.silence_us(node.looked_at))))
        },
        "{me} has heard nothing of {other} for {silence}, and one of its detectors sees nothing in it" (other, silence);
    "wrong-once" = "No timeout that learns is wrong about a node twice: after a mistake it is longer, up to the longest interval that counts (Chandra and Toueg 1996, Figure 10).",
        |protocol, (), nodes, actor| {
            let mut suspects = nodes.state(actor)?.peers.iter().filter(|peer| peer.is_suspected(Detector::Timeout));
            let peer = suspects.find(|peer| protocol.longer_us > 0 && peer.timeout_us <= peer.too_short_us.min(protocol.longest_us - 1))?;
            Some((peer.node, Duration::from_micros(peer.timeout_us)))
        },
        "{me} suspects {other} after {timeout} again, though that was too short before" (other, timeout);
    "same-data" = "A node that is taken back has all data of the node that takes it back.",
        |_, (), nodes, actor| {
            let node = nodes.state(actor)?;
            let returned = node.taken_back?;
            let lacks = node.data.lacking(&data(nodes, returned).versions());
            lacks.first().map(|pair| (returned, pair.1.value, pair.0))
        },
        "{me} takes {other} back, which lacks {value} for {key}" (other, value, key);
    goal "suspects-the-crashed" = "Once faults have ended, both detectors of every node suspect those that have crashed, and nobody else (◇P, Chandra and Toueg 1996).",
        within 20 * S, |_, nodes| {
            let is_right = |peer: &super::Peer| peer.suspected == [nodes.state(peer.node).is_none(); 2];
            nodes.up().all(|(_, node)| node.peers.iter().all(is_right))
        };
    goal "all-data-everywhere" = "Once faults have ended, all nodes that run have the same data.",
        within 20 * S, |_, nodes| {
            let mut all = nodes.up().map(|(_, node)| node.data);
            all.next().is_none_or(|first| all.all(|data| data == first))
        };
}

/// The data of a node, whether it runs or not.
pub(super) fn data(nodes: &Nodes<FailureDetector>, id: NodeId) -> &Data {
    match nodes.cell(id) {
        Cell::Up(node) => &node.data,
        Cell::Down(disk) => &disk.data,
    }
}
