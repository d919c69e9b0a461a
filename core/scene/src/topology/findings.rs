//! Finds the nodes that a violation or a harmful anomaly concerns.

use playground_engine::id::NodeId;
use playground_engine::view::{AnomalyKind, AnomalyView, Findings, Frame};

/// Returns the nodes named in the text of the latest property violation. Without a violation, uses the latest harmful anomaly
/// that is a lost write or that occurred at the frame's step.
///
/// If that text names no node and the violation or anomaly occurred at the frame's step, returns the node that took the step.
pub fn concerned_nodes(findings: &Findings, frame: &Frame) -> Vec<NodeId> {
    let failures = findings.properties.iter().rev().filter_map(|property| property.failure.as_ref());
    // Lost data stays lost. Other harm is over, and its nodes would look broken for the rest of the run.
    let is_current =
        |anomaly: &&AnomalyView| anomaly.kind == AnomalyKind::LostWrite || anomaly.latest.step == frame.step;
    let anomalies = findings.harms().filter(is_current).map(|anomaly| &anomaly.latest);
    let latest = failures.max_by_key(|found| found.step).or_else(|| anomalies.max_by_key(|found| found.step));
    let Some(finding) = latest else { return vec![] };
    // A ballot such as `2.p1` is one word, and does not name its owner.
    let words = finding.text.split(|letter: char| !letter.is_alphanumeric() && letter != '.');
    let words: Vec<&str> = words.map(|word| word.trim_end_matches('.')).collect();
    let named = frame.nodes.iter().filter(|node| words.contains(&node.name.as_str()));
    let mut nodes: Vec<NodeId> = named.map(|node| node.id).collect();
    if nodes.is_empty() && finding.step == frame.step {
        nodes.extend(frame.last.as_ref().and_then(|step| step.node));
    }
    nodes
}
