//! When did it go wrong? Rewinds the run to many steps, continues each under other seeds, and plots the share that ends badly.

mod chart;
mod examples;
mod form;
mod jump;
mod plot;
mod result;
mod state;
mod text;

use crate::components::panel::WorkerFailure;
use crate::components::tools::find::alias_phrases;
use crate::components::tools::kept::{ToolState, use_kept};
use crate::state::{Phase, RunAction, RunState, use_dispatcher, use_run, use_task};
use examples::Examples;
use form::OptionsForm;
use playground_analysis::search::SearchError;
use playground_scene::geometry::Point;
use playground_scene::words::grouped;
use result::CurveResult;
pub(super) use state::LikelihoodContext;
use state::{Action, Measurement, State};
use std::rc::Rc;
use web_sys::Element;
use yew::html::ChildrenProps;
use yew::prelude::*;

const INTRODUCTION: &str = "Rewinds this run to many steps, and plays on from each under other seeds. Where the share of \
    continuations that end badly jumps, the run went wrong.";
const NOTHING_BAD: &str = "Nothing has gone wrong in this run so far: no property fails, and it has no anomaly. Cause a \
    failure, give a condition under Options, or try an example.";
/// The height of a share of 100 % over the scrubber's track, in pixels.
const SCRUBBER_CURVE_HEIGHT: f64 = 20.0;

/// The likelihood of the run's outcome over its steps.
#[component]
pub fn LikelihoodTab() -> Html {
    let context = use_context::<LikelihoodContext>().expect("the tab is inside a LikelihoodProvider");
    let (run, dispatcher) = (use_run(), use_dispatcher());
    use_workers(&context, &run);
    let on_start = {
        let (context, run) = (context.clone(), run.clone());
        Callback::from(move |()| {
            dispatcher.send(RunAction::Pause);
            context.start(&run);
        })
    };
    let on_change = {
        let (actions, protocol) = (context.actions.clone(), run.entry.meta.slug);
        Callback::from(move |options| actions.dispatch(Action::SetOptions(protocol, options)))
    };
    let measurement = context.measurement.as_ref();
    let has_curve = measurement.is_some_and(|own| own.curve.is_some());
    let is_running = measurement.is_some_and(|own| own.phase.is_busy());
    let root = use_node_ref();
    use_effect_with((is_running, root.clone()), |(is_running, root)| {
        if let Some(root) = root.cast::<Element>().filter(|_| *is_running) {
            reveal_chart(&root);
        }
    });
    html! {
        <div
            ref={root}
            class="likelihood"
            data-samples={measurement.map_or(0, Measurement::samples_done).to_string()}
            data-done={measurement.is_some_and(|own| own.explanation.is_some()).to_string()}
        >
            if !has_curve && !is_running {
                <p class="likelihood-introduction">{ INTRODUCTION }</p>
            }
            { controls(&context, &run, &on_start) }
            <OptionsForm options={context.state.options(&run)} {on_change} on_submit={&on_start}
                completions={alias_phrases(run.entry.meta.roles, &run.aliases)} />
            <div class="likelihood-message" role="status">{ for measurement.map(|own| message(own, &run, &on_start)) }</div>
            if let Some(measurement) = measurement.filter(|_| has_curve || is_running) {
                <CurveResult measurement={measurement.clone()} />
            }
            <Examples />
        </div>
    }
}

impl ToolState for LikelihoodContext {
    fn provider(children: Html) -> Html {
        html! { <LikelihoodProvider>{ children }</LikelihoodProvider> }
    }
}

/// Holds the state while the panel is closed.
#[component]
fn LikelihoodProvider(props: &ChildrenProps) -> Html {
    let (state, task) = (use_reducer(State::default), use_task());
    let (actions, measurement) = (state.dispatcher(), Measurement::of(&state, &task));
    let context = LikelihoodContext { state: Rc::new((*state).clone()), actions, task, measurement };
    html! {
        <ContextProvider<LikelihoodContext> {context}>{ props.children.clone() }</ContextProvider<LikelihoodContext>>
    }
}

/// Returns whether the tab has been used. Until then, there is no [`ScrubberCurve`] to show.
#[hook]
pub fn use_has_likelihood() -> bool {
    use_kept::<LikelihoodContext>().is_some()
}

/// Properties of [`ScrubberCurve`].
#[derive(Properties, Clone, PartialEq)]
pub struct ScrubberCurveProps {
    /// The position of step 0 on the track.
    pub origin: Point,
    /// The distance between two steps, in pixels.
    pub step_width: f64,
}

/// The open run's curve as an SVG shape over the scrubber's track, while the tab is open.
#[component]
pub fn ScrubberCurve(&ScrubberCurveProps { origin, step_width }: &ScrubberCurveProps) -> Html {
    let (context, run) = (use_kept::<LikelihoodContext>(), use_run());
    let measurement = context.filter(|own| own.state.is_tab_open).and_then(|own| own.measurement.clone());
    let curve = measurement.filter(|own| own.subject.is_start_of(&run.recipe)).and_then(|own| own.curve);
    let Some(curve) = &curve else { return Html::default() };
    let scale = plot::Scale { origin, step_width, height: SCRUBBER_CURVE_HEIGHT };
    html! {
        <g class="scrubber-curve">
            <title>{ "The share of continuations that end badly" }</title>
            <path class="likelihood-band" d={scale.area(curve, |point| (0.0, point.share()))} />
            <path class="likelihood-line" d={scale.line(curve)} />
        </g>
    }
}

/// Keeps the workers loaded while the tab is open, and starts an example once its run is open.
#[hook]
fn use_workers(context: &LikelihoodContext, run: &Rc<RunState>) {
    let own = context.clone();
    use_effect_with((), move |()| {
        own.task.load_workers();
        own.actions.dispatch(Action::SetTabOpen(true));
        move || {
            own.task.cancel();
            own.task.end_idle_worker();
            own.actions.dispatch(Action::SetTabOpen(false));
        }
    });
    let (context, run) = (context.clone(), run.clone());
    let is_example_open = context.state.replaced_run.is_some_and(|replaced| replaced != run.id);
    use_effect_with(is_example_open && run.pending_seek.is_none(), move |&is_due| {
        if is_due {
            context.start(&run);
        }
    });
}

/// Scrolls the panel so that it shows the chart, and the controls too if they fit. `scrollIntoView` would also move a host page.
fn reveal_chart(root: &Element) {
    let Ok(Some(chart)) = root.query_selector(".likelihood-chart") else { return };
    if let Ok(Some(panel)) = root.closest(".side-body") {
        let view = panel.get_bounding_client_rect();
        let to_controls = (root.get_bounding_client_rect().top() - view.top()).min(0.0);
        let to_chart = chart.get_bounding_client_rect().bottom() - view.bottom();
        panel.scroll_by_with_x_and_y(0.0, to_controls.max(to_chart));
    }
}

/// Renders the button that starts a measurement, or its progress and the button that cancels it.
fn controls(context: &LikelihoodContext, run: &RunState, on_start: &Callback<()>) -> Html {
    let measurement = context.measurement.as_ref();
    if let Some(running) = measurement.filter(|own| own.phase.is_busy()) {
        let (done, total) = (running.samples_done(), running.samples);
        let onclick: Callback<MouseEvent> = context.task.callback(|task| {
            task.cancel();
            task.load_workers();
        });
        return html! {
            <div class="likelihood-controls">
                <button type="button" class="button cancel" {onclick}>{ "Cancel" }</button>
                <progress aria-label="Continuations played" max={total.to_string()} value={done.to_string()} />
                <span class="fine">{ format!("{} of {}", grouped(done.into()), grouped(total.into())) }</span>
            </div>
        };
    }
    let is_measured =
        measurement.is_some_and(|own| own.curve.is_some() && own.subject.is_start_of(&run.recipe));
    // This button is the same element as Cancel, so the keyboard focus stays on it.
    html! {
        <div class="likelihood-controls">
            <button type="button" class={classes!("button", "measure", (!is_measured).then_some("primary"))}
                onclick={on_start.reform(|_| ())}>
                { if is_measured { "Measure again" } else { "Show when it went wrong" } }
            </button>
        </div>
    }
}

/// Says why there is no finished curve. A refusal is shown only until the run changes or goes on.
fn message(measurement: &Measurement, run: &RunState, on_start: &Callback<()>) -> Html {
    let subject = &measurement.subject;
    let is_current = subject.is_start_of(&run.recipe) && run.frame.head <= subject.recipe.length;
    match &measurement.phase {
        Phase::Refused(reason) if is_current && *reason == SearchError::NothingBad.to_string() => {
            html! { <p>{ NOTHING_BAD }</p> }
        }
        Phase::Refused(reason) if is_current => {
            html! { <p>{ format!("This cannot be measured: {reason}.") }</p> }
        }
        Phase::Failed(reason) => html! { <WorkerFailure reason={reason.clone()} on_retry={on_start} /> },
        _ => Html::default(),
    }
}
