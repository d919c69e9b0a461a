//! What stands under the editor: an error or a verdict, and the current step's handler with its log.

use super::state::ProgramState;
use crate::components::panel::WorkerFailure;
use crate::state::{Dispatcher, LayoutAction, RunAction, RunState, TaskHandle};
use crate::ui::Button;
use playground_program::ProgramError;
use playground_program::{Program, REPORT_RULE};
use playground_service::check::{Report, Verdict};
use playground_service::edit::first_failure;
use playground_service::text::{counted, grouped};
use yew::prelude::*;

/// Returns the name and the line of the handler that the current step has run.
pub(super) fn handler_of_step(program: &Program, run: &RunState) -> Option<(&'static str, u32)> {
    run.frame.last.as_ref()?.whys.iter().find_map(|why| Some((why.rule, program.line_of(why.rule)?)))
}

/// Renders the current step's handler, and what it has logged and told clients.
pub(super) fn step_log((name, line): (&str, u32), run: &RunState, dispatcher: &Dispatcher) -> Html {
    let reports = run.frame.last.iter().flat_map(|step| &step.whys).filter(|why| why.rule == REPORT_RULE);
    let stage = run.shown_lab().and_then(|state| state.stage_name(run.entry.meta.slug));
    let of_run = stage.map(|stage| format!(" of the open run ({stage})")).unwrap_or_default();
    html! {
        <div class={classes!("program-step", (run.frame.step < run.frame.head).then_some("is-earlier"))}>
            <p>{ format!("Step {}{of_run} runs ", run.frame.step) }{ line_button(format!("{name}, line {line}"), line, dispatcher) }</p>
            for why in reports {
                <samp>{ why.sentence.plain() }</samp>
            }
        </div>
    }
}

/// Renders the most urgent of a running test, a mistake, a test's verdict, and the result of the last replay.
pub(super) fn status(
    state: &ProgramState,
    mistake: Option<ProgramError>,
    run: &RunState,
    dispatcher: &Dispatcher,
) -> Html {
    let ProgramState { play, test, .. } = state;
    let played =
        play.result().and_then(|result| (*result).clone().ok()).filter(|own| own.recipe == *run.recipe);
    let failure = run.program().and_then(|_| first_failure(&run.session.borrow()));
    let (class, content) = if test.phase().is_busy() {
        let has_failed = test.report().is_some_and(|report| report.failure.is_some());
        ("", if has_failed { "A run fails. Shortening it…" } else { "Testing…" }.into())
    } else if let Some(ProgramError { line, text }) = mistake {
        let place = line
            .map_or(html! { "Error" }, |line| line_button(format!("Error at line {line}"), line, dispatcher));
        let is_outdated = !state.is_current && run.program().is_some();
        let remark =
            is_outdated.then(|| html! { <small>{ " The picture shows the last version that ran." }</small> });
        ("failed", html! { <>{ place }{ format!(": {text}.") }{ remark }</> })
    } else if let Some(report) = test.report() {
        match failure.filter(|_| report.failure.is_none()) {
            Some((_, sentence)) => (
                "failed",
                html! { <>{ sentence }<small>{ " Test has not tried this run. " }{ &report.sentence }</small></> },
            ),
            None => verdict(&report, run, dispatcher),
        }
    } else if let Some(played) = played {
        // A replay does not count messages, as a stage may.
        let hint = if state.stages.is_some() {
            " Only Test decides whether a stage passes."
        } else {
            " Test tries other runs."
        };
        let hint = (!played.has_failed).then(|| html! { <small>{ hint }</small> });
        (if played.has_failed { "failed" } else { "" }, html! { <>{ played.sentence }{ hint }</> })
    } else if let Some((_, sentence)) = failure {
        ("failed", sentence.into())
    } else {
        ("", html! { "Each edit plays this run again. Test looks for a run that fails." })
    };
    let progress = test.progress().map(|progress| *progress).unwrap_or_default();
    html! {
        <>
            if let Some(reason) = play.phase().error().filter(|_| !state.is_current) {
                <WorkerFailure {reason} on_retry={play.callback::<()>(TaskHandle::retry)} />
            } else if let Some(reason) = test.phase().error() {
                <WorkerFailure {reason} on_retry={&state.on_test} />
            }
            <p class={classes!("program-status", class)} role="status" aria-busy={is_playing(state).to_string()}>{ content }</p>
            if test.phase().is_busy() {
                { test_progress(progress.runs, progress.expected_runs(), test.callback(TaskHandle::cancel)) }
            } else if play.phase().is_busy() && !state.is_current {
                <p class="fine program-playing">{ "Playing the new version… Another edit stops that." }</p>
            }
        </>
    }
}

/// Renders how many runs a test has played, and the button that stops it.
pub(super) fn test_progress(runs: u64, total: u64, on_cancel: Callback<MouseEvent>) -> Html {
    html! {
        <div class="button-row program-progress">
            <progress aria-label="Runs" max={total.to_string()} value={runs.to_string()} />
            <span>{ format!("{} of {}", grouped(runs), counted(total, "run")) }</span>
            <Button label="Cancel" onclick={on_cancel} />
        </div>
    }
}

/// Returns a verdict as a word, which is also its CSS class.
pub(super) fn verdict_class(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Passed => "passed",
        Verdict::Failed => "failed",
        Verdict::Inconclusive => "inconclusive",
    }
}

/// Returns whether the result for the draft is still to come.
fn is_playing(ProgramState { play, source, is_current, mistake, .. }: &ProgramState) -> bool {
    let has_ended = !play.phase().is_busy() && play.request().is_some_and(|edit| edit.source == **source);
    !(*is_current || has_ended && mistake.is_some())
}

/// Returns the class and the content for a test's report.
fn verdict(report: &Report, run: &RunState, dispatcher: &Dispatcher) -> (&'static str, Html) {
    let class = verdict_class(report.verdict);
    let detail = match &report.failure {
        Some(failure) if failure.recipe == *run.recipe => {
            html! { "That run is open, without the actions that it does not need." }
        }
        Some(failure) => {
            let onclick = dispatcher.callback(RunAction::OpenFragment(failure.recipe.to_link()));
            html! { <button type="button" class="name" {onclick}>{ "Open that run" }</button> }
        }
        None => {
            let kinds = if report.faults.is_empty() { "none".into() } else { report.faults.join(", ") };
            let faults = counted(report.progress.faults, "fault");
            format!("{} steps, {faults} ({kinds}).", grouped(report.progress.steps)).into()
        }
    };
    (class, html! { <>{ &report.sentence }<small>{ " " }{ detail }</small></> })
}

fn line_button(label: String, line: u32, dispatcher: &Dispatcher) -> Html {
    html! { <button type="button" class="name" onclick={dispatcher.callback(LayoutAction::GoToLine(line))}>{ label }</button> }
}
