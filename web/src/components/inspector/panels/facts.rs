//! A panel of labelled values.

use super::{EMPTY, value};
use crate::state::Scene;
use crate::ui::{Fact, Section};
use playground_engine::view;
use yew::prelude::*;

/// Renders facts, and highlights those that differ from `previous`.
pub(super) fn render(
    scene: &Scene,
    title: &str,
    facts: &[view::Fact],
    previous: Option<&[view::Fact]>,
) -> Html {
    let previous_value = |label: &str| {
        previous.map(|facts| facts.iter().find(|fact| fact.label == label).map_or(&EMPTY, |fact| &fact.value))
    };
    html! {
        <Section title={title.to_owned()}>
            <dl class="facts">
                for fact in facts {
                    <Fact label={fact.label.clone()}>{ value(scene, &fact.value, previous_value(&fact.label)) }</Fact>
                }
            </dl>
        </Section>
    }
}
