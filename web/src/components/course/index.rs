//! The index of the built-in course, and the ways to a teacher's own lessons.

use super::ProgressFile;
use crate::components::panel::ToolPanel;
use crate::navigation::{lesson::site_folder, location};
use crate::playback::lesson::{lab, store};
use crate::protocols::Listing;
use crate::state::{DialogKind, Dispatcher, LayoutAction, LessonSource, RunAction, use_dispatcher};
use crate::ui::file::TextFileButton;
use crate::ui::storage::Storage;
use playground_course::lesson::LESSON_BYTES_MAX;
use playground_scene::words::counted;
use playground_service::check::Verdict;
use serde::Deserialize;
use std::rc::Rc;
use std::sync::LazyLock;
use yew::prelude::*;

const INDEX: &str = include_str!("../../../../static/course/index.json");

/// The file endings of a lesson.
pub(super) const LESSON_FILES: &str = ".md,.markdown,.txt";

/// The sections under the lessons, each with its id and its introduction.
const SECTIONS: [(LessonKind, &str, &str); 2] = [
    (
        LessonKind::Lab,
        "course-labs",
        "Build a protocol in JavaScript. Each failed test opens as a run to step through.",
    ),
    (
        LessonKind::Challenge,
        "course-challenges",
        "A protecting rule is switched off. Cause the harm with as few faults as you can.",
    ),
];

static INCLUDED: LazyLock<Vec<BuiltInLesson>> = LazyLock::new(|| {
    let mut lessons: Vec<BuiltInLesson> = serde_json::from_str(INDEX).expect("a test reads the index");
    lessons.retain(|lesson| lesson.systems.iter().all(|slug| Listing::find(slug).is_some()));
    lessons
});

/// An entry of `static/course/index.json`.
#[derive(Deserialize)]
pub struct BuiltInLesson {
    file: String,
    /// The lesson's first heading.
    pub title: String,
    /// What it teaches, in a sentence.
    pub summary: String,
    /// The slugs of the protocols that it runs.
    systems: Vec<String>,
    /// Whether it is a challenge, which is listed apart from the lessons.
    #[serde(default, rename = "challenge")]
    is_challenge: bool,
}

/// The section of the index that lists a lesson.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum LessonKind {
    /// Pages with predictions and tasks.
    Lesson,
    /// A programming task. Its file's name begins with `lab-`.
    Lab,
    /// A task on a faulty variant.
    Challenge,
}

impl LessonKind {
    /// Returns its name, with a capital.
    pub fn name(self) -> &'static str {
        match self {
            Self::Lesson => "Lesson",
            Self::Lab => "Lab",
            Self::Challenge => "Challenge",
        }
    }
}

impl BuiltInLesson {
    /// Returns its title without the kind and the number, with which a lab's begins.
    pub(super) fn short_title(&self) -> &str {
        self.title.strip_prefix(&format!("{} {}: ", self.kind().name(), self.number())).unwrap_or(&self.title)
    }

    /// Returns its kind.
    pub fn kind(&self) -> LessonKind {
        if self.is_challenge {
            LessonKind::Challenge
        } else if self.file.starts_with("lab-") {
            LessonKind::Lab
        } else {
            LessonKind::Lesson
        }
    }

    /// Returns the lessons whose protocols this build includes, in the order of the course.
    pub fn all() -> &'static [Self] {
        &INCLUDED
    }

    /// Returns the first lesson that runs a system.
    pub fn about(slug: &str) -> Option<&'static Self> {
        Self::all()
            .iter()
            .find(|own| own.kind() == LessonKind::Lesson && own.systems.iter().any(|own| own == slug))
    }

    /// Returns the next lesson of the same kind as the one at `address`.
    pub fn after(address: &str) -> Option<&'static Self> {
        let mut rest = Self::all().iter().skip_while(|own| own.address() != address);
        let current = rest.next()?;
        rest.find(|own| own.kind() == current.kind())
    }

    /// Returns its number among those of its kind, from 1.
    pub(super) fn number(&self) -> usize {
        let earlier = Self::all().iter().take_while(|own| own.file != self.file);
        1 + earlier.filter(|own| own.kind() == self.kind()).count()
    }

    /// Returns its protocols.
    pub fn systems(&self) -> impl Iterator<Item = &'static Listing> {
        self.systems.iter().filter_map(|slug| Listing::find(slug))
    }

    /// Returns the address of its file, relative to the page.
    pub fn address(&self) -> String {
        format!("course/{}", self.file)
    }
}

/// The content of the course dialog.
#[component]
pub fn CourseIndex() -> Html {
    let dispatcher = use_dispatcher();
    let rerender = use_force_update();
    let on_read = dispatcher
        .reform(|markdown| RunAction::OpenLesson(LessonSource { markdown, address: None, page: None }));
    let open = |dialog| dispatcher.callback(LayoutAction::OpenDialog(dialog));
    html! {
        <ToolPanel id="course" class="course" label="Lessons">
            if let Some(href) = location::site_of_saved_file() {
                <p>
                    { "The course is not part of this saved file. " }
                    <a {href} target="_blank" rel="noopener">{ "Open the site" }</a>
                </p>
            } else if !BuiltInLesson::all().is_empty() {
                <p>{ "In each lesson you predict what a system does next, watch it happen, and solve a task." }</p>
                { lesson_list(indexes(LessonKind::Lesson), &dispatcher) }
                for (kind, id, text) in SECTIONS.into_iter().filter(|(kind, ..)| indexes(*kind).next().is_some()) {
                    <section class={id} aria-labelledby={id}>
                        <h3 {id}>{ kind.name() }{ "s" }</h3>
                        <p>{ text }</p>
                        { lesson_list(indexes(kind), &dispatcher) }
                    </section>
                }
            }
            if !Storage::Local.is_available() {
                <p class="fine">{ "This browser blocks storage, so your progress is not kept." }</p>
            }
            <div class="course-own">
                <div class="button-row">
                    <LessonFileButton {on_read} />
                    <button type="button" class="button" onclick={open(DialogKind::LessonEditor)}>{ "Write a lesson" }</button>
                    <button type="button" class="button" onclick={open(DialogKind::Marking)}>{ "Mark homework" }</button>
                </div>
                <ProgressFile on_import={move |()| rerender.force_update()} />
            </div>
        </ToolPanel>
    }
}

/// Properties of [`LessonFileButton`].
#[derive(Properties, PartialEq)]
pub struct LessonFileButtonProps {
    /// Called with the file's Markdown.
    pub on_read: Callback<Rc<str>>,
}

/// The button that reads a lesson file, and why the last one could not be read. It belongs in a row of buttons.
#[component]
pub fn LessonFileButton(props: &LessonFileButtonProps) -> Html {
    let error = use_state(|| None::<String>);
    let (set_error, on_text) = (error.setter(), props.on_read.clone());
    let on_read = move |text: Result<String, String>| {
        set_error.set(text.as_ref().err().cloned());
        if let Ok(text) = text {
            on_text.emit(text.into());
        }
    };
    html! {
        <>
            if let Some(message) = &*error {
                <p class="course-error" role="alert">{ message }</p>
            }
            <TextFileButton id="lesson-file" label="Open a lesson file" accept={LESSON_FILES} bytes_max={LESSON_BYTES_MAX} {on_read} />
        </>
    }
}

/// Returns the indexes in [`BuiltInLesson::all`] of the lessons of a kind.
fn indexes(kind: LessonKind) -> impl Iterator<Item = usize> {
    let all = BuiltInLesson::all();
    (0..all.len()).filter(move |index| all[*index].kind() == kind)
}

/// Renders the buttons that open the lessons with these indexes in [`BuiltInLesson::all`].
pub fn lesson_list(indexes: impl IntoIterator<Item = usize>, dispatcher: &Dispatcher) -> Html {
    html! {
        <ol class="course-lessons">{ for indexes.into_iter().map(|index| lesson_item(index, dispatcher)) }</ol>
    }
}

/// Returns whether a lesson is finished, and the words for how far it is; `None` if it was not started.
fn progress(lesson: &BuiltInLesson) -> Option<(bool, String)> {
    let results = lab::results(&(site_folder() + &lesson.address()));
    if results.is_empty() {
        let is_finished = store::is_finished(&lesson.title)? && lesson.kind() != LessonKind::Lab;
        return Some((is_finished, if is_finished { "✓ Finished" } else { "Started" }.into()));
    }
    let passed = results.iter().flatten().filter(|result| result.verdict == Verdict::Passed).count();
    Some((passed == results.len(), format!("{passed} of {} passed", counted(results.len(), "stage"))))
}

fn lesson_item(index: usize, dispatcher: &Dispatcher) -> Html {
    let (lesson, dispatcher) = (&BuiltInLesson::all()[index], dispatcher.clone());
    let (is_finished, label) = progress(lesson).unzip();
    let status = is_finished.map(|is_finished| if is_finished { "finished" } else { "started" });
    let onclick = move |_| dispatcher.send(RunAction::FetchLesson(lesson.address()));
    html! {
        <li key={index}>
            <button type="button" class="course-lesson" data-status={status} {onclick}
                title={lesson.is_challenge.then_some(lesson.summary.as_str())}>
                <span class="course-number">{ lesson.number() }</span>
                <b>{ lesson.short_title() }</b>
                if !lesson.is_challenge {
                    <span>{ &lesson.summary }</span>
                }
                <small>
                    <span>{ (lesson.kind() == LessonKind::Lab).then_some("Lab") }{ lesson.systems().map(|entry| entry.meta.title).collect::<Vec<_>>().join(" · ") }</span>
                    if let Some(label) = label {
                        <span class="course-status">{ label }</span>
                    }
                </small>
            </button>
        </li>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_system_leads_to_its_first_lesson() {
        let files =
            ["pbft", "raft", "ping-pong"].map(|slug| BuiltInLesson::about(slug).map(|own| own.file.as_str()));
        assert_eq!(files, [Some("byzantine.md"), Some("raft.md"), None]);
    }

    #[test]
    fn the_default_features_include_every_lesson() {
        let listed: Vec<BuiltInLesson> = serde_json::from_str(INDEX).unwrap();
        assert_eq!(BuiltInLesson::all().len(), listed.len(), "a lesson names an unknown system");
    }

    #[test]
    fn the_next_lesson_is_the_next_of_the_same_kind() {
        for kind in [LessonKind::Lesson, LessonKind::Lab, LessonKind::Challenge] {
            let addresses: Vec<_> =
                indexes(kind).map(|index| BuiltInLesson::all()[index].address()).collect();
            for (index, address) in addresses.iter().enumerate() {
                let next = BuiltInLesson::after(address).map(BuiltInLesson::address);
                assert_eq!(next.as_ref(), addresses.get(index + 1));
            }
        }
        assert!(BuiltInLesson::after("week1.md").is_none());
    }
}
