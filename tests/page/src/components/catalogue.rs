//! Tests of the catalogue of systems.

use crate::mount::{Mounted, mount};
use playground_web::components::catalogue::Catalogue;
use playground_web::protocols;
use playground_web::ui::storage::Storage;
use wasm_bindgen_test::wasm_bindgen_test;
use yew::prelude::*;

async fn mount_catalogue(fragment: &str) -> Mounted {
    mount(fragment, html! { <Catalogue /> }).await
}

#[wasm_bindgen_test]
async fn every_included_protocol_has_a_card_with_a_thumbnail() {
    let page = mount_catalogue("#raft").await;
    let mut titles: Vec<_> = protocols::Listing::all().iter().map(|own| own.title).collect();
    let mut shown = page.texts(".card b");
    titles.sort_unstable();
    shown.sort_unstable();
    assert_eq!(shown, titles);
    assert_eq!(page.count(".card .thumbnail"), titles.len());
}

#[wasm_bindgen_test]
async fn a_search_without_a_match_says_so_and_is_kept_as_a_draft() {
    let page = mount_catalogue("#raft").await;
    page.enter("#catalogue-search", "xylophone").await;
    assert_eq!(page.count(".card"), 0);
    assert!(page.text("[role=status]").starts_with("No system or scenario matches."));
    assert_eq!(Storage::Session.get("draft.shelf-search").as_deref(), Some("xylophone"));
}

#[wasm_bindgen_test]
async fn a_card_opens_its_live_cluster_or_its_tour_and_discards_the_search() {
    let page = mount_catalogue("#raft").await;
    page.enter("#catalogue-search", "pbft").await;
    page.click(".card").await;
    assert_eq!((page.run().entry.meta.slug, page.run().is_live()), ("pbft", true));
    page.click(".card-tour").await;
    assert_eq!((page.run().entry.meta.slug, page.run().tour.is_some()), ("pbft", true));
    assert_eq!(Storage::Session.get("draft.shelf-search"), None);
}

#[wasm_bindgen_test]
async fn a_search_links_to_scenarios() {
    let page = mount_catalogue("#pbft").await;
    page.enter("#catalogue-search", "raft figure 8").await;
    page.click(".catalogue-scenarios a[href='#raft/figure-8']").await;
    assert_eq!(page.run().scenario.unwrap().id, "figure-8");
}
