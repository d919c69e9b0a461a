//! The course as a path: the lesson to continue with, and the course's parts in order.

use super::built_in::{BuiltInLesson, LessonKind};
use super::cards::{duration, is_finished, lesson_list, progress};
use crate::playback::lesson::store;
use crate::state::{Dispatcher, RunAction};
use playground_scene::words::counted;
use yew::prelude::*;

const INTRODUCTION: &str = "In a lesson you predict what a system does, and watch it happen. In a challenge you break a system \
    that lacks one rule. In a lab you write a protocol yourself.";

pub(super) fn course_path(dispatcher: &Dispatcher) -> Html {
    let all = BuiltInLesson::all();
    let latest = store::latest_title();
    let has_begun =
        |lesson: &BuiltInLesson| latest.as_ref() == Some(&lesson.title) || progress(lesson).is_some();
    let verb = if all.iter().any(has_begun) { "Continue" } else { "Start" };
    html! {
        <>
            <div class="course-start">
                <p>{ INTRODUCTION }</p>
                if let Some(next) = next_lesson(latest.as_deref(), is_finished) {
                    <button type="button" class="button primary" onclick={dispatcher.callback(RunAction::FetchLesson(next.address()))}>
                        { format!("{verb}: {}", next.title) }
                    </button>
                }
            </div>
            { for all.chunk_by(|one, next| one.part == next.part).zip(1..).map(|(lessons, number)| part(number, lessons, dispatcher)) }
        </>
    }
}

/// Returns the lesson to continue with: the most recently opened one if it is unfinished,
/// otherwise the next unfinished lesson of the same kind, otherwise the first unfinished lesson of any kind.
fn next_lesson(
    latest_title: Option<&str>,
    is_finished: fn(&BuiltInLesson) -> bool,
) -> Option<&'static BuiltInLesson> {
    let all = BuiltInLesson::all();
    let rest = &all[all.iter().position(|own| Some(own.title.as_str()) == latest_title).unwrap_or(0)..];
    rest.iter().filter(|own| own.kind() == rest[0].kind()).chain(all).find(|own| !is_finished(own))
}

fn part(number: u32, lessons: &'static [BuiltInLesson], dispatcher: &Dispatcher) -> Html {
    let groups = LessonKind::ALL.map(|kind| Vec::from_iter(lessons.iter().filter(|own| own.kind() == kind)));
    let counts =
        groups.iter().filter_map(|own| Some(counted(own.len(), &own.first()?.kind().name().to_lowercase())));
    let time = duration(lessons.iter().map(|own| own.minutes).sum());
    let finished = lessons.iter().filter(|own| is_finished(own)).count();
    html! {
        <section class="course-part">
            <div class="course-part-head">
                <h3>{ format!("Part {number}: {}", lessons[0].part) }</h3>
                <p>{ format!("{} · {time} · {finished} of {} finished", Vec::from_iter(counts).join(", "), lessons.len()) }</p>
            </div>
            { for groups.iter().map(|own| lesson_list(own, dispatcher)) }
        </section>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_course_goes_on_where_the_student_has_stopped() {
        let next = |latest, is_finished| next_lesson(latest, is_finished).map(|own| own.title.as_str());
        assert_eq!(next(None, |_| false), Some("Retries and overload"));
        assert_eq!(next(Some("Paxos"), |_| false), Some("Paxos"));
        assert_eq!(
            next(Some("Lab 4: Broadcast"), |own| own.title == "Lab 4: Broadcast"),
            Some("Lab 5: A counter")
        );
        assert_eq!(next(Some("Raft"), |own| own.title != "Quorums"), Some("Quorums"));
        assert_eq!(next(Some("Raft"), |_| true), None);
    }

    #[test]
    fn the_entries_of_each_part_stand_together() {
        let mut parts = Vec::from_iter(BuiltInLesson::all().iter().map(|own| own.part.as_str()));
        parts.dedup();
        assert_eq!(
            parts,
            [
                "Failures and time",
                "Replication",
                "Consensus",
                "Transactions and large systems",
                "Byzantine faults"
            ]
        );
    }
}
