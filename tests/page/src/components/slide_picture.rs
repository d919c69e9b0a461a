//! Tests of a slide's picture.

use crate::mount::mount;
use playground_web::components::stage::Stage;
use playground_web::state::{Placement, use_scene};
use wasm_bindgen_test::wasm_bindgen_test;
use yew::prelude::*;

#[component]
fn Fixture() -> Html {
    let scene = use_scene();
    html! {
        <>
            <style>{ ".stage-figure { width: 900px; height: 600px; overflow: hidden }" }</style>
            <Stage {scene} placement={Placement::Ring} slide_zoom={Some(1.5)} />
        </>
    }
}

#[wasm_bindgen_test]
async fn the_stage_of_a_slide_is_magnified_and_has_no_legend() {
    let page = mount("#raft@1", html! { <Fixture /> }).await;
    page.wait_for(".stage-svg").await;
    assert_eq!(page.attribute(".stage-svg", "viewBox").as_deref(), Some("0 0 600 400"));
    assert_eq!(page.attribute(".stage-svg", "width").as_deref(), Some("900"));
    assert_eq!(page.count(".legend"), 0);
}
