//! Tests of the question in the address. The test page has no worker script, so its verdicts are tested end to end.

use crate::mount::mount;
use playground_web::components::question::{Question, QuestionProvider};
use playground_web::navigation::location;
use playground_web::state::RunAction;
use wasm_bindgen_test::wasm_bindgen_test;
use yew::prelude::*;

#[wasm_bindgen_test]
async fn the_step_at_which_the_question_is_asked_is_added_to_the_address_once() {
    let page = mount(
        "?question=Who%3F&goal=violation#raft/first-election@3",
        html! { <QuestionProvider><Question /></QuestionProvider> },
    )
    .await;
    assert_eq!(page.text(".question p"), "Who?");
    page.wait_until("the step in the address", || location::query().contains("since")).await;
    page.send(RunAction::Step).await;
    assert_eq!(location::query(), "question=Who%3F&goal=violation&since=3");
}

#[wasm_bindgen_test]
async fn a_worker_that_cannot_load_is_reported_and_tried_again_on_request() {
    let page = mount(
        "?question=Who%3F&goal=violation#raft/first-election@3",
        html! { <QuestionProvider><Question /></QuestionProvider> },
    )
    .await;
    page.wait_for(".worker-failure").await;
    assert_eq!(page.text(".verdict"), "");
    page.click_button("Try again").await;
    assert_eq!(page.count(".worker-failure"), 0);
    page.wait_for(".worker-failure").await;
}
