//! The clients' history: its operations and the verdict of the consistency check, for the run so far or for an imported text.

mod events;
mod export;
mod gestures;
mod import;
mod operations;
mod options;
mod result;
mod state;
mod tasks;
mod transactions;

use crate::components::manual;
use crate::components::panel::ToolPanel;
use crate::components::tools::kept::{Kept, ToolState};
use crate::state::{LayoutAction, Phase, Tool, use_dispatcher, use_drafts};
use crate::ui::{Icon, IconButton, focus};
use events::EventsTab;
use export::ExportTab;
use import::ImportTab;
use result::{CheckResult, Checked, verdict};
use state::{HistoryAction, HistoryState, Tab};
use std::rc::Rc;
use tasks::use_tasks;
use web_sys::HtmlTextAreaElement;
use yew::html::ChildrenProps;
use yew::prelude::*;

const TABS: [(Tab, &str); 4] =
    [(Tab::Run, "This run"), (Tab::Events, "All events"), (Tab::Import, "Import"), (Tab::Export, "Export")];

/// The tool's state and its dispatcher.
#[derive(Clone, PartialEq)]
struct HistoryContext {
    state: Rc<HistoryState>,
    actions: UseReducerDispatcher<HistoryState>,
}

/// The history panel with its four tabs.
#[component]
pub fn HistoryTool() -> Html {
    html! { <Kept<HistoryContext>><HistoryPanel /></Kept<HistoryContext>> }
}

#[component]
fn HistoryPanel() -> Html {
    let context = use_context::<HistoryContext>().expect("the tool is inside a HistoryProvider");
    let (dispatcher, text_area) = (use_dispatcher(), use_node_ref());
    let tasks = use_tasks(&context, &text_area);
    let HistoryContext { state, actions } = context;
    let send = use_callback(actions, |action, actions| {
        focus::release_after_click();
        actions.dispatch(action);
    });
    let result = match state.tab {
        Tab::Run => tasks.check.result().map(Checked::Run),
        Tab::Import => tasks.import.result().map(Checked::Import),
        Tab::Events | Tab::Export => None,
    };
    let (phase, on_retry) = tasks.of_tab(state.tab);
    let error = error_message(state.file_error.clone(), &phase, on_retry);
    let on_tab = {
        let (send, text_area) = (send.clone(), text_area.clone());
        Callback::from(move |tab| {
            send.emit(HistoryAction::SelectTab(tab));
            // The import tab focuses its text when it opens. This covers a click while it is open already.
            if let (Tab::Import, Some(area)) = (tab, text_area.cast::<HtmlTextAreaElement>()) {
                focus::focus(&area);
            }
        })
    };
    let on_close = dispatcher.callback(LayoutAction::ToggleTool(Tool::History));
    html! {
        <ToolPanel id={Tool::History.element_id()} class="history" label="Client history">
            <header class="history-head">
                <h2>{ if state.tab == Tab::Events { "All events of the run" } else { "Client history" } }</h2>
                { verdict(result.as_ref(), phase.is_busy()) }
                <div class="button-row">
                    for (tab, label) in TABS {
                        <button type="button" class="button" aria-pressed={(state.tab == tab).to_string()}
                            onclick={on_tab.reform(move |_| tab)}>
                            { label }
                        </button>
                    }
                </div>
                <IconButton icon={Icon::Close} title="Close the history" onclick={on_close} />
            </header>
            if state.tab == Tab::Import {
                <ImportTab state={state.clone()} {text_area} {error} send={&send} />
            } else {
                { error.unwrap_or_default() }
            }
            if let (Tab::Events, Some(diagram)) = (state.tab, tasks.diagram.result()) {
                <EventsTab diagram={diagram.clone()} viewport={state.latest_viewport(&diagram)} send={&send} />
            }
            if let (Tab::Export, Some(exported)) = (state.tab, tasks.export.result()) {
                <ExportTab {exported} send={&send} />
            }
            if let Some(result) = result {
                <CheckResult {result} />
            }
        </ToolPanel>
    }
}

impl ToolState for HistoryContext {
    fn provider(children: Html) -> Html {
        html! { <HistoryProvider>{ children }</HistoryProvider> }
    }
}

/// Keeps the import's options and file while the panel is closed.
#[component]
fn HistoryProvider(props: &ChildrenProps) -> Html {
    let drafts = use_drafts();
    let state = use_reducer(|| HistoryState::new(drafts.load(options::OPTIONS_DRAFT).unwrap_or_default()));
    let context = HistoryContext { state: Rc::new((*state).clone()), actions: state.dispatcher() };
    html! {
        <ContextProvider<HistoryContext> {context}>{ props.children.clone() }</ContextProvider<HistoryContext>>
    }
}

/// Renders why a file could not be read or the open tab's job not be done, with a retry button if the worker has failed.
fn error_message(file_error: Option<String>, phase: &Phase, on_retry: Callback<MouseEvent>) -> Option<Html> {
    let error = file_error.or(match phase {
        Phase::Failed(reason) => Some(format!("The history checker failed: {reason}.")),
        _ => phase.error(),
    })?;
    Some(html! {
        <>
            <p class="history-error" role="alert" id="history-error">{ error }</p>
            { manual::link_row(&[manual::HISTORY_FORMATS]) }
            if phase.has_failed() {
                <div class="button-row"><button type="button" class="button" onclick={on_retry}>{ "Try again" }</button></div>
            }
        </>
    })
}
