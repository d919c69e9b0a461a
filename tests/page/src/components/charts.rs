//! Tests of the charts.

use crate::mount::mount;
use playground_core::view::{GraphForm, GraphView, Kept, Panel, Thing, Tint};
use playground_web::components::charts::Chart;
use wasm_bindgen_test::wasm_bindgen_test;
use yew::prelude::*;

/// Returns a graph with an edge from `a` to `b`.
fn graph(form: GraphForm) -> Panel {
    let thing = |text: &str, tint| Thing { text: text.into(), detail: "waits".into(), tint };
    Panel::Graph(GraphView {
        title: "Who waits",
        kept: Kept::Volatile,
        form,
        things: vec![thing("a", Tint::Plain), thing("b", Tint::Wrong)],
        joins: vec![(0, 1)],
        key: &[(Tint::Wrong, "stuck")],
    })
}

#[wasm_bindgen_test]
async fn a_tree_has_a_heading_labels_and_a_legend() {
    let page = mount("#raft", html! { <Chart panel={graph(GraphForm::Tree)} /> }).await;
    assert_eq!(page.text("h3"), "Who waits");
    assert_eq!(page.attribute(".chart", "viewBox").as_deref(), Some("0 0 280 60"));
    assert_eq!(page.attribute(".join", "d").as_deref(), Some("M140 12L140 46"));
    assert_eq!(page.texts(".chart-inside"), ["a", "b"]);
    assert_eq!(page.texts(".chart-key li"), ["stuck"]);
    assert_eq!(page.count(".join-head"), 0);
}

#[wasm_bindgen_test]
async fn a_ring_has_arrows_and_tooltips() {
    let page = mount("#raft", html! { <Chart panel={graph(GraphForm::Ring)} /> }).await;
    assert_eq!(page.attribute(".join", "d").as_deref(), Some("M140 16L140 174"));
    assert_eq!(page.count(".join-head"), 1);
    assert_eq!(page.text(".chart .wrong title"), "b waits");
}
