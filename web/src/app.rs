//! The root component.

use crate::components::page::Page;
use crate::components::tools::{ToolProviders, program};
use crate::navigation::embed::{self, PageMessage};
use crate::navigation::{fragment, location};
use crate::protocols;
use crate::state::StateProvider;
use yew::prelude::*;

/// Renders the page. The protocols must have been [installed](crate::protocols::install).
pub fn start() {
    crate::ui::panic::install_hook();
    let root = crate::ui::dom::by_id("page").expect("index.html has an element with the id `page`");
    wasm_bindgen_futures::spawn_local(async {
        if prepare().await {
            yew::Renderer::<App>::with_root(root).render();
        } else {
            show_load_failure();
        }
    });
}

/// Loads the JavaScript interpreter and the stored sources if the URL refers to a program. Returns `false` if the download failed.
async fn prepare() -> bool {
    if !fragment::names_program(&location::fragment()) {
        return true;
    }
    program::add_stored_sources();
    protocols::enable_programs().await;
    !location::needs_interpreter_download()
}

/// Shows the load-failure panel in `index.html`, which offers a retry.
/// If the app were started instead, it would treat the link as invalid and open another run.
fn show_load_failure() {
    embed::post(&PageMessage::error(protocols::download_failure()));
    if let Some(body) = crate::ui::dom::document().body() {
        _ = body.set_attribute("data-state", "no-load");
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
