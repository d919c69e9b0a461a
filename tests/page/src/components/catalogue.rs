//! Tests of the catalogue of systems.

use crate::mount::mount;
use playground_web::components::catalogue::Catalogue;
use playground_web::protocols;
use playground_web::ui::storage::Storage;
use wasm_bindgen_test::wasm_bindgen_test;
use yew::prelude::*;

#[wasm_bindgen_test]
async fn every_included_protocol_has_a_card_with_a_thumbnail() {
    let page = mount("#raft", html! { <Catalogue /> }).await;
    let titles: Vec<_> = protocols::all().iter().map(|entry| entry.meta.title).collect();
    assert_eq!(page.texts(".card-foot small:first-child"), titles);
    assert_eq!(page.count(".card .glimpse"), titles.len());
}

#[wasm_bindgen_test]
async fn a_search_without_a_match_says_so_and_is_kept_as_a_draft() {
    let page = mount("#raft", html! { <Catalogue /> }).await;
    page.enter("#shelf-search", "no such thing").await;
    assert_eq!(page.count(".card"), 0);
    assert_eq!(page.text("[role=status]"), "No system is about that. Try a word such as “leader” or “lost”.");
    assert_eq!(Storage::Session.get("draft.shelf-search").as_deref(), Some("no such thing"));
}

#[wasm_bindgen_test]
async fn a_card_opens_its_tour_and_discards_the_search() {
    let page = mount("#raft", html! { <Catalogue /> }).await;
    page.enter("#shelf-search", "pbft").await;
    page.click(".card").await;
    assert_eq!((page.run().entry.meta.slug, page.run().tour.is_some()), ("pbft", true));
    assert_eq!(Storage::Session.get("draft.shelf-search"), None);
}
