//! The root component.

use crate::components::page::Page;
use crate::components::tools::{ToolProviders, program};
use crate::navigation::{fragment, location};
use crate::protocols;
use crate::state::StateProvider;
use yew::prelude::*;

/// Renders the page. The protocols must have been [installed](crate::protocols::install).
pub fn start() {
    crate::ui::panic::install_hook();
    let root = crate::ui::dom::by_id("page").expect("index.html has an element with the id `page`");
    wasm_bindgen_futures::spawn_local(async {
        prepare().await;
        yew::Renderer::<App>::with_root(root).render();
    });
}

/// Loads what the run in the address bar needs before it can open.
async fn prepare() {
    if fragment::names_program(&location::fragment()) {
        program::add_stored_sources();
        protocols::enable_programs().await;
    }
}

/// The whole page, opened at the address in the address bar.
#[component]
pub fn App() -> Html {
    html! {
        <StateProvider>
            <ToolProviders>
                <Page />
            </ToolProviders>
        </StateProvider>
    }
}
