//! The panels of a whole run that belong to its picture: facts in a line over the stage, all others beside it.

use crate::inspect::fact;
use crate::panels;
use crate::scene::Scene;
use crate::tag::{div, tag};
use playground_core::view::Panel;
use yew::prelude::*;

/// The line over the stage, with these switches and facts; nothing without any.
pub(crate) fn line(switches: Vec<Html>, facts: Vec<Html>) -> Html {
    if facts.is_empty() && switches.is_empty() {
        return Html::default();
    }
    let facts = (!facts.is_empty()).then(|| tag("dl").all(facts));
    div("div", "overview-line").put(div("div", "switches").all(switches)).put_if(facts).done()
}

/// The facts for that line.
pub(crate) fn facts(scene: &Scene) -> Vec<Html> {
    let facts = scene.frame.overview.iter().filter_map(|panel| match panel {
        Panel::Facts { facts, .. } => Some(facts),
        _ => None,
    });
    facts.flatten().map(|own| fact(own.label, panels::value(scene, &own.value, None))).collect()
}

/// Whether a panel stands beside the stage.
pub(crate) fn is_beside(panel: &Panel) -> bool {
    !matches!(panel, Panel::Facts { .. })
}

/// Those that stand beside the stage, or on a phone in its inspector.
pub(crate) fn others(scene: &Scene) -> Vec<Html> {
    let others = scene.frame.overview.iter().filter(|panel| is_beside(panel));
    others.map(|panel| panels::draw(panel, None, scene)).collect()
}

/// The room beside the stage, with these panels.
pub(crate) fn room(panels: Vec<Html>) -> Html {
    let heading = div("h2", "hidden").text("The run as a whole").done();
    div("div", "overview").set("tabindex", "0").put(heading).all(panels).done()
}
