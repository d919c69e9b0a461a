//! The whole page: its layout, its notices, and how it opens an address.

use crate::mount::{Mounted, mount};
use playground_core::recipe::Recipe;
use playground_web::components::page::Page;
use playground_web::navigation::query::{Query, QueryError};
use playground_web::protocols;
use playground_web::state::{LayoutAction, RunAction, SidePanel};
use wasm_bindgen_test::wasm_bindgen_test;
use yew::html;

async fn open(address: &str) -> Mounted {
    mount(address, html! { <Page /> }).await
}

#[wasm_bindgen_test]
async fn leaving_a_tour_opens_a_live_cluster() {
    let page = open("#raft/first-minute").await;
    assert_eq!((page.count(".tour"), page.count(".transport")), (1, 0));
    page.click_button("Play with a live cluster").await;
    assert_eq!(page.text("h1"), format!("{} · Live cluster", protocols::first().meta.title));
    assert_eq!(
        page.texts(".main-actions button:not(.is-absent)"),
        ["Write", "Read", "Crash the leader", "Partition"]
    );
}

#[wasm_bindgen_test]
async fn step_goes_one_further_and_back_undoes_it() {
    let page = open("#raft@40").await;
    page.click(".playback-buttons .step").await;
    page.wait_until("step 41", || page.text(".readout b") == "41").await;
    page.click(".playback-buttons .back").await;
    assert_eq!(page.text(".readout b"), "40");
}

#[wasm_bindgen_test]
async fn an_invalid_link_opens_the_first_run_and_is_kept_for_a_report() {
    for link in ["v1.garbage", "v9.AAAA", "%F0%9F", "v1.", "v1z.!!!!"] {
        let page = open(&format!("#{link}")).await;
        assert!(page.text(".notice.is-failure p").starts_with("This link can't be opened: "), "{link}");
        assert!(page.text("h1").starts_with("Raft"));
        assert_eq!(page.count(".notice .notice-link"), 1);
    }
}

#[wasm_bindgen_test]
async fn malformed_parameters_get_one_notice_and_their_defaults() {
    let page = open("?controls=full&speed=fast&theme=neon").await;
    assert_eq!(page.count(".notice.is-failure"), 1);
    let text = page.text(".notice.is-failure p");
    assert!(text.contains("speed=fast (wanted") && text.contains("theme=neon (wanted"), "{text}");
    assert_eq!(page.text(".speed-pick option:checked"), "Guided");
    page.click_button("Close").await;
    assert_eq!(page.count(".notice"), 0);
}

#[wasm_bindgen_test]
fn a_query_is_decoded_as_browsers_decode_it() {
    let (query, errors) = Query::parse("embed&&host=https%3A%2F%2Fa.b%3A1&question=Who+leads%3F&goal=%FF");
    assert_eq!((query.embed, query.host.as_deref()), (true, Some("https://a.b:1")));
    assert_eq!((query.question.as_deref(), query.goal), (Some("Who leads?"), None));
    assert!(matches!(errors[..], [QueryError::Malformed(_)]), "{errors:?}");
}

#[wasm_bindgen_test]
async fn a_link_opens_the_run_at_its_step() {
    let recipe = Recipe { seed: 7, length: 20, ..Recipe::new("raft") };
    let page = open(&format!("?controls=full&step=12#{}", recipe.to_link())).await;
    assert_eq!(page.text(".readout span:first-child"), "step 12 of 20");
    assert_eq!(page.text(".seed .word"), "Seed 7");
}

#[wasm_bindgen_test]
async fn a_fragment_without_a_run_opens_the_default_one() {
    assert_eq!(open("#@3").await.text(".readout b"), "3");
    assert_eq!(open("#!").await.count(".notice"), 0);
}

#[wasm_bindgen_test]
async fn nothing_has_a_style_attribute() {
    assert_eq!(open("#raft").await.count("[style]"), 0, "the content policy forbids it");
}

#[wasm_bindgen_test]
async fn every_scenario_opens_with_its_title_and_an_event_list() {
    let page = open("#raft").await;
    page.send(LayoutAction::ShowPanel(SidePanel::Events)).await;
    for entry in protocols::catalogue().protocols {
        for scenario in entry.scenarios {
            page.send(RunAction::OpenFragment(format!("{}/{}", entry.meta.slug, scenario.id))).await;
            assert_eq!(page.text("h1"), format!("{} · {}", entry.meta.title, scenario.title));
            assert_eq!(page.count(".event-list"), 1, "{}", scenario.id);
        }
    }
}
