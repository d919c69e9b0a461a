//! The debugger: a failure's evidence, the current step with one node's state, and the run's steps and log lines.

mod evidence;
mod links;
mod list;
mod step;
mod time_line;

use super::debugger_state::{DebuggerState, next_stop};
use super::state::{ProgramState, use_program};
use crate::components::panel::worker_failure;
use crate::components::tools::kept::Kept;
use crate::state::{NoticeAction, Phase, use_dispatcher, use_run};
use crate::ui::Button;
use crate::ui::hooks::use_focus_fallback;
use evidence::EvidencePane;
use list::StepList;
use playground_program::trace::Origin;
use playground_scene::words::counted;
use step::{node_state, step_facts};
use yew::prelude::*;

/// The debugger view, shown in the page's main area.
#[component]
pub fn DebuggerPicture() -> Html {
    html! { <Kept<ProgramState>><Debugger /></Kept<ProgramState>> }
}

#[component]
fn Debugger() -> Html {
    let debugger = use_program().debugger;
    let run = use_run();
    let step_pane = use_focus_fallback();
    // A step of the network has no node, so the previous node stays in view.
    let shown_node = use_mut_ref(|| 0);
    let DebuggerState { task, trace, target, go_to, .. } = &debugger;
    let step = run.frame.step;
    let head = run.frame.head;
    let current = debugger.traced_step(step);
    let evidence = trace.as_ref().and_then(|trace| trace.evidence_by(head));
    let details = trace.as_ref().zip(current).map(|(trace, current)| {
        let waiting_node = || evidence.filter(|evidence| evidence.step == step)?.waiting_node;
        let node = target.and_then(|target| target.node).or(current.node).or_else(waiting_node);
        let node = node.unwrap_or(*shown_node.borrow()).min(trace.nodes.len() - 1);
        shown_node.replace(node);
        html! { <>{ step_facts(current, head, go_to) }{ node_state(trace, node, step, go_to) }</> }
    });
    let status = match task.phase() {
        phase if current.is_some() || phase.has_failed() => None,
        Phase::Refused(reason) => Some(format!("The run cannot be traced: {reason}.")),
        _ if run.playing => Some("Pause to trace this step.".into()),
        _ => Some("Tracing the run…".into()),
    };
    html! {
        <section class="debugger" aria-label="Debugger">
            <p class="debug-note" role="status">{ status }</p>
            { worker_failure(task) }
            <EvidencePane evidence={evidence.cloned()} {go_to} />
            <div class="debug-panes">
                <div ref={step_pane} class="debug-step" tabindex="0" role="group" aria-label="The current step">{ details }</div>
                if let Some(trace) = trace.clone() {
                    <StepList {trace} {step} {head} {go_to} filter={debugger.filter.clone()} set_filter={debugger.set_filter.clone()} />
                }
            </div>
        </section>
    }
}

/// The buttons under the editor that jump to the previous or next step that hits a breakpoint.
#[component]
pub(super) fn BreakpointBar() -> Html {
    let debugger = use_program().debugger;
    let run = use_run();
    let dispatcher = use_dispatcher();
    let stops = debugger.stops.as_deref().unwrap_or_default();
    let reached = stops.iter().filter(|stop| stop.step <= run.frame.head).count();
    let button = |label: &'static str, stop: Option<Origin>| {
        let disabled_reason = stop.is_none().then_some(AttrValue::Static("there is no such step"));
        let onclick = stop.map(|stop| debugger.go_to.reform(move |_| stop)).unwrap_or_default();
        let on_disabled_click = dispatcher.reform(|reason: String| NoticeAction::hint(reason));
        html! { <Button {label} {disabled_reason} {onclick} {on_disabled_click} /> }
    };
    html! {
        <div class="debug-breakpoints">
            { button("Previous breakpoint", stops.iter().copied().rfind(|stop| stop.step < run.frame.step)) }
            { button("Next breakpoint", next_stop(stops, run.frame.step)) }
            if debugger.stops.is_some() {
                <span>{ format!("Reached in {}", counted(reached, "step")) }</span>
            }
        </div>
    }
}
