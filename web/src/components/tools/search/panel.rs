//! The search panel's heading and tabs.

use super::{CheckTab, SearchContext};
use crate::components::panel::ToolPanel;
use crate::components::tools::find::{
    FindContext, FindTab, QuestionsContext, QuestionsTab, ShortenContext, ShortenTab,
};
use crate::components::tools::kept::Kept;
use crate::components::tools::likelihood::{LikelihoodContext, LikelihoodTab};
use crate::state::{LayoutAction, SearchTab, Tool, use_dispatcher, use_layout};
use crate::ui::side;
use yew::prelude::*;

/// Each tab with its button's id and label.
const TABS: [(SearchTab, &str, &str); 3] = [
    (SearchTab::Questions, "search-tab-ask", "Ask"),
    (SearchTab::Shorten, "search-tab-shorten", "Shorten"),
    (SearchTab::Likelihood, "search-tab-likelihood", "When did it go wrong?"),
];

/// The search panel with its tabs.
#[component]
pub fn SearchTool() -> Html {
    let (open_tab, dispatcher) = (use_layout().search_tab, use_dispatcher());
    let content = match open_tab {
        SearchTab::Questions => {
            html! { <Kept<QuestionsContext>><Kept<FindContext>><QuestionsTab /></Kept<FindContext>></Kept<QuestionsContext>> }
        }
        SearchTab::Check => html! { <Kept<SearchContext>><CheckTab /></Kept<SearchContext>> },
        SearchTab::Find => html! { <Kept<FindContext>><FindTab /></Kept<FindContext>> },
        SearchTab::Shorten => html! { <Kept<ShortenContext>><ShortenTab /></Kept<ShortenContext>> },
        SearchTab::Likelihood => {
            html! { <Kept<LikelihoodContext>><LikelihoodTab /></Kept<LikelihoodContext>> }
        }
    };
    let is_own_question = matches!(open_tab, SearchTab::Check | SearchTab::Find);
    let pressed_tab = if is_own_question { SearchTab::Questions } else { open_tab };
    let on_close = dispatcher.callback(LayoutAction::ToggleTool(Tool::Search));
    html! {
        <ToolPanel id={Tool::Search.element_id()} class="explore" label="Search runs">
            { side::heading("Search runs".into(), Some(("Close the search", on_close))) }
            <div class="search-tabs" role="group" aria-label="Kind of search">
                for (tab, id, label) in TABS {
                    <button type="button" {id} class="button" aria-pressed={(pressed_tab == tab).to_string()}
                        onclick={dispatcher.callback(LayoutAction::OpenSearch(tab))}>
                        { label }
                    </button>
                }
            </div>
            { content }
        </ToolPanel>
    }
}
