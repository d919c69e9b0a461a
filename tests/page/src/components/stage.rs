//! Tests of the stage: its nodes, the toolbar of the selection, cuts and the keyboard.

use crate::mount::{Mounted, mount};
use playground_core::id::NodeId;
use playground_core::view::Status;
use playground_web::components::actions::Toolbar;
use playground_web::components::stage::{Stage, focus_node};
use playground_web::state::{LayoutAction, Placement, RunAction, Selection, use_scene};
use playground_web::ui::dom;
use wasm_bindgen_test::wasm_bindgen_test;
use yew::prelude::*;

/// A stage of a fixed size.
#[component]
fn Fixture() -> Html {
    let scene = use_scene();
    html! {
        <>
            <style>{ ".stage-figure { width: 1000px; height: 600px; font-size: 13px; overflow: hidden }" }</style>
            <Stage {scene} placement={Placement::Ring} />
            <Toolbar />
        </>
    }
}

async fn mount_stage() -> Mounted {
    let page = mount("#raft@174", html! { <Fixture /> }).await;
    page.wait_until("the run", || page.run().frame.step >= 174).await;
    page.send(RunAction::Pause).await;
    page.send(LayoutAction::Select(Selection::Nothing)).await;
    page.wait_for(".stage-svg").await;
    page
}

#[wasm_bindgen_test]
async fn a_selected_node_can_be_crashed_from_its_toolbar() {
    let page = mount_stage().await;
    assert_eq!(page.attribute(".stage-svg", "viewBox").as_deref(), Some("0 0 1000 600"));
    assert_eq!((page.count(".node"), page.count(".toolbar")), (page.run().frame.nodes.len(), 0));
    page.press("[data-lit=n1] > [role=button]", "Enter").await;
    assert_eq!(page.attribute(".toolbar", "aria-label").as_deref(), Some("Actions for n2"));
    page.click_button("Crash").await;
    assert_eq!(page.run().frame.nodes[1].status, Status::Crashed);
    assert_eq!(page.text(".node.is-crashed .node-name"), "n2");
    assert_eq!(page.text(".toolbar button"), "Restart");
}

#[wasm_bindgen_test]
async fn enter_on_a_fence_heals_the_partition() {
    let page = mount_stage().await;
    page.send(LayoutAction::Select(Selection::Node(NodeId(0)))).await;
    page.click_button("Isolate").await;
    assert_eq!(page.count(".fence-stop"), 1);
    page.press(".fence-stop", "Enter").await;
    assert_eq!((page.run().frame.cuts.len(), page.count(".fence-stop")), (0, 0));
}

#[wasm_bindgen_test]
async fn the_down_arrow_focuses_the_next_node() {
    let page = mount_stage().await;
    focus_node(NodeId(0));
    page.press("[data-lit=n0] > [role=button]", "ArrowDown").await;
    let focused = dom::document().active_element().unwrap().parent_element().unwrap();
    assert_eq!(focused.get_attribute("data-lit").as_deref(), Some("n1"));
}
