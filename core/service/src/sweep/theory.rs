//! Evaluates the formulas of measures without playing a run.

pub use super::unbounded::formula_params;
use super::{overridden, unbounded};
use playground_engine::action::Command;
use playground_engine::entry::Entry;
pub use playground_engine::internal::param_named;
use playground_engine::measure::digits::reject_thousands_separators;
use playground_engine::param::{ParamKind, ParamSpec};
use playground_engine::recipe::Recipe;
use playground_engine::script::{RunText, set_params};
use playground_engine::session::params_of;
use playground_engine::view::MeasureView;
use playground_program::Catalogue;

/// Says what a prediction is based on.
pub const BASIS: &str = "The formulas use the parameters and the commands at the very start of the run, such as link \
    settings. Later commands are ignored.";
/// Stands in a table for a formula that predicts nothing.
pub const NOT_APPLICABLE: &str = "does not apply";
/// The label of a row whose parameters exceed the limits of a simulated run.
pub const NOT_SIMULATED: &str = "too large to simulate";
/// The note that explains [`NOT_SIMULATED`] to the user.
pub const NOT_SIMULATED_NOTE: &str = "No run can confirm a row that is too large to simulate. Such a row has a value only if \
    the formula is known to hold at that size, and gives at most 10¹².";

/// The most values of a varied parameter.
const VALUES_MAX: usize = 1_000;

/// Returns the note that explains a table's [`NOT_APPLICABLE`] with the sentence `reason`.
pub fn footnote(reason: &str) -> String {
    format!("Where the table says “{NOT_APPLICABLE}”: {reason}")
}

/// Returns the part of `run` before its first event, whether that event is scheduled or forced.
pub fn opening(run: &Recipe) -> Recipe {
    let initial = run.commands.iter().zip(0_u64..).take_while(|((step, command), index)| {
        step == index && !matches!(command, Command::Fire { .. } | Command::Deliver(_))
    });
    let commands = Vec::from_iter(initial.map(|(command, _)| command.clone()));
    let length = commands.len() as u64;
    Recipe { commands, length, ..run.start() }
}

/// Returns the [`opening`] of a run text, without playing the rest.
///
/// # Errors
/// The text has a mistake.
pub fn opening_of_text(catalogue: Catalogue, text: &str) -> Result<Recipe, String> {
    let run = RunText::parse(&catalogue, text, None).and_then(|own| own.play_opening());
    run.map(|run| opening(&run)).map_err(|error| error.to_string())
}

/// Returns the measures that have a formula, after the [`opening`] of `run` under `overrides`.
///
/// # Errors
/// The parameters are invalid, or make a command impossible. The error is a clause.
pub fn predict(entry: &Entry, run: &Recipe, overrides: &[(String, u64)]) -> Result<Vec<MeasureView>, String> {
    let start = overridden(opening(run), overrides);
    let limits = unbounded::exceeded(entry, &start.params);
    let mut readings = if limits.is_empty() {
        entry.open(&start).map_err(|error| error.to_string())?.measures().values
    } else {
        unbounded::predict(entry, &start, &limits)?
    };
    readings.retain(|reading| !reading.formula.is_empty());
    Ok(readings)
}

/// Returns whether a parameter of `run`, under `overrides`, is too large to simulate.
pub fn is_too_large(entry: &Entry, run: &Recipe, overrides: &[(String, u64)]) -> bool {
    !unbounded::exceeded(entry, &overridden(run.start(), overrides).params).is_empty()
}

/// Returns `run` with the settings in `text`, such as `n 1024, bits 32`, within the ranges of [`formula_params`].
///
/// # Errors
/// `text` is malformed, or contains an invalid setting.
pub fn with_settings(entry: &Entry, run: &Recipe, text: &str) -> Result<Recipe, String> {
    let mut params = params_of(run, formula_params(entry)).map_err(|error| error.to_string())?;
    if !text.trim().is_empty() {
        set_params(&mut params, text).map_err(|error| error.text)?;
    }
    Ok(run.clone().with_params(&params))
}

/// Parses values of a parameter, which commas separate. Each is a value, a range `A..=B`, or a range with a step, `A..=B:STEP`.
///
/// # Errors
/// A value is not allowed, a range is malformed, or there are too many values.
pub fn parse_values(spec: &'static ParamSpec, text: &str) -> Result<Vec<u64>, String> {
    reject_thousands_separators(text)?;
    let parse = |text: &str| spec.parse(text.trim()).map_err(|error| error.to_string());
    let unit = if let ParamKind::Number { unit, .. } = spec.kind { unit } else { "" };
    let mut values = vec![];
    for part in text.split(',') {
        if part.contains("..") {
            let malformed = || format!("wanted a rising range such as 1..=10 or 0..=50:5, not “{part}”");
            let (range, step) = part.split_once(':').unwrap_or((part, "1"));
            let (first, last) = range.split_once("..=").ok_or_else(malformed)?;
            let range = parse(first)?..=parse(last)?;
            let step = step.trim().trim_end_matches(unit).trim().parse::<usize>().ok();
            let step = step.filter(|step| *step > 0 && !range.is_empty()).ok_or_else(malformed)?;
            values.extend(range.step_by(step).take(VALUES_MAX + 1));
        } else {
            values.push(parse(part)?);
        }
        if values.len() > VALUES_MAX {
            return Err(format!("wanted at most {VALUES_MAX} values of “{}”", spec.id));
        }
    }
    Ok(values)
}
