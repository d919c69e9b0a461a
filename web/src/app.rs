//! The root component.

use crate::components::page::Page;
use crate::components::tools::ToolProviders;
use crate::state::StateProvider;
use yew::prelude::*;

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
