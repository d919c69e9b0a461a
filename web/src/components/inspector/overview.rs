//! The panels that describe the run as a whole.

use super::panels::{self, value};
use crate::state::use_scene;
use crate::ui::Fact;
use playground_engine::view::Panel;
use yew::prelude::*;

/// The facts of all overview panels as one description list; nothing if there are none.
#[component]
pub fn OverviewFacts() -> Html {
    let scene = use_scene();
    let lists = scene.frame.overview.iter().filter_map(|panel| match panel {
        Panel::Facts { facts, .. } => Some(facts),
        _ => None,
    });
    let facts: Vec<_> = lists.flatten().collect();
    html! {
        if !facts.is_empty() {
            <dl>
                for fact in facts {
                    <Fact label={fact.label.clone()}>{ value(&scene, &fact.value, None) }</Fact>
                }
            </dl>
        }
    }
}

/// The overview panels other than facts.
#[component]
pub fn OverviewPanels() -> Html {
    let scene = use_scene();
    let others = scene.frame.overview.iter().filter(|panel| !matches!(panel, Panel::Facts { .. }));
    others.map(|panel| panels::render(&scene, panel, None)).collect()
}
