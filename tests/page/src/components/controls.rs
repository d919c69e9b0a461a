//! Tests of the playback controls and the run chooser.

use crate::mount::mount;
use playground_core::action::{Command, CutFate, Ways};
use playground_core::id::NodeId;
use playground_web::components::controls::{Chooser, CutForm, Transport};
use wasm_bindgen::JsCast;
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[wasm_bindgen_test]
async fn back_is_disabled_until_a_step_is_taken() {
    let page = mount("#raft/first-election@0", html! { <Transport /> }).await;
    assert_eq!(page.texts(".playback-buttons .word"), ["Back", "Play", "Step", "Next event"]);
    assert_eq!(
        page.attribute(".back", "title").unwrap(),
        "Back: undo one step (←): already at the beginning"
    );
    page.click(".step").await;
    page.wait_until("step 1", || page.text(".readout b") == "1").await;
    assert_eq!(page.attribute(".back", "aria-disabled"), None);
}

#[wasm_bindgen_test]
async fn a_frame_has_the_main_buttons_and_a_clock_that_follows_the_painter() {
    let page = mount("?embed=1#raft/first-election@0", html! { <Transport /> }).await;
    assert_eq!(page.texts(".playback-buttons .word"), ["Back", "Play", "Step", "Next event"]);
    assert_eq!(page.count(".more-controls"), 0);
    page.run().painter.paint(12_345.0);
    assert_eq!(page.text("#when"), playground_core::time::Time(12_000).to_string());
}

#[wasm_bindgen_test]
async fn the_cut_form_sends_the_chosen_side_direction_and_fate() {
    let page = mount("#raft/first-election@0", html! { <CutForm first={NodeId(0)} /> }).await;
    page.enter("[aria-label='Direction']", "only from this side").await;
    page.enter("[aria-label='Messages across the partition']", "messages are held").await;
    page.click_button("Create partition").await;
    let run = page.run();
    let to = (1..run.frame.nodes.len()).map(NodeId::at).collect();
    let cut = Command::Cut { from: vec![NodeId::at(0)], to, ways: Ways::Forth, fate: CutFate::Hold };
    assert_eq!(run.session.borrow().recipe_here().commands, [(0, cut)]);
}

#[wasm_bindgen_test]
async fn a_number_that_is_being_typed_survives_a_step() {
    let page = mount("#raft/first-election@0", html! { <Chooser /> }).await;
    for selector in ["#seed", "#network-loss", ".params input[type=number]"] {
        let field: HtmlInputElement = page.find(selector).unchecked_into();
        field.focus().unwrap();
        field.set_value("77");
        page.step().await;
        assert_eq!(field.value(), "77", "{selector}");
    }
}
