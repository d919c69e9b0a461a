//! A replay as JSON lines.

use super::Played;
use crate::error::Result;
use crate::output::Console;
use playground_core::session::Session;
use playground_core::view::{AnomalyView, Findings, PropertyView, StepKind, StepView};
use serde_json::{Value, json};

/// Prints a line for each selected step, then one for the end.
pub(super) fn print(console: &mut Console<'_>, played: &mut Played) -> Result<()> {
    played.visit_steps(|session, steps| {
        steps.iter().try_for_each(|step| console.print_json(step_json(session, step)))
    })?;
    console.print_json(end_json(&played.session))
}

fn step_json(session: &Session, step: &StepView) -> Value {
    let kind = match step.kind {
        StepKind::Delivered => "delivered",
        StepKind::Dropped => "dropped",
        StepKind::Fired => "fired",
        StepKind::Operated => "operated",
        StepKind::Fault => "fault",
        StepKind::Hand => "hand",
    };
    let whys = step.whys.iter().map(|why| {
        let guards = why.guards.iter().map(|guard| json!({"text": guard.text, "holds": guard.holds}));
        json!({
            "rule": why.rule,
            "text": why.sentence.plain(),
            "guards": guards.collect::<Vec<_>>(),
            "section": why.section,
        })
    });
    json!({
        "step": step.step,
        "time_us": step.at.us(),
        "kind": kind,
        "node": step.node.map(|node| session.name(node)),
        "text": step.title.plain(),
        "message": step.message.map(|id| id.0),
        "sent": step.sent.iter().map(|id| id.0).collect::<Vec<_>>(),
        "cause": step.cause,
        "why": whys.collect::<Vec<_>>(),
        "marks": step.marks.iter().map(|mark| mark.title()).collect::<Vec<_>>(),
        "events": step.marks.iter().map(|mark| session.meta().mark_words(*mark)[0]).collect::<Vec<_>>(),
    })
}

fn end_json(session: &Session) -> Value {
    let Findings { properties, anomalies, .. } = session.findings();
    let unanswered = session.unanswered_requests().into_iter().map(|request| {
        json!({
            "node": session.name(request.node),
            "call": request.call,
            "step": request.invoked_step,
            "time_us": request.invoked_at.us(),
        })
    });
    json!({
        "fingerprint": format!("{:016x}", session.fingerprint()),
        "steps": session.present(),
        "time_us": session.now().us(),
        "verdicts": properties.iter().map(verdict_json).collect::<Vec<_>>(),
        "anomalies": anomalies.iter().map(anomaly_json).collect::<Vec<_>>(),
        "unanswered": unanswered.collect::<Vec<_>>(),
    })
}

fn verdict_json(property: &PropertyView) -> Value {
    let assumption = property.violated_assumption().map(|(assumption, violation)| {
        json!({"id": assumption.id, "text": assumption.text, "step": violation.step, "witness": violation.text})
    });
    json!({
        "property": property.id,
        "status": property.standing().id(),
        "holds": property.failure.is_none(),
        "step": property.failure.as_ref().map(|failure| failure.step),
        "witness": property.failure.as_ref().map(|failure| &failure.text),
        "violated_assumption": assumption,
    })
}

fn anomaly_json(anomaly: &AnomalyView) -> Value {
    json!({
        "anomaly": anomaly.spec.id(),
        "title": anomaly.spec.title(),
        "step": anomaly.first.step,
        "witness": anomaly.first.text,
        "latest_step": anomaly.latest.step,
        "note": anomaly.note,
        "harmful": anomaly.spec.is_harmful(),
    })
}
