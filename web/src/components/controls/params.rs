//! Fields for a protocol's parameters, generated from their specs. Each change reruns the run.

use crate::playback::params::{choice_labels, value_of, with_value};
use crate::state::{Dispatcher, RunAction, RunState, use_dispatcher, use_run};
use crate::ui::{Checkbox, CorrectionOutput, NumberField, Select, SelectOption, text_being_typed};
use playground_engine::param::{ParamGroup, ParamKind, ParamSpec, node_numbers};
use playground_engine::recipe::Recipe;
use playground_program::form::{NumbersField, ignored_params, numbers_field};
use playground_service::sweep::theory::formula_params;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The hint shown for a value that is too large to simulate, but that a formula accepts.
const FORMULA_HINT: &str = "For larger values: Menu, Metrics, “Show the theory without running”.";

/// The groups in the form, in order, with their headings. The parameters of twins have their own list.
const GROUPS: [(ParamGroup, &str); 3] =
    [(ParamGroup::Cluster, "Cluster"), (ParamGroup::Timing, "Timing"), (ParamGroup::Feature, "Features")];

/// The few parameters that a protocol offers above the stage, each as a check box or a list of its values.
///
/// A check box is left out while the protocol has advice about that parameter, because only the form can show advice.
#[component]
pub fn Switches() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let meta = run.entry.meta;
    let is_offered = |spec: &&ParamSpec| {
        let is_flag = matches!(spec.kind, ParamKind::Flag { .. });
        meta.switches.contains(&spec.id) && !(is_flag && run.session.borrow().advice(spec.id).is_some())
    };
    let specs = meta.params.iter().filter(is_offered);
    specs.map(|spec| switch(spec, &run, &dispatcher)).collect()
}

/// The contents of the form. Refused contents stay in the form, so that a change to another field can make them valid.
#[derive(Clone)]
struct Draft {
    /// A recipe with the parameters of the form.
    settings: Recipe,
    /// The text in the field for node numbers.
    numbers: String,
    /// The id of the field that was changed last.
    edited: &'static str,
    /// Why the contents were refused.
    refusal: Option<String>,
}

impl Draft {
    fn new(settings: Recipe) -> Self {
        let numbers = node_numbers::text_of(&settings.node_numbers).unwrap_or_default();
        Self { settings, numbers, edited: "", refusal: None }
    }

    /// Returns the settings with the typed node numbers, or the reason why the protocol of `run` refuses them.
    fn checked(&self, run: &RunState) -> Result<Recipe, String> {
        let mut start = Recipe { node_numbers: vec![], ..self.settings.start() };
        if !self.numbers.trim().is_empty() {
            start.reset_param(node_numbers::SIZE);
            start.node_numbers = node_numbers::parse(&self.numbers)
                .map_err(|_| format!("wanted {}", node_numbers::wanted(&self.numbers)))?;
        }
        run.entry.open(&start).map_err(|error| error.to_string())?;
        Ok(start)
    }

    /// Renders the refusal, if the field `id` has caused it.
    fn refusal_at(&self, id: &str) -> Option<Html> {
        let why = self.refusal.as_ref().filter(|_| self.edited == id)?;
        Some(html! { <p key="refusal" class="lost" role="alert">{ format!("Not applied: {why}.") }</p> })
    }
}

/// The protocol's parameters by group, without the parameters that the chosen mode ignores.
#[component]
pub(super) fn ParamsForm() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let numbers_input = use_node_ref();
    let refused = use_state(|| None::<Draft>);
    let draft = (*refused).clone().unwrap_or_else(|| Draft::new(run.recipe.start()));
    let setter = refused.setter();
    let applied = Recipe::of(run.entry.meta).with_params_of(&run.recipe);
    use_effect_with(applied, move |_| setter.set(None));
    let on_edit = {
        let run = run.clone();
        let rerun = dispatcher.reform(RunAction::Rerun);
        Callback::from(move |draft: Draft| match draft.checked(&run) {
            Ok(settings) => {
                refused.set(None);
                rerun.emit(settings);
            }
            Err(why) => refused.set(Some(Draft { refusal: Some(why), ..draft })),
        })
    };
    let mut hidden = ignored_params(run.entry, &draft.settings);
    hidden.extend((!draft.numbers.trim().is_empty()).then_some(node_numbers::SIZE));
    let groups = GROUPS.into_iter().filter_map(|(group, title)| {
        let mut rows = vec![];
        if group == ParamGroup::Cluster
            && let Some(field) = numbers_field(run.entry)
        {
            rows.push(numbers_row(field, &numbers_input, &draft, &on_edit));
            rows.extend(draft.refusal_at(node_numbers::NAME));
        }
        for spec in
            run.entry.meta.params.iter().filter(|spec| spec.group == group && !hidden.contains(&spec.id))
        {
            rows.push(param_row(spec, &run, &draft, &on_edit));
            rows.extend(draft.refusal_at(spec.id));
        }
        (!rows.is_empty())
            .then(|| html! { <fieldset key={title}><legend>{ title }</legend>{ for rows }</fieldset> })
    });
    html! { <div class="params">{ for groups }</div> }
}

/// Renders the text field for the user's own node numbers.
fn numbers_row(field: NumbersField, input: &NodeRef, draft: &Draft, on_edit: &Callback<Draft>) -> Html {
    let value = text_being_typed(input).unwrap_or_else(|| draft.numbers.clone());
    let draft = draft.clone();
    let onchange = on_edit.reform(move |event: Event| Draft {
        numbers: event.target_unchecked_into::<HtmlInputElement>().value(),
        edited: node_numbers::NAME,
        ..draft.clone()
    });
    html! {
        <div key={node_numbers::NAME} class="row" title={field.help}>
            <label for="param-nodes">{ field.title }</label>
            <input
                ref={input.clone()}
                type="text"
                id="param-nodes"
                placeholder="such as 3, 19, 35"
                aria-describedby="param-nodes-help"
                {value}
                {onchange}
            />
            <span class="hidden" id="param-nodes-help">{ field.help }</span>
        </div>
    }
}

/// Renders one of the [`Switches`]. A number offers only the values that its bound allows.
fn switch(spec: &'static ParamSpec, run: &RunState, dispatcher: &Dispatcher) -> Html {
    let value = value_of(spec, &run.recipe);
    let set_value = value_setter(spec, run, dispatcher);
    let effective = |value| apply_bound(spec, value, run).map_or(value, |(effective, _)| effective);
    let options = match spec.kind {
        ParamKind::Flag { .. } => {
            let on_change = set_value.reform(|is_on: bool| u64::from(is_on));
            return html! { <Checkbox label={spec.title} title={spec.help} checked={value != 0} {on_change} /> };
        }
        ParamKind::Choice { .. } => SelectOption::numbered(choice_labels(spec)),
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
fn param_row(spec: &'static ParamSpec, run: &RunState, draft: &Draft, on_edit: &Callback<Draft>) -> Html {
    let value = value_of(spec, &draft.settings);
    let draft = draft.clone();
    let set_value = on_edit.reform(move |value: u64| Draft {
        settings: with_value(&draft.settings, spec, value),
        edited: spec.id,
        ..draft.clone()
    });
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
        _ if spec.kind == node_numbers::EXTRA => html! {
            <span class="measure">
                <NumberField id={&id} described_by={help_id} {value} range={0..=node_numbers::NUMBER_MAX}
                    empty={Some(node_numbers::NONE)} on_change={set_value} />
                <span class="unit" />
            </span>
        },
        ParamKind::Number { min, max, unit, .. } => html! {
            <span class="measure">
                <NumberField id={&id} described_by={help_id} {value} range={min..=max} on_change={set_value}
                    too_large_hint={(!formula_params(run.entry).contains(spec)).then_some(FORMULA_HINT)} />
                <span class="unit">{ unit }</span>
            </span>
        },
        ParamKind::Choice { .. } => {
            value_select(spec, SelectOption::numbered(choice_labels(spec)), value, &set_value)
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
    dispatcher.reform(move |value| RunAction::Rerun(with_value(&recipe, spec, value)))
}

/// If another parameter limits the parameter `spec`, returns `value` clamped to that limit, and the other parameter's title.
fn apply_bound(spec: &ParamSpec, value: u64, run: &RunState) -> Option<(u64, &'static str)> {
    let bound = spec.bound?;
    let other = run.entry.meta.params.iter().find(|other| other.id == bound.other())?;
    Some((bound.taken(value, value_of(other, &run.recipe)), other.title))
}
