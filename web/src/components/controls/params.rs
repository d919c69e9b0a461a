//! Fields for a protocol's parameters, generated from their specs. Each change reruns the run.

use crate::playback::params::{value_of, with_value};
use crate::state::{Dispatcher, RunAction, RunState, use_dispatcher, use_run};
use crate::ui::{Checkbox, CorrectionOutput, NumberField, Select, SelectOption};
use playground_engine::param::{ParamGroup, ParamKind, ParamSpec};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The groups in the form, in order, with their headings. The parameters of twins have their own list.
const GROUPS: [(ParamGroup, &str); 3] =
    [(ParamGroup::Cluster, "Cluster"), (ParamGroup::Timing, "Timing"), (ParamGroup::Feature, "Features")];

/// The few parameters that a protocol offers above the stage, each as a check box or a list of its values.
#[component]
pub fn Switches() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let meta = run.entry.meta;
    let specs = meta.params.iter().filter(|spec| meta.switches.contains(&spec.id));
    specs.map(|spec| switch(spec, &run, &dispatcher)).collect()
}

/// The protocol's parameters by group.
#[component]
pub(super) fn ParamsForm() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let groups = GROUPS.into_iter().filter_map(|(group, title)| {
        let specs = run.entry.meta.params.iter().filter(|spec| spec.group == group);
        let rows: Vec<Html> = specs.map(|spec| param_row(spec, &run, &dispatcher)).collect();
        (!rows.is_empty())
            .then(|| html! { <fieldset key={title}><legend>{ title }</legend>{ for rows }</fieldset> })
    });
    html! { <div class="params">{ for groups }</div> }
}

/// Renders one of the [`Switches`]. A number offers only the values that its bound allows.
fn switch(spec: &'static ParamSpec, run: &RunState, dispatcher: &Dispatcher) -> Html {
    let value = value_of(spec, &run.recipe.params);
    let set_value = value_setter(spec, run, dispatcher);
    let effective = |value| apply_bound(spec, value, run).map_or(value, |(effective, _)| effective);
    let options = match spec.kind {
        ParamKind::Flag { .. } => {
            let on_change = set_value.reform(|is_on: bool| u64::from(is_on));
            return html! { <Checkbox label={spec.title} title={spec.help} checked={value != 0} {on_change} /> };
        }
        ParamKind::Choice { options, .. } => SelectOption::numbered(options.iter().copied()),
        ParamKind::Number { min, max, .. } => (effective(min)..=effective(max))
            .map(|value| SelectOption::new(value.to_string(), value.to_string()))
            .collect(),
    };
    html! {
        <label title={spec.help}>
            { spec.title }
            { value_select(spec, options, effective(value), &set_value) }
        </label>
    }
}

/// Renders a parameter's field with its help, the effect of its bound, and the protocol's advice on its value.
fn param_row(spec: &'static ParamSpec, run: &RunState, dispatcher: &Dispatcher) -> Html {
    let value = value_of(spec, &run.recipe.params);
    let set_value = value_setter(spec, run, dispatcher);
    let id = AttrValue::from(format!("param-{}", spec.id));
    let help_id = AttrValue::from(format!("{id}-help"));
    let help = html! { <span class="hidden" id={&help_id}>{ spec.help }</span> };
    let field = match spec.kind {
        ParamKind::Flag { .. } => {
            let onchange = set_value.reform(|event: Event| {
                u64::from(event.target_unchecked_into::<HtmlInputElement>().checked())
            });
            return html! {
                <label key={spec.id} class="check" title={spec.help}>
                    <input type="checkbox" checked={value != 0} {onchange} />
                    { spec.title }
                    { help }
                </label>
            };
        }
        ParamKind::Number { min, max, unit, .. } => html! {
            <span class="measure">
                <NumberField id={&id} described_by={help_id} {value} range={min..=max} on_change={set_value} />
                <span class="unit">{ unit }</span>
            </span>
        },
        ParamKind::Choice { options, .. } => {
            value_select(spec, SelectOption::numbered(options.iter().copied()), value, &set_value)
        }
    };
    let advice = run.session.borrow().advice(spec.id);
    html! {
        <div key={spec.id} class="row" title={spec.help}>
            <label for={id}>{ spec.title }</label>
            { field }
            { help }
            <CorrectionOutput />
            if let Some((effective, other)) = apply_bound(spec, value, run) {
                <output class="said" aria-live="polite">
                    if effective != value {
                        { format!("Using {effective}, the limit set by “{other}”.") }
                    }
                </output>
            }
            if let Some(advice) = advice {
                <p class="advice">{ advice }</p>
            }
        </div>
    }
}

/// Renders a list whose options' values are the parameter's values.
fn value_select(spec: &ParamSpec, options: Vec<SelectOption>, value: u64, on_change: &Callback<u64>) -> Html {
    let on_change = on_change.reform(|value: String| value.parse().unwrap_or(0));
    html! { <Select label={spec.title} {options} value={value.to_string()} {on_change} /> }
}

/// Returns a callback that reruns the run with another value for this parameter.
fn value_setter(spec: &'static ParamSpec, run: &RunState, dispatcher: &Dispatcher) -> Callback<u64> {
    let recipe = run.recipe.clone();
    dispatcher.reform(move |value| RunAction::Rerun(with_value(&recipe.params, spec, value)))
}

/// If another parameter limits the parameter `spec`, returns `value` clamped to that limit, and the other parameter's title.
fn apply_bound(spec: &ParamSpec, value: u64, run: &RunState) -> Option<(u64, &'static str)> {
    let bound = spec.bound?;
    let other = run.entry.meta.params.iter().find(|other| other.id == bound.other())?;
    Some((bound.taken(value, value_of(other, &run.recipe.params)), other.title))
}
