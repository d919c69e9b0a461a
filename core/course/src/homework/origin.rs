//! Recognises answers that were made for another lesson, or for other homework.
//!
//! A student can edit an address, and a teacher can rename a file. So an address never changes a verdict: it only explains why a
//! run continues the start of no task, or warns the teacher of having chosen the wrong lesson.

use super::label::label;
use super::links::Link;
use super::list::{AnswerList, by_student};
use super::plan::{Assignment, Plan, named_task};
use super::results::Subject;
use crate::assignment::{Selection, id_of};
use crate::lesson::Task;

/// The parameters of an answer's address that say where the answer was made.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Origin {
    /// The value of `lesson=`.
    pub(super) lesson: Option<String>,
    /// The value of `homework=`.
    pub(super) selection: Option<Selection>,
    /// The value of `homework-id=`.
    pub(super) homework_id: Option<String>,
}

impl Origin {
    /// Returns the name of the lesson's file without its folder, or else the id of the homework.
    fn name(&self) -> Option<&str> {
        self.lesson.as_ref().or(self.homework_id.as_ref())?.rsplit('/').next()
    }
}

/// Why a link answers none of the tasks.
#[derive(Clone)]
pub(super) struct Stray {
    pub(super) subject: Subject,
    /// The words that follow “the link”.
    pub(super) predicate: String,
}

/// The file names and homework ids that identify this lesson, collected from the links whose runs continue a task's start.
pub(super) struct LessonNames<'a> {
    names: Vec<&'a str>,
    is_homework: bool,
}

impl<'a> LessonNames<'a> {
    pub(super) fn of(plan: &'a Plan) -> Self {
        let mut names = vec![];
        for (submission, work) in plan.list.submissions.iter().zip(&plan.work) {
            let Ok(work) = work else { continue };
            for (link, replay) in submission.links.iter().zip(&work.replays) {
                let outcome = replay.and_then(|index| plan.replays[index].outcome.get());
                if outcome.is_some_and(|outcome| outcome.is_continued) {
                    names.extend(link.origin.name());
                }
            }
        }
        names.sort_unstable();
        names.dedup();
        Self { names, is_homework: plan.assignment.is_homework }
    }

    /// Explains a link whose run continues the start of no task. Returns `None` if the run may be a changed attempt at a task.
    pub(super) fn stray(&self, link: &Link, tasks: &[Task]) -> Option<Stray> {
        let protocol = &link.run()?.protocol;
        let has_other_protocol = tasks.iter().all(|task| task.start.protocol != *protocol);
        let unknown_task = link.task.as_ref().filter(|_| named_task(tasks, link).is_none());
        let has_other_name = link.origin.name().is_some_and(|name| self.names.binary_search(&name).is_err());
        // Homework leaves out some tasks of its lesson, and those tasks may use any protocol.
        let is_foreign = if unknown_task.is_some() { !self.is_homework } else { has_other_protocol };
        let lesson = link.origin.lesson.as_ref();
        let predicate = if has_other_name && (is_foreign || !self.names.is_empty()) {
            lesson
                .map_or("is for other homework".into(), |lesson| format!("is for another lesson, “{lesson}”"))
        } else if let Some(task) = unknown_task {
            let place = lesson.map(|lesson| format!(" of “{lesson}”")).unwrap_or_default();
            let predicate = format!("is for the task “{}”{place}, which was not set", label(task));
            return Some(Stray { subject: Subject::UnknownTask, predicate });
        } else if has_other_protocol {
            format!("is not for this lesson: no task uses its system, {}", label(protocol))
        } else {
            return None;
        };
        Some(Stray { subject: Subject::OtherLesson, predicate })
    }
}

/// Returns whether the address of `link` states homework other than `assignment`, whose id is `homework_id`.
pub(super) fn has_other_homework(link: &Link, assignment: &Assignment, homework_id: &str) -> bool {
    let has_same_tasks = |selection: &Selection| {
        selection.tasks.len() == assignment.ids().count()
            && assignment.ids().all(|id| selection.tasks.contains(id))
    };
    match &link.origin.selection {
        Some(selection) => !(assignment.is_homework && has_same_tasks(selection)),
        None => link.origin.homework_id.as_deref().is_some_and(|other| other != homework_id),
    }
}

/// Fails if `assignment` is a plain lesson, but most students answered homework, which has its own tasks and variants.
pub(super) fn check_homework(assignment: &Assignment, list: &AnswerList) -> Result<(), String> {
    let id = id_of(&assignment.markdown);
    let mut with_links = 0;
    let mut with_homework = 0;
    for rows in by_student(&list.submissions) {
        let mut links = rows.iter().flat_map(|row| &list.submissions[*row].links).peekable();
        with_links += usize::from(links.peek().is_some());
        with_homework += usize::from(links.any(|link| has_other_homework(link, assignment, &id)));
    }
    if !assignment.is_homework && 2 * with_homework > with_links {
        return Err(format!(
            "{with_homework} of {with_links} students answered a homework link, which has its own tasks and variants: give that \
             link in the place of the lesson (“Set as homework” makes the same link again)"
        ));
    }
    Ok(())
}
