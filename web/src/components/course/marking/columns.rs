//! The choice of the columns with the answers and with the students' ids.

use super::state::{MarkingAction, MarkingState};
use playground_course::homework::{Choice, Purpose};
use playground_scene::words::capitalised;
use yew::prelude::*;

/// Returns the questions that have several options, or that are open. They are folded away while there are results.
pub(super) fn questions(state: &MarkingState, send: &Callback<MarkingAction>) -> Html {
    let is_shown = |choice: &&Choice| choice.options.len() > 1 || state.results.is_none();
    let fields: Vec<_> = state
        .choices
        .iter()
        .filter(is_shown)
        .map(|choice| question(choice, state.roster.is_some(), send))
        .collect();
    html! {
        if !fields.is_empty() {
            <details class="fold marking-columns" open={state.results.is_none()}>
                <summary>{ "Columns" }</summary>
                <div class="marking-inputs">{ for fields }</div>
            </details>
        }
    }
}

fn question(Choice { purpose, options }: &Choice, has_roster: bool, send: &Callback<MarkingAction>) -> Html {
    let (kind, legend, hint) = match purpose {
        Purpose::Answers => (
            "checkbox",
            "Which columns hold the students’ own links?",
            Some("Leave out questions and feedback."),
        ),
        Purpose::Ids => (
            "radio",
            "Which column holds the ids that the students entered?",
            (!has_roster).then_some("If none does, add a roster that has them."),
        ),
    };
    let options = options.iter().map(|column| {
        let (purpose, number) = (*purpose, column.number);
        html! {
            <label class="check">
                <input type={kind} name={format!("marking-{kind}")} checked={column.is_chosen}
                    onchange={send.reform(move |_| MarkingAction::Choose(purpose, number))} />
                <span><bdi>{ capitalised(&column.name) }</bdi>{ " " }<span class="fine">{ &column.evidence }</span></span>
            </label>
        }
    });
    html! {
        <fieldset key={kind}>
            <legend>{ legend }</legend>
            { for options }
            if let Some(hint) = hint {
                <p class="fine">{ hint }</p>
            }
        </fieldset>
    }
}
