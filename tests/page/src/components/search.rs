//! Tests of the search panel's form.

use crate::mount::{Mounted, mount};
use playground_web::components::tools::SearchTool;
use playground_web::state::{LayoutAction, RunAction, SearchTab};
use playground_web::ui::storage::Storage;
use wasm_bindgen_test::wasm_bindgen_test;
use yew::prelude::*;

async fn check_tab() -> Mounted {
    let page = mount("#raft@0", html! { <SearchTool /> }).await;
    page.send(LayoutAction::OpenSearch(SearchTab::Check)).await;
    page
}

#[wasm_bindgen_test]
async fn the_form_starts_with_the_default_bounds() {
    let page = check_tab().await;
    let names = ["commands", "timeouts", "crashes", "losses", "duplicates", "depth", "states", "random-runs"];
    let values = names.map(|name| page.value(&format!("#bound-{name}")));
    assert_eq!(values, ["1", "2", "1", "0", "0", "", "500000", "500"]);
}

#[wasm_bindgen_test]
async fn a_bound_out_of_range_is_corrected_and_stored() {
    let page = check_tab().await;
    page.enter("#bound-crashes", "99").await;
    assert_eq!(page.value("#bound-crashes"), "20");
    assert_eq!(page.text("#bound-crashes + .said"), "Allowed: 0 to 20. Using 20.");
    let draft = Storage::Session.get("draft.search-bounds").unwrap();
    assert!(draft.contains("\"crashes\":20"), "{draft}");
}

#[wasm_bindgen_test]
async fn the_introduction_names_the_current_step() {
    let page = check_tab().await;
    page.send(RunAction::Seek(1)).await;
    let text = page.text(".explore > .fine");
    assert_eq!(text.split(':').next(), Some("Explores the executions that can follow step 1"));
}
