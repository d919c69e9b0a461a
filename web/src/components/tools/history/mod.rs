//! The clients' history: its operations and the verdict of the consistency check, for the run so far or for an imported text.

mod events;
mod export;
mod gestures;
mod import;
mod operations;
mod result;
mod state;

use crate::components::panel::ToolPanel;
use crate::state::{LayoutAction, RunState, Tool, use_dispatcher, use_drafts, use_run, use_worker};
use crate::ui::{Icon, IconImage, dom, focus};
use crate::worker::messages::Request;
use events::EventsTab;
use export::ExportTab;
use import::ImportTab;
use result::{CheckResult, verdict};
use state::{HistoryAction, HistoryState, HistoryVersion, Job, Tab};
use std::rc::Rc;
use web_sys::HtmlTextAreaElement;
use yew::html::ChildrenProps;
use yew::prelude::*;

/// The diagram's width while the panel has none, in pixels.
const DEFAULT_WIDTH_PX: u32 = 960;
/// The panel's left and right padding together, in pixels.
const PADDING_PX: u32 = 32;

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
    let context = use_context::<HistoryContext>().expect("the tool is inside a HistoryProvider");
    let (dispatcher, text_area) = (use_dispatcher(), use_node_ref());
    use_history_worker(&context, &text_area);
    let HistoryContext { state, actions } = context;
    let send = use_callback(actions, |action, actions| {
        focus::release_after_click();
        actions.dispatch(action);
    });
    let result = match state.tab {
        Tab::Run => state.run_result.clone(),
        Tab::Import => state.import_result.clone(),
        Tab::Events | Tab::Export => None,
    };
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
                { verdict(result.as_deref(), state.is_waiting) }
                <div class="button-row">
                    for (tab, label) in TABS {
                        <button type="button" class="button" aria-pressed={(state.tab == tab).to_string()}
                            onclick={on_tab.reform(move |_| tab)}>
                            { label }
                        </button>
                    }
                </div>
                <button type="button" class="quiet" aria-label="Close the history" onclick={on_close}>
                    <IconImage icon={Icon::Close} />
                </button>
            </header>
            if state.tab == Tab::Import {
                <ImportTab state={state.clone()} {text_area} send={&send} />
            } else {
                { error_message(&state, &send) }
            }
            if let (Tab::Events, Some(diagram)) = (state.tab, &state.diagram) {
                <EventsTab diagram={diagram.clone()} viewport={state.latest_viewport(diagram)} send={&send} />
            }
            if let (Tab::Export, Some(exported)) = (state.tab, &state.exported) {
                <ExportTab exported={exported.clone()} send={&send} />
            }
            if let Some(result) = result {
                <CheckResult {result} />
            }
        </ToolPanel>
    }
}

/// Keeps the import's options and file while the panel is closed.
#[component]
pub fn HistoryProvider(props: &ChildrenProps) -> Html {
    let drafts = use_drafts();
    let state = use_reducer(|| HistoryState::new(drafts.load(import::OPTIONS_DRAFT).unwrap_or_default()));
    let context = HistoryContext { state: Rc::new((*state).clone()), actions: state.dispatcher() };
    html! {
        <ContextProvider<HistoryContext> {context}>{ props.children.clone() }</ContextProvider<HistoryContext>>
    }
}

/// Sends the open tab's jobs to a worker, one at a time. `text_area` holds the text to import.
#[hook]
fn use_history_worker(context: &HistoryContext, text_area: &NodeRef) {
    let (HistoryContext { state, actions }, text_area, run) = (context.clone(), text_area.clone(), use_run());
    let worker = use_worker(Callback::from(actions.clone()).reform(HistoryAction::Worker));
    use_effect_with(actions.clone(), |actions| {
        let actions = actions.clone();
        move || actions.dispatch(HistoryAction::Close)
    });
    use_effect_with((run.id, worker.clone(), actions.clone()), |(run_id, worker, actions)| {
        worker.cancel();
        actions.dispatch(HistoryAction::ShowRun(*run_id));
    });

    let version = history_version(&run);
    // Encoding a link at every step would slow playback, so it then follows only the history.
    let paused_step = (!run.playing).then_some(run.frame.step);
    let link = use_memo((run.id, version, paused_step), |_| run.session.borrow().recipe_here().to_link());
    // Measuring forces a layout, which only the diagram needs.
    let width_px = (state.tab == Tab::Events).then(diagram_width_px).flatten().unwrap_or(DEFAULT_WIDTH_PX);
    let job = state.next_job(version, &link, width_px).filter(|_| state.run_id == run.id);
    use_effect_with(job, move |job| {
        let Some(job) = job else { return };
        actions.dispatch(HistoryAction::Sent(job.clone()));
        let link = link.to_string();
        worker.send(&match *job {
            Job::Check(_) => Request::CheckHistory { link },
            Job::Draw(_, look) => Request::DrawDiagram { link, look },
            Job::Export { as_json } => Request::Export { link, as_json },
            Job::Import => {
                let typed = || text_area.cast::<HtmlTextAreaElement>().map(|area| area.value().into_bytes());
                let bytes = state.file.as_ref().map(|file| file.bytes.clone()).or_else(typed);
                Request::Import { bytes: bytes.unwrap_or_default(), options: state.options.clone() }
            }
        });
    });
}

fn history_version(run: &RunState) -> HistoryVersion {
    let session = run.session.borrow();
    let operations = session.operations();
    let returned = operations.iter().filter(|operation| operation.returned.is_some()).count();
    HistoryVersion { branch: session.branch(), invoked: operations.len(), returned }
}

/// Returns the width inside the panel; `None` while the panel is hidden.
fn diagram_width_px() -> Option<u32> {
    let panel_px = u32::try_from(dom::by_id(Tool::History.element_id())?.client_width()).ok()?;
    panel_px.checked_sub(PADDING_PX).filter(|width| *width > 0)
}

/// Renders the last error, with a retry button if the worker has failed.
fn error_message(state: &HistoryState, send: &Callback<HistoryAction>) -> Html {
    html! {
        if let Some(error) = &state.error {
            <p class="history-trouble" role="alert" id="history-trouble">{ error }</p>
            if state.has_worker_failed {
                <div class="button-row">
                    <button type="button" class="button" onclick={send.reform(|_| HistoryAction::Retry)}>
                        { "Try again" }
                    </button>
                </div>
            }
        }
    }
}
