//! The search panel, and its view for the search for a counterexample among the continuations of the current step.
//! A counterexample becomes a branch of the run.

mod form;
mod outcome;
mod panel;
mod progress;
mod text;

pub use panel::SearchTool;

use super::find::later_actions_note;
use crate::components::tools::kept::ToolState;
use crate::state::{
    Phase, RunAction, RunState, TaskHandle, use_dispatcher, use_drafts, use_run, use_task, use_task_for,
};
use crate::ui::focus;
use crate::worker::jobs::{Explore, IsSymmetric};
use form::{BoundsForm, DEFAULT_BOUNDS};
use outcome::Outcome;
use playground_engine::explore::Bounds;
use playground_service::explore::Request;
use progress::SearchProgress;
use std::cell::RefCell;
use std::rc::Rc;
use yew::html::ChildrenProps;
use yew::prelude::*;

/// The name of the draft that holds the bounds.
const BOUNDS_DRAFT: &str = "search-bounds";

/// What the tab keeps while it is closed.
#[derive(Clone, PartialEq)]
struct SearchContext {
    /// The bounds in the form.
    bounds: UseStateHandle<Bounds>,
    task: TaskHandle<Explore>,
    /// The id of the run that the task is about.
    run_id: Rc<RefCell<u32>>,
}

/// The model checker: the form and the last result, or the progress of a running search.
#[component]
fn CheckTab() -> Html {
    let context = use_context::<SearchContext>().expect("the tool is inside a SearchProvider");
    let (run, drafts) = (use_run(), use_drafts());
    // The form offers symmetry reduction only for a protocol with interchangeable nodes, which only the worker can tell.
    let session = run.session.clone();
    let symmetry = use_task_for::<IsSymmetric, _, _>(run.id, Some(()), move |()| {
        session.borrow().recipe_here().to_link()
    });
    let on_start = use_start(&context, &run, &symmetry);
    let SearchContext { bounds, task, .. } = context;
    let phase = task.phase();
    if phase.is_busy() {
        return html! { <SearchProgress {task} /> };
    }
    let on_change = {
        let bounds = bounds.setter();
        move |changed| {
            focus::release_after_click();
            drafts.save_setting(BOUNDS_DRAFT, &changed);
            bounds.set(changed);
        }
    };
    let error = if phase == Phase::Idle { symmetry.phase().error() } else { phase.error() };
    let start_label = match phase {
        _ if error.is_some() => "Try again",
        Phase::Idle => "Search",
        _ => "Search again",
    };
    html! {
        <>
            <Outcome {task} {error} />
            <p class="fine">{ introduction(run.frame.step) }</p>
            { later_actions_note(&run, run.frame.step) }
            <BoundsForm bounds={(*bounds).clone()} is_symmetric={symmetry.result().is_some_and(|own| *own)} {on_change} />
            <div class="button-row">
                <button type="button" class="button primary start" onclick={on_start}>{ start_label }</button>
            </div>
        </>
    }
}

impl ToolState for SearchContext {
    fn provider(children: Html) -> Html {
        html! { <SearchProvider>{ children }</SearchProvider> }
    }
}

/// Keeps the bounds and a finished search while the panel is closed.
#[component]
fn SearchProvider(props: &ChildrenProps) -> Html {
    let drafts = use_drafts();
    let bounds =
        use_state_eq(|| drafts.load(BOUNDS_DRAFT).filter(form::is_within_limits).unwrap_or(DEFAULT_BOUNDS));
    let context = SearchContext { bounds, task: use_task(), run_id: use_mut_ref(|| 0) };
    // A finished search may hold gigabytes.
    use_effect_with(context.task.clone(), TaskHandle::end_idle_worker);
    html! {
        <ContextProvider<SearchContext> {context}>{ props.children.clone() }</ContextProvider<SearchContext>>
    }
}

/// Returns the callback that pauses the run, and then searches from its step.
///
/// Another run discards the search. Closing the tab does so only while it is unfinished.
#[hook]
fn use_start(
    context: &SearchContext,
    run: &Rc<RunState>,
    symmetry: &TaskHandle<IsSymmetric>,
) -> Callback<MouseEvent> {
    let (dispatcher, is_starting) = (use_dispatcher(), use_state_eq(|| false));
    let own = context.clone();
    use_effect_with(run.id, move |&run_id| {
        if own.run_id.replace(run_id) != run_id {
            own.task.clear();
        }
        move || {
            if own.task.phase().is_busy() {
                own.task.clear();
            }
        }
    });
    let (SearchContext { bounds, task, .. }, set_starting) = (context.clone(), is_starting.setter());
    let (run, symmetry, follower) = (run.clone(), symmetry.clone(), dispatcher.clone());
    use_effect_with(*is_starting && !run.playing, move |&is_due| {
        if !is_due {
            return;
        }
        set_starting.set(false);
        let session = run.session.borrow();
        let (branch, step, start) = (session.branch(), session.present(), session.recipe_here());
        task.take_worker_of(&symmetry);
        task.start_then(
            Request { start, bounds: (*bounds).clone(), is_symmetry_optional: true },
            move |report| {
                if let Some(found) = report.as_ref().ok().and_then(|report| report.verdict.counterexample()) {
                    follower.send_background(RunAction::FollowCounterexample {
                        branch,
                        step,
                        link: found.recipe.to_link(),
                    });
                }
            },
        );
        if symmetry.phase().has_failed() {
            symmetry.retry();
        }
    });
    dispatcher.reform(move |_| {
        if focus::is_on_button() {
            focus::move_to_tool_panel();
        }
        is_starting.set(true);
        RunAction::Pause
    })
}

fn introduction(step: u64) -> String {
    format!(
        "Explores the executions that can follow step {step}: every order of requests, deliveries, timeouts and crashes \
            within the bounds. Then it tries random runs with partitions and clock faults. The first run that violates a \
            property opens as a counterexample."
    )
}
