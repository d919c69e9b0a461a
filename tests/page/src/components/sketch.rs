//! Tests of the sketch: drawing, and exercises.

use crate::mount::mount;
use playground_core::drawing::Drawing;
use playground_web::components::tools::SketchTool;
use playground_web::ui::storage::Storage;
use wasm_bindgen_test::wasm_bindgen_test;
use yew::prelude::*;

#[wasm_bindgen_test]
async fn drawn_events_show_their_clocks_and_are_saved() {
    let page = mount("#clocks", html! { <SketchTool /> }).await;
    assert_eq!(Storage::Session.get("draft.sketch"), None);
    page.press("#spot-0-0", "Enter").await;
    page.press("#spot-0-1", "Shift+Enter").await;
    page.press("#spot-1-2", "Shift+Enter").await;
    assert_eq!(page.texts(".sketch .event-stamp"), ["1,0,0", "2,0,0", "2,1,0"]);
    page.click(".check input").await;
    assert_eq!(page.texts(".sketch .event-stamp"), ["1", "2", "3"]);
    assert_eq!(
        Storage::Session.get("draft.sketch").unwrap(),
        r#"{"events":[[0,0],[1,0],[2,1]],"messages":[[[1,0],[2,1]]],"is_exercise":false,"seed":0,"is_lamport":true}"#
    );
    page.click_button("Clear").await;
    assert_eq!(page.count(".sketch .event-stamp"), 0);
}

#[wasm_bindgen_test]
async fn an_exercise_marks_missing_answers_and_accepts_correct_ones() {
    let page = mount("#clocks", html! { <SketchTool /> }).await;
    page.click(".check input").await;
    page.click_button("Give me an exercise").await;
    page.click_button("Check").await;
    let events = Drawing::exercise(1).events();
    assert_eq!(page.count(".is-wrong"), events.len());
    for (index, event) in events.iter().enumerate() {
        page.enter(&format!("#clock-{index}"), &format!("({})", event.lamport)).await;
    }
    page.click_button("Check").await;
    assert_eq!(page.text("[role=status]"), "All correct.");
    assert_eq!(Storage::Session.get("draft.clock-0").as_deref(), Some("(1)"));
    page.click_button("Give me an exercise").await;
    assert_eq!(Storage::Session.get("draft.clock-0"), None);
}
