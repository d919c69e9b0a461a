//! The fields of the marking view: the lesson with its task, and the answers.

use super::files::{self, Kind};
use super::lesson::LessonLoader;
use super::state::{LessonChoice, MarkingAction, MarkingState};
use crate::components::course::BuiltInLesson;
use crate::components::course::index::LESSON_FILES;
use crate::ui::file::TextFileButton;
use crate::ui::{Button, Select, SelectOption};
use playground_course::homework::Assignment;
use playground_course::lesson::LESSON_BYTES_MAX;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// Returns the fields of the lesson.
pub(super) fn lesson(state: &MarkingState, loader: &LessonLoader) -> Html {
    let on_read = {
        let loader = loader.clone();
        move |text: Result<String, String>| loader.open_file(text)
    };
    let on_change = {
        let loader = loader.clone();
        move |address: String| loader.open_built_in(address)
    };
    let oninput = {
        let loader = loader.clone();
        move |event: InputEvent| loader.open_link(&event.target_unchecked_into::<HtmlInputElement>().value())
    };
    let (address, link) = match &state.lesson_choice {
        LessonChoice::File => ("", ""),
        LessonChoice::BuiltIn(address) => (address.as_str(), ""),
        LessonChoice::Link(link) => ("", link.as_str()),
    };
    let own = state.lesson.as_ref().filter(|_| matches!(state.lesson_choice, LessonChoice::File));
    let first =
        own.map_or("Choose a built-in lesson".into(), |lesson| format!("Your file: {}", lesson.title));
    let built_in = BuiltInLesson::all().iter().map(|own| SelectOption::new(own.address(), own.title.clone()));
    let options: Vec<_> = std::iter::once(SelectOption::new("", first)).chain(built_in).collect();
    html! {
        <fieldset>
            <legend>{ "Homework link or lesson" }</legend>
            <div class="marking-row">
                <input id="marking-link" type="text" spellcheck="false" autocomplete="off" aria-label="Homework link"
                    placeholder="Paste the homework link that you gave the class" value={link.to_owned()} {oninput} />
            </div>
            <div class="marking-row">
                <TextFileButton id="marking-lesson" label="Open a lesson file" accept={LESSON_FILES}
                    bytes_max={LESSON_BYTES_MAX} {on_read} />
                <Select label="Lesson" {options} value={address.to_owned()} {on_change} />
            </div>
            if let Some(lesson) = &state.lesson {
                if !link.is_empty() {
                    <p>{ &lesson.title }</p>
                }
                { tasks(lesson, &state.task, &loader.send) }
            }
        </fieldset>
    }
}

/// Renders a drop-down list of the lesson's tasks, if there are several, and a description of the `selected` task.
fn tasks(lesson: &Assignment, selected: &str, send: &Callback<MarkingAction>) -> Html {
    let own = lesson
        .tasks
        .iter()
        .map(|task| SelectOption::new(task.id.clone(), format!("Task {}: {}", task.id, task.question)));
    let questions = lesson
        .questions
        .iter()
        .map(|own| SelectOption::new(own.id.clone(), format!("Question {}: {}", own.id, own.title)));
    let options: Vec<_> =
        std::iter::once(SelectOption::new("", "All tasks")).chain(own).chain(questions).collect();
    let count = lesson.ids().count();
    let text = match lesson.tasks.iter().find(|task| task.id == selected || count == 1) {
        Some(task) if task.is_varied => format!("Each student has a variant, such as: {}", task.question),
        Some(task) => {
            let budget = task.faults_max.map_or("any number".into(), |count| format!("at most {count}"));
            format!("{} Goal: {}. Faults: {budget}.", task.question, task.whole_goal())
        }
        None if !lesson.questions.is_empty() => {
            "Each right answer earns an equal share of its question’s points.".into()
        }
        None => "Each link is graded against the task whose start it continues.".into(),
    };
    html! {
        <>
            if count > 1 {
                <Select label="Task" {options} value={selected.to_owned()} on_change={send.reform(MarkingAction::SetTask)} />
            }
            <p class="fine marking-task">{ text }</p>
        </>
    }
}

/// Returns the fields of the answers.
pub(super) fn answers(state: &MarkingState, send: &Callback<MarkingAction>) -> Html {
    let oninput = send.reform(|event: InputEvent| {
        MarkingAction::SetPasted(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    html! {
        <fieldset>
            <legend>{ "Answers" }</legend>
            <div class="marking-row">
                { files::button(Kind::Answers, send) }
                { files::button(Kind::Folder, send) }
            </div>
            if let Some(source) = &state.source {
                { opened(source.name(), "Remove the answers", send.reform(|_| MarkingAction::SetSource(None))) }
            } else {
                <textarea id="marking-pasted" rows="3" wrap="off" spellcheck="false" aria-label="Pasted answers"
                    placeholder="Or paste rows from a spreadsheet, or one link on each line"
                    value={state.pasted.clone()} {oninput} />
            }
            if let Some(roster) = &state.roster {
                { opened(&format!("Roster: {}", roster.name), "Remove the roster", send.reform(|_| MarkingAction::SetRoster(None))) }
            } else if state.source.is_some() || !state.pasted.is_empty() {
                <div class="marking-row">
                    { files::button(Kind::Roster, send) }
                    <span class="fine">{ "Optional: Moodle’s worksheet or Canvas’s gradebook" }</span>
                </div>
            }
        </fieldset>
    }
}

/// Returns the name of a file, with the button that removes it.
fn opened(name: &str, description: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <div class="marking-row">
            <span class="marking-file">{ name }</span>
            <Button label="Remove" {description} {onclick} />
        </div>
    }
}
