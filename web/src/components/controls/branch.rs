//! The list of a run's branches.

use crate::state::{RunAction, use_dispatcher, use_run};
use crate::ui::{Select, SelectOption};
use playground_scene::words::counted;
use yew::prelude::*;

/// A drop-down list that switches between branches. It renders nothing while there is only one branch.
#[component]
pub(super) fn BranchSelect() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let branches = run.session.borrow().branches();
    if branches.len() < 2 {
        return Html::default();
    }
    let labels = branches.iter().enumerate().map(|(index, branch)| match branch.parent {
        None => format!("Original run · {}", counted(branch.head as usize, "step")),
        Some(_) => format!("{}: at step {}, {}", index + 1, branch.forked_at, branch.title),
    });
    let options = SelectOption::numbered(labels);
    let on_change = dispatcher.reform(|index: String| RunAction::SwitchBranch(index.parse().unwrap_or(0)));
    html! { <Select label="Branch" class="branch" {options} value={run.branch.to_string()} {on_change} /> }
}
