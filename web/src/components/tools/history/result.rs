//! The result of a consistency check.

use super::operations::{operations_figure, operations_table};
use crate::state::use_dispatcher;
use crate::worker::jobs::history::{CheckedHistory, HistoryVerdict};
use playground_service::history::WeakerModel;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct CheckResultProps {
    pub(super) result: Rc<CheckedHistory>,
}

/// The reason for the verdict, the operations, and the verdicts for weaker consistency models.
#[component]
pub(super) fn CheckResult(CheckResultProps { result }: &CheckResultProps) -> Html {
    let dispatcher = use_dispatcher();
    let (drawn, (before, after)) = (result.bars.len(), result.left_out);
    html! {
        <>
            <p class="because">{ &result.because }</p>
            if !result.notes.is_empty() {
                <p class="fine" id="history-notes">{ result.notes.join(" ") }</p>
            }
            if drawn > 0 {
                <div class="history-body">
                    { operations_figure(result, &dispatcher) }
                    if !result.weaker.is_empty() {
                        <ul class="weaker">{ for result.weaker.iter().map(weaker_model) }</ul>
                    }
                </div>
            }
            if before + after > 0 {
                <p class="fine">
                    { format!("{drawn} operations are drawn; {before} before them and {after} after are not.") }
                </p>
            }
            if drawn > 0 {
                { operations_table(result, &dispatcher) }
            }
        </>
    }
}

/// Renders the verdict in a few words, as a live region.
pub(super) fn verdict(result: Option<&CheckedHistory>, is_waiting: bool) -> Html {
    let class = result.and_then(|result| match result.standing {
        HistoryVerdict::Linearizable => Some("explained"),
        HistoryVerdict::NotLinearizable => Some("unexplained"),
        HistoryVerdict::Unknown => None,
    });
    let text = result.map_or(if is_waiting { "Checking" } else { "" }, |result| &result.verdict);
    html! { <p class={classes!("verdict", class)} role="status">{ text }</p> }
}

fn weaker_model(model: &WeakerModel) -> Html {
    let (class, sign, verdict) = match model.holds {
        Some(true) => ("kept", "✓", " holds. "),
        Some(false) => ("not-kept", "✗", " does not hold. "),
        None => ("unknown", "?", " was not checked. "),
    };
    html! {
        <li {class}>
            <span class="sign" aria-hidden="true">{ sign }</span>
            <p><b>{ &model.name }</b>{ verdict }{ &model.text }</p>
        </li>
    }
}
