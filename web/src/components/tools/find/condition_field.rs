//! The field for a condition: a combobox that completes what is typed.

use super::completion::{Offers, use_completions};
use crate::state::use_run;
use crate::ui::dom;
use playground_engine::internal::Completion;
use playground_engine::script::{Aliases, Predicate};
use playground_engine::session::Session;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// The field's id. Only one tab is shown at a time.
pub(super) const FIELD_ID: &str = "condition";
const LIST_ID: &str = "condition-options";
const PROBLEM_ID: &str = "condition-problem";

#[derive(Properties, PartialEq)]
pub(super) struct ConditionFieldProps {
    pub(super) label: AttrValue,
    pub(super) placeholder: AttrValue,
    pub(super) value: AttrValue,
    /// What is wrong with the value, as a sentence.
    pub(super) problem: Option<AttrValue>,
    /// The label of the button that submits the form around the field.
    pub(super) submit_label: AttrValue,
    pub(super) on_change: Callback<String>,
}

/// Whether the list of completions is shown.
#[derive(Clone, Copy, PartialEq)]
enum List {
    Closed,
    /// The list of completions is visible. Holds the index of the option highlighted with the arrow keys, if any.
    Open(Option<usize>),
}

/// A labelled combobox with a submit button, and a line for its problem.
#[component]
pub(super) fn ConditionField(props: &ConditionFieldProps) -> Html {
    let list = use_state_eq(|| List::Closed);
    let run = use_run();
    let Offers { options, is_pending } =
        use_completions(run, (*list != List::Closed).then(|| props.value.to_string()));
    let is_open = !options.is_empty();
    let active = if let List::Open(index) = *list {
        index.filter(|index| *index < options.len() && !is_pending)
    } else {
        None
    };
    use_effect_with((active, props.value.clone()), |(active, _)| scroll_to_option(active.unwrap_or(0)));

    let on_pick = {
        let (list, on_change) = (list.setter(), props.on_change.clone());
        Callback::from(move |text: String| {
            list.set(List::Open(None));
            on_change.emit(text);
        })
    };
    let oninput = {
        let list = list.setter();
        props.on_change.reform(move |event: InputEvent| {
            list.set(List::Open(None));
            event.target_unchecked_into::<HtmlInputElement>().value()
        })
    };
    let onkeydown = {
        let (list, options, on_pick) = (list.setter(), options.clone(), on_pick.clone());
        move |event: KeyboardEvent| {
            match (event.key().as_str(), active) {
                _ if event.is_composing() => return,
                ("ArrowDown", _) => list.set(List::Open(Some(active.map_or(0, |index| index + 1)))),
                ("ArrowUp", _) => list.set(List::Open(active.unwrap_or(options.len()).checked_sub(1))),
                ("Escape", _) if is_open => list.set(List::Closed),
                ("Enter", Some(index)) => on_pick.emit(options[index].text.clone()),
                // The browser goes on to submit the form.
                ("Enter", None) => return list.set(List::Closed),
                _ => return,
            }
            event.prevent_default();
        }
    };
    // A text that can still be completed is unfinished, not wrong.
    let problem = props.problem.as_deref().filter(|_| !is_open && !is_pending);
    let set_list = Callback::from(list.setter());
    html! {
        <div class="condition">
            <label for={FIELD_ID}>{ &props.label }</label>
            <div class="condition-line">
                <input id={FIELD_ID} type="text" role="combobox" value={&props.value} placeholder={&props.placeholder}
                    autocomplete="off" autocapitalize="off" spellcheck="false"
                    aria-autocomplete="list" aria-controls={LIST_ID} aria-expanded={is_open.to_string()}
                    aria-activedescendant={active.map(option_id)} aria-describedby={PROBLEM_ID}
                    aria-invalid={problem.is_some().to_string()} {oninput} {onkeydown}
                    onclick={set_list.reform(|_| List::Open(None))} onfocus={set_list.reform(|_| List::Open(None))}
                    onblur={set_list.reform(|_| List::Closed)} />
                <button type="submit" class="button primary">{ &props.submit_label }</button>
                // A press on the list must not take the focus from the field, which would close the list.
                <ul id={LIST_ID} role="listbox" tabindex="-1" aria-label="Words that can follow" hidden={!is_open}
                    aria-busy={is_pending.to_string()} onmousedown={|event: MouseEvent| event.prevent_default()}>
                    for (index, option) in options.iter().enumerate() {
                        { option_item(index, option, active == Some(index), &on_pick) }
                    }
                </ul>
            </div>
            <p id={PROBLEM_ID} aria-live="polite">{ problem.unwrap_or_default() }</p>
        </div>
    }
}

/// Parses a condition; `None` if the text is empty.
///
/// # Errors
/// A sentence that says where the text is wrong, and what was expected.
pub(super) fn parse_condition(
    session: &Session,
    text: &str,
    aliases: &Aliases,
) -> Result<Option<Predicate>, String> {
    let parsed = (!text.trim().is_empty()).then(|| Predicate::parse_with(session, text, aliases)).transpose();
    parsed.map_err(|error| {
        let stop = if error.text.trim_end_matches(')').ends_with(['?', '.']) { "" } else { "." };
        format!("Column {}: {}{stop}", error.column, error.text)
    })
}

fn option_id(index: usize) -> String {
    format!("condition-option-{index}")
}

fn option_item(index: usize, option: &Completion, is_active: bool, on_pick: &Callback<String>) -> Html {
    let text = option.text.clone();
    html! {
        <li id={option_id(index)} role="option" aria-selected={is_active.to_string()}
            onclick={on_pick.reform(move |_| text.clone())}>
            <span>{ &option.words }{ if option.is_whole { "" } else { " …" } }</span>
            if !option.meaning.is_empty() {
                <small>{ &option.meaning }</small>
            }
        </li>
    }
}

/// Scrolls the list, and nothing around it, so that an option is in its middle.
fn scroll_to_option(index: usize) {
    if let (Some(list), Some(option)) = (dom::by_id(LIST_ID), dom::by_id(&option_id(index))) {
        let top_px = option.unchecked_ref::<HtmlElement>().offset_top();
        list.set_scroll_top(top_px - (list.client_height() - option.client_height()) / 2);
    }
}
