//! Tests of the inspector: the selection, the list of events, sliders and operation forms.

use crate::mount::{Mounted, mount};
use playground_core::id::NodeId;
use playground_web::components::actions::Toolbar;
use playground_web::components::inspector::{EventList, SelectionDetails};
use playground_web::state::{LayoutAction, RunAction, Selection};
use wasm_bindgen_test::wasm_bindgen_test;
use yew::prelude::*;

const CLOCK_SLIDER: &str = "#slider-clock-speed";
const TRANSFER_TARGET: &str = "select[aria-label='transfer: to']";

async fn mount_at_start() -> Mounted {
    let page = mount("?step=0#raft", html! { <><SelectionDetails /><EventList /><Toolbar /></> }).await;
    page.wait_for(".nothing").await;
    page
}

async fn select_node(page: &Mounted, index: u16) {
    page.send(LayoutAction::Select(Selection::Node(NodeId(index)))).await;
    if page.count(".node-actions") == 0 {
        page.click_button("More").await;
    }
}

#[wasm_bindgen_test]
async fn a_selected_link_is_described_until_it_is_closed() {
    let page = mount_at_start().await;
    page.send(LayoutAction::Select(Selection::Link(NodeId(0), NodeId(1)))).await;
    assert_eq!(page.text(".inspected h2"), "n1 → n2");
    assert_eq!(page.text(".inspected > p"), "The link is up. 0 in flight.");
    page.click("[aria-label='Clear the selection']").await;
    assert_eq!((page.count(".inspected"), page.count(".nothing")), (0, 1));
}

#[wasm_bindgen_test]
async fn a_click_on_an_event_goes_to_its_step() {
    let page = mount_at_start().await;
    page.send(RunAction::Seek(3)).await;
    assert_eq!(page.text(".event.now .number"), "3");
    page.click(".event button").await;
    page.wait_until("step 1", || page.run().frame.step == 1).await;
    assert_eq!(page.texts("[aria-current=step] .number"), ["1"]);
    assert_eq!(page.text(".event.ahead .number"), "2");
}

#[wasm_bindgen_test]
async fn a_slider_changes_only_the_node_at_which_it_was_moved() {
    let page = mount_at_start().await;
    select_node(&page, 1).await;
    let untouched = page.value(CLOCK_SLIDER);
    select_node(&page, 0).await;
    page.enter(CLOCK_SLIDER, "50").await;
    page.step().await;
    assert_eq!(page.value(CLOCK_SLIDER), "50");
    select_node(&page, 1).await;
    assert_eq!(page.value(CLOCK_SLIDER), untouched);
    page.wait_until("the slower clock", || page.run().frame.nodes[0].clock_drift_ppm == -500_000).await;
    assert_eq!(page.value(CLOCK_SLIDER), untouched);
}

#[wasm_bindgen_test]
async fn a_chosen_argument_survives_a_step_but_not_a_change_of_node() {
    let page = mount_at_start().await;
    select_node(&page, 1).await;
    assert_eq!(page.value(TRANSFER_TARGET), "0");
    page.enter(TRANSFER_TARGET, "2").await;
    page.step().await;
    assert_eq!(page.value(TRANSFER_TARGET), "2");
    select_node(&page, 0).await;
    assert_eq!(page.value(TRANSFER_TARGET), "1");
}
