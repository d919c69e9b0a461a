//! A system's questions, under a field that filters them.

use super::start::use_start_session;
use crate::state::use_run;
use crate::ui::focus;
use playground_engine::script::Predicate;
use playground_service::questions::{Matches, Question};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub(super) const FILTER_ID: &str = "question-filter";

#[derive(Properties, PartialEq)]
pub(super) struct QuestionListProps {
    /// The system's predefined questions; `None` while they are loading. The filter field is usable in the meantime.
    pub(super) questions: Option<Rc<Vec<Question>>>,
    pub(super) filter: String,
    pub(super) on_filter: Callback<String>,
    pub(super) on_pick: Callback<Question>,
    /// Called when the user asks for a custom search. Receives the filter text if it is a valid condition, and an empty string otherwise.
    pub(super) on_condition: Callback<String>,
}

/// A filter field and the predefined questions that match it. Typing never starts a search, since the best match may be the wrong question.
#[component]
pub(super) fn QuestionList(props: &QuestionListProps) -> Html {
    let run = use_run();
    let start = use_start_session(&run);
    let questions = props.questions.clone().unwrap_or_default();
    let matches =
        use_memo((questions.clone(), props.filter.clone()), |(all, filter)| Matches::of(all, filter));
    let is_condition = *use_memo((run.id, props.filter.clone()), |(_, filter)| {
        Predicate::parse_with(&start, filter, &run.aliases).is_ok()
    });
    let condition = if is_condition { props.filter.clone() } else { String::new() };
    let oninput =
        props.on_filter.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    let last = matches.indices.len();
    html! {
        <>
            <input id={FILTER_ID} type="search" aria-label="Filter the questions" placeholder="What can happen in a run?"
                data-first-focus="" autocomplete="off" maxlength="200" value={props.filter.clone()} {oninput} onkeydown={move_focus(None)} />
            if props.questions.is_none() {
                <progress aria-label="Loading the questions" />
            } else {
                <p class="fine questions-status" role="status">{ matches.notice.clone() }</p>
                <ul class="questions">
                    for (row, index) in matches.indices.iter().enumerate() {
                        { question_row(row, &questions[*index], &props.on_pick) }
                    }
                    if !props.filter.trim().is_empty() {
                        <li>
                            <button type="button" id={row_id(last)} class="questions-own" onkeydown={move_focus(Some(last))}
                                onclick={props.on_condition.reform(move |_| condition.clone())}>
                                if is_condition {
                                    { format!("Search for “{}”…", props.filter.trim()) }
                                } else {
                                    { "Something else: build a condition…" }
                                }
                            </button>
                        </li>
                    }
                </ul>
            }
        </>
    }
}

fn question_row(row: usize, question: &Question, on_pick: &Callback<Question>) -> Html {
    let picked = question.clone();
    html! {
        <li>
            <button type="button" id={row_id(row)} data-question={question.id.clone()} onkeydown={move_focus(Some(row))}
                onclick={on_pick.reform(move |_| picked.clone())}>
                { &question.question }
            </button>
        </li>
    }
}

fn row_id(row: usize) -> String {
    format!("question-{row}")
}

/// Returns a key handler that moves the focus up or down the list from `row`, or from the filter field if `row` is `None`.
fn move_focus(row: Option<usize>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let target = match (event.key().as_str(), row) {
            _ if event.is_composing() => return,
            ("ArrowDown" | "Enter", None) => row_id(0),
            ("ArrowDown", Some(row)) => row_id(row + 1),
            ("ArrowUp", Some(row)) => row.checked_sub(1).map_or(FILTER_ID.into(), row_id),
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        focus::focus_id(&target);
    })
}
