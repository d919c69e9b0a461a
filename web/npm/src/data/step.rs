//! Steps with their explanations, and client operations.

use super::{micros, string_union};
use playground_core::session::Session;
use playground_core::view;
use serde::Serialize;
use tsify::Tsify;

/// One event of a run.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
pub struct Step {
    /// Its number, from 1.
    step: u64,
    /// Its simulated time, in microseconds.
    time_us: f64,
    /// What happened.
    kind: StepKind,
    /// The node at which it happened.
    node: Option<String>,
    /// The event in a sentence: `n2 receives RequestVote from n1`.
    text: String,
    /// Why the node did what it did: the rules that fired, in order.
    explanations: Vec<Explanation>,
    /// The step that sent the message or set the timer.
    cause: Option<u64>,
    /// The id of the message that was delivered or lost.
    message: Option<u64>,
    /// The ids of the messages that it sent.
    sent: Vec<u64>,
}

string_union! {
    /// A message was delivered or lost, a timer fired, a client operation was invoked, a fault was injected or repaired, or another
    /// command was given.
    StepKind from view::StepKind {
        Delivered => "delivered",
        Dropped => "dropped",
        Fired => "timer",
        Operated => "operation",
        Fault => "fault",
        Hand => "command",
    }
}

/// A rule of the protocol that fired, with its values filled in.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct Explanation {
    /// The rule's id.
    rule: &'static str,
    /// In everyday words: `n2 votes for n1`.
    summary: String,
    /// In full: `n2 grants its vote to n1 in term 3`.
    text: String,
    /// The conditions that the node tested.
    guards: Vec<Guard>,
    /// Where the rule is from: `Raft §5.4.1`.
    citation: String,
}

/// A condition of a rule.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct Guard {
    /// The condition with its values: `term 3 ≥ 2`.
    text: String,
    /// Whether it held.
    holds: bool,
}

/// A client operation of a run.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
pub struct Operation {
    /// Its number, from 1.
    id: u64,
    /// The node that invoked it.
    node: String,
    /// The operation with its arguments: `put x 3`.
    call: String,
    /// The step that invoked it.
    step: u64,
    /// The time of that step.
    time_us: f64,
    /// Its response, or `null` if it has not returned.
    response: Option<OperationResponse>,
}

/// The response to an operation.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct OperationResponse {
    /// The result as the page shows it.
    text: String,
    /// Whether the operation did not take effect and never will.
    refused: bool,
    /// The step at which it returned.
    step: u64,
    /// The time of that step.
    time_us: f64,
}

impl Step {
    pub(crate) fn new(session: &Session, step: &view::StepView) -> Self {
        let explanation = |why: &view::WhyView| Explanation {
            rule: why.rule,
            summary: why.summary.plain(),
            text: why.sentence.plain(),
            guards: why
                .guards
                .iter()
                .map(|guard| Guard { text: guard.text.clone(), holds: guard.holds })
                .collect(),
            citation: why.section.to_string(),
        };
        Self {
            step: step.step,
            time_us: micros(step.at),
            kind: step.kind.into(),
            node: step.node.map(|node| session.name(node)),
            text: step.title.plain(),
            explanations: step.whys.iter().map(explanation).collect(),
            cause: step.cause,
            message: step.message.map(|id| id.0),
            sent: step.sent.iter().map(|id| id.0).collect(),
        }
    }
}

impl Operation {
    pub(crate) fn new(session: &Session, operation: view::OperationView) -> Self {
        let refused = operation.is_refused;
        let response = |(at, step, text)| OperationResponse { text, refused, step, time_us: micros(at) };
        Self {
            id: operation.id.0,
            node: session.name(operation.node),
            call: operation.call,
            step: operation.invoked_step,
            time_us: micros(operation.invoked_at),
            response: operation.returned.map(response),
        }
    }
}
