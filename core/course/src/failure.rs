//! Explains why an operation has failed, in the system's own words.

use playground_engine::session::Session;
use playground_engine::view::{OperationView, StepView, WhyView};

/// Returns why `operation` has failed, without a full stop; `None` if the operation has succeeded or has no answer yet.
///
/// A program words its own answers. For any other system, the reason is the rule that ended the operation.
pub fn failure_reason(session: &mut Session, operation: &OperationView) -> Option<String> {
    let (_, step, _) = operation.returned.as_ref().filter(|_| operation.is_refused)?;
    let reason = session.worded_answer(operation.id).or_else(|| reason_at(session, *step));
    // A node records no rule if, for example, its role has no such operation.
    Some(reason.unwrap_or_else(|| format!("{} does not accept this operation", session.name(operation.node))))
}

/// Describes the rule that ended an operation at `step`. If the node only heard of a refusal, the sender's reason comes first.
fn reason_at(session: &mut Session, step: u64) -> Option<String> {
    let last = session.steps(step..step + 1).pop()?;
    if let Some(why) = refusing_rule(&last) {
        return Some(describe(why));
    }
    let own = describe(last.whys.first()?);
    let sending = last.message.and(last.cause).and_then(|cause| session.steps(cause..cause + 1).pop());
    Some(match sending.as_ref().and_then(refusing_rule) {
        Some(why) => format!("{}; {own}", describe(why)),
        None => own,
    })
}

/// Returns the first rule of `step` with a guard that does not hold.
fn refusing_rule(step: &StepView) -> Option<&WhyView> {
    step.whys.iter().find(|why| why.guards.iter().any(|guard| !guard.holds))
}

fn describe(why: &WhyView) -> String {
    let sentence = why.sentence.plain();
    let failed: Vec<&str> =
        why.guards.iter().filter(|guard| !guard.holds).map(|guard| guard.text.as_str()).collect();
    if failed.is_empty() { sentence } else { format!("{sentence} ({})", failed.join(", ")) }
}
