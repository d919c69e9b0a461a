//! Tests of the keyboard shortcuts.

use crate::mount::mount;
use playground_core::view::Status;
use playground_web::components::keyboard::use_keyboard_shortcuts;
use playground_web::state::{SettingsAction, use_layout, use_notices};
use wasm_bindgen_test::wasm_bindgen_test;
use yew::prelude::*;

/// Listens to the keyboard, and shows the state that the shortcuts change.
#[component]
fn Shortcuts() -> Html {
    use_keyboard_shortcuts();
    let (layout, notices) = (use_layout(), use_notices());
    html! {
        <main>
            <input type="text" />
            <output>{ format!("{:?}", layout.panel) }</output>
            for notice in &notices.list {
                <p>{ &notice.text }</p>
            }
        </main>
    }
}

#[wasm_bindgen_test]
async fn a_digit_selects_a_node_and_c_crashes_it() {
    let page = mount("#raft@0", html! { <Shortcuts /> }).await;
    page.press("main", "2").await;
    page.press("main", "c").await;
    assert_eq!([0, 1].map(|index| page.run().frame.nodes[index].status), [Status::Up, Status::Crashed]);
}

#[wasm_bindgen_test]
async fn a_digit_selects_the_server_with_that_number_although_another_role_is_first() {
    let page = mount("#paxos@0", html! { <Shortcuts /> }).await;
    page.press("main", "3").await;
    page.press("main", "c").await;
    assert!(page.run().frame.nodes.iter().any(|node| node.name == "a3" && node.status == Status::Crashed));
}

#[wasm_bindgen_test]
async fn a_letter_without_a_command_shows_a_hint() {
    let page = mount("#raft@0", html! { <Shortcuts /> }).await;
    page.press("main", "d").await;
    assert_eq!(
        page.texts("p"),
        ["“d” does nothing here. Select a node with the keys 1 to 9 to see its actions."]
    );
}

#[wasm_bindgen_test]
async fn escape_closes_the_tool_that_a_letter_opened() {
    let page = mount("#raft@0", html! { <Shortcuts /> }).await;
    page.press("main", "x").await;
    assert_eq!(page.text("output"), "Tool(Search)");
    page.press("main", "Escape").await;
    assert_eq!(page.text("output"), "Closed");
}

#[wasm_bindgen_test]
async fn letters_do_nothing_in_a_text_field_or_when_switched_off() {
    let page = mount("#raft@0", html! { <Shortcuts /> }).await;
    page.press("input", "x").await;
    assert_eq!(page.text("output"), "Closed");
    page.send(SettingsAction::SetLetterKeys(false)).await;
    page.press("main", "x").await;
    assert_eq!(page.text("output"), "Closed");
}
