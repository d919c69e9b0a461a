//! The course's views for students: the topics, the challenges from easy to hard, and where to continue.

use super::built_in::{BuiltInLesson, LessonKind};
use super::cards::{entry_link, is_finished, lesson_list, progress};
use super::order::{by_difficulty, by_topic, entry_to_continue, lesson_instead_of};
use crate::playback::lesson::store;
use crate::state::{Dispatcher, RunAction};
use crate::ui::{dom, focus};
use yew::prelude::*;

const INTRODUCTION: &str = "In a lesson you predict what a system does, and watch it happen. In a challenge you break a system \
    that lacks one rule. In a lab you write a protocol yourself. A real failure is modelled on a public report, and needs no lesson.";
const BREAK_IT: &str =
    "Each system lacks one rule. Make it fail! You need no lesson, and the first takes a minute.";

/// Renders the parts of the course, with one row for each topic.
pub(super) fn course_path(dispatcher: &Dispatcher) -> Html {
    let parts = || by_topic().chunk_by(|one, next| one.part == next.part).zip(1_usize..);
    html! {
        <>
            <div class="course-start"><p>{ INTRODUCTION }</p>{ continue_button(by_topic(), dispatcher) }</div>
            <nav class="course-parts" aria-label="Parts of the course">
                { for parts().map(|(entries, number)| part_button(number, &entries[0].part)) }
            </nav>
            for (entries, number) in parts() {
                { section(number, &format!("Part {number}: {}", entries[0].part), entries, topic_rows(entries, dispatcher)) }
            }
        </>
    }
}

/// Renders all challenges, from easy to hard.
pub(super) fn challenge_path(dispatcher: &Dispatcher) -> Html {
    let levels = by_difficulty().chunk_by(|one, next| level(one) == level(next)).zip(1_usize..);
    html! {
        <>
            <div class="course-start"><p>{ BREAK_IT }</p>{ continue_button(by_difficulty(), dispatcher) }</div>
            for (entries, number) in levels {
                { section(number, level(entries[0]), entries, lesson_list(entries, dispatcher)) }
            }
        </>
    }
}

/// Renders the front page's offer to continue. Renders nothing for a visitor who has not begun the course.
pub fn welcome_back(follows_challenges: bool, dispatcher: &Dispatcher) -> Html {
    let Some(latest) = store::latest_title() else { return Html::default() };
    let Some(entry) = by_topic().iter().find(|entry| entry.title == latest) else { return Html::default() };
    let is_breaking = follows_challenges && entry.kind() == LessonKind::Challenge;
    let order = if is_breaking { by_difficulty() } else { by_topic() };
    html! {
        <div class="welcome-back">
            { continue_button(order, dispatcher) }
            <p>{ finished_count(order) }</p>
        </div>
    }
}

fn level(challenge: &BuiltInLesson) -> &'static str {
    match challenge.difficulty {
        0..=3 => "Easy",
        4..=5 => "Medium",
        _ => "Hard",
    }
}

fn continue_button(order: &[&'static BuiltInLesson], dispatcher: &Dispatcher) -> Html {
    let latest = store::latest_title();
    let Some(next) = entry_to_continue(order, latest.as_deref(), is_finished) else { return Html::default() };
    let has_begun =
        order.iter().any(|entry| latest.as_ref() == Some(&entry.title) || progress(entry).is_some());
    let verb = if has_begun { "Continue" } else { "Start" };
    let button = |class: &'static str, verb: &str, entry: &BuiltInLesson| {
        let onclick = dispatcher.callback(RunAction::FetchLesson(entry.address()));
        html! { <button type="button" {class} {onclick}>{ format!("{verb}: {}", entry.title) }</button> }
    };
    html! {
        <>
            { button("button primary", verb, next) }
            if let Some(lesson) = lesson_instead_of(next, is_finished) {
                { button("button", "Next lesson", lesson) }
            }
        </>
    }
}

fn finished_count(entries: &[&BuiltInLesson]) -> String {
    format!("{} of {} finished", entries.iter().filter(|entry| is_finished(entry)).count(), entries.len())
}

fn heading_id(number: usize) -> String {
    format!("course-part-{number}")
}

/// Renders a button that jumps to a part of the course. An anchor link would not work, because the URL fragment already
/// identifies the page.
fn part_button(number: usize, name: &str) -> Html {
    let onclick = move |_: MouseEvent| {
        if let Some(heading) = dom::by_id(&heading_id(number)) {
            focus::focus_in_place(&heading);
            heading.scroll_into_view();
        }
    };
    html! { <button type="button" class="quiet" {onclick}>{ name }</button> }
}

fn section(number: usize, heading: &str, entries: &[&BuiltInLesson], list: Html) -> Html {
    html! {
        <section class="course-part">
            <div class="course-part-head">
                <h2 id={heading_id(number)} tabindex="-1">{ heading }</h2>
                <p>{ finished_count(entries) }</p>
            </div>
            { list }
        </section>
    }
}

fn topic_rows(entries: &[&'static BuiltInLesson], dispatcher: &Dispatcher) -> Html {
    if entries[0].kind() == LessonKind::RealFailure {
        return lesson_list(entries, dispatcher);
    }
    let topics = entries.chunk_by(|_, next| next.kind() != LessonKind::Lesson);
    html! { <ol class="course-topics">{ for topics.map(|topic| topic_row(topic, dispatcher)) }</ol> }
}

/// Renders a column for each kind of entry. The real failures of the topic's systems follow its challenges.
fn topic_row(topic: &[&'static BuiltInLesson], dispatcher: &Dispatcher) -> Html {
    let column = |kind: LessonKind| {
        let failures = by_topic()
            .iter()
            .filter(move |entry| kind == LessonKind::Challenge && entry.illustrates(topic[0]));
        topic.iter().filter(move |entry| entry.kind() == kind).chain(failures)
    };
    html! {
        <li>
            for kind in LessonKind::OF_TOPIC {
                <div>{ for column(kind).map(|entry| entry_link(entry, dispatcher)) }</div>
            }
        </li>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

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
                "Byzantine faults",
                "Real failures"
            ]
        );
    }
}
