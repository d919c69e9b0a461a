//! The panels of a whole run that belong to its picture: facts in a line over the stage, all others beside it.

use crate::inspect::fact;
use crate::panels;
use crate::scene::Scene;
use crate::tag::{div, tag};
use playground_core::view::Panel;
use yew::prelude::*;

/// The line over the stage; nothing without switches and facts.
pub(crate) fn line(scene: &Scene, switches: Vec<Html>) -> Html {
    let facts = scene.frame.overview.iter().filter_map(|panel| match panel {
        Panel::Facts { facts, .. } => Some(facts),
        _ => None,
    });
    let shown: Vec<Html> =
        facts.flatten().map(|own| fact(own.label, panels::value(scene, &own.value, None))).collect();
    if shown.is_empty() && switches.is_empty() {
        return Html::default();
    }
    let facts = (!shown.is_empty()).then(|| tag("dl").all(shown));
    div("div", "overview-line").put(div("div", "switches").all(switches)).put_if(facts).done()
}

/// Those that stand beside the stage, or on a phone in its inspector.
pub(crate) fn others(scene: &Scene) -> Vec<Html> {
    let others = scene.frame.overview.iter().filter(|panel| !matches!(panel, Panel::Facts { .. }));
    others.map(|panel| panels::draw(panel, None, scene)).collect()
}

/// The room beside the stage; nothing if nothing stands there.
pub(crate) fn beside(scene: &Scene) -> Html {
    let others = others(scene);
    if others.is_empty() { Html::default() } else { room(others) }
}

/// The room beside the stage, with these panels.
pub(crate) fn room(panels: Vec<Html>) -> Html {
    let heading = div("h2", "hidden").text("The run as a whole").done();
    div("div", "overview").set("tabindex", "0").put(heading).all(panels).done()
}
