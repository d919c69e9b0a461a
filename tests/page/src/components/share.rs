//! Tests of the share dialog's content: links, drafts, and the question form.

use crate::mount::mount;
use playground_web::components::tools::SharePanel;
use playground_web::ui::storage::Storage;
use wasm_bindgen_test::wasm_bindgen_test;
use yew::prelude::*;

#[wasm_bindgen_test]
async fn the_panel_first_shows_only_the_link() {
    let page = mount("#raft/first-election", html! { <SharePanel /> }).await;
    assert_eq!(page.value("#share-link"), page.run().url());
    assert_eq!(
        page.texts("button"),
        ["Link", "Embed", "Export", "Text", "Question", "Copy link", "Save as one HTML file"]
    );
    page.click_button("Embed").await;
    assert_eq!(page.texts("[aria-pressed=true], .button"), ["Embed", "Copy embed code"]);
}

#[wasm_bindgen_test]
async fn the_run_text_starts_with_its_draft_until_that_is_discarded() {
    let page = mount("#raft/first-election", html! { <SharePanel /> }).await;
    Storage::Session.set("draft.run-text", "protocol paxos");
    page.click_button("Text").await;
    assert_eq!(page.value("#run-text"), "protocol paxos");
    page.enter("#run-text", "protocol pbft").await;
    assert_eq!(Storage::Session.get("draft.run-text").as_deref(), Some("protocol pbft"));
    page.click_button("Discard my edits").await;
    assert_eq!(Storage::Session.get("draft.run-text"), None);
}

#[wasm_bindgen_test]
async fn a_question_without_a_goal_is_rejected_and_keeps_its_text() {
    let page = mount("#raft/first-election", html! { <SharePanel /> }).await;
    page.click_button("Question").await;
    page.enter("#question-text", "Why?").await;
    page.click_button("Copy link with this question").await;
    assert_eq!(page.text(".question-form .lost"), "Enter both a question and its success condition.");
    assert_eq!(page.value("#question-text"), "Why?");
}
