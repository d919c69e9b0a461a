//! The values of the formulas for each variant of a sweep, which need no runs.

use super::form::SweepForm;
use super::results::table_row;
use crate::components::tools::measures::tables::table_head;
use crate::playback::params::value_of;
use crate::state::use_run;
use crate::ui::Checkbox;
use playground_engine::entry::Entry;
use playground_engine::recipe::Recipe;
use playground_engine::view::MeasureView;
use playground_service::metrics::format_value;
use playground_service::sweep::theory;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// What the user has entered for the table.
#[derive(Clone, Default, PartialEq)]
pub(super) struct TheoryInput {
    is_shown: bool,
    /// The id of the parameter for which `values` was entered.
    varied: Option<&'static str>,
    values: String,
    settings: String,
}

/// Properties of [`TheoryTable`].
#[derive(Properties, PartialEq)]
pub(super) struct TheoryTableProps {
    pub(super) form: SweepForm,
    pub(super) input: TheoryInput,
    pub(super) set_input: UseStateSetter<TheoryInput>,
}

/// A check box that shows the table; nothing if the protocol has no formula.
#[component]
pub(super) fn TheoryTable(TheoryTableProps { form, input, set_input }: &TheoryTableProps) -> Html {
    let run = use_run();
    let checked = input.is_shown;
    let varied = form.variation.as_ref().map(|variation| variation.spec.id);
    let values = if input.varied == varied { input.values.clone() } else { String::new() };
    let settings_text = input.settings.clone();
    let inputs =
        checked.then(|| (theory::opening(&run.recipe), form.clone(), values.clone(), settings_text.clone()));
    let content = use_memo(inputs, |inputs| {
        let Some((opening, form, values, settings)) = inputs else { return Html::default() };
        theory::with_settings(run.entry, opening, settings)
            .and_then(|start| table(run.entry, &start, form, values))
            .unwrap_or_else(|why| {
                html! { <p class="lost" role="status">{ format!("There is no table: {why}.") }</p> }
            })
    });
    if run.entry.meta.measures.iter().all(|measure| measure.theory.is_none()) {
        return Html::default();
    }
    let (own, set) = (input.clone(), set_input.clone());
    let on_change = Callback::from(move |is_shown: bool| set.set(TheoryInput { is_shown, ..own.clone() }));
    let text_of = |event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value();
    let (own, set) = (input.clone(), set_input.clone());
    let oninput = move |event| set.set(TheoryInput { varied, values: text_of(event), ..own.clone() });
    let (own, set) = (input.clone(), set_input.clone());
    let on_settings = move |event| set.set(TheoryInput { settings: text_of(event), ..own.clone() });
    html! {
        <>
            <Checkbox label="Show the theory without running" {checked} {on_change} />
            if checked && varied.is_some() {
                <div class="row">
                    <label for="theory-values">{ "Values" }</label>
                    <input id="theory-values" type="text" placeholder="1, 2, 6 or 1..=10" autocomplete="off"
                        value={values} {oninput} />
                </div>
            } else if checked {
                <p class="fine">{ "Choose a parameter to vary, and then enter a list or a range of values." }</p>
            }
            if checked && theory::formula_params(run.entry) != run.entry.meta.params {
                <div class="row">
                    <label for="theory-settings">{ "Settings" }</label>
                    <input id="theory-settings" type="text" placeholder="name value, name value" autocomplete="off"
                        value={settings_text} oninput={on_settings} />
                </div>
                <p class="fine">{ unbounded_hint(run.entry) }</p>
            }
            { (*content).clone() }
        </>
    }
}

/// Returns a sentence that lists the parameters whose range is wider for formulas.
fn unbounded_hint(entry: &Entry) -> String {
    let widened = theory::formula_params(entry).iter().filter(|spec| !entry.meta.params.contains(spec));
    let ids = Vec::from_iter(widened.map(|spec| spec.id));
    format!("In a formula, these parameters can be larger than in a run: {}.", ids.join(", "))
}

/// Renders a table for each formula, with a row for each variant.
fn table(entry: &Entry, opening: &Recipe, form: &SweepForm, values: &str) -> Result<Html, String> {
    let mut form = form.clone();
    if let Some(variation) = &mut form.variation {
        let widened = theory::formula_params(entry).iter().find(|spec| spec.id == variation.spec.id);
        variation.spec = widened.unwrap_or(variation.spec);
        variation.current = value_of(variation.spec, opening);
    }
    let form = form.with_values(values)?;
    let mut labels = form.labels();
    let mut has_large_row = false;
    let mut variants = vec![];
    for (overrides, label) in form.overrides().into_iter().zip(&mut labels) {
        if theory::is_too_large(entry, opening, &overrides) {
            *label = format!("{label} ({})", theory::NOT_SIMULATED);
            has_large_row = true;
        }
        variants.push(theory::predict(entry, opening, &overrides)?);
    }
    let tables = variants[0].iter().map(|first| {
        let view = first;
        let rows = labels.iter().zip(&variants).map(|(label, readings)| {
            let value = readings.iter().find(|own| own.id == view.id).and_then(|own| own.theory);
            let text =
                value.map_or_else(|| theory::NOT_APPLICABLE.into(), |value| format_value(view.unit, value));
            table_row(label, std::iter::once(text))
        });
        let rows: Html = rows.collect();
        let title = format!("{}: {}", view.title, view.formula);
        html! {
            <table class="measured">
                { table_head(&[title.as_str(), "theory"]) }
                <tbody>{ rows }</tbody>
            </table>
        }
    });
    let tables: Html = tables.collect();
    let reason = variants.iter().flatten().find_map(MeasureView::why_no_theory);
    Ok(html! {
        <>
            <div class="compared-frame">{ tables }</div>
            if let Some(reason) = reason {
                <p class="fine">{ theory::footnote(&reason) }</p>
            }
            if has_large_row {
                <p class="fine">{ theory::NOT_SIMULATED_NOTE }</p>
            }
            <p class="fine">{ theory::BASIS }</p>
        </>
    })
}
