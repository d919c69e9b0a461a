//! Sentences in which nodes and messages are links, and the reasons that are made of them.

use crate::protocols;
use crate::state::{Dispatcher, LayoutAction, Scene, Selection};
use playground_engine::view::{GuardView, Sentence, Span, WhyView};
use yew::prelude::*;

/// Renders a sentence as inline content. A click on a node or a message selects the node or message.
pub(super) fn linked_sentence(sentence: &Sentence, dispatcher: &Dispatcher) -> Html {
    let link = |selection, text: String| {
        let onclick = dispatcher.callback(LayoutAction::Select(selection));
        html! { <button class="name" type="button" translate="no" {onclick}>{ text }</button> }
    };
    let spans = sentence.0.iter().map(|span| match span {
        Span::Text(text) => Html::from(text.clone()),
        Span::Node(id, name) => link(Selection::Node(*id), name.clone()),
        Span::Message(id) => link(Selection::Message(*id), id.to_string()),
    });
    spans.collect()
}

/// Renders why a rule fired: its sentence, its guards with their values, and its section in the paper or line in the program.
pub(super) fn reason(why: &WhyView, scene: &Scene) -> Html {
    let dispatcher = &scene.dispatcher;
    html! {
        <div class="reason">
            <p>{ linked_sentence(&why.sentence, dispatcher) }{ "." }</p>
            <ul class="guards">{ for why.guards.iter().map(guard) }</ul>
            { citation(why, scene) }
        </div>
    }
}

/// Renders a rule's section in the paper, or a link to its line in the program.
fn citation(why: &WhyView, scene: &Scene) -> Html {
    let dispatcher = &scene.dispatcher;
    let line = protocols::catalogue().program(scene.meta.slug).and_then(|program| program.line_of(why.rule));
    html! {
        <p class="fine">
            if let Some(line) = line {
                <button class="name" type="button" onclick={dispatcher.callback(LayoutAction::GoToLine(line))}>{ &*why.section }</button>
            } else {
                { &*why.section }
            }
        </p>
    }
}

fn guard(guard: &GuardView) -> Html {
    let (class, symbol, prefix) =
        if guard.holds { ("guard holds", "✓ ", "holds: ") } else { ("guard fails", "✗ ", "but ") };
    html! {
        <li {class}>
            <span aria-hidden="true">{ symbol }</span>
            <span class={guard.holds.then_some("hidden")}>{ prefix }</span>
            { &guard.text }
        </li>
    }
}
