//! Tests of the forms in the measures tool.

use crate::mount::mount;
use playground_web::components::tools::MeasuresTool;
use playground_web::state::RunAction;
use playground_web::ui::storage::Storage;
use wasm_bindgen_test::wasm_bindgen_test;
use yew::prelude::*;

#[wasm_bindgen_test]
async fn the_sweep_form_is_saved_as_a_draft_of_its_protocol() {
    let page = mount("#raft/first-election", html! { <MeasuresTool /> }).await;
    assert_eq!(page.count("#sweep-value"), 0);
    page.enter("select[aria-label='Number of seeds']", "1").await;
    page.enter("select[aria-label='Parameter to vary']", "1").await;
    page.enter("#sweep-value", "7").await;
    let draft = format!(r#"{{"seeds":1000,"other":["{}",7]}}"#, page.run().entry.meta.params[0].id);
    assert_eq!(Storage::Session.get("draft.sweep.raft"), Some(draft));
}

#[wasm_bindgen_test]
async fn another_protocol_resets_the_sweep() {
    let page = mount("#raft/first-election", html! { <MeasuresTool /> }).await;
    page.enter("select[aria-label='Parameter to vary']", "1").await;
    assert_eq!(page.count("#sweep-value"), 1);
    page.send(RunAction::OpenFragment("#paxos".into())).await;
    assert_eq!(page.count("#sweep-value"), 0);
}
