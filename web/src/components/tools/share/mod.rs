//! The content of the share dialog: the run as a link, as embed code, as text, as images, and with a question.

mod clipboard;
mod image;
mod links;
mod question_form;
mod run_text;
mod snippet;
mod snippet_form;
mod standalone;

pub(crate) use clipboard::copy_with_notice;
pub use standalone::SaveAsHtml;

use crate::components::panel::ToolPanel;
use image::ImageButtons;
use links::Links;
use question_form::QuestionForm;
use run_text::RunText;
use yew::prelude::*;

/// The ways to share the run at its current step. Most users want only the link, so the rest appears on request.
#[component]
pub fn SharePanel() -> Html {
    let is_expanded = use_state(|| false);
    let set_expanded = is_expanded.setter();
    html! {
        <ToolPanel id="tool-export" class="run-text" label="Export the run">
            <Links />
            if *is_expanded {
                <ImageButtons />
                <SaveAsHtml />
                <RunText />
                <QuestionForm />
            } else {
                <div class="field">
                    <button type="button" class="button" onclick={move |_| set_expanded.set(true)}>
                        { "Export text or images, or set a question" }
                    </button>
                </div>
            }
        </ToolPanel>
    }
}
