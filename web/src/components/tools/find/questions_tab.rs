//! The tab *Ask*: lists a system's questions, answers the one that is picked, and leads to the user's own question.

use super::bounds::FindBounds;
use super::find_answer::{find_answer, has_faulty_variant};
use super::find_tab::FindForm;
use super::progress::task_status;
use super::question_list::{FILTER_ID, QuestionList};
use super::{TabContext, use_tab};
use crate::navigation::location;
use crate::state::{
    LayoutAction, RunAction, RunState, SearchTab, use_dispatcher, use_query, use_run, use_task_for,
};
use crate::ui::focus;
use crate::ui::hooks::use_change;
use crate::worker::jobs::{Find, ListQuestions};
use playground_engine::recipe::Recipe;
use playground_service::find::{Bounds, Request};
use playground_service::questions::Question;
use playground_service::text::system_title;
use std::rc::Rc;
use yew::prelude::*;

const HEADING_ID: &str = "question-asked";

/// The user's input in the list of questions.
#[derive(Clone, Default, PartialEq)]
pub(in crate::components::tools) struct QuestionsForm {
    /// The slug of the system that this form was filled in for.
    slug: &'static str,
    filter: String,
    /// The question whose answer is shown in place of the list.
    asked: Option<Question>,
    bounds: Bounds,
    /// The error message, if the search for the selected question could not be started.
    refusal: Option<String>,
}

/// The list of questions, or the answer to the picked question.
#[component]
pub fn QuestionsTab() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let slug = run.entry.meta.slug;
    let (tab, find_tab) = (use_tab::<QuestionsForm, Find>(slug), use_tab::<FindForm, Find>(slug));
    let form = if tab.form.slug == slug {
        (*tab.form).clone()
    } else {
        QuestionsForm { slug, ..QuestionsForm::default() }
    };
    // A link carries a program's source to the worker.
    let list = use_task_for::<ListQuestions, _, _>(run.id, form.asked.is_none().then_some(slug), |slug| {
        Recipe::new(slug).to_link()
    });
    // When the list and an answer replace each other, the pressed button is gone.
    use_change(form.asked.is_some(), |&shows_answer| {
        focus::focus_id(if shows_answer { HEADING_ID } else { FILTER_ID });
    });

    let on_form = Callback::from(tab.form.setter());
    let on_ask = {
        let (tab, form, run, list, dispatcher) =
            (tab.clone(), form.clone(), run.clone(), list.clone(), dispatcher.clone());
        Callback::from(move |(question, bounds): (Question, Bounds)| {
            tab.task.clear();
            tab.task.take_worker_of(&list);
            let started = question.request_within(run.entry, &bounds).map(|request| tab.start(request, &run));
            let refusal = started.err().map(|error| error.to_string());
            tab.form.set(QuestionsForm { asked: Some(question), bounds, refusal, ..form.clone() });
            dispatcher.send(RunAction::Pause);
        })
    };
    let on_pick = on_ask.reform(|question: Question| (question.clone(), question.bounds.into()));
    // The form's slug is empty only until the form is first used, so `?ask=` is applied only once.
    use_addressed_question(list.result().filter(|_| tab.form.slug.is_empty()), on_pick.clone());
    // Each of these buttons disappears when it is pressed.
    let on_properties = dispatcher.reform(|_| {
        focus::move_to_tool_panel();
        LayoutAction::OpenSearch(SearchTab::Check)
    });
    let find_form = find_tab.form.clone();
    let on_own_condition = dispatcher.reform(move |_| {
        find_form.set(find_form.focused());
        LayoutAction::OpenSearch(SearchTab::Find)
    });
    let on_condition = dispatcher.reform(move |condition: String| {
        find_tab.task.clear();
        find_tab.form.set(FindForm::new(slug, condition));
        LayoutAction::OpenSearch(SearchTab::Find)
    });
    if let Some(question) = &form.asked {
        let asked = Asked { question, form: &form, tab: &tab, on_form };
        return html! {
            <div class="find" key="answer">
                { asked.heading() }
                { for form.refusal.as_deref().map(super::progress::refusal) }
                { find_answer(&tab.task, &run, &dispatcher) }
                { for tab.task.request().map(|request| other_parameters(&request, question, &run, &on_condition)) }
                { asked.options(&on_ask) }
            </div>
        };
    }
    html! {
        <div class="find" key="list">
            <div class="button-row">
                <button type="button" id="ask-condition" class="button" onclick={on_own_condition}>{ "Type a condition" }</button>
                <button type="button" id="ask-properties" class="button" onclick={on_properties}>{ "Can any property be violated?" }</button>
            </div>
            if list.phase().error().is_some() {
                { task_status(&list, None) }
            } else {
                <QuestionList questions={list.result()} filter={form.filter.clone()} {on_condition}
                    on_filter={on_form.reform(move |filter| QuestionsForm { filter, ..form.clone() })}
                    {on_pick} />
            }
        </div>
    }
}

/// Picks the question that `?ask=ID` names, as soon as `questions` has that question.
#[hook]
fn use_addressed_question(questions: Option<Rc<Vec<Question>>>, on_pick: Callback<Question>) {
    let query = use_query();
    let wanted =
        questions.and_then(|all| all.iter().find(|own| query.ask.as_ref() == Some(&own.id)).cloned());
    use_effect_with(wanted.is_some(), move |_| {
        if let Some(question) = wanted {
            location::remove_ask_parameter();
            on_pick.emit(question);
        }
    });
}

/// The data needed to render the controls that accompany the selected question's answer.
struct Asked<'a> {
    question: &'a Question,
    form: &'a QuestionsForm,
    tab: &'a TabContext<QuestionsForm, Find>,
    on_form: Callback<QuestionsForm>,
}

impl Asked<'_> {
    fn heading(&self) -> Html {
        let (task, slug) = (self.tab.task.clone(), self.form.slug);
        let onclick = self.on_form.reform(move |_: MouseEvent| {
            task.clear();
            QuestionsForm { slug, ..QuestionsForm::default() }
        });
        html! {
            <>
                <button type="button" class="button questions-back" {onclick}>{ "← All questions" }</button>
                <h3 id={HEADING_ID} tabindex="-1">{ &self.question.question }</h3>
            </>
        }
    }

    fn options(&self, on_ask: &Callback<(Question, Bounds)>) -> Html {
        let (form, again) = (self.form.clone(), (self.question.clone(), self.form.bounds.clone()));
        html! {
            <details class="find-options">
                <summary>{ "Options" }</summary>
                <FindBounds bounds={form.bounds.clone()}
                    on_change={self.on_form.reform(move |bounds| QuestionsForm { bounds, ..form.clone() })} />
                <button type="button" class="button" onclick={on_ask.reform(move |_| again.clone())}>{ "Ask again" }</button>
            </details>
        }
    }
}

/// Renders a warning if the open run has non-default parameters that differ from the question's, since the answer may not apply to it.
fn other_parameters(
    request: &Request,
    question: &Question,
    run: &RunState,
    on_condition: &Callback<String>,
) -> Html {
    let [asked, open] = [&request.start, &run.recipe].map(|recipe| system_title(run.entry, recipe));
    let condition = question.condition.clone();
    let has_twin = has_faulty_variant(run);
    html! {
        // A question names the parameters that it changes, so the defaults need no warning.
        if open != asked && open != run.entry.meta.title {
            <div class={classes!("find-other-run", (!has_twin).then_some("is-quiet"))}>
                <p>{ format!("This is not about the open run, which is {open}.") }</p>
                if question.start.is_empty() {
                    <button type="button" class="button" onclick={on_condition.reform(move |_| condition.clone())}>
                        { "Search with those…" }
                    </button>
                }
            </div>
        }
    }
}
