//! A sweep: the current run simulated under many seeds, optionally beside variants with other values of one parameter.

mod draft;
mod export;
mod form;
mod histogram;
mod means;
mod results;
mod state;
mod theory;

use super::start_or_cancel_button;
use crate::components::tools::kept::Kept;
use crate::state::{Phase, use_drafts, use_run};
use crate::ui::{CorrectionOutput, NumberField, Select, SelectOption, focus};
use form::{SEED_COUNTS, SweepForm, Variation};
use playground_engine::param::{ParamKind, ParamSpec};
use playground_engine::recipe::Recipe;
use playground_scene::words::grouped;
use playground_service::sweep::Request;
use results::SweepResults;
use state::Sweep;
use theory::TheoryTable;
use yew::prelude::*;

/// The sweep's form and results.
#[component]
pub(super) fn SweepSection() -> Html {
    html! { <Kept<Sweep>><Content /></Kept<Sweep>> }
}

#[component]
fn Content() -> Html {
    let (run, drafts) = (use_run(), use_drafts());
    let Sweep { run_id, form, theory, selected, task } = use_context().expect("the content is inside Kept");
    // The sweep of a run that has just opened arrives with the next render.
    if run_id != run.id {
        return Html::default();
    }
    let on_edit = {
        let (form, task, slug) = (form.clone(), task.clone(), run.entry.meta.slug);
        Callback::from(move |edited: SweepForm| {
            focus::release_after_click();
            draft::save(&drafts, slug, &edited);
            if edited.variation != form.variation {
                task.cancel();
            }
            form.set(edited);
        })
    };
    let request = {
        let (form, session) = (form.clone(), run.session.clone());
        move || {
            let variant =
                |overrides| Request { run: session.borrow().recipe(), overrides, seeds: 1..form.seeds + 1 };
            form.overrides().into_iter().map(variant).collect()
        }
    };
    let failure =
        task.report().and_then(|reports| reports.iter().find_map(|own| own.failure().map(String::from)));
    html! {
        <section class="sweep">
            <h3>{ "Repeat with other seeds" }</h3>
            <p class="fine">
                { "A scenario follows its script, and your own commands are repeated at the same times." }
            </p>
            { seed_count_select(&form, &on_edit) }
            <div class="row">
                { parameter_select(&form, run.entry.meta.params, &run.recipe, &on_edit) }
                { value_field(&form, &on_edit) }
            </div>
            <TheoryTable form={(*form).clone()} input={(*theory).clone()} set_input={theory.setter()} />
            { start_or_cancel_button("Run with many seeds", &task, request) }
            if let Some(variants) = task.request().filter(|_| task.phase().is_busy()) {
                <progress
                    max={variants.iter().map(|own| own.seeds.end - own.seeds.start).sum::<u64>().to_string()}
                    value={task.progress().map_or(0, |runs| *runs).to_string()}
                    aria-label="Seeds completed"
                />
            }
            if let Some(reason) = task.phase().error().or(failure) {
                <p class="lost" role="alert">
                    { format!("The run could not be repeated with other seeds: {reason}.") }
                </p>
            }
            if task.phase() == Phase::Cancelled {
                <p class="fine" role="status">{ "Cancelled. Any results below cover only the seeds that had finished." }</p>
            }
            <SweepResults {task} form={(*form).clone()} selected={*selected} select={selected.setter()} />
        </section>
    }
}

fn seed_count_select(form: &SweepForm, on_edit: &Callback<SweepForm>) -> Html {
    let options = SelectOption::numbered(SEED_COUNTS.map(|count| format!("{} seeds", grouped(count))));
    let selected = SEED_COUNTS.iter().position(|count| *count == form.seeds).unwrap_or(0);
    let form = form.clone();
    let on_change = on_edit.reform(move |value: String| {
        let seeds = value.parse().ok().and_then(|index: usize| SEED_COUNTS.get(index).copied());
        SweepForm { seeds: seeds.unwrap_or(form.seeds), ..form.clone() }
    });
    html! { <Select label="Number of seeds" {options} value={selected.to_string()} {on_change} /> }
}

/// Renders the choice of the parameter to vary. Option 0 is none, and the parameters follow.
fn parameter_select(
    form: &SweepForm,
    params: &'static [ParamSpec],
    run: &Recipe,
    on_edit: &Callback<SweepForm>,
) -> Html {
    let labels = params.iter().map(|spec| format!("vary: {}", spec.title));
    let options = SelectOption::numbered(std::iter::once("vary no parameter".to_owned()).chain(labels));
    let varied_id = form.variation.as_ref().map(|variation| variation.spec.id);
    let selected = params.iter().position(|spec| Some(spec.id) == varied_id).map_or(0, |index| index + 1);
    let (seeds, start) = (form.seeds, run.start());
    let on_change = on_edit.reform(move |value: String| {
        let spec = value.parse().ok().and_then(|option: usize| params.get(option.checked_sub(1)?));
        SweepForm { seeds, variation: spec.map(|spec| Variation::new(spec, &start)) }
    });
    html! { <Select label="Parameter to vary" {options} value={selected.to_string()} {on_change} /> }
}

/// Renders the field for the other value of a numeric parameter. Flags and choices need none: all their values are swept.
fn value_field(form: &SweepForm, on_edit: &Callback<SweepForm>) -> Html {
    let Some(variation) = form.variation.clone() else { return Html::default() };
    let (spec, seeds) = (variation.spec, form.seeds);
    let ParamKind::Number { unit, min, max, .. } = spec.kind else { return Html::default() };
    let empty = spec.none_value();
    let max = empty.map_or(max, |none| none - 1);
    let unit = if empty.is_some() { "" } else { unit };
    let value = variation.values.first().copied().unwrap_or_default();
    let on_change = on_edit.reform(move |value| SweepForm {
        seeds,
        variation: Some(Variation { values: vec![value], ..variation.clone() }),
    });
    html! {
        <>
            <span class="measure">
                <NumberField id="sweep-value" {value} range={min..=max} {empty} label={spec.title} {on_change} />
                <span class="unit">{ unit }</span>
            </span>
            <CorrectionOutput />
        </>
    }
}
