//! The search panel, and its first tab: the search for a counterexample among the continuations of the current step.
//! A counterexample becomes a branch of the run.

mod form;
mod outcome;
mod panel;
mod progress;
mod state;
mod text;

pub use panel::SearchTool;

use crate::state::{RunAction, RunState, WorkerHandle, use_dispatcher, use_drafts, use_run, use_worker};
use crate::ui::focus;
use crate::worker::client::WorkerEvent;
use crate::worker::messages::{Reply, Request};
use form::BoundsForm;
use outcome::Outcome;
use playground_core::explore::Bounds;
use progress::SearchProgress;
use state::{DEFAULT_BOUNDS, Origin, SearchAction, SearchState, Status};
use std::rc::Rc;
use yew::html::ChildrenProps;
use yew::prelude::*;

/// The name of the draft that holds the bounds.
const BOUNDS_DRAFT: &str = "search-bounds";

/// The search's state and its dispatcher.
#[derive(Clone, PartialEq)]
struct SearchContext {
    state: Rc<SearchState>,
    actions: UseReducerDispatcher<SearchState>,
}

/// The model checker: the form and the last result, or the progress of a running search.
#[component]
fn CheckTab() -> Html {
    let context = use_context::<SearchContext>().expect("the tool is inside a SearchProvider");
    let (run, dispatcher, drafts) = (use_run(), use_dispatcher(), use_drafts());
    let worker = use_search_worker(&context, &run);
    let SearchContext { state, actions } = context;
    let send = Callback::from(move |action| {
        focus::release_after_click();
        actions.dispatch(action);
    });
    if let Status::Running { is_paused } = state.status {
        let on_pause = send.reform(move |_| {
            worker.send(if is_paused { &Request::Resume } else { &Request::Pause });
            SearchAction::SetPaused(!is_paused)
        });
        html! {
            <>
                <p>{ format!("From step {}. {}", state.origin.step, text::describe_bounds(&state.searched)) }</p>
                <SearchProgress {state} {is_paused} />
                // The keys keep Yew from turning the focused Search button into Cancel, or the reverse.
                <div key="running" class="button-row">
                    <button type="button" class="button" onclick={on_pause}>
                        { if is_paused { "Resume" } else { "Pause" } }
                    </button>
                    <button type="button" class="button" onclick={send.reform(|_| SearchAction::Cancel)}>
                        { "Cancel" }
                    </button>
                </div>
            </>
        }
    } else {
        let on_change = send.reform(move |bounds| {
            drafts.save_setting(BOUNDS_DRAFT, &bounds);
            SearchAction::SetBounds(bounds)
        });
        let dispatcher = dispatcher.clone();
        let on_start = send.reform(move |_| {
            dispatcher.send(RunAction::Pause);
            SearchAction::RequestStart
        });
        let start_label = match state.status {
            Status::Idle => "Search",
            Status::Failed(_) => "Try again",
            _ => "Search again",
        };
        html! {
            <>
                <Outcome state={state.clone()} />
                <p class="fine">{ introduction(run.frame.step) }</p>
                <BoundsForm bounds={state.bounds.clone()} is_symmetric={state.is_symmetric == Some(true)} {on_change} />
                <div key="idle" class="button-row">
                    <button type="button" class="button primary start" onclick={on_start}>
                        { start_label }
                    </button>
                </div>
            </>
        }
    }
}

/// Keeps the bounds and a finished search while the panel is closed.
#[component]
pub fn SearchProvider(props: &ChildrenProps) -> Html {
    let drafts = use_drafts();
    let state = use_reducer(|| {
        SearchState::new(drafts.load(BOUNDS_DRAFT).filter(form::is_within_limits).unwrap_or(DEFAULT_BOUNDS))
    });
    let context = SearchContext { state: Rc::new((*state).clone()), actions: state.dispatcher() };
    html! {
        <ContextProvider<SearchContext> {context}>{ props.children.clone() }</ContextProvider<SearchContext>>
    }
}

/// Returns the search's worker. Sends it the requests that the state calls for, and ends it when a search is over.
#[hook]
fn use_search_worker(context: &SearchContext, run: &Rc<RunState>) -> WorkerHandle {
    let SearchContext { state, actions } = context;
    let worker = {
        let (dispatcher, actions, Origin { branch, step }) =
            (use_dispatcher(), actions.clone(), state.origin);
        use_worker(Callback::from(move |event| {
            if let WorkerEvent::Reply(Reply::Counterexample(found)) = &event {
                let link = found.link.clone();
                dispatcher.send_background(RunAction::FollowCounterexample { branch, step, link });
            }
            actions.dispatch(SearchAction::Worker(event));
        }))
    };
    use_effect_with(actions.clone(), |actions| {
        let actions = actions.clone();
        move || actions.dispatch(SearchAction::Close)
    });
    use_effect_with((run.id, worker.clone(), actions.clone()), |(run_id, worker, actions)| {
        worker.cancel();
        actions.dispatch(SearchAction::ShowRun(*run_id));
    });
    let is_over = !matches!(state.status, Status::Idle | Status::Running { .. });
    use_effect_with((is_over, worker.clone()), |(is_over, worker)| {
        if *is_over {
            worker.cancel();
        }
    });

    // The form offers symmetry reduction only for a protocol with interchangeable nodes, which only the worker can tell.
    let is_current = state.run_id == run.id;
    let needs_symmetry = is_current && state.is_symmetric.is_none() && state.status == Status::Idle;
    use_effect_with((needs_symmetry, worker.clone(), run.session.clone()), |(is_needed, worker, session)| {
        if *is_needed {
            let link = session.borrow().recipe_here().to_link();
            worker.send(&Request::Symmetry { link });
        }
    });
    {
        let (context, run, worker) = (context.clone(), run.clone(), worker.clone());
        use_effect_with(is_current && state.is_starting && !run.playing, move |&is_due| {
            if is_due {
                start_search(&context, &run, &worker);
            }
        });
    }
    worker
}

/// Starts a search from the step at which the run has paused.
fn start_search(SearchContext { state, actions }: &SearchContext, run: &RunState, worker: &WorkerHandle) {
    let (origin, link) = {
        let session = run.session.borrow();
        (Origin { branch: session.branch(), step: session.present() }, session.recipe_here().to_link())
    };
    let symmetry = state.bounds.symmetry && state.is_symmetric != Some(false);
    let bounds = Bounds { symmetry, ..state.bounds.clone() };
    actions.dispatch(SearchAction::Started(origin, bounds.clone()));
    if state.is_symmetric.is_none() {
        worker.send(&Request::Symmetry { link: link.clone() });
    }
    worker.send(&Request::Search { link, bounds });
}

fn introduction(step: u64) -> String {
    format!(
        "Explores the executions that can follow step {step}: every order of requests, deliveries, timeouts and crashes \
            within the bounds. Then it tries random runs with partitions and clock faults. The first run that violates a \
            property opens as a counterexample."
    )
}
