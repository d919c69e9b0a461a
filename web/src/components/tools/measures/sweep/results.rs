//! The results of a sweep: the table of means, and histograms and statistics of one measure.

use super::form::SweepForm;
use super::histogram::{Distribution, histograms};
use super::{export, means};
use crate::components::tools::measures::tables::table_head;
use crate::components::tools::share::copy_with_notice;
use crate::state::{Phase, TaskHandle, use_dispatcher, use_run};
use crate::ui::{Select, SelectOption, focus};
use crate::worker::jobs::SweepVariants;
use playground_scene::words::grouped;
use playground_service::metrics::format_value;
use playground_service::sweep::{Measure, Report, theory};
use yew::prelude::*;

/// The quantiles in the table, in per mille, with their labels.
const QUANTILES: [(usize, &str); 3] = [(500, "median"), (900, "90th percentile"), (990, "99th percentile")];

const MISSING_VALUES_NOTE: &str = "A run has no value if the measured event had not happened by its end. \
    A run of your own lasts as long as the one on screen, or ten seconds if that has not begun.";

/// Properties of [`SweepResults`].
#[derive(Properties, PartialEq)]
pub(super) struct SweepResultsProps {
    pub(super) task: TaskHandle<SweepVariants>,
    /// The sweep's current settings. Results for variants that have since been changed or removed are hidden.
    pub(super) form: SweepForm,
    /// The index of the measure that the user has chosen.
    pub(super) selected: Option<usize>,
    pub(super) select: UseStateSetter<Option<usize>>,
}

/// The table of means and the selected measure of a sweep, or a sentence if no measure has a value or a theory.
#[component]
pub(super) fn SweepResults(SweepResultsProps { task, form, selected, select }: &SweepResultsProps) -> Html {
    let (dispatcher, select) = (use_dispatcher(), select.clone());
    let (reports, labels) = (task.report().unwrap_or_default(), labels(task, form));
    let measures = reports.iter().take(1).flat_map(|report| report.measures.iter().enumerate());
    let has_result = |measure: &Measure| !measure.tally.values.is_empty() || measure.tally.theory().is_some();
    let available: Vec<_> = measures.filter(|(_, measure)| has_result(measure)).collect();
    let shown = available.iter().copied().min_by_key(|(index, measure)| match *selected {
        Some(wanted) => index.abs_diff(wanted),
        None => usize::from(measure.tally.values.is_empty()),
    });
    let id = shown.map(|(_, measure)| measure.id.clone()).unwrap_or_default();
    let variants = variants_of(&reports, &labels, &id);
    // This renders at every step of a playing run, and sorting up to 100,000 values each time would be too slow.
    let distributions = use_memo((task.clone(), labels.clone(), id.clone()), |_| {
        variants.iter().map(distribution).collect::<Vec<_>>()
    });
    let entry = use_run().entry;
    let tables = use_memo(task.clone(), |task| means::tables(entry, task));
    let Some((index, measure)) = shown else {
        let has_run = task.phase() == Phase::Finished && reports.iter().all(|own| own.failure().is_none());
        return html! { if has_run { <p class="swept" role="status">{ "No run had anything to measure." }</p> } };
    };
    let options: Vec<_> = available
        .iter()
        .map(|(index, measure)| SelectOption::new(index.to_string(), measure.title.clone()))
        .collect();
    let on_change = move |value: String| {
        focus::release_after_click();
        select.set(value.parse().ok());
    };
    let on_copy = |format_name: &'static str, export: fn(&[(String, &Measure)]) -> String| {
        let (reports, labels, id, dispatcher) =
            (reports.clone(), labels.clone(), id.clone(), dispatcher.clone());
        Callback::from(move |_| {
            focus::release_after_click();
            copy_with_notice(&dispatcher, &export(&variants_of(&reports, &labels, &id)), format_name);
        })
    };
    let counts: Vec<_> =
        variants.iter().map(|(_, own)| (own.tally.values.len() as u64, own.tally.runs)).collect();
    let lacks_theory = distributions.iter().all(|variant| variant.theory.is_none());
    let caveat = variants.iter().find_map(|(_, own)| own.tally.theory_caveat(&own.formula));
    let caveat = caveat.map(|text| if lacks_theory { text } else { theory::footnote(&text) });
    let skipped_commands: u64 = variants.iter().map(|(_, own)| own.tally.left_out).sum();
    html! {
        <>
            { means::render(&tables, &labels) }
            <div class="swept">
                <Select label="Metric" {options} value={index.to_string()} {on_change} />
                <p class="fine">{ &measure.text }</p>
                if counts.iter().any(|(with_value, _)| *with_value > 0) {
                    { histograms(&distributions, measure.unit) }
                }
                <div class="compared-frame">{ statistics_table(&distributions, &counts, measure) }</div>
                if counts.iter().any(|(with_value, all)| with_value < all) {
                    <p class="fine">{ MISSING_VALUES_NOTE }</p>
                }
                if let Some(caveat) = caveat {
                    <p class="fine">{ caveat }</p>
                }
                if skipped_commands > 0 {
                    <p class="fine">
                        { format!("Commands that were impossible with another seed: {}.", grouped(skipped_commands)) }
                    </p>
                }
                <div class="button-row">
                    <button type="button" class="button" onclick={on_copy("CSV", export::csv)}>{ "Copy values as CSV" }</button>
                    <button type="button" class="button" onclick={on_copy("JSON", export::json)}>{ "Copy values as JSON" }</button>
                </div>
            </div>
        </>
    }
}

/// Returns the labels of the variants in `form`, stopping at the first one that differs from the variants that `task` was started with.
fn labels(task: &TaskHandle<SweepVariants>, form: &SweepForm) -> Vec<String> {
    let asked = task.request().unwrap_or_default();
    let same = asked.iter().zip(form.overrides()).take_while(|(asked, wanted)| asked.overrides == *wanted);
    form.labels().into_iter().take(same.count()).collect()
}

/// Returns the label and the measure with this id of each variant that has been begun. The measure may have no values there.
fn variants_of<'a>(reports: &'a [Report], labels: &[String], id: &str) -> Vec<(String, &'a Measure)> {
    let begun = labels.iter().zip(reports).filter(|(_, report)| report.runs > 0);
    begun
        .filter_map(|(label, report)| Some((label.clone(), report.measures.iter().find(|own| own.id == id)?)))
        .collect()
}

fn distribution((label, measure): &(String, &Measure)) -> Distribution {
    Distribution {
        label: label.clone(),
        statistics: measure.tally.statistics(),
        theory: measure.tally.theory(),
    }
}

/// Renders a column for each variant. `counts` holds the number of its runs that have a value, and of all its runs.
fn statistics_table(variants: &[Distribution], counts: &[(u64, u64)], measure: &Measure) -> Html {
    let titles: Vec<_> =
        std::iter::once("").chain(variants.iter().map(|variant| variant.label.as_str())).collect();
    let text = |value: Option<f64>| value.map_or_else(String::new, |value| format_value(measure.unit, value));
    let prediction = |variant: &Distribution| match variant.theory {
        None => theory::NOT_APPLICABLE.to_owned(),
        value => text(value),
    };
    let counts =
        counts.iter().map(|(with_value, all)| format!("{} of {}", grouped(*with_value), grouped(*all)));
    html! {
        <table class={classes!("measured", (variants.len() > 2).then_some("compared"))}>
            { table_head(&titles) }
            <tbody>
                { table_row("runs with a value", counts) }
                for (per_mille, label) in QUANTILES {
                    { table_row(label, variants.iter().map(|variant| text(variant.statistics.quantile(per_mille)))) }
                }
                { table_row("mean", variants.iter().map(|variant| text(variant.statistics.mean()))) }
                if variants.iter().any(|variant| variant.theory.is_some()) {
                    { table_row("theory", variants.iter().map(prediction)) }
                }
            </tbody>
        </table>
    }
}

pub(super) fn table_row(label: &str, values: impl Iterator<Item = String>) -> Html {
    html! {
        <tr>
            <th scope="row">{ label }</th>
            for value in values {
                <td class="value">{ value }</td>
            }
        </tr>
    }
}
