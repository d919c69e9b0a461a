//! Tests of the scrubber and the space-time diagram.

use crate::mount::mount;
use playground_web::components::page::Page;
use playground_web::components::spacetime::Scrubber;
use wasm_bindgen_test::wasm_bindgen_test;
use yew::prelude::*;

#[wasm_bindgen_test]
async fn keys_move_the_scrubber() {
    let page = mount("#raft@40", html! { <Scrubber /> }).await;
    for (key, step) in [("PageDown", "30"), ("ArrowRight", "31"), ("Home", "0")] {
        page.press(".scrubber", key).await;
        page.wait_for(&format!(".scrubber[aria-valuenow='{step}']")).await;
        assert_eq!(page.run().frame.step.to_string(), step);
    }
}

#[wasm_bindgen_test]
async fn the_fold_button_toggles_the_diagram() {
    let page = mount("?controls=full#raft@40", html! { <Page /> }).await;
    assert_eq!(page.attribute(".spacetime-fold", "aria-expanded").as_deref(), Some("false"));
    page.click(".spacetime-fold").await;
    assert_eq!(page.attribute(".spacetime-fold", "aria-expanded").as_deref(), Some("true"));
}

#[wasm_bindgen_test]
async fn an_embedded_page_has_only_the_scrubber() {
    let page = mount("?embed=1#raft@40", html! { <Page /> }).await;
    assert_eq!([".scrubber", ".spacetime-figure", ".spacetime-zoom"].map(|part| page.count(part)), [1, 0, 0]);
}

#[wasm_bindgen_test]
async fn the_scrubber_marks_an_anomaly_that_lies_ahead() {
    let page = mount("#partition/every-side@2", html! { <Scrubber /> }).await;
    page.wait_for(".scrubber text").await;
    let tooltips = page.texts(".scrubber title");
    assert!(tooltips.iter().any(|text| text == "lost acknowledged write: step 110"), "{tooltips:?}");
    assert_eq!(page.run().session.borrow().present(), 2);
}
