//! Computes a program's measures and their theory.

use crate::call::query;
use crate::error::{ProgramError, one_line};
use crate::program::Program;
use crate::protocol::Interpreted;
use crate::setup::{check_params, params_json};
use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::kernel::LinkProfile;
use playground_engine::measure::{Disturbances, Evidence, Unit, digits};
use playground_engine::param::Params;
use playground_engine::view::MeasureView;
use serde_json::{Value as Json, json};

/// Calls the functions of the program's own measures. An error takes the place of the measure's definition.
pub(crate) fn complete(
    protocol: &Interpreted,
    readings: &mut [MeasureView],
    seen: &str,
    evidence: &Evidence<'_>,
    disturbances: &Disturbances,
) {
    let (program, links) = (protocol.program, lossy_links(evidence));
    let (measures, run) = (&program.definition.measures, run_json(protocol, evidence, links.as_deref()));
    let mut others = *disturbances;
    others.unreliable_links = 0;
    let has_no_other_fault =
        others.is_only_crashes() && others.restarts + others.initial_latency_changes == 0;
    for view in readings.iter_mut().take(measures.all.len() - 1) {
        let allows_links = disturbances.unreliable_links == 0
            || links.is_some() && measures.allowing_loss.contains(&view.id);
        let has_theory = has_no_other_fault && allows_links;
        let has_formula = !view.formula.is_empty();
        // A time is given in milliseconds, and kept in microseconds.
        let places = if view.unit == Unit::Micros { 3 } else { 0 };
        let mut evaluate = |key| {
            let error = match query(program, &["measures", view.id, key], seen, &run).as_deref() {
                Ok(Json::Null) => return None,
                Ok(json) => match json.as_f64() {
                    Some(number @ 0.0..=1e12) => return Some(digits::shift(number, places)),
                    _ => format!("“{key}” returns {json}: wanted null, or a number from 0 to 10¹²."),
                },
                Err(error) => format!("“{key}” fails: {error}."),
            };
            view.text = one_line(&error).into();
            None
        };
        let value = evaluate("value");
        let theory = (has_theory && has_formula).then(|| evaluate("theory")).flatten();
        (view.value, view.theory) = (value, theory);
    }
}

/// Returns a JSON object with the extra data that a program's measures receive: message counts by type, crashes, lossy links,
/// and whether any time has passed.
fn run_json(protocol: &Interpreted, evidence: &Evidence<'_>, lossy_links: Option<&[Json]>) -> String {
    let kinds = protocol.program.entry.meta.messages.iter();
    let sent = Json::from_iter(kinds.zip(evidence.sent).map(|(kind, count)| (kind.name, *count)));
    let crashes = evidence.marks.chunk_by(|a, b| a.step == b.step).filter_map(|marks| {
        let Command::Crash(node) = evidence.command_of(marks[0].step)? else { return None };
        Some(json!({ "node": evidence.roster[node.index()].name, "atMs": marks[0].at.us() as f64 / 1e3 }))
    });
    let (crashes, links) = (Json::from_iter(crashes), Json::from(lossy_links.unwrap_or_default()));
    let at_start = evidence.now.us() == 0;
    format!(r#"{{"atStart":{at_start},"sent":{sent},"crashes":{crashes},"lossyLinks":{links}}}"#)
}

/// Returns `{ from, to, rate }` for each directed network link that is configured to lose messages.
/// Returns `None` if any link setting other than loss was changed, or if a link was changed after the run's first event.
fn lossy_links(evidence: &Evidence<'_>) -> Option<Vec<Json>> {
    let mut changes = vec![];
    for (commands_before, (steps_before, command)) in (0..).zip(evidence.commands) {
        let Command::Link { from, to, profile } = command else { continue };
        let is_only_loss = LinkProfile { loss_permille: 0, ..profile.clone() } == LinkProfile::default();
        if !is_only_loss || *steps_before != commands_before {
            return None;
        }
        changes.push(([from, to], profile.loss_permille));
    }
    let mut links = vec![];
    for (from, sender) in evidence.roster.iter().enumerate() {
        for (to, receiver) in evidence.roster.iter().enumerate().filter(|(to, _)| *to != from) {
            let covers = |end: &Option<NodeId>, index| end.is_none_or(|node| node.index() == index);
            let last = changes.iter().rfind(|(ends, _)| covers(ends[0], from) && covers(ends[1], to));
            if let Some((_, permille @ 1..)) = last {
                links.push(
                    json!({ "from": sender.name, "to": receiver.name, "rate": f64::from(*permille) / 1e3 }),
                );
            }
        }
    }
    Some(links)
}

impl Program {
    /// Returns whether `measure` lists `param` under `unbounded`.
    pub fn is_unbounded(&self, measure: &str, param: &str) -> bool {
        self.definition.measures.unbounded.contains(&(measure, param))
    }

    /// Calls `checkParams`, without nodes, for parameters that are too large to simulate.
    ///
    /// # Errors
    /// The function refuses the parameters, or fails.
    pub fn check_unbounded(&'static self, params: &Params) -> Result<(), ProgramError> {
        self.definition.check_params.map_or(Ok(()), |line| check_params(self, &empty_setup(params), line))
    }

    /// Calls the `theory` of `measure` without nodes. Returns `None` for a faulty variant, and for a result above 10¹².
    ///
    /// # Errors
    /// The function fails, or returns neither `null` nor a number from 0.
    pub fn unbounded_theory(
        &'static self,
        measure: &str,
        unit: Unit,
        params: &Params,
    ) -> Result<Option<f64>, String> {
        if self.definition.twins.iter().any(|twin| params.is_on(twin.id)) {
            return Ok(None);
        }
        let seen = format!("[{},[],[],[]]", empty_setup(params));
        let sent = Json::from_iter(self.entry.meta.messages.iter().map(|kind| (kind.name, 0)));
        let run = format!(r#"{{"atStart":true,"nowMs":0,"sent":{sent},"crashes":[],"lossyLinks":[]}}"#);
        let result = query(self, &["measures", measure, "theory"], &seen, &run)
            .map_err(|error| format!("“measures.{measure}.theory” fails: {error}"))?;
        let places = if unit == Unit::Micros { 3 } else { 0 };
        match result.as_f64() {
            Some(number) if number >= 0.0 => Ok((number <= 1e12).then(|| digits::shift(number, places))),
            _ if result.is_null() => Ok(None),
            _ => {
                Err(format!("“measures.{measure}.theory” returns {result}: wanted null, or a number from 0"))
            }
        }
    }
}

/// Returns the setup of a run that has `params` and no nodes.
fn empty_setup(params: &Params) -> Json {
    json!({ "nodes": [], "services": [], "hasClients": false, "params": params_json(params) })
}
