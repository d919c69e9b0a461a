//! The progress of a task, and the ways in which it can end without an answer.

use crate::components::manual;
use crate::components::panel::worker_failure;
use crate::state::{Phase, TaskHandle};
use crate::worker::messages::Job;
use playground_analysis::search::{FindPhase, FindProgress};
use playground_scene::words::{capitalised, grouped};
use yew::prelude::*;

/// What a running task is doing.
pub(super) struct Activity {
    pub(super) title: &'static str,
    pub(super) counts: String,
    /// The work done and the work in all, if that is known.
    pub(super) bar: Option<(u64, u64)>,
}

impl Activity {
    /// Describes a search for a run.
    pub(super) fn of_search(progress: &FindProgress) -> Self {
        let (title, bar) = match progress.phase {
            FindPhase::Sampling => {
                ("Trying random runs", Some((progress.runs.into(), progress.runs_max.into())))
            }
            FindPhase::Checking => {
                ("Running the model checker", Some((progress.states, progress.states_max)))
            }
            FindPhase::Shortening | FindPhase::Done => ("Shortening a run that was found", None),
        };
        Self { title, counts: effort(progress), bar }
    }
}

/// Renders a running task's activity and Cancel button, or why it was refused or has failed. Otherwise renders nothing.
pub(super) fn task_status<J: Job>(task: &TaskHandle<J>, activity: Option<Activity>) -> Html {
    let Activity { title, counts, bar } =
        activity.unwrap_or(Activity { title: "Starting", counts: String::new(), bar: None });
    match task.phase() {
        Phase::Running | Phase::Paused => html! {
            <div class="under-way find-progress">
                <p><b role="status">{ title }</b><span class="fine">{ counts }</span></p>
                <button type="button" class="button" onclick={task.callback::<MouseEvent>(TaskHandle::cancel)}>{ "Cancel" }</button>
                if let Some((value, max)) = bar {
                    <progress key="known" aria-label={title} max={max.max(1).to_string()} value={value.min(max).to_string()} />
                } else {
                    <progress key="unknown" aria-label={title} />
                }
            </div>
        },
        Phase::Refused(reason) => refusal(&reason),
        Phase::Failed(_) => worker_failure(task),
        Phase::Idle | Phase::Cancelled | Phase::Finished => Html::default(),
    }
}

/// Renders the error message for a rejected request, with links to the manual.
pub(super) fn refusal(reason: &str) -> Html {
    html! {
        <>
            <p class="find-refused" role="alert">{ format!("{}.", capitalised(reason)) }</p>
            { manual::link_row(&[manual::SEARCHING, manual::CONDITIONS]) }
        </>
    }
}

/// Formats how much a search has explored, for example `Random runs: 2,000. States: 41,210.`
pub(super) fn effort(progress: &FindProgress) -> String {
    format!("Random runs: {}. States: {}.", grouped(progress.runs.into()), grouped(progress.states))
}
