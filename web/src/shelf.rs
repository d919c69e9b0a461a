//! The protocols that are here: a page takes each when it is wanted, as a part of the program of its own ([`crate::parts`]), so what
//! a visitor loads does not grow with the catalogue. An engine has those of its group.

use crate::chart;
use crate::crowd;
use crate::parts;
use crate::scene::{Scene, Selection};
use playground_core::registry::{Entry, OpenError, find_among, titles};
use playground_core::view::{Frame, Panel};
use std::cell::{Cell, RefCell};
use yew::Html;

/// Draws a panel that is a chart; `None` if it is none.
type Chart = fn(&Panel) -> Option<Html>;
/// Draws the stage of a crowd.
type Crowd = fn(Scene) -> Html;

thread_local! {
    static SHELF: RefCell<Vec<&'static [Entry]>> = RefCell::new(unstocked());
    static CHART: Cell<Option<Chart>> = const { Cell::new(None) };
    static CROWD: Cell<Option<Crowd>> = const { Cell::new(None) };
}

/// The protocols where none were brought: in tests all of them, else none.
fn unstocked() -> Vec<&'static [Entry]> {
    #[cfg(test)]
    return vec![playground_core::registry::catalogue()];
    #[cfg(not(test))]
    Vec::new()
}

/// Adds protocols to those that are here. One that is here already is not added again.
pub fn stock(entries: &'static [Entry]) {
    if entries.iter().any(|entry| find(entry.meta.slug).is_err()) {
        SHELF.with_borrow_mut(|shelf| shelf.push(entries));
    }
}

/// Puts charts to use.
pub fn furnish_charts() {
    CHART.set(Some(chart::draw));
}

/// Puts the drawing of crowds to use.
pub fn furnish_crowd() {
    CROWD.set(Some(crowd::draw));
}

/// Draws a chart, or says that what draws it is still to come.
pub fn chart(panel: &Panel) -> Html {
    CHART.get().map_or_else(|| parts::awaited(parts::CHARTS), |draw| draw(panel).unwrap_or_default())
}

/// Draws the stage where it is crowded ([`crate::scene::is_crowded`]), likewise.
pub fn crowd(scene: Scene) -> Html {
    CROWD.get().map_or_else(|| parts::awaited(parts::CROWD), |draw| draw(scene))
}

/// The selection when a run is opened: the first node that has a chart, if any has and none stands beside the stage. Where nodes have
/// sliders, the first of them.
pub fn first_look(entry: &Entry, frame: &Frame) -> Selection {
    if !entry.meta.dials.is_empty() {
        return Selection::Node(frame.nodes[0].id);
    }
    if frame.overview.iter().any(is_chart) {
        return Selection::Nothing;
    }
    let first = frame.nodes.iter().find(|node| node.view.panels.iter().any(is_chart));
    first.map_or(Selection::Nothing, |node| Selection::Node(node.id))
}

fn is_chart(panel: &Panel) -> bool {
    panel.chart_title().is_some()
}

/// The first protocol of the catalogue, or while that is not here, the one that was brought first.
///
/// # Panics
/// If none is here: a page brings one before it begins.
pub fn first() -> &'static Entry {
    let first = titles().first().and_then(|title| find(title.slug).ok());
    first.unwrap_or_else(|| SHELF.with_borrow(|shelf| &shelf[0][0]))
}

/// The protocols that were brought first: those of an engine.
pub fn entries() -> &'static [Entry] {
    SHELF.with_borrow(|shelf| shelf.first().copied().unwrap_or_default())
}

/// The entry of a protocol.
///
/// # Errors
/// It is not here.
pub fn find(slug: &str) -> Result<&'static Entry, OpenError> {
    let found = |entries: &&'static [Entry]| find_among(entries, slug).ok();
    SHELF.with_borrow(|shelf| shelf.iter().find_map(found)).map_or_else(|| find_among(&[], slug), Ok)
}

/// Brings a protocol.
///
/// # Errors
/// It could not be loaded, or there is none of this name.
pub async fn bring(slug: &str) -> Result<(), wasm_bindgen::JsValue> {
    parts::load(&slug.replace('-', "_")).await
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_core::registry::{catalogue, engines};
    use playground_core::view::Lens;

    #[test]
    fn the_budget_counts_the_panels_that_a_system_begins_with() {
        let budget = include_str!("../../tests/budget.toml");
        let list = |name| budget.lines().find(|line| line.starts_with(name)).unwrap();
        for entry in catalogue() {
            let frame = entry.scenario(entry.scenarios[0].id).unwrap().session.frame(&Lens::default());
            let has_panels = !frame.overview.is_empty()
                || !entry.meta.switches.is_empty()
                || first_look(entry, &frame) != Selection::Nothing;
            let name = format!("{:?}", entry.meta.slug.replace('-', "_"));
            assert_eq!(list("with_panels").contains(&name), has_panels, "{name}");
            let has_charts =
                frame.nodes.iter().flat_map(|node| &node.view.panels).chain(&frame.overview).any(is_chart);
            assert_eq!(list("with_charts").contains(&name), has_charts, "{name}");
        }
    }

    #[test]
    fn each_protocol_has_an_engine_and_each_engine_a_module() {
        for title in titles() {
            let engine = engines::of(title.slug).expect("every protocol has an engine");
            let module = format!("{}/src/bin/engine-{engine}.rs", env!("CARGO_MANIFEST_DIR"));
            assert!(std::path::Path::new(&module).exists(), "{module}");
        }
    }
}
