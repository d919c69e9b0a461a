//! The code that embeds the run in another page. It opens at the current step.

use super::copy_with_notice;
use super::snippet::Snippet;
use super::snippet_form::SnippetForm;
use crate::components::panel::worker_failure;
use crate::state::{Phase, RunState, use_dispatcher, use_run, use_task_for};
use crate::ui::select_all_text;
use crate::worker::jobs::Export;
use playground_export::{Format, Options, Request, Subject};
use playground_scene::stage::compact::story;
use yew::prelude::*;

/// A form of options, and the resulting code. A worker draws the still picture.
#[component]
pub(super) fn EmbedTab() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let snippet = use_state(Snippet::default);
    let wanted = (snippet.has_still && snippet.format.has_element()).then(|| still_options(&run, &snippet));
    let (wants_still, session) = (wanted.is_some(), run.session.clone());
    let task = use_task_for::<Export, _, _>(run.id, wanted, move |options| Request {
        run: session.borrow().recipe(),
        options: options.clone(),
    });
    let report = task.result().filter(|_| wants_still && !task.phase().is_busy());
    let exported = report.as_deref().and_then(|report| report.as_ref().ok());
    let still = exported.map(|exported| String::from_utf8_lossy(&exported.files[0])).unwrap_or_default();
    let status = match (task.phase(), report.as_deref()) {
        _ if !wants_still || exported.is_some() => html! { <p class="fine">{ snippet.format.advice() }</p> },
        (Phase::Failed(_), _) => worker_failure(&task),
        (_, Some(Err(error))) => {
            html! { <p class="lost" role="alert">{ format!("There is no still picture: {error}.") }</p> }
        }
        _ => html! { <p class="fine" role="status">{ "Drawing the still picture…" }</p> },
    };
    let code = snippet.code(&run.url(), &run.title(), &still);
    let (value, set_snippet) = (code.clone(), snippet.setter());
    let is_waiting = wants_still && task.phase().is_busy();
    let onclick = move |_| copy_with_notice(&dispatcher, &code, "embed code");
    html! {
        <>
            <SnippetForm snippet={(*snippet).clone()} on_change={move |changed| set_snippet.set(changed)} />
            <div class="field">
                <textarea id="share-code" aria-label="Embed code" rows="6" readonly=true {value} onfocus={select_all_text} />
                <button type="button" class="button primary" disabled={is_waiting} {onclick}>{ "Copy embed code" }</button>
            </div>
            { status }
        </>
    }
}

/// Returns the options for a picture of what the embedded run shows first.
fn still_options(run: &RunState, snippet: &Snippet) -> Options {
    let subject = match snippet.panel.split(',').next() {
        Some("topology") => Subject::Topology,
        Some("figure") => Subject::Figure,
        _ => Subject::Embed,
    };
    let is_opening = run.branch == 0 && run.scenario_steps.is_some_and(|steps| steps.start == run.frame.step);
    Options {
        last: Some(run.frame.step),
        title: Some(run.title()),
        caption: run.scenario.filter(|_| is_opening).map(|scenario| story(scenario.caption)),
        ..Options::new(subject, Format::Html)
    }
}
