//! Evaluates formulas for parameters above the maximum that a run allows.

use playground_engine::action::Command;
use playground_engine::entry::Entry;
use playground_engine::kernel::LinkProfile;
use playground_engine::measure::{Setting, digits};
use playground_engine::param::{ParamKind, ParamSpec};
use playground_engine::recipe::Recipe;
use playground_engine::session::params_of;
use playground_engine::view::MeasureView;
use playground_program::Program;
use std::sync::{Mutex, PoisonError};

/// The maximum of an unbounded parameter. A quadratic formula still fits a `u64` in thousandths.
const PARAM_MAX: u64 = 10_000_000;

/// The protocols written in Rust that have a formula for any `n`, each with the measure that the formula predicts.
const UNBOUNDED_IN_SIZE: [(&str, &str); 4] = [
    ("gossip", "rounds-until-all-know"),
    ("paxos", "messages-per-value"),
    ("pbft", "messages-per-request"),
    ("two-phase-commit", "messages-per-commit"),
];

/// Returns whether the formula of `measure` holds above the maximum of `param`.
fn is_unbounded(entry: &Entry, measure: &str, param: &str) -> bool {
    match Program::of(entry) {
        Some(program) => program.is_unbounded(measure, param),
        None => param == "n" && UNBOUNDED_IN_SIZE.contains(&(entry.meta.slug, measure)),
    }
}

/// Returns the protocol's parameters, with the ranges that its formulas allow.
pub fn formula_params(entry: &Entry) -> &'static [ParamSpec] {
    // Each distinct list is leaked once.
    static INTERNED: Mutex<Vec<&'static [ParamSpec]>> = Mutex::new(vec![]);
    let mut specs = entry.meta.params.to_vec();
    for spec in &mut specs {
        if entry.meta.measures.iter().any(|measure| is_unbounded(entry, measure.id, spec.id))
            && let ParamKind::Number { max, .. } = &mut spec.kind
        {
            *max = PARAM_MAX.max(*max);
        }
    }
    let mut interned = INTERNED.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(known) = interned.iter().copied().find(|known| *known == specs.as_slice()) {
        return known;
    }
    let specs: &'static [ParamSpec] = specs.leak();
    interned.push(specs);
    specs
}

/// Returns the id and the maximum of each parameter whose value is too large for a run.
pub(super) fn exceeded(entry: &Entry, values: &[(String, u64)]) -> Vec<(String, u64)> {
    let limits = entry.meta.params.iter().map(|spec| (spec.id.to_owned(), spec.bounds().1));
    limits.filter(|(id, max)| values.iter().any(|(own, value)| own == id && value > max)).collect()
}

/// Returns the predictions for `start`, whose parameters exceed `limits`.
pub(super) fn predict(
    entry: &Entry,
    start: &Recipe,
    limits: &[(String, u64)],
) -> Result<Vec<MeasureView>, String> {
    let params = params_of(start, formula_params(entry)).map_err(|error| error.to_string())?;
    if !params.node_numbers().is_empty() {
        return Err("beyond the simulated range, wanted a number of nodes, not a list".into());
    }
    let program = Program::of(entry);
    let mut template = Recipe::of(entry.meta);
    match program {
        Some(program) => program.check_unbounded(&params).map_err(|error| error.to_string())?,
        // Use the largest possible run only to check whether a formula applies to the faulty variants. The values
        // predicted for that run are discarded.
        None => template.params = super::overridden(start.start(), limits).params,
    }
    let affected = affected_measures(entry, start, limits)?;
    let latency = LinkProfile::default().latency;
    let setting = Setting { params: &params, latency: Some(&latency), is_steered: false };
    let mut readings = entry.open(&template).map_err(|error| error.to_string())?.measures().values;
    for reading in &mut readings {
        let id = reading.id;
        let theory =
            if affected.contains(&id) || !limits.iter().all(|(param, _)| is_unbounded(entry, id, param)) {
                None
            } else if let Some(program) = program {
                program.unbounded_theory(id, reading.unit, &params)?
            } else {
                let measure = entry.meta.measures.iter().find(|own| own.id == id && reading.theory.is_some());
                let value = measure.and_then(|own| (own.theory?.value)(&setting));
                value.filter(|value| *value <= 1e12)
            };
        reading.theory = theory.map(|value| digits::round(value, digits::DECIMALS));
        reading.value = None;
    }
    Ok(readings)
}

/// Returns the ids of the measures whose predictions depend on the commands of `start`, as checked on the largest possible run.
///
/// # Errors
/// A command is neither an operation nor a wait, or is impossible.
fn affected_measures(
    entry: &Entry,
    start: &Recipe,
    limits: &[(String, u64)],
) -> Result<Vec<&'static str>, String> {
    if start.commands.is_empty() {
        return Ok(vec![]);
    }
    if !start.commands.iter().all(|(_, own)| matches!(own, Command::Operate { .. } | Command::Wait { .. })) {
        return Err("these values are too large to simulate, and the formulas do not cover this run: \
             choose the protocol alone, or a run that starts without faults or link settings"
            .into());
    }
    let largest = super::overridden(start.clone(), limits);
    let after = entry.open(&largest).map_err(|error| error.to_string())?.measures().values;
    let plain = Recipe { commands: vec![], length: 0, ..largest };
    let before = entry.open(&plain).map_err(|error| error.to_string())?.measures().values;
    let changed = before.iter().zip(&after).filter(|(old, new)| old.theory != new.theory);
    Ok(changed.map(|(old, _)| old.id).collect())
}
