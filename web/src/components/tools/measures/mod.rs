//! The measures tool: the run's measures up to the current step, and a sweep over seeds.

mod latency;
mod load;
mod sweep;
mod tables;

use crate::components::charts::series_figure;
use crate::components::panel::{ToolPanel, worker_failure};
use crate::state::{LayoutAction, Phase, TaskHandle, Tool, use_dispatcher, use_run, use_task_for};
use crate::ui::{dom, focus, side};
use crate::worker::jobs::Measure;
use crate::worker::jobs::measure::Gauge;
use crate::worker::messages::Job;
use latency::LatencyFigure;
use load::SteadyLoad;
use playground_engine::measure::Unit;
use playground_engine::view::{Axis, Kept, SeriesView};
use std::rc::Rc;
use sweep::SweepSection;
use tables::{MetricsTable, messages_table};
use yew::prelude::*;

/// The time between two measurements of a playing run.
const INTERVAL_MS: f64 = 500.0;

/// The panel of measures. The sweep goes on while it is closed.
#[component]
pub fn MeasuresTool() -> Html {
    let run = use_run();
    let session = run.session.clone();
    let link = move || session.borrow().recipe_here().to_link();
    let key = (run.playing.then(|| (dom::wall_ms() / INTERVAL_MS) as u64), (!run.playing).then(&link));
    // The run for which the user has chosen a step to count messages from, and that step.
    let chosen = use_state(|| None::<(u32, u64)>);
    let since = chosen.filter(|(id, _)| *id == run.id).map_or(run.measured_from, |(_, step)| step);
    let (run_id, set_chosen) = (run.id, chosen.setter());
    let on_since = Callback::from(move |step| set_chosen.set(Some((run_id, step))));
    let task = use_task_for::<Measure, _, _>(run.id, Some((key, since)), move |_| (link(), since));
    let (phase, measured) = (task.phase(), task.result());
    let on_close = use_dispatcher().callback(LayoutAction::ToggleTool(Tool::Measures));
    html! {
        <ToolPanel id={Tool::Measures.element_id()} class="measures" label="Metrics">
            { side::heading("Metrics".into(), Some(("Close the metrics", on_close))) }
            if let Phase::Refused(reason) = &phase {
                <p class="lost" role="alert">{ format!("The run could not be measured: {reason}.") }</p>
            }
            { worker_failure(&task) }
            <SteadyLoad />
            if let Some(measured) = &measured {
                <MetricsTable table={Rc::new(measured.table.clone())}>
                    if let Some(chart) = &measured.latency {
                        <LatencyFigure plot={chart.plot()} />
                    }
                </MetricsTable>
                { messages_table(&measured.sent, since.min(measured.step), measured.step, on_since) }
                if !measured.gauges.is_empty() {
                    <section class="gauges">{ for measured.gauges.iter().map(gauge_chart) }</section>
                }
            } else if phase.error().is_none() {
                <p class="fine" role="status">{ "Measuring" }</p>
            }
            <SweepSection />
        </ToolPanel>
    }
}

/// Renders the button that starts a task, or cancels it while it runs. It is one element, so it keeps the focus.
fn start_or_cancel_button<J: Job>(
    start_label: &str,
    task: &TaskHandle<J>,
    request: impl Fn() -> J::Request + 'static,
) -> Html {
    let start_label = task.phase().start_label(start_label);
    let (is_running, task) = (task.phase().is_busy(), task.clone());
    let onclick = move |_| {
        focus::release_after_click();
        if is_running { task.cancel() } else { task.start(request()) }
    };
    html! {
        <div class="button-row">
            <button type="button" class={classes!("button", (!is_running).then_some("primary"))} {onclick}>
                { if is_running { "Cancel" } else { start_label } }
            </button>
        </div>
    }
}

/// Renders a gauge's title and its curves over simulated time.
fn gauge_chart(gauge: &Gauge) -> Html {
    let series = SeriesView {
        title: "",
        kept: Kept::Volatile,
        axes: [Axis::new("simulated time", Unit::Micros), Axis::new("", gauge.unit)],
        curves: gauge.curves.clone(),
        limits: vec![],
    };
    html! {
        <>
            <h3>{ &gauge.title }</h3>
            { series_figure(&series) }
        </>
    }
}
