//! The tools that answer a question, find a run, shorten a run, and check a challenge's protecting rule.

mod answer;
mod bounds;
mod completion;
mod condition_field;
mod find_answer;
mod find_tab;
mod progress;
mod protection;
mod question_list;
mod questions_tab;
mod shorten_tab;
mod start;

pub(super) use answer::later_actions_note;
pub(super) use completion::alias_phrases;
pub use find_tab::FindTab;
pub use protection::ProtectionSearch;
pub use questions_tab::QuestionsTab;
pub use shorten_tab::ShortenTab;

use crate::components::tools::kept::ToolState;
use crate::state::{RunState, TaskHandle, use_task};
use crate::worker::jobs::{Find, Shorten};
use crate::worker::messages::Job;
use find_tab::FindForm;
use playground_engine::recipe::Recipe;
use questions_tab::QuestionsForm;
use shorten_tab::ShortenForm;
use std::rc::Rc;
use yew::html::ChildrenProps;
use yew::prelude::*;

/// The state of [`QuestionsTab`].
pub(super) type QuestionsContext = TabContext<QuestionsForm, Find>;
/// The state of [`FindTab`].
pub(super) type FindContext = TabContext<FindForm, Find>;
/// The state of [`ShortenTab`].
pub(super) type ShortenContext = TabContext<ShortenForm, Shorten>;

/// A tab's form and its task.
pub(super) struct TabContext<Form, J: Job> {
    form: UseStateHandle<Form>,
    task: TaskHandle<J>,
    /// The run that was open when the task was started.
    subject: UseStateHandle<Option<Rc<Subject>>>,
}

impl<Form, J: Job> Clone for TabContext<Form, J> {
    fn clone(&self) -> Self {
        Self { form: self.form.clone(), task: self.task.clone(), subject: self.subject.clone() }
    }
}

impl<Form: PartialEq, J: Job> PartialEq for TabContext<Form, J> {
    fn eq(&self, other: &Self) -> bool {
        (&self.form, &self.task, &self.subject) == (&other.form, &other.task, &other.subject)
    }
}

impl<Form, J: Job> TabContext<Form, J> {
    /// Starts `request`, replacing any earlier task, and remembers that it was started for `run`.
    fn start(&self, request: J::Request, run: &RunState) {
        self.subject.set(Some(Rc::new(Subject { run: run.session.borrow().recipe(), title: run.title() })));
        self.task.start(request);
    }
}

/// The run that a task is about.
#[derive(PartialEq)]
struct Subject {
    run: Recipe,
    title: String,
}

impl<Form: Default + PartialEq + 'static, J: Job> ToolState for TabContext<Form, J> {
    fn provider(children: Html) -> Html {
        html! { <TabProvider<Form, J>>{ children }</TabProvider<Form, J>> }
    }
}

/// Holds a tab's form and result while the tab is closed. Its task goes on meanwhile.
#[component]
fn TabProvider<Form: Default + PartialEq + 'static, J: Job>(props: &ChildrenProps) -> Html {
    let context =
        TabContext { form: use_state_eq(Form::default), task: use_task(), subject: use_state(|| None) };
    html! {
        <ContextProvider<TabContext<Form, J>> {context}>{ props.children.clone() }</ContextProvider<TabContext<Form, J>>>
    }
}

/// Returns a tab's context. A task about another protocol than `slug` is discarded.
#[hook]
fn use_tab<Form: PartialEq + 'static, J: Job>(slug: &'static str) -> TabContext<Form, J> {
    let context = use_context::<TabContext<Form, J>>().expect("the tab is inside a TabProvider");
    let TabContext { task, subject, .. } = context.clone();
    use_effect_with(slug, move |slug| {
        if subject.as_ref().is_some_and(|subject| subject.run.protocol != *slug) {
            task.clear();
        }
    });
    context
}
