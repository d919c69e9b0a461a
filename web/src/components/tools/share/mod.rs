//! The content of the share dialog: the run as a link, as embed code, as pictures, as text, and with a question.

mod clipboard;
mod embed_tab;
mod export;
mod links;
mod page_link;
mod question_form;
mod run_text;
mod snippet;
mod snippet_form;
mod standalone;

pub(crate) use clipboard::copy_with_notice;
pub(crate) use export::{save_export, save_file};
pub use standalone::SaveAsHtml;

use crate::components::panel::ToolPanel;
use crate::state::use_run;
use embed_tab::EmbedTab;
use export::ExportTab;
use links::{LinkTab, LongProgram};
use page_link::PageLink;
use question_form::QuestionForm;
use run_text::RunText;
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq)]
enum Tab {
    Link,
    Embed,
    Export,
    Text,
    Question,
}

const TABS: [(Tab, &str); 5] = [
    (Tab::Link, "Link"),
    (Tab::Embed, "Embed"),
    (Tab::Export, "Export"),
    (Tab::Text, "Text"),
    (Tab::Question, "Question"),
];

/// The ways to share the run at its current step, one at a time.
#[component]
pub fn SharePanel() -> Html {
    let open_tab = use_state_eq(|| Tab::Link);
    let run = use_run();
    let lacks_source = run.recipe.link_lacks_source();
    let content = match *open_tab {
        Tab::Link | Tab::Embed | Tab::Question if lacks_source => html! { <LongProgram /> },
        Tab::Link => html! { <><PageLink /><LinkTab /><SaveAsHtml /></> },
        Tab::Embed => html! { <EmbedTab /> },
        Tab::Export => html! { <ExportTab /> },
        Tab::Text => html! { <RunText /> },
        Tab::Question => html! { <QuestionForm /> },
    };
    html! {
        <ToolPanel id="tool-export" class="run-text" label="Share the run">
            <div class="share-tabs" role="group" aria-label="Way to share">
                for (tab, label) in TABS {
                    <button type="button" aria-pressed={(*open_tab == tab).to_string()}
                        onclick={let open_tab = open_tab.setter(); move |_| open_tab.set(tab)}>
                        { label }
                    </button>
                }
            </div>
            { content }
        </ToolPanel>
    }
}
