//! The dialog that tests a WebAssembly module.

mod form;
mod tester;

use super::details::note;
use super::loader::{Loader, Status};
use crate::components::panel::{ToolPanel, worker_failure};
use crate::state::Phase;
use crate::ui::file::{save_bytes, take_chosen};
use crate::ui::{Button, Dialog, dom, focus};
use playground_module::BUILD_COMMAND;
use playground_service::module::{Plan, Progress, Report, RunSummary};
use tester::{Problem, Tester, use_tester};
use web_sys::File;
use yew::prelude::*;

const LIMITS: &str = "Go and single-threaded Rust work; Python and threads need quorum. In virtual time, goroutines are never \
    preempted and computing takes no time, so this test cannot find data races or slow code. ";
const TEST_BUTTON_ID: &str = "module-start";
const STATUS_ID: &str = "module-status";

/// Renders the dialog for testing a module, or nothing while it is closed.
/// As a hook, it keeps its state in the calling component, so the form and the last failure survive closing the dialog.
#[hook]
pub(super) fn use_module_dialog(loader: Loader, is_viewer_shown: bool) -> Html {
    let is_open = *loader.status() == Status::TestingModule;
    let on_close = loader.callback(|loader, ()| loader.reset(Status::Closed));
    let tester = use_tester(loader, is_open);
    let close = on_close.clone();
    use_effect_with(is_viewer_shown, move |_| {
        if is_open && !is_viewer_shown {
            close.emit(());
        }
    });
    use_effect_with((tester.task.phase(), tester.problem.is_some()), |_| {
        if let Some(status) = dom::by_id(STATUS_ID).filter(|status| status.child_element_count() > 0) {
            status.scroll_into_view_with_bool(false);
        }
    });
    if !is_open {
        return Html::default();
    }
    let ondrop = tester.callback(|tester, event: DragEvent| {
        event.prevent_default();
        tester.choose(event.data_transfer().and_then(|data| data.files()?.get(0)));
    });
    html! {
        <div class="module" {ondrop}>
            <Dialog title="Test a Go program" {on_close}>
                <ToolPanel id="module-test" class="module-test" label="The module and its test">
                    <p>{ "Build your Maelstrom node, unchanged, as a WebAssembly module:" }</p>
                    <pre translate="no" class="recording-text">{ BUILD_COMMAND }</pre>
                    { file_chooser(&tester) }
                    { test_form(&tester) }
                    <div id={STATUS_ID} class="module-status" role="status">{ status(&tester) }</div>
                    <p class="fine">{ LIMITS }<a href="manual/modules.html" target="_blank" rel="noopener">{ "Manual" }</a></p>
                </ToolPanel>
            </Dialog>
        </div>
    }
}

fn file_chooser(tester: &Tester) -> Html {
    let onchange = tester.callback(|tester, event: Event| tester.choose(take_chosen(&event).pop()));
    html! {
        <div class="recording-drop">
            <p role="status">
                if let Some(file) = tester.loader.module() {
                    <b>{ file.name() }</b>
                    if tester.example.as_ref() == Some(file) {
                        <br />{ "The example never resends a value, unless you give it the argument “retry”." }
                    }
                } else {
                    { "Drop the file here. It stays on this computer." }
                }
            </p>
            <div class="button-row">
                <label class="button file-button">{ "Choose a file" }<input type="file" {onchange} /></label>
                <Button label="Use the example" onclick={tester.callback(|tester, _| tester.choose_example())} />
            </div>
        </div>
    }
}

fn test_form(tester: &Tester) -> Html {
    let is_busy = tester.task.phase().is_busy();
    let onsubmit = tester.callback(|tester, event: SubmitEvent| {
        event.prevent_default();
        tester.test();
    });
    let cancel = tester.callback(|tester, event: MouseEvent| {
        // The same element becomes the Test button during this click, and would submit the form.
        event.prevent_default();
        tester.task.cancel();
    });
    let replay = tester.callback(|tester, _| {
        focus::focus_id(TEST_BUTTON_ID);
        tester.replay();
    });
    html! {
        <form {onsubmit}>
            { form::fields(&tester.form, &tester.form.setter().into()) }
            <div class="button-row">
                if is_busy {
                    <button type="button" class="button" onclick={cancel}>{ "Stop" }</button>
                } else {
                    <button id={TEST_BUTTON_ID} type="submit" class="button primary">{ "Test" }</button>
                }
                if !is_busy && tester.can_replay() {
                    <Button label="Play the same case" onclick={replay} />
                }
            </div>
        </form>
    }
}

fn status(tester: &Tester) -> Html {
    let error = |text: &str| html! { <p class="recording-error">{ text }</p> };
    let name = tester.loader.module().map(File::name).unwrap_or_default();
    let refusal = |reason: &str| error(&format!("{name} can't be tested: {reason}."));
    if let Some(problem) = &*tester.problem {
        return match problem {
            Problem::NoFile => error("Choose a file first, or use the example."),
            Problem::NoTest => error("Choose a challenge or a workload first."),
            Problem::UnreadableFile => {
                refusal("it has changed since it was chosen, or cannot be read. Choose or drop it again")
            }
            Problem::ExampleNotDownloaded => html! {
                <>
                    <p>{ "The example could not be downloaded." }</p>
                    <div class="button-row"><Button label="Try again" onclick={tester.callback(|tester, _| tester.choose_example())} /></div>
                </>
            },
        };
    }
    let report = tester.task.report();
    let valid_count = if let Some(Ok(report)) = report.as_deref() { report.valid_count } else { 0 };
    match (&tester.task.phase(), report.as_deref()) {
        (Phase::Running, _) => progress(tester, valid_count),
        (Phase::Refused(reason), _) | (_, Some(Err(reason))) => refusal(reason),
        (_, Some(Ok(Report { run: Some(run), sentence, .. }))) => {
            verdict(tester, run.verdict.title(), run, sentence)
        }
        (Phase::Cancelled, Some(Ok(Report { last_passed: Some(run), sentence, .. }))) => {
            verdict(tester, "Stopped", run, &format!("{sentence} The last complete seed is kept:"))
        }
        (Phase::Cancelled, _) => note("The test was stopped before its first result."),
        _ => worker_failure(&tester.task),
    }
}

fn progress(tester: &Tester, valid_count: usize) -> Html {
    let Some(request) = tester.task.request() else { return Html::default() };
    let mut share = None;
    let text = match tester.task.progress().as_deref() {
        None => "Compiling the module".into(),
        Some(&Progress::Seed { seed, second, fraction_done }) if !matches!(request.plan, Plan::Replay(_)) => {
            let (fraction_done, left) = tester.estimate.borrow_mut().update(tester.elapsed(), fraction_done);
            share = Some(fraction_done);
            let left = left.map_or(String::new(), |left| format!(" · {left}"));
            // Only the first seed is played alone. Later seeds report out of order.
            if valid_count == 0 {
                format!("Seed {seed} is at {second} s{left}")
            } else {
                format!("{valid_count} passed{left}")
            }
        }
        Some(Progress::Seed { .. } | Progress::Case) => "Playing the same case".into(),
        Some(Progress::Shortening(None)) => "Shortening the failure".into(),
        Some(Progress::Shortening(Some(size))) => format!("Shortening the failure: {size}"),
        Some(Progress::Finished) => String::new(),
    };
    html! { <><p aria-live="off">{ text }</p><progress aria-label="Testing" value={share.map(|share| share.to_string())} /></> }
}

fn verdict(tester: &Tester, title: &str, run: &RunSummary, seeds_sentence: &str) -> Html {
    let view = tester.callback(|tester, _| tester.with_run(|run| tester.view(run)));
    let save = tester.callback(|tester, _| tester.with_run(|run| _ = save_bytes(&run.file, &run.file_name)));
    html! {
        <>
            <p>
                <b>{ format!("{title}. ") }</b>{ seeds_sentence }
                if let Phase::Failed(reason) = tester.task.phase() {
                    { format!(" It could not be shortened: {reason}.") }
                }
            </p>
            <p>{ &run.sentence }</p>
            for warning in &run.warnings {
                <p class="recording-warning"><b>{ "Warning: " }</b>{ warning }</p>
            }
            <div class="button-row">
                <Button label="Step through the run" onclick={view} />
                <Button label="Save the recording" onclick={save} />
            </div>
        </>
    }
}
