//! Tests of the large-cluster view.

use crate::mount::{Mounted, mount};
use playground_web::components::large_cluster::LargeCluster;
use playground_web::state::use_scene;
use wasm_bindgen_test::wasm_bindgen_test;
use yew::prelude::*;

#[component]
fn CurrentCluster() -> Html {
    let scene = use_scene();
    html! {
        <>
            <style>{ ".stage-figure { width: 1000px; height: 600px; overflow: hidden }" }</style>
            <LargeCluster {scene} />
        </>
    }
}

async fn mount_thousand_nodes() -> Mounted {
    mount("#gossip/thousand", html! { <CurrentCluster /> }).await
}

#[wasm_bindgen_test]
async fn the_legend_counts_the_nodes_in_each_role() {
    let page = mount_thousand_nodes().await;
    assert_eq!(page.text(".large-cluster-counts"), "1 infected, 999 susceptible; 0 messages in flight");
    assert_eq!(page.count(".large-cluster-sample"), 2);
}

#[wasm_bindgen_test]
async fn the_number_field_selects_a_node() {
    let page = mount_thousand_nodes().await;
    page.enter("#large-cluster-node", "500").await;
    assert_eq!(page.text(".large-cluster-selected"), "g500");
}

#[wasm_bindgen_test]
async fn the_button_cuts_the_cluster_in_halves_and_heals_it() {
    let page = mount_thousand_nodes().await;
    page.click_button("Partition in half").await;
    assert_eq!(page.run().frame.cuts.len(), 2 * 500 * 500);
    page.click_button("Heal the partition").await;
    assert_eq!(page.run().frame.cuts.len(), 0);
}
