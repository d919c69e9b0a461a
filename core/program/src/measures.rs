//! A program's measures, with their theory.

use crate::call::query;
use crate::protocol::Interpreted;
use crate::reader::Reader;
use crate::view::label;
use playground_engine::action::Command;
use playground_engine::measure::{Disturbances, Evidence, Measure, Milli, Theory, Unit};
use playground_engine::view::MeasureView;
use serde_json::{Value as Json, json};

/// The measure that every program has.
const MESSAGES: Measure = Measure {
    id: "messages",
    title: "Messages",
    unit: Unit::Count,
    text: "All messages that were sent to other nodes.",
    value: |run| Milli::ratio(run.sent_all(), 1),
    theory: None,
};

/// Returns the program's own measures, whose values come from [`complete`], and then [`MESSAGES`].
pub(crate) fn read(all: &Reader<'static>) -> Result<&'static [Measure], String> {
    let mut measures = vec![];
    for (id, own) in all.entries() {
        own.allow(&["title", "help", "unit", "value", "formula", "theory"])?;
        own.field("value").require(own.field("value").is_given(), "a function")?;
        let formula = own.field("formula").prose_or("")?;
        own.require(
            formula.is_empty() != own.field("theory").is_given(),
            "both “formula” and “theory”, or neither",
        )?;
        measures.push(Measure {
            id,
            title: own.field("title").prose_or(id)?,
            unit: [Unit::Count, Unit::Share][own.field("unit").choice_or_first(&["count", "share"])?],
            text: own.field("help").prose_or("")?,
            value: |_| None,
            theory: (!formula.is_empty()).then_some(Theory { formula, value: |_| None }),
        });
    }
    measures.push(MESSAGES);
    Ok(measures.leak())
}

/// Calls the functions of the program's own measures. An error takes the place of the measure's definition.
pub(crate) fn complete(
    protocol: &Interpreted,
    views: &mut [MeasureView],
    seen: &str,
    evidence: &Evidence<'_>,
    disturbances: &Disturbances,
) {
    let (program, run) = (protocol.program, run_json(protocol, evidence));
    let has_theory =
        disturbances.is_only_crashes() && disturbances.restarts + disturbances.initial_latency_changes == 0;
    for view in views.iter_mut().take(program.definition.measures.len() - 1) {
        let mut evaluate = |key| {
            let error = match query(program, &["measures", view.id, key], seen, &run).as_deref() {
                Ok(Json::Null) => return None,
                Ok(json) => match json.as_f64() {
                    Some(number @ 0.0..=1e12) => return Some(Milli((number * 1e3).round() as u64)),
                    _ => format!("“{key}” returns {json}: wanted null, or a number from 0 to 10¹²."),
                },
                Err(error) => format!("“{key}” fails: {error}."),
            };
            view.text = label(&error).unwrap_or("Its function fails.");
            None
        };
        view.value = evaluate("value");
        view.theory = if has_theory && !view.formula.is_empty() { evaluate("theory") } else { None };
    }
}

/// Returns what a measure knows of the run beyond what a property does.
fn run_json(protocol: &Interpreted, evidence: &Evidence<'_>) -> String {
    let kinds = protocol.program.entry.meta.messages.iter();
    let sent = Json::from_iter(kinds.zip(evidence.sent).map(|(kind, count)| (kind.name, *count)));
    let crashes = evidence.marks.chunk_by(|a, b| a.step == b.step).filter_map(|marks| {
        let Command::Crash(node) = evidence.command_of(marks[0].step)? else { return None };
        Some(json!({ "node": evidence.roster[node.index()].name, "atMs": marks[0].at.us() as f64 / 1e3 }))
    });
    format!(r#"{{"sent":{sent},"crashes":{}}}"#, Json::from_iter(crashes))
}
