//! What conditions can say about failure detection.

use super::anomalies::Ghost;
use super::state::{Detector, Node};
use super::{FailureDetector, rules};
use playground_engine::prelude::*;
use playground_engine::protocol::ActionSpec;
use playground_engine::toolkit::shown::Shown;

const KEY: &str = "ada|grace|jim";

/// The labelled values that a node can show.
pub(super) const VALUES: &[ValueSpec] = &[
    ValueSpec::fact("suspects", "{text}"),
    // The verdicts and the silences.
    ValueSpec::column("node", "{node}", "{node}"),
    ValueSpec::column("by timeout", "{node}", "alive|crashed"),
    ValueSpec::column("by phi", "{node}", "alive|crashed"),
    ValueSpec::column("phi", "{node}", "{number}"),
    ValueSpec::column("silent for", "{node}", "{time}"),
    ValueSpec::column("timeout", "{node}", "{time}"),
    // The orders.
    ValueSpec::column("of", KEY, KEY),
    ValueSpec::column("order", KEY, "tea|coffee|milk|juice|water|none"),
    ValueSpec::column("version", KEY, "{number}.{node}|none"),
];

pub(super) const ACTIONS: &[ActionSpec] =
    &[ActionSpec::Implied { phrase: "hears from {node}", rules: &["hears", "reborn"] }];

/// The situations that a condition can name.
pub(super) const SITUATIONS: &[Situation<FailureDetector>] = &[
    Situation::timed(
        &[
            "a crash is detected",
            "a failure is detected",
            "a crashed node is suspected",
            "a crashed process is suspected",
            "a crashed server is suspected",
            "a dead node is detected",
            "a crashed node is detected",
            "crash detection",
        ],
        "By the detector in use, a running node suspects a node that is crashed.",
        is_crash_detected,
    ),
    Situation::timed(
        &[
            "every running node suspects a crashed node",
            "all nodes detect a crash",
            "everybody detects a crash",
            "everyone suspects a crashed node",
            "a crash is detected everywhere",
        ],
        "A node is crashed, at least one is running, and all running nodes suspect the crashed one by the \
         detector in use.",
        is_crash_detected_everywhere,
    ),
    Situation::timed(
        &[
            "the timeout makes a mistake",
            "the timeout is wrong",
            "the timeout detector is wrong",
            "the timeout suspects a running node",
            "false positive by timeout",
            "premature timeout",
        ],
        "The timeout detector of some node has suspected a node that had not crashed.",
        has_timeout_erred,
    ),
    Situation::timed(
        &[
            "phi makes a mistake",
            "phi is wrong",
            "the phi detector is wrong",
            "the phi accrual detector is wrong",
            "phi suspects a running node",
            "false positive by phi",
        ],
        "The phi detector of some node has suspected a node that had not crashed.",
        has_phi_erred,
    ),
    Situation::timed(
        &[
            "the two detectors disagree",
            "the detectors disagree",
            "the timeout disagrees with phi",
            "phi disagrees with the timeout",
            "only one detector suspects a node",
        ],
        "A running node suspects a peer by exactly one of its two detectors.",
        do_detectors_disagree,
    ),
    Situation::timed(
        &[
            "two nodes suspect each other",
            "mutual suspicion",
            "nodes suspect each other",
            "two processes suspect each other",
            "two servers suspect each other",
        ],
        "Each of two running nodes suspects the other by the detector in use.",
        is_suspicion_mutual,
    ),
    Situation::rule(
        &[
            "a false suspicion is withdrawn",
            "a false suspicion is corrected",
            "a false alarm is withdrawn",
            "a mistake is corrected",
            "a suspect turns out to be alive",
        ],
        "A node stops suspecting a peer, by either detector, because a heartbeat arrives from the \
         incarnation that it had heard before.",
        |why| why.is(&rules::TIMEOUT_WRONG) || why.is(&rules::PHI_WRONG) || why.is(&rules::BOTH_WRONG),
    ),
    Situation::rule(
        &[
            "a node is readmitted",
            "a node rejoins",
            "a node is taken back",
            "a server rejoins",
            "a process rejoins",
        ],
        "A node treats a peer as up to date again, after it had suspected that peer by the detector in use \
         or learned of its restart.",
        |why| why.is(&rules::TAKES_BACK),
    ),
    Situation::rule(
        &["a node is suspected", "a node is declared dead", "a suspicion"],
        "A node begins to suspect another, by either detector.",
        |why| why.is(&rules::BY_TIMEOUT) || why.is(&rules::BY_PHI) || why.is(&rules::BY_BOTH),
    ),
];

fn is_crash_detected(protocol: &FailureDetector, _: &Shown<Ghost>, nodes: &Nodes<FailureDetector>) -> bool {
    crashed(nodes).any(|id| nodes.up().any(|(_, node)| suspects(protocol, node, id)))
}

fn is_crash_detected_everywhere(
    protocol: &FailureDetector,
    _: &Shown<Ghost>,
    nodes: &Nodes<FailureDetector>,
) -> bool {
    nodes.up().next().is_some()
        && crashed(nodes).any(|id| nodes.up().all(|(_, node)| suspects(protocol, node, id)))
}

fn has_timeout_erred(_: &FailureDetector, ghost: &Shown<Ghost>, _: &Nodes<FailureDetector>) -> bool {
    ghost.0.false_suspicions[Detector::Timeout as usize] > 0
}

fn has_phi_erred(_: &FailureDetector, ghost: &Shown<Ghost>, _: &Nodes<FailureDetector>) -> bool {
    ghost.0.false_suspicions[Detector::Phi as usize] > 0
}

fn do_detectors_disagree(_: &FailureDetector, _: &Shown<Ghost>, nodes: &Nodes<FailureDetector>) -> bool {
    let mut peers = nodes.up().flat_map(|(_, node)| &node.peers);
    peers.any(|peer| peer.is_suspected(Detector::Timeout) != peer.is_suspected(Detector::Phi))
}

fn is_suspicion_mutual(protocol: &FailureDetector, _: &Shown<Ghost>, nodes: &Nodes<FailureDetector>) -> bool {
    nodes.up().any(|(id, node)| {
        let mut suspected = node.peers.iter().filter(|peer| peer.is_suspected(protocol.acts_on));
        suspected.any(|peer| nodes.state(peer.node).is_some_and(|other| suspects(protocol, other, id)))
    })
}

fn crashed(nodes: &Nodes<FailureDetector>) -> impl Iterator<Item = NodeId> {
    nodes.iter().filter(|(_, cell)| matches!(cell, Cell::Down(_))).map(|(id, _)| id)
}

/// Returns whether `node` suspects `other` by the detector in use.
fn suspects(protocol: &FailureDetector, node: &Node, other: NodeId) -> bool {
    node.peers.iter().any(|peer| peer.node == other && peer.is_suspected(protocol.acts_on))
}
