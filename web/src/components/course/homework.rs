//! *Set as homework*: the lecturer picks tasks of a lesson, and gets one link.

use super::BuiltInLesson;
use super::picker::{LessonPicker, Offered};
use crate::components::manual;
use crate::components::panel::{ToolPanel, worker_failure};
use crate::navigation::lesson::short_address;
use crate::navigation::{homework, location};
use crate::state::{LessonSource, TaskHandle, use_dispatcher, use_run, use_task};
use crate::ui::{Button, Checkbox, select_all_text};
use crate::worker::jobs::CheckVariant;
use crate::worker::jobs::variant::VariantRequest;
use playground_course::assignment::{self, Selection};
use playground_course::lesson::Lesson;
use playground_scene::words::counted;
use std::rc::Rc;
use yew::prelude::*;

/// The content of the dialog, which starts with the open lesson.
#[component]
pub fn SetHomework() -> Html {
    let run = use_run();
    let source = use_state(|| {
        let origin = &run.shown_lesson().filter(|state| !state.lesson.is_homework)?.origin;
        Some(LessonSource { markdown: origin.markdown.clone(), address: origin.address.clone(), page: None })
    });
    let set_source = source.setter();
    html! {
        <ToolPanel id="set-homework" class="set-homework" label="Homework">
            <LessonPicker id="picked-lesson" offered={Offered::Both} on_pick={move |source| set_source.set(source)} />
            if let Some(source) = &*source {
                <HomeworkForm key={assignment::id_of(&source.markdown)} markdown={source.markdown.clone()} built_in={built_in_address(source)} />
            } else {
                <p>{ "Choose a lesson. You then pick its tasks, and get one link for the class." }</p>
            }
            { manual::link_row(&[manual::TEACHING, manual::HOMEWORK]) }
        </ToolPanel>
    }
}

fn built_in_address(source: &LessonSource) -> Option<AttrValue> {
    let address = short_address(source.address.as_deref()?)?;
    BuiltInLesson::all().iter().any(|lesson| lesson.address() == address).then(|| address.into())
}

#[derive(Properties, PartialEq)]
pub(super) struct HomeworkFormProps {
    /// The lesson. Give the form a new key when the lesson changes.
    pub(super) markdown: Rc<str>,
    /// The address of a built-in lesson.
    #[prop_or_default]
    pub(super) built_in: Option<AttrValue>,
}

/// The tasks of a lesson, all picked at first, and the link for the picked tasks.
#[component]
pub(super) fn HomeworkForm(HomeworkFormProps { markdown, built_in }: &HomeworkFormProps) -> Html {
    let job = use_task::<CheckVariant>();
    // The homework with all tasks, which is the first result of the job.
    let whole = use_mut_ref(|| None::<Rc<Lesson>>);
    let picked = use_state(|| None::<Selection>);
    let wanted = (*picked).clone().unwrap_or_default();
    use_effect_with(wanted.clone(), {
        let job = job.clone();
        let markdown = markdown.clone();
        move |wanted: &Selection| {
            job.start(VariantRequest {
                markdown: markdown.to_string(),
                student: None,
                homework: Some(wanted.clone()),
            });
        }
    });
    let is_current = job.request().is_some_and(|request| request.homework.as_ref() == Some(&wanted));
    let report = job.result().filter(|_| is_current);
    let outcome = report.as_deref().map(|report| -> Result<_, String> {
        let report = report.as_ref().map_err(String::clone)?;
        if let Some(error) = report.checked.first_error() {
            return Err(format!("the lesson has a mistake: {}", error.text));
        }
        if whole.borrow().is_none() {
            whole.replace(report.checked.lesson.clone().map(Rc::new));
        }
        Ok(report.markdown.as_str())
    });
    let whole = whole.borrow().clone();
    let selection = (*picked).clone().or_else(|| whole.as_deref().map(Selection::all_of)).unwrap_or_default();
    let result = match outcome {
        _ if whole.is_some() && selection.tasks.is_empty() => html! { <p role="status">{ "Pick at least one task." }</p> },
        None => waiting(&job),
        Some(derived) => derived.and_then(|derived| link_box(derived, built_in.as_deref(), &selection)).unwrap_or_else(|why| {
            html! { <p class="course-error" role="alert">{ format!("There is no link, because {why}.") }</p> }
        }),
    };
    html! {
        <>
            if let Some(lesson) = &whole {
                { task_list(lesson, &selection, &picked.setter()) }
            }
            { result }
        </>
    }
}

fn waiting(job: &TaskHandle<CheckVariant>) -> Html {
    if job.phase().has_failed() {
        return worker_failure(job);
    }
    let (done, total) = job.progress().map_or((0, 1), |progress| *progress);
    html! { <progress aria-label="Blocks played" value={done.to_string()} max={total.to_string()} /> }
}

fn task_list(lesson: &Lesson, selection: &Selection, set_picked: &UseStateSetter<Option<Selection>>) -> Html {
    let pick = |next: Selection| {
        let set_picked = set_picked.clone();
        Callback::from(move |_: bool| set_picked.set(Some(next.clone())))
    };
    let ids = Selection::all_of(lesson).tasks;
    let row = |id: &String, label: &str, is_varied: bool, points: Option<u32>| {
        let toggled = ids.iter().filter(|other| selection.tasks.contains(other) != (*other == id));
        let next = Selection { tasks: toggled.cloned().collect(), ..selection.clone() };
        let variation = if is_varied { "Varies with the student id" } else { "The same for every student" };
        let points = points.map_or("not graded".into(), |points| counted(points as usize, "point"));
        html! {
            <div class="homework-task">
                <Checkbox label={label.to_owned()} checked={selection.tasks.contains(id)} on_change={pick(next)} />
                <p class="fine">{ format!("{variation} · {points}") }</p>
            </div>
        }
    };
    let on_hints = pick(Selection { has_hints: !selection.has_hints, ..selection.clone() });
    html! {
        <>
            <fieldset>
                <legend>{ &lesson.title }</legend>
                { for lesson.tasks().map(|task| row(&task.id, &task.question, task.is_varied, task.ungraded.is_none().then_some(task.points))) }
                { for lesson.questions().map(|own| row(&own.id, &own.title, own.is_varied(), Some(own.points))) }
            </fieldset>
            if lesson.tasks().next().is_some() {
                <Checkbox label="Include the hints, which may give much away" checked={selection.has_hints} on_change={on_hints} />
            }
            if lesson.questions().next().is_some() {
                <p>
                    <b>{ "Questions as homework are practice. " }</b>
                    { "Homework shows no answers, but the exercise page solves any such question. For marks that count, print the sheets." }
                </p>
            }
        </>
    }
}

/// Renders the link of the homework `derived`. Fails if the homework is too long for a link.
fn link_box(derived: &str, built_in: Option<&str>, selection: &Selection) -> Result<Html, String> {
    let ending = match built_in {
        Some(lesson) => {
            format!("?{}", homework::query_of(&homework::address(lesson, &selection.to_string())))
        }
        None => format!("#{}", assignment::to_fragment(derived)?),
    };
    let carried = built_in.is_none().then(|| AttrValue::from(derived.to_owned()));
    Ok(html! { <LinkBox url={location::base_url() + &ending} {carried} /> })
}

#[derive(Properties, PartialEq)]
struct LinkBoxProps {
    url: AttrValue,
    /// The Markdown in the link, unless the lesson is built in.
    carried: Option<AttrValue>,
}

#[component]
fn LinkBox(LinkBoxProps { url, carried }: &LinkBoxProps) -> Html {
    let dispatcher = use_dispatcher();
    let onclick = {
        let url = url.clone();
        let carried = carried.clone();
        move |_: MouseEvent| {
            if let Some(markdown) = &carried {
                homework::remember(markdown);
            }
            dispatcher.copy_link_with(&url, "Keep it for marking.".into());
        }
    };
    html! {
        <>
            <div class="button-row homework-link">
                <input id="homework-link" type="text" readonly=true aria-label="Homework link" value={url.clone()} onfocus={select_all_text} />
                <Button label="Copy link" class="primary" {onclick} />
                <a class="button" href={url.clone()} target="_blank" rel="noopener">{ "Try it" }</a>
            </div>
            if location::is_local_site() {
                <p class="course-error" role="alert">
                    { "This site is served only to this machine, so students cannot open the link. Set the homework on a public copy of the site." }
                </p>
            }
            <p>
                <b>{ "Keep this link: you need it for marking. " }</b>
                { "It asks each student for an id, offers no solutions, and ends with one link to hand in." }
            </p>
            if carried.is_some() {
                <p>{ "The link holds the tasks and the text beside them, so there is no file to publish. Your solutions are not in the link." }</p>
            } else {
                <p>
                    <b>{ "The solutions of built-in lessons are public. " }</b>
                    { "Any student can watch them in the ordinary lesson. For marks that matter, write your own tasks." }
                </p>
            }
        </>
    }
}
