//! The answers that a node is collecting.

use crate::state::Scene;
use crate::ui::Section;
use playground_engine::view::{Answer, QuorumView};
use yew::prelude::*;

/// Renders the tally of a quorum and each node's answer.
pub(super) fn render(scene: &Scene, quorum: &QuorumView) -> Html {
    let outcome = if quorum.is_reached() { "reached" } else { "not reached" };
    html! {
        <Section title={quorum.purpose.clone()}>
            <p class="tally">{ format!("{}: {outcome}", quorum.told()) }</p>
            <ul class="notches">
                { for quorum.notches.iter().map(|notch| answer_row(quorum, scene.node_name(notch.node), notch.answer)) }
            </ul>
        </Section>
    }
}

fn answer_row(quorum: &QuorumView, node_name: String, answer: Answer) -> Html {
    let (class, label) = match answer {
        Answer::Yes => ("yes", "in favour"),
        Answer::No => ("no", "refused"),
        Answer::Awaited => ("awaited", unanswered_word(quorum)),
        Answer::Unreachable => ("unreachable", "unreachable"),
    };
    html! {
        <li {class}>
            { answer_icon(answer) }
            <span>{ node_name }</span>
            <span class="fine">{ label }</span>
        </li>
    }
}

/// Renders a voter's answer as a circle: filled for yes, crossed for no, dashed if the voter is unreachable, and hollow otherwise.
fn answer_icon(answer: Answer) -> Html {
    html! {
        <svg class="notch" viewBox="0 0 14 14" width="14" height="14" aria-hidden="true" focusable="false">
            <circle cx="7" cy="7" r="5" stroke="currentColor" stroke-width="1.5"
                stroke-dasharray={(answer == Answer::Unreachable).then_some("2.500 2")}
                fill={if answer == Answer::Yes { "currentColor" } else { "none" }} />
            if answer == Answer::No {
                <path d="M3.500 3.500l7 7M10.500 3.500l-7 7" stroke="currentColor" stroke-width="1.5" />
            }
        </svg>
    }
}

/// Returns the label for a voter with no recorded answer: "awaited", or "not counted" once the quorum is reached,
/// because a node may ignore answers that arrive after that.
fn unanswered_word(quorum: &QuorumView) -> &'static str {
    if quorum.is_reached() { "not counted" } else { "awaited" }
}
