//! The sweep's form, job and results, which outlast the panel.

use super::draft;
use super::form::SweepForm;
use super::theory::TheoryInput;
use crate::components::tools::kept::ToolState;
use crate::state::{TaskHandle, Tool, use_drafts, use_layout, use_run, use_task};
use crate::worker::jobs::SweepVariants;
use yew::html::ChildrenProps;
use yew::prelude::*;

/// The sweep of one run.
#[derive(Clone, PartialEq)]
pub(super) struct Sweep {
    pub(super) run_id: u32,
    pub(super) form: UseStateHandle<SweepForm>,
    pub(super) theory: UseStateHandle<TheoryInput>,
    /// The index of the measure whose results the user has chosen to see.
    pub(super) selected: UseStateHandle<Option<usize>>,
    pub(super) task: TaskHandle<SweepVariants>,
}

impl ToolState for Sweep {
    fn provider(children: Html) -> Html {
        html! { <ProviderOfOpenRun>{ children }</ProviderOfOpenRun> }
    }
}

/// Starts anew with each run, because a sweep's results describe only the run that was swept.
#[component]
fn ProviderOfOpenRun(props: &ChildrenProps) -> Html {
    let run = use_run();
    html! { <SweepProvider key={run.id}>{ props.children.clone() }</SweepProvider> }
}

#[component]
fn SweepProvider(props: &ChildrenProps) -> Html {
    let (run, drafts, layout) = (use_run(), use_drafts(), use_layout());
    let context = Sweep {
        run_id: *use_memo((), |()| run.id),
        form: use_state(|| draft::load(&drafts, run.entry.meta, &run.recipe)),
        theory: use_state(TheoryInput::default),
        selected: use_state(|| None),
        task: use_task(),
    };
    let task_of_closed_panel = (!layout.shows(Tool::Measures)).then(|| context.task.clone());
    use_effect_with(task_of_closed_panel, |task| task.iter().for_each(TaskHandle::end_idle_worker));
    html! { <ContextProvider<Sweep> {context}>{ props.children.clone() }</ContextProvider<Sweep>> }
}
