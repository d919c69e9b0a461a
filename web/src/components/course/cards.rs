//! The cards that open built-in lessons, with the student's progress.

use super::built_in::{BuiltInLesson, LessonKind};
use crate::navigation::lesson::site_folder;
use crate::playback::lesson::{lab, store};
use crate::state::{Dispatcher, RunAction};
use playground_scene::words::counted;
use playground_service::check::Verdict;
use yew::prelude::*;

/// Renders a list with one button to open each of `lessons`.
pub fn lesson_list(lessons: &[&'static BuiltInLesson], dispatcher: &Dispatcher) -> Html {
    html! {
        if !lessons.is_empty() {
            <ol class="course-lessons">{ for lessons.iter().map(|lesson| card(lesson, dispatcher)) }</ol>
        }
    }
}

pub(super) fn is_finished(lesson: &BuiltInLesson) -> bool {
    progress(lesson).is_some_and(|(is_finished, _)| is_finished)
}

/// Returns whether a lesson is finished, and a label for the student's progress; `None` if the lesson was not started.
pub(super) fn progress(lesson: &BuiltInLesson) -> Option<(bool, String)> {
    let results = lab::results(&(site_folder() + &lesson.address()));
    if results.is_empty() {
        let is_finished = store::is_finished(&lesson.title)? && lesson.kind() != LessonKind::Lab;
        return Some((is_finished, if is_finished { "✓ Finished" } else { "Started" }.into()));
    }
    let passed = results.iter().flatten().filter(|result| result.verdict == Verdict::Passed).count();
    let is_old = results.iter().flatten().any(|result| result.has_passed_older_tests());
    let label = if is_old {
        "Needs a new test".into()
    } else {
        format!("{passed} of {} passed", counted(results.len(), "stage"))
    };
    Some((passed == results.len(), label))
}

/// Formats an estimated duration, such as `about 45 min`. Above 90 minutes, rounds to whole hours.
pub(super) fn duration(minutes: usize) -> String {
    if minutes <= 90 {
        format!("about {minutes} min")
    } else {
        format!("about {} hours", (minutes + 30) / 60)
    }
}

fn card(lesson: &'static BuiltInLesson, dispatcher: &Dispatcher) -> Html {
    let (is_finished, label) = progress(lesson).unzip();
    let status = is_finished.map(|is_finished| if is_finished { "finished" } else { "started" });
    let (kind, is_challenge) = (lesson.kind().name(), lesson.kind() == LessonKind::Challenge);
    html! {
        <li key={lesson.address()}>
            <button type="button" class="course-lesson" data-kind={kind} data-status={status}
                title={is_challenge.then_some(lesson.summary.as_str())} onclick={dispatcher.callback(RunAction::FetchLesson(lesson.address()))}>
                <span class="course-number">{ lesson.number() }</span>
                <b>{ lesson.short_title() }</b>
                if is_challenge {
                    <span>{ for lesson.systems().map(|listing| listing.meta.title) }</span>
                } else {
                    <span>{ &lesson.summary }</span>
                }
                <small>
                    <span>{ format!("{kind} · {}", duration(lesson.minutes)) }</span>
                    if let Some(label) = label {
                        <span class="course-status">{ label }</span>
                    }
                </small>
            </button>
        </li>
    }
}
