//! The progress of a job, and the ways in which it can end without an answer.

use super::job::{Job, Status};
use crate::components::panel::WorkerFailure;
use crate::ui::text::{capitalised, grouped};
use crate::worker::jobs::find::{Progress, Reply, Request};
use playground_core::search::{FindPhase, FindProgress, FindQuery};
use yew::prelude::*;

/// Renders a running job's progress and Cancel button, or why it was refused or has failed. Otherwise renders nothing.
pub(super) fn job_status(job: &Job) -> Html {
    if let Some(Reply::Refused(reason)) = job.reply() {
        return html! { <p class="find-refused" role="alert">{ format!("{}.", capitalised(reason)) }</p> };
    }
    match &job.state.status {
        Status::Running(progress) => running(job, *progress),
        Status::Failed(reason) => {
            html! { <WorkerFailure reason={reason.clone()} on_retry={job.callback::<()>(Job::retry)} /> }
        }
        Status::Idle | Status::Cancelled | Status::Done(_) => Html::default(),
    }
}

/// Describes the work of a search: `Random runs: 2,000. States: 41,210.`
pub(super) fn effort(progress: &FindProgress) -> String {
    format!("Random runs: {}. States: {}.", grouped(progress.runs.into()), grouped(progress.states))
}

fn running(job: &Job, progress: Option<Progress>) -> Html {
    let (phase, counts, bar) = match progress {
        None => ("Starting", String::new(), None),
        Some(Progress::Shorten(progress)) => {
            let counts = format!("Actions left: {} of {}.", progress.actions, progress.actions_before);
            ("Removing actions", counts, None)
        }
        Some(Progress::Search(progress)) => {
            // A challenge is checked with the default numbers of runs and states.
            let defaults = FindQuery::new("");
            let query = match job.state.question.as_ref().map(|question| &question.request) {
                Some(Request::Find { query, .. }) => query,
                _ => &defaults,
            };
            let (phase, bar) = match progress.phase {
                FindPhase::Sampling => {
                    ("Trying random runs", Some((progress.runs.into(), query.runs.into())))
                }
                FindPhase::Checking => ("Running the model checker", Some((progress.states, query.states))),
                FindPhase::Shortening | FindPhase::Done => ("Shortening a run that was found", None),
            };
            (phase, effort(&progress), bar)
        }
    };
    html! {
        <div class="under-way find-progress">
            <p><b role="status">{ phase }</b><span class="fine">{ counts }</span></p>
            <button type="button" class="button" onclick={job.callback::<MouseEvent>(Job::cancel)}>{ "Cancel" }</button>
            if let Some((value, max)) = bar {
                <progress key="known" aria-label={phase} max={max.max(1).to_string()} value={value.min(max).to_string()} />
            } else {
                <progress key="unknown" aria-label={phase} />
            }
        </div>
    }
}
