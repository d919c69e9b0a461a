//! The fields that say how an import is read and checked.

use super::state::HistoryAction;
use crate::state::use_drafts;
use crate::ui::{Checkbox, edit, text_being_typed};
use crate::worker::jobs::history::{ImportOptions, NIL_READS};
use playground_engine::linearizability::ModelKind;
use playground_transactions::Model;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The name of the draft that holds the options.
pub(super) const OPTIONS_DRAFT: &str = "history-options";

#[derive(Properties, PartialEq)]
pub(super) struct OptionsFormProps {
    pub(super) options: ImportOptions,
    /// Whether the import has turned out to hold transactions, whatever data type was chosen.
    pub(super) has_transactions: bool,
    pub(super) send: Callback<HistoryAction>,
}

/// The data type, and the model and assumptions of its checker.
#[component]
pub(super) fn OptionsForm(OptionsFormProps { options, has_transactions, send }: &OptionsFormProps) -> Html {
    let drafts = use_drafts();
    let set_options = send.reform(move |options: ImportOptions| {
        drafts.save_setting(OPTIONS_DRAFT, &options);
        HistoryAction::SetOptions(options)
    });
    let on_model = edit(options, &set_options, |options, model| options.model = model);
    let on_nil_reads = edit(options, &set_options, |options, index| options.nil_reads = index);
    let on_order = edit(options, &set_options, |options, is_checked| options.ignores_times = is_checked);
    let on_initial = edit(options, &set_options, |options, text: String| options.initial = text);
    let on_input = send.reform(|_: InputEvent| HistoryAction::EditImport);
    let data_types: Vec<_> = ModelKind::ALL.into_iter().map(ModelKind::id).chain(["transactions"]).collect();
    let data_type = if *has_transactions { ImportOptions::TRANSACTIONS } else { options.model };
    html! {
        <div class="history-options">
            <Choice id="history-model" label="Data type" choices={data_types} selected={data_type} on_change={on_model} />
            if data_type == ImportOptions::TRANSACTIONS {
                { isolation_fields(options, &set_options, on_input) }
            } else {
                <InitialField id="history-initial" label="Initial value" size="6"
                    title="The object’s value before the first operation, such as 0" value={options.initial.clone()}
                    {on_input} on_change={on_initial} />
                <Choice id="history-nil-reads" label="Reads of nil" choices={NIL_READS.map(|(_, label)| label).to_vec()}
                    selected={options.nil_reads} on_change={on_nil_reads} />
            }
            <Checkbox label="Order by lines, not timestamps" checked={options.ignores_times} on_change={on_order} />
        </div>
    }
}

/// Renders the fields that apply only to transactions.
fn isolation_fields(
    options: &ImportOptions,
    set_options: &Callback<ImportOptions>,
    on_input: Callback<InputEvent>,
) -> Html {
    let chosen = options.consistency.unwrap_or_default();
    let selected = Model::ALL.iter().position(|model| *model == chosen).unwrap_or_default();
    let on_model = edit(options, set_options, |options, index: usize| {
        options.consistency = Model::ALL.get(index).copied()
    });
    let on_initial = edit(options, set_options, |options, text: String| options.initial_values = text);
    let on_assumption =
        edit(options, set_options, |options, is_checked| options.writes_follow_reads = is_checked);
    html! {
        <>
            <Choice id="history-consistency" label="Consistency model" choices={Model::ALL.map(Model::name).to_vec()}
                {selected} on_change={on_model} />
            <InitialField id="history-initial-values" label="Initial values" size="12"
                title="One value for every key, such as 0, or a map such as {:x 5, :y 7}" value={options.initial_values.clone()}
                {on_input} on_change={on_initial} />
            <Checkbox label="Assume that writes follow reads" checked={options.writes_follow_reads} on_change={on_assumption} />
        </>
    }
}

#[derive(Properties, PartialEq)]
struct InitialFieldProps {
    id: &'static str,
    label: &'static str,
    /// The width, in characters.
    size: &'static str,
    title: &'static str,
    value: String,
    on_input: Callback<InputEvent>,
    on_change: Callback<String>,
}

/// A label, and a text field for the state before the first operation.
#[component]
fn InitialField(props: &InitialFieldProps) -> Html {
    let node = use_node_ref();
    let value = text_being_typed(&node).unwrap_or_else(|| props.value.clone());
    let onchange =
        props.on_change.reform(|event: Event| event.target_unchecked_into::<HtmlInputElement>().value());
    html! {
        <div>
            <label for={props.id}>{ props.label }</label>
            <input ref={node} id={props.id} type="text" size={props.size} placeholder="nothing" title={props.title} {value}
                oninput={props.on_input.clone()} {onchange} />
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct ChoiceProps {
    id: &'static str,
    label: &'static str,
    choices: Vec<&'static str>,
    selected: usize,
    on_change: Callback<usize>,
}

/// A label, and a drop-down list that reports the index of the choice.
#[component]
fn Choice(ChoiceProps { id, label, choices, selected, on_change }: &ChoiceProps) -> Html {
    let node = use_node_ref();
    let (own, selected) = (node.clone(), *selected as i32);
    // The `selected` attribute would count only until the user has chosen.
    use_effect(move || {
        if let Some(select) =
            own.cast::<HtmlSelectElement>().filter(|select| select.selected_index() != selected)
        {
            select.set_selected_index(selected);
        }
    });
    let onchange = on_change.reform(|event: Event| {
        usize::try_from(event.target_unchecked_into::<HtmlSelectElement>().selected_index()).unwrap_or(0)
    });
    html! {
        <div>
            <label for={*id}>{ *label }</label>
            <select ref={node} id={*id} {onchange}>
                for choice in choices {
                    <option>{ *choice }</option>
                }
            </select>
        </div>
    }
}
