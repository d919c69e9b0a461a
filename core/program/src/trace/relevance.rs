//! Finds the steps that cannot have affected a failure.
//!
//! A safety property fails because of the steps that happened before its evidence (Lamport 1978). A lost message counts as if it had
//! arrived, and every fault counts. Liveness fails because something did *not* happen, and any earlier step could have made it happen.
//! The same holds for a timeout that leads to the failure: any earlier step could have sent the message that prevents it.

use super::player::{Failure, Played};
use super::{Evidence, Trace};
use crate::definition::checks::{LATENCY, LIVENESS};
use playground_engine::view::StepKind;

/// Sets each step's `is_relevant` to whether the step can have affected `failure`.
pub(super) fn mark(trace: &mut Trace, played: &Played, failure: &Failure, evidence: &Evidence) {
    let mut needs_all = evidence.is_partial || matches!(failure.property, Some(LIVENESS | LATENCY));
    // For each node, the last step that the failure depends on.
    let mut last = vec![None; played.protocol.roster.len()];
    for node in evidence.fields.iter().filter_map(|own| own.origin.node) {
        last[node] = Some(failure.step);
    }
    let ends = evidence.rows.iter().flat_map(|row| &row.spans).map(|span| span.to.unwrap_or(span.from));
    let open = evidence.rows.iter().flat_map(|row| &row.spans).filter(|span| span.to.is_none());
    let anchors = ends.map(|step| (step, step)).chain(open.map(|span| (span.from, failure.step)));
    for (at, step) in anchors.chain([(failure.step, failure.step)]) {
        if let Some(node) = played.view(at).and_then(|view| view.node) {
            last[node.index()] = last[node.index()].max(Some(step));
        }
    }
    for step in trace.steps.iter_mut().rev() {
        let view = played.view(step.step);
        let message = view.and_then(|view| played.message_of(view));
        let node = message
            .map(|own| own.to)
            .or(view.and_then(|view| view.node))
            .map(|node| node.index())
            .or(step.node);
        let is_command = view.is_some_and(|view| matches!(view.kind, StepKind::Fault | StepKind::Hand));
        let is_cause = node.is_some_and(|node| last[node] >= Some(step.step));
        step.is_relevant =
            step.step == failure.step || step.step < failure.step && (needs_all || is_command || is_cause);
        needs_all |= step.is_relevant && view.is_some_and(|view| view.kind == StepKind::Fired);
        if let Some(message) = message.filter(|_| step.is_relevant) {
            last[message.from.index()] = last[message.from.index()].max(Some(message.sent_step));
        }
    }
}
