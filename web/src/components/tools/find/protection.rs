//! The check whether a challenge can still be won with its protecting rule on.

use super::answer::{VerdictKind, fragment_at_end, verdict_box};
use super::progress::{Activity, effort, task_status};
use crate::protocols;
use crate::state::{Dispatcher, Phase, RunAction, use_dispatcher, use_task};
use crate::worker::jobs::CheckProtection;
use playground_analysis::search::FindProgress;
use playground_course::lesson::{ProtectionVerdict, Task};
use playground_service::protection::{Report, question};
use std::mem::discriminant;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// Properties of [`ProtectionSearch`].
#[derive(Properties, PartialEq)]
pub struct ProtectionSearchProps {
    /// The task. Give the component a key that changes with it.
    pub task: Rc<Task>,
}

/// A button that searches for a winning play with the rule on, and its verdict. Renders nothing unless the task is a challenge.
#[component]
pub fn ProtectionSearch(ProtectionSearchProps { task }: &ProtectionSearchProps) -> Html {
    let (dispatcher, search) = (use_dispatcher(), use_task::<CheckProtection>());
    // The lesson's text scrolls, so the progress and the verdict could appear out of sight.
    let node = use_node_ref();
    let is_started = search.phase() != Phase::Idle;
    use_effect_with((node.clone(), is_started.then_some(discriminant(&search.phase()))), |(node, status)| {
        if let Some(element) = node.cast::<Element>().filter(|_| status.is_some()) {
            element.scroll_into_view_with_bool(false);
        }
    });
    let Some(question) = question(protocols::catalogue(), task) else { return Html::default() };
    let onclick = {
        let (search, task) = (search.clone(), task.clone());
        move |_| search.start((*task).clone())
    };
    let activity = search.progress().map(|progress| Activity::of_search(&progress));
    let report = search.result().and_then(|report| (*report).clone());
    html! {
        <div class="lesson-box find protection" ref={node}>
            <h2>{ "Test the fix" }</h2>
            <p>{ question }</p>
            <div class="button-row">
                <button type="button" class="button" {onclick}>{ "Search for a winning play" }</button>
            </div>
            <div>{ task_status(&search, activity) }</div>
            <div class="find-answers" aria-live="polite">
                if let Some((report, progress)) = report.zip(search.progress()) {
                    { protection_verdict(&report, &progress, &dispatcher) }
                } else if search.phase() == Phase::Cancelled {
                    <p>{ "Cancelled, so there is no verdict." }</p>
                }
            </div>
        </div>
    }
}

fn protection_verdict(report: &Report, progress: &FindProgress, dispatcher: &Dispatcher) -> Html {
    let (kind, run) = match &report.verdict {
        ProtectionVerdict::Proved(_) => (VerdictKind::Protected, None),
        ProtectionVerdict::Sampled(_) => (VerdictKind::Unknown, None),
        ProtectionVerdict::Wins(recipe) => (VerdictKind::Unprotected, Some(fragment_at_end(recipe))),
    };
    let details = html! {
        <>
            <p>{ &report.sentence }</p>
            if let Some(onclick) = run.map(|run| dispatcher.callback(RunAction::OpenFragment(run))) {
                <div class="button-row"><button type="button" class="button" {onclick}>{ "Open this run" }</button></div>
            }
            <p class="fine">{ effort(progress) }</p>
        </>
    };
    verdict_box(kind, &report.headline, details)
}
