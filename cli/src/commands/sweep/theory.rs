//! `quorum sweep --theory-only`.

use super::summary::value_text;
use crate::error::{Error, Result, error};
use crate::input::run::Run;
use crate::input::setup::{Setup, title};
use crate::output::report::{FAINT, PLAIN, STRONG, cell, number_cell};
use crate::output::text::grouped;
use crate::output::{Console, FormatOptions};
use crate::protocols::catalogue;
use playground_core::recipe::Recipe;
use playground_core::script::did_you_mean;
use playground_service::sweep::{json_number, theory};
use serde_json::{Value, json};

/// A row of the table.
struct Variant {
    label: String,
    overrides: Vec<(String, u64)>,
}

/// Prints the formula of `measure`, and its value for each value of the parameter in `vary`.
pub(super) fn print(
    setup: &Setup,
    measure: &str,
    vary: Option<&str>,
    format: &FormatOptions,
    console: &mut Console<'_>,
) -> Result<()> {
    let run = match &setup.run {
        None => Recipe::of(setup.entry.meta),
        Some(Run::Text { text, name }) => {
            theory::opening_of_text(catalogue(), text).map_err(|error| error!("{name}, {error}"))?
        }
        Some(run) => run.open(console)?.session.recipe(),
    };
    let mut run = setup.applied_to(run, console);
    let mut rows = vec![];
    for variant in variants(setup, vary)? {
        let mut readings = theory::predict(setup.entry, &run, &variant.overrides).map_err(Error::Message)?;
        if readings.is_empty() {
            return Err(error!("no measure of “{}” has a formula", run.protocol));
        }
        let known = Vec::from_iter(readings.iter().map(|reading| reading.id));
        rows.push((variant, readings.swap_remove(position("formula for", measure, &known)?)));
    }
    let view = &rows[0].1;
    run.params.retain(|(id, _)| rows[0].0.overrides.iter().all(|(varied, _)| varied != id));
    let is_too_large = |variant: &Variant| theory::is_too_large(setup.entry, &run, &variant.overrides);
    if !format.wants_summary(console) {
        let rows = Value::from_iter(rows.iter().map(|(variant, reading)| {
            let params = Value::from_iter(variant.overrides.iter().cloned());
            let mut row = json!({"params": params, "theory": reading.theory.map(json_number)});
            if is_too_large(variant) {
                row["too_large_to_simulate"] = true.into();
            }
            row
        }));
        return console.print_json(
            json!({"measure": view.id, "unit": view.unit.name(), "formula": view.formula, "rows": rows}),
        );
    }
    console.report(|report| {
        report.paragraph(STRONG, &format!("{}: {measure}", title(setup.entry, &run)));
        report.paragraph(FAINT, &view.text);
        report.paragraph(PLAIN, &format!("Formula: {}", view.formula));
        report.blank();
        report.table(rows.iter().map(|(variant, reading)| {
            let value = reading.theory.map(|value| with_separators(&value_text(view.unit, value)));
            let value = value.as_deref().unwrap_or(theory::NOT_APPLICABLE);
            let remark = if is_too_large(variant) { theory::NOT_SIMULATED } else { "" };
            [cell(FAINT, &variant.label), number_cell(PLAIN, value), cell(PLAIN, remark)]
        }));
        report.blank();
        if let Some(reason) = rows.iter().find_map(|(_, reading)| reading.why_no_theory()) {
            report.paragraph(FAINT, &theory::footnote(&reason));
        }
        if rows.iter().any(|(variant, _)| is_too_large(variant)) {
            report.paragraph(FAINT, theory::NOT_SIMULATED_NOTE);
        }
        report.paragraph(FAINT, theory::BASIS);
    })
}

/// Applies `--set`. If only a formula allows the value, the error says so.
pub(super) fn set_with_hint(setup: &mut Setup, text: &str) -> Result<()> {
    let entry = setup.entry;
    setup.set(text).map_err(|error| match error {
        Error::Message(why) if theory::with_settings(entry, &Recipe::of(entry.meta), text).is_ok() => {
            error!("{why}; --theory-only evaluates a formula for larger values")
        }
        other => other,
    })
}

/// Parses `--vary`. Returns at least one variant.
fn variants(setup: &Setup, vary: Option<&str>) -> Result<Vec<Variant>> {
    let Some(text) = vary else { return Ok(vec![Variant { label: "theory".into(), overrides: vec![] }]) };
    let (id, values) = text.split_once('=').ok_or_else(|| error!("--vary wants k=values, not “{text}”"))?;
    let specs = theory::formula_params(setup.entry);
    let id = theory::param_named(specs, id).map_or(id.trim(), |spec| spec.id);
    let spec = &specs[position("parameter", id, &Vec::from_iter(specs.iter().map(|spec| spec.id)))?];
    let variant = |value: u64| Variant {
        label: format!("{}={}", spec.id, spec.show(value)),
        overrides: vec![(spec.id.into(), value)],
    };
    Ok(theory::parse_values(spec, values).map_err(Error::Message)?.into_iter().map(variant).collect())
}

fn position(what: &str, id: &str, known: &[&str]) -> Result<usize> {
    known.iter().position(|own| *own == id).ok_or_else(|| {
        let hint = did_you_mean(id, known.iter().copied());
        error!("there is no {what} “{id}”: wanted one of {}{hint}", known.join(", "))
    })
}

/// Adds thousands separators to the number at the start of `text`.
fn with_separators(text: &str) -> String {
    let rest = text.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let whole = text[..text.len() - rest.len()].parse::<u64>();
    whole.map_or_else(|_| text.to_owned(), |whole| grouped(whole) + rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_whole_part_gets_separators() {
        assert_eq!(["1000000000", "0.00024 %"].map(with_separators), ["1,000,000,000", "0.00024 %"]);
    }
}
