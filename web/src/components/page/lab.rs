//! The page of a lab: its text or the run, beside the editor.

use super::dialogs::Dialogs;
use super::figure::Figure;
use super::footer::Footer;
use super::guide::MainButton;
use super::header::Header;
use super::side_panel::Side;
use crate::components::course::{BuiltInLesson, lab_html, next_entry};
use crate::components::tools::SaveAsHtml;
use crate::components::tools::program::ProgramProvider;
use crate::playback::lesson::LabState;
use crate::state::{Dispatcher, LayoutAction, RunAction, use_dispatcher, use_layout, use_query, use_run};
use crate::ui::dom;
use crate::ui::focus::{self, SIDE_ID};
use yew::prelude::*;

const TEXT_ID: &str = "lab-text";

#[derive(Properties, Clone, PartialEq)]
pub(super) struct LabProps {
    pub(super) state: LabState,
}

/// The whole page.
#[component]
pub(super) fn LabPage(LabProps { state }: &LabProps) -> Html {
    let (layout, query, run, dispatcher) = (use_layout(), use_query(), use_run(), use_dispatcher());
    let stage = state.stage_name(run.entry.meta.slug);
    let has_run = stage.is_some();
    let run_label = stage.map_or("Run".into(), |stage| format!("Run ({stage})"));
    let next_lab =
        next_entries(state).first().filter(|_| !query.embed).map(|next| next_button(next, &dispatcher));
    let on_tab = |shows_run| {
        dispatcher.reform(move |_| {
            dom::scroll_page_to(0.0);
            LayoutAction::ShowLabRun(shows_run)
        })
    };
    let on_code = |_| dom::by_id(SIDE_ID).iter().for_each(|side| side.scroll_into_view());
    html! {
        <ProgramProvider lab={state.clone()} {next_lab}>
            <div
                class="layout"
                data-lab={if layout.shows_lab_run { "run" } else { "task" }}
                data-program={has_run.then_some("")}
                data-embed={query.embed.then_some("")}
                data-column={layout.is_column().then_some("")}
            >
                <Header />
                <nav class="tabs lab-tabs" aria-label="Lab">
                    for (label, shows_run) in [("Task", false), (run_label.as_str(), true)] {
                        <button type="button" aria-pressed={(shows_run == layout.shows_lab_run).to_string()} onclick={on_tab(shows_run)}>
                            { label }
                        </button>
                    }
                    if layout.is_column() {
                        <button type="button" onclick={on_code}>{ "Go to the code" }</button>
                    }
                </nav>
                <LabText state={state.clone()} />
                if layout.shows_lab_run && has_run {
                    <Figure />
                } else if layout.shows_lab_run {
                    <main class="lab-no-run">{ "A run appears here once your program loads." }</main>
                }
                <Footer />
                <Side is_lab=true />
                <Dialogs />
            </div>
        </ProgramProvider>
    }
}

/// Returns the next entry of the course, followed by the next lab if the two entries differ.
fn next_entries(state: &LabState) -> Vec<&'static BuiltInLesson> {
    let address = state.origin.address.as_deref().unwrap_or_default();
    let mut entries =
        Vec::from_iter(next_entry(address, false).into_iter().chain(BuiltInLesson::after(address)));
    entries.dedup_by_key(|entry| entry.address());
    entries
}

fn next_button(next: &BuiltInLesson, dispatcher: &Dispatcher) -> Html {
    MainButton::plain(next.next_label(), RunAction::FetchLesson(next.address())).render(dispatcher)
}

/// The task. It stays in the page behind the run, and so keeps its scroll position.
#[component]
fn LabText(LabProps { state }: &LabProps) -> Html {
    let (query, dispatcher) = (use_query(), use_dispatcher());
    let LabState { lab, lesson, origin, .. } = state;
    use_effect_with(query.embed, |is_embedded| {
        if !is_embedded {
            focus::focus_id_in_place(TEXT_ID);
            dom::scroll_page_to(0.0);
        }
    });
    let file = (AttrValue::from(lesson.title.clone()), AttrValue::from(origin.markdown.clone()));
    html! {
        <main id={TEXT_ID} class="lesson-text lab-text" tabindex="0" aria-label="Task">
            { lab_html(lab, origin.base.as_deref(), lesson.language.as_deref()) }
            if !query.embed {
                <div class="button-row">
                    { for next_entries(state).into_iter().map(|next| next_button(next, &dispatcher)) }
                    <SaveAsHtml lesson={Some(file)} removes_solutions=true />
                </div>
            }
        </main>
    }
}
