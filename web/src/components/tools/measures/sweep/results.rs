//! The results of a sweep: histograms and statistics of one measure.

use super::export;
use super::histogram::{Distribution, histograms};
use super::state::{Sweep, seeds_done};
use crate::components::tools::measures::tables::table_head;
use crate::components::tools::share::copy_with_notice;
use crate::state::use_dispatcher;
use crate::ui::text::grouped;
use crate::ui::{Select, SelectOption, focus};
use crate::worker::jobs::measure::format_value;
use crate::worker::messages::SweepMeasure;
use playground_core::measure::Milli;
use playground_core::sweep::Spread;
use yew::prelude::*;

/// The quantiles in the table, in per mille, with their labels.
const QUANTILES: [(usize, &str); 3] = [(500, "median"), (900, "90th percentile"), (990, "99th percentile")];

const MISSING_VALUES_NOTE: &str = "A run has no value if the measured event had not happened by its end. \
    A run of your own lasts as long as the one on screen, or ten seconds if that has not begun.";

/// Properties of [`SweepResults`].
#[derive(Properties, PartialEq)]
pub(super) struct SweepResultsProps {
    /// The sweep.
    pub(super) sweep: Sweep,
    /// Called with the index of the measure that the user selects.
    pub(super) on_select: Callback<usize>,
}

/// The selected measure of a sweep; nothing while no measure has a value.
#[component]
pub(super) fn SweepResults(SweepResultsProps { sweep, on_select }: &SweepResultsProps) -> Html {
    let dispatcher = use_dispatcher();
    // The parent renders at every step of a playing run, and sorting up to 100,000 values each time would be too slow.
    let distributions = use_memo(sweep.clone(), distributions);
    let Some(index) = sweep.shown_measure() else { return Html::default() };
    let measure = &sweep.results[0].measures[index];
    let options: Vec<_> = sweep
        .available_measures()
        .map(|(index, measure)| SelectOption::new(index.to_string(), measure.title.clone()))
        .collect();
    let on_change = on_select.reform(|value: String| value.parse().unwrap_or(0));
    let on_copy = |format_name: &'static str, export: fn(&[(String, &SweepMeasure)]) -> String| {
        let (sweep, dispatcher) = (sweep.clone(), dispatcher.clone());
        Callback::from(move |_| {
            focus::release_after_click();
            copy_with_notice(&dispatcher, &export(&sweep.shown_variants()), format_name);
        })
    };
    let counts: Vec<_> = (distributions.iter().zip(sweep.results.iter()))
        .map(|(distribution, result)| (distribution.spread.values().len() as u64, seeds_done(result)))
        .collect();
    let skipped_commands: u64 = sweep.results.iter().map(|result| result.left_out).sum();
    html! {
        <div class="swept">
            <Select label="Metric" {options} value={index.to_string()} {on_change} />
            <p class="fine">{ &measure.text }</p>
            { histograms(&distributions, measure.unit) }
            <div class="compared-frame">{ statistics_table(&distributions, &counts, measure) }</div>
            if counts.iter().any(|(with_value, all)| with_value < all) {
                <p class="fine">{ MISSING_VALUES_NOTE }</p>
            }
            if skipped_commands > 0 {
                <p class="fine">
                    { format!("Commands that were impossible with another seed: {}.", grouped(skipped_commands)) }
                </p>
            }
            <div class="button-row">
                <button type="button" class="button" onclick={on_copy("CSV", export::csv)}>{ "Copy as CSV" }</button>
                <button type="button" class="button" onclick={on_copy("JSON", export::json)}>{ "Copy as JSON" }</button>
            </div>
        </div>
    }
}

/// Returns the distribution of the shown measure in each variant.
fn distributions(sweep: &Sweep) -> Vec<Distribution> {
    let distribution = |(label, measure): (String, &SweepMeasure)| Distribution {
        label,
        spread: Spread::of(measure.values.clone()),
        theory: measure.theory,
    };
    sweep.shown_variants().into_iter().map(distribution).collect()
}

/// Renders a column for each variant. `counts` holds the number of its runs that have a value, and of all its runs.
fn statistics_table(variants: &[Distribution], counts: &[(u64, u64)], measure: &SweepMeasure) -> Html {
    let titles: Vec<_> =
        std::iter::once("").chain(variants.iter().map(|variant| variant.label.as_str())).collect();
    let text =
        |value: Option<u64>| value.map_or_else(String::new, |value| format_value(measure.unit, Milli(value)));
    let counts =
        counts.iter().map(|(with_value, all)| format!("{} of {}", grouped(*with_value), grouped(*all)));
    html! {
        <table class={classes!("measured", (variants.len() > 2).then_some("compared"))}>
            { table_head(&titles) }
            <tbody>
                { table_row("runs with a value", counts) }
                for (per_mille, label) in QUANTILES {
                    { table_row(label, variants.iter().map(|variant| text(variant.spread.quantile(per_mille)))) }
                }
                { table_row("mean", variants.iter().map(|variant| text(variant.spread.mean()))) }
                if measure.theory.is_some() {
                    { table_row("theory", variants.iter().map(|variant| text(variant.theory))) }
                }
            </tbody>
        </table>
    }
}

fn table_row(label: &str, values: impl Iterator<Item = String>) -> Html {
    html! {
        <tr>
            <th scope="row">{ label }</th>
            for value in values {
                <td class="value">{ value }</td>
            }
        </tr>
    }
}
