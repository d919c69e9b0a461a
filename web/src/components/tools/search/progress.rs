//! The progress of a running search.

use super::text;
use crate::state::{Phase, TaskHandle};
use crate::worker::jobs::Explore;
use playground_engine::explore::Bounds;
use playground_scene::words::grouped;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct SearchProgressProps {
    pub(super) task: TaskHandle<Explore>,
}

/// The search's bounds and phase, a bar for the bound that it approaches, its counters, and its buttons.
#[component]
pub(super) fn SearchProgress(SearchProgressProps { task }: &SearchProgressProps) -> Html {
    let Some(request) = task.request() else { return Html::default() };
    let (report, progress) = (task.report(), task.progress().map(|own| *own).unwrap_or_default());
    // Only a report tells whether the protocol allows symmetry reduction.
    let searched = report
        .as_ref()
        .map_or(Bounds { symmetry: false, ..request.bounds.clone() }, |own| own.bounds.clone());
    let (is_paused, is_random) = (task.phase() == Phase::Paused, progress.random_runs > 0);
    let (label, value, max) = if is_random {
        ("Random runs completed", progress.random_runs.into(), searched.random_runs.into())
    } else {
        ("States explored, out of the limit", progress.states, searched.states_max)
    };
    let phase = if is_paused {
        "Paused"
    } else if progress.is_shortening {
        "Shortening the counterexample"
    } else if is_random {
        "Trying random runs"
    } else {
        "Searching"
    };
    let on_pause: Callback<MouseEvent> =
        task.callback(if is_paused { TaskHandle::resume } else { TaskHandle::pause });
    html! {
        <>
            <p>{ format!("From step {}. {}", request.start.length, text::describe_bounds(&searched)) }</p>
            <div class="under-way">
                <p><b>{ phase }</b></p>
                <progress aria-label={label} max={max.to_string()} value={value.min(max).to_string()} />
                <dl class="facts">
                    { counter(if searched.symmetry { "distinct orbits" } else { "distinct states" }, progress.states) }
                    { counter("left to explore", progress.frontier) }
                    { counter("depth", progress.depth.into()) }
                    if is_random {
                        { counter("random runs", progress.random_runs.into()) }
                    } else {
                        { counter("states per second", (progress.states as f64 * 1_000.0 / task.worked_ms().max(1.0)) as u64) }
                    }
                </dl>
            </div>
            <div class="button-row">
                <button type="button" class="button" onclick={on_pause}>{ if is_paused { "Resume" } else { "Pause" } }</button>
                <button type="button" class="button" onclick={task.callback::<MouseEvent>(TaskHandle::cancel)}>{ "Cancel" }</button>
            </div>
        </>
    }
}

fn counter(label: &'static str, count: u64) -> Html {
    html! {
        <div>
            <dt>{ label }</dt>
            <dd class="value">{ grouped(count) }</dd>
        </div>
    }
}
