//! Tests of the caption, the step summary and the list of anomalies.

use crate::mount::mount;
use playground_web::components::narration::{Caption, Caveats, StepSummary};
use wasm_bindgen_test::wasm_bindgen_test;
use yew::prelude::*;

#[wasm_bindgen_test]
async fn a_scenario_opens_with_its_caption() {
    let page = mount("#raft", html! { <><Caption /><StepSummary /></> }).await;
    page.wait_for(".premise").await;
    let caption = page.run().scenario.unwrap().caption;
    assert_eq!([page.text(".story"), page.text(".premise")], [caption, caption]);
    page.step().await;
    assert_eq!(page.count(".premise"), 0);
}

#[wasm_bindgen_test]
async fn the_end_of_a_scenario_offers_the_next_one() {
    let page = mount("#raft@254", html! { <Caption /> }).await;
    page.wait_for(".caption.over").await;
    let [first, second, ..] = page.run().entry.scenarios else { panic!("Raft has several scenarios") };
    assert_eq!(page.text(".scenario-conclusion"), first.ends);
    page.click_button(&format!("Next: {}", second.title)).await;
    assert_eq!(page.run().scenario.unwrap().id, second.id);
}

#[wasm_bindgen_test]
async fn an_anomaly_links_to_its_step() {
    let page = mount("#primary-backup@70", html! { <Caveats /> }).await;
    page.wait_for(".caveats").await;
    assert_eq!(page.text(".caveats b"), "Lost acknowledged write");
    let step = page.run().findings.anomalies[0].latest.step;
    page.step().await;
    page.click_button(&format!("step {step}")).await;
    assert_eq!(page.run().frame.step, step);
}
