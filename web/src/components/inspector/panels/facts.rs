//! Labelled values.

use super::{NOTHING, value};
use crate::inspect::{fact, panel};
use crate::scene::Scene;
use crate::tag::div;
use playground_core::view::Fact;
use yew::prelude::*;

pub(super) fn draw(scene: &Scene, title: &'static str, facts: &[Fact], old: Option<&[Fact]>) -> Html {
    let rows = facts.iter().map(|shown| {
        let was = old.map(|old| {
            old.iter().find(|other| other.label == shown.label).map_or(&NOTHING, |other| &other.value)
        });
        fact(shown.label, value(scene, &shown.value, was))
    });
    panel(title, vec![div("dl", "facts").all(rows).done()])
}
