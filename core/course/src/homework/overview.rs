//! The class at a glance: how each student did in each task, and the totals of each task.

use super::points::Points;
use super::results::{Answer, Mark, Results, Subject, Verdict};
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;

/// How a student did in a task. The variants are ordered from worst to best, and the best answer counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum TaskStatus {
    /// The student handed in nothing for the task.
    NotAttempted,
    /// Every answer to the task fails, or a damaged link may have lost the answer.
    Failed,
    /// Some answers to a question are right.
    PartlyRight,
    /// An answer could not be checked, and no answer passes.
    NotGraded,
    /// An answer passes.
    Passed,
}

impl TaskStatus {
    /// All statuses, in the order in which totals list them.
    pub const ALL: [Self; 5] =
        [Self::Passed, Self::PartlyRight, Self::Failed, Self::NotAttempted, Self::NotGraded];

    /// Returns `passed`, `partly right`, `failed`, `not attempted` or `not graded`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Passed => "passed",
            Self::PartlyRight => "partly right",
            Self::Failed => "failed",
            Self::NotAttempted => "not attempted",
            Self::NotGraded => "not graded",
        }
    }

    /// Returns the status that `answer` gives the task with this id; `None` if the answer has no bearing on the task.
    pub(super) fn of(answer: &Answer, id: &str) -> Option<Self> {
        let is_for_task = answer.task.as_deref() == Some(id);
        match answer.verdict {
            Verdict::Pass => is_for_task.then_some(Self::Passed),
            Verdict::Fail if answer.is_partly_right() => is_for_task.then_some(Self::PartlyRight),
            Verdict::Fail => (is_for_task && answer.subject == Subject::Task).then_some(Self::Failed),
            Verdict::NotGraded => (is_for_task || answer.task.is_none()).then_some(Self::NotGraded),
        }
    }
}

/// One student's result in one task.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaskResult {
    /// How the student did.
    pub status: TaskStatus,
    /// The index in [`Results::answers`] of the answer that counts; `None` if the task was not attempted.
    pub answer: Option<usize>,
}

impl TaskResult {
    /// Returns the best result in the task `id` among the `answers` at `indices`. Of equally good answers, the last counts.
    pub(super) fn best(id: &str, answers: &[Answer], indices: &[usize]) -> Self {
        let results =
            indices.iter().filter_map(|index| Some((TaskStatus::of(&answers[*index], id)?, *index)));
        let best =
            results.max_by_key(|(status, index)| (*status, answers[*index].score.map(|score| score.right)));
        let lost = indices.iter().find(|index| answers[**index].subject == Subject::Lost);
        let best = best.or(lost.map(|index| (TaskStatus::Failed, *index)));
        Self {
            status: best.map_or(TaskStatus::NotAttempted, |(status, _)| status),
            answer: best.map(|(_, index)| index),
        }
    }

    /// Returns what the result earns in a task that is worth `points_max`; `None` if the task is not graded.
    pub(super) fn points(self, answers: &[Answer], points_max: u32) -> Option<Points> {
        match (self.status, self.answer.and_then(|index| answers[index].score)) {
            (TaskStatus::NotGraded, _) => None,
            (_, Some(score)) => Some(Points::of_score(points_max, score)),
            (TaskStatus::Passed, None) => Some(points_max.into()),
            _ => Some(Points::default()),
        }
    }
}

impl Mark {
    /// Returns the remark that goes with an exported id for which only the student's link vouches.
    pub(super) fn id_remark(&self) -> Option<&'static str> {
        self.has_id_of_link.then_some("the id is taken from the link")
    }

    /// Returns whether the student has `status` in the task at index `task`.
    pub fn has(&self, status: TaskStatus, task: usize) -> bool {
        self.tasks.get(task).is_some_and(|result| result.status == status)
    }
}

impl Results {
    /// Counts the students who have `status` in the task at index `task`.
    pub fn count_students(&self, status: TaskStatus, task: usize) -> usize {
        self.marks.iter().filter(|mark| mark.has(status, task)).count()
    }

    /// Returns what headings call the task or question with this id: `Task 1`, or `Question q1`.
    pub fn name_of(&self, id: &str) -> String {
        format!("{} {id}", if self.questions.iter().any(|(own, _)| own == id) { "Question" } else { "Task" })
    }

    /// Returns each question's id and title with the percentage of its answers that were wrong or missing, the highest first.
    /// Only the students count who handed in work and were graded.
    pub fn missed_questions(&self) -> Vec<(&str, &str, u64)> {
        let first = self.tasks.len() - self.questions.len();
        let missed = (first..).zip(&self.questions).filter_map(|(task, (id, title))| {
            let results = self.marks.iter().filter(|mark| mark.has_work).map(|mark| mark.tasks[task]);
            let percentages = Vec::from_iter(results.filter_map(|result| result.points(&self.answers, 100)));
            let count = Some(percentages.len() as u64).filter(|count| *count > 0)?;
            let right = percentages.into_iter().sum::<Points>().share(1, 100 * count);
            Some((id.as_str(), title.as_str(), 100 - right.hundredths))
        });
        let mut missed = Vec::from_iter(missed);
        missed.sort_by_key(|(.., percent)| Reverse(*percent));
        missed
    }

    /// Returns a heading such as `96 of 120 students passed every task`, or the mean of a class that answered questions.
    pub fn class_heading(&self) -> String {
        let totals = Vec::from_iter(self.marks.iter().filter(|mark| mark.has_work).filter_map(Mark::total));
        if !self.questions.is_empty() && !totals.is_empty() {
            let (count, mean) =
                (totals.len(), totals.iter().copied().sum::<Points>().share(1, totals.len() as u64));
            return format!(
                "{count} of {} handed in graded work, with a mean of {mean} of {} points",
                self.marks.len(),
                self.points_max()
            );
        }
        let has_passed = |mark: &&Mark| mark.tasks.iter().all(|result| result.status == TaskStatus::Passed);
        let passed = self.marks.iter().filter(has_passed).count();
        let noun = if self.marks.len() == 1 { "student" } else { "students" };
        let object = if self.tasks.len() == 1 { "" } else { " every task" };
        format!("{passed} of {} {noun} passed{object}", self.marks.len())
    }

    /// Returns why a task was failed or not graded, as clauses between semicolons; empty for another status.
    pub fn reason(&self, result: TaskResult) -> String {
        result.answer.map(|index| self.answers[index].problems.join("; ")).unwrap_or_default()
    }

    /// Returns the remarks on a mark, and for each passing answer whether it is the sample solution and who else handed it in, as
    /// clauses between semicolons. `show` formats the names of those students.
    pub fn class_remarks(&self, mark: &Mark, show: fn(&str) -> String) -> String {
        let passed = mark.tasks.iter().filter(|result| result.status == TaskStatus::Passed);
        let copies = passed.filter_map(|result| self.answers.get(result.answer?)).flat_map(|answer| {
            let task = answer.task.as_deref().unwrap_or_default();
            let sample =
                answer.is_sample_solution.then(|| format!("task {task} is the same as the sample solution"));
            sample
                .into_iter()
                .chain(self.others(answer, show).map(|names| format!("task {task} is identical to {names}")))
        });
        Vec::from_iter(mark.remarks.iter().cloned().chain(copies)).join("; ")
    }

    /// Returns CSV with one row for each student: the total, and the status, reason and run for each task.
    pub fn class_csv(&self, link_prefix: &str) -> String {
        let mut header = Vec::from(["Student", "ID", "Email", "Total", "Out of"].map(String::from));
        for (id, _) in &self.tasks {
            header.extend([self.name_of(id), format!("Reason {id}"), format!("Link {id}")]);
        }
        header.push("Remarks".into());
        let mut rows = vec![header];
        for mark in &self.marks {
            let student = mark.student.clone();
            let mut row = vec![
                student.name,
                student.id,
                student.email,
                self.points_cell(mark.total()),
                self.points_max().to_string(),
            ];
            for result in &mark.tasks {
                let link = result.answer.and_then(|index| self.answers[index].link.as_ref());
                let link = link.map(|link| format!("{link_prefix}{link}")).unwrap_or_default();
                row.extend([result.status.name().to_owned(), self.reason(*result), link]);
            }
            let remarks = self.class_remarks(mark, str::to_owned);
            let remarks = [&*remarks].into_iter().filter(|own| !own.is_empty()).chain(mark.id_remark());
            row.push(Vec::from_iter(remarks).join("; "));
            rows.push(row);
        }
        self.for_spreadsheet(rows)
    }
}
