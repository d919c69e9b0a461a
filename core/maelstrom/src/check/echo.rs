//! Checks the `echo` workload: every request gets its own payload back.

use super::operations::{answer, evidence, indexed, is_ok, overlaps, value};
use super::{Finding, Judgement};
use playground_recording::{FaultKind, Operation, Outcome, Recording, text};
use playground_workload::Object;

pub(super) fn check(recording: &Recording) -> Judgement {
    let (mut wrong, mut missing) = (vec![], vec![]);
    for (index, operation) in indexed(recording) {
        match &operation.outcome {
            Outcome::Ok(body) if payload(body).map(value) != Some(value(&operation.input)) => {
                wrong.push(index)
            }
            Outcome::Error { .. } => missing.push(index),
            Outcome::NoReply if could_reply(recording, operation) => missing.push(index),
            _ => {}
        }
    }
    let findings =
        [("wrong-echo", wrong), ("missing-echo", missing)].into_iter().filter_map(|(kind, cases)| {
            let sentence = format!("{}.", answer(recording, &recording.operations[*cases.first()? as usize]));
            Some(Finding::new(kind, cases.len(), sentence, evidence(recording, &cases[..1])))
        });
    let answered = recording.operations.iter().filter(|operation| is_ok(operation)).count();
    Judgement {
        findings: findings.collect(),
        held: format!("Every reply repeats its request ({}).", text::counted(answered, "request")),
        ..Judgement::default()
    }
}

fn payload(body: &str) -> Option<&str> {
    Object::parse(body).ok()?.json("echo")
}

/// Returns whether the node was running for the whole of the client's timeout.
fn could_reply(recording: &Recording, operation: &Operation) -> bool {
    let stops = [FaultKind::Crash(operation.node), FaultKind::Pause(operation.node)];
    operation.completed_us.is_some()
        && !recording.faults.iter().any(|fault| stops.contains(&fault.kind) && overlaps(operation, fault))
}
