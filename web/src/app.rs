//! The root component.

use crate::components::page::Page;
use crate::components::tools::{ToolProviders, program};
use crate::navigation::{fragment, location};
use crate::protocols;
use crate::state::StateProvider;
use yew::prelude::*;

/// Loads what the run in the address bar needs before it can open.
pub async fn prepare() {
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
