//! The results of grading a list, as plain data.

use super::held::Held;
use super::input::Choice;
use super::list::{Gradebook, Student, Submission};
use super::overview::{TaskResult, TaskStatus};
use super::points::Points;
use playground_exercise::question::Score;
use serde::{Deserialize, Serialize};

/// Maximum number of other students to list when reporting an identical answer, since a whole class may have the same one.
const NAMES_MAX: usize = 5;

/// The results of a list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Results {
    /// The title of the lesson.
    pub title: String,
    /// The id and the points of each graded task, and then of each graded question.
    pub tasks: Vec<(String, u32)>,
    /// The id and the title of each graded question.
    pub questions: Vec<(String, String)>,
    /// The points of each student.
    pub marks: Vec<Mark>,
    /// The answers, in the order of the file. Each student's row has one for each task that it answers, and at least one.
    pub answers: Vec<Answer>,
    /// The groups of identical answers, as indices into `answers`. Group 1 is the first.
    pub groups: Vec<Vec<usize>>,
    /// Sentences about the file. They name each row that was not taken for a student's.
    pub notes: Vec<String>,
    /// Sentences that name the students whose marks the teacher should check.
    pub warnings: Vec<String>,
    /// The columns that were used, and the alternatives.
    pub choices: Vec<Choice>,
    pub(super) gradebook: Option<Gradebook>,
    pub(super) has_semicolons: bool,
}

/// The result of one student for one task. A fact that could not be established is `None`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answer {
    /// One-based line number of the student's row, or the student's position in a folder of submissions; 0 if only on the roster.
    pub line: u32,
    /// The student who handed in the answer.
    pub student: Student,
    /// The index of the student in [`Results::marks`].
    pub mark: usize,
    /// The id of the task.
    pub task: Option<String>,
    /// Whether the answer is an attempt at that task.
    pub subject: Subject,
    /// Whether the answer passes.
    pub verdict: Verdict,
    /// For a question, how many of its answers are right.
    pub score: Option<Score>,
    /// Whether the run reaches the goal, even if it breaks the task's rules.
    pub is_goal_reached: Option<bool>,
    /// The first step at which the goal holds.
    pub goal_step: Option<u64>,
    /// The number of faults up to the goal, or else to the end.
    pub faults: Option<u32>,
    /// Whether the submitted run fails to begin with the steps that the task prescribes as its starting point.
    pub has_changed_start: Option<bool>,
    /// Whether the protocol, a parameter or the seed is not the task's.
    pub has_changed_settings: Option<bool>,
    /// All reasons why the answer failed or was not graded, each as a sentence fragment.
    pub problems: Vec<String>,
    /// Remarks that do not affect the verdict, as clauses.
    pub notes: Vec<String>,
    /// The number of its group of identical answers, from 1.
    pub group: Option<usize>,
    /// Whether its actions are exactly those of the sample solution.
    pub is_sample_solution: bool,
    /// The fragment that opens the run at the goal, or else at its end. It is encoded from the recipe, not copied from the list.
    pub link: Option<String>,
}

impl Answer {
    /// Returns whether some answers to a question are right, but not all.
    pub fn is_partly_right(&self) -> bool {
        self.score.is_some_and(|score| (1..score.total).contains(&score.right))
    }

    /// Returns the name of the verdict, or `partly right`.
    pub fn result_name(&self) -> &'static str {
        if self.is_partly_right() { TaskStatus::PartlyRight.name() } else { self.verdict.name() }
    }
}

/// What an answer is about.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Subject {
    /// The task under which the answer is listed, as far as is known.
    #[default]
    Task,
    /// A task of the lesson other than the selected task.
    OtherTask,
    /// A task that the lesson or homework does not have.
    UnknownTask,
    /// Another lesson, or a system that no task uses.
    OtherLesson,
    /// Any task that has no other answer: the link is damaged, and does not say which tasks it lost.
    Lost,
    /// The student handed in no link, or a link without answers.
    Nothing,
}

/// Whether an answer passes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// The run reaches the goal within the task's rules.
    Pass,
    /// The run misses the goal or breaks a rule, or there is no run to grade.
    #[default]
    Fail,
    /// The answer has no grade, because grading was interrupted or because of a problem that is not the student's fault.
    NotGraded,
}

impl Verdict {
    /// Returns `pass`, `fail` or `not graded`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Pass => "pass",
            Self::Fail => "fail",
            Self::NotGraded => "not graded",
        }
    }
}

/// The points awarded to one student. If the student answered a task more than once, the best answer counts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mark {
    /// The student who gets the points.
    pub student: Student,
    /// The points for each task in [`Results::tasks`], in the same order; `None` for a task that was not graded, and if the
    /// student's grade [is kept](Mark::is_kept).
    pub points: Vec<Option<Points>>,
    /// The result in each task, in the same order; empty for a lab.
    pub tasks: Vec<TaskResult>,
    /// Clauses about the student's links that the teacher should check, such as a link to another lesson.
    pub remarks: Vec<String>,
    /// What the gradebook already holds for the student.
    pub held: Option<Held>,
    /// Whether that stays as it is, because the student has handed in nothing to grade.
    pub is_kept: bool,
    /// Whether the student has handed in a run or a program.
    pub(super) has_work: bool,
    /// Whether the remarks must go with the total, because the teacher should check its owner or its origin.
    pub(super) is_flagged: bool,
    /// Whether the student has a name or address, but the id is only that of the student's link.
    pub(super) has_id_of_link: bool,
    /// The cells that identify the student in a Moodle or Canvas grade import file; empty if the student is unknown there.
    pub(super) record: Vec<String>,
}

impl Mark {
    /// Creates the mark of the student who gave the `answers` at `indices`.
    pub(super) fn new(
        submission: &Submission,
        tasks: &[(String, u32)],
        answers: &[Answer],
        indices: &[usize],
    ) -> Self {
        let results: Vec<_> = tasks.iter().map(|(id, _)| TaskResult::best(id, answers, indices)).collect();
        let mut remarks = vec![];
        for index in indices {
            let answer = &answers[*index];
            if results.iter().any(|result| result.answer == Some(*index))
                || tasks.iter().any(|(id, _)| TaskStatus::of(answer, id).is_some())
            {
                continue;
            }
            let remark = match answer.subject {
                Subject::OtherTask => "a link is for a task that is not being graded".into(),
                _ => answer.problems.join("; "),
            };
            if !remarks.contains(&remark) {
                remarks.push(remark);
            }
        }
        let Submission { student, record, has_id_of_link, .. } = submission;
        let points = results.iter().zip(tasks).map(|(result, (_, points))| result.points(answers, *points));
        let mark = Self::of_points(student, record, points.collect());
        let has_id_of_link = *has_id_of_link && !student.id.is_empty() && student.label() != student.id;
        Self { tasks: results, remarks, has_id_of_link, ..mark }
    }

    /// Creates a mark without results for single tasks.
    pub(super) fn of_points(student: &Student, record: &[String], points: Vec<Option<Points>>) -> Self {
        Self {
            student: student.clone(),
            points,
            tasks: vec![],
            remarks: vec![],
            held: None,
            is_kept: false,
            has_work: false,
            is_flagged: false,
            has_id_of_link: false,
            record: record.into(),
        }
    }

    /// Returns the sum of the points; `None` if a task was not graded, or the student's grade is kept.
    pub fn total(&self) -> Option<Points> {
        self.points.iter().copied().sum()
    }
}

/// Numbers of answers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Totals {
    /// All answers.
    pub answers: usize,
    /// Number of answers that passed.
    pub passed: usize,
    /// Number of answers to questions that are partly right.
    pub partly_right: usize,
    /// Number of other answers that failed.
    pub failed: usize,
    /// Number of answers that were not graded.
    pub not_graded: usize,
    /// Number of answers that are identical to another student's.
    pub identical: usize,
}

impl Results {
    /// Counts the answers.
    pub fn totals(&self) -> Totals {
        let count = |verdict| self.answers.iter().filter(|answer| answer.verdict == verdict).count();
        let partly_right = self.answers.iter().filter(|answer| answer.is_partly_right()).count();
        Totals {
            answers: self.answers.len(),
            passed: count(Verdict::Pass),
            partly_right,
            failed: count(Verdict::Fail) - partly_right,
            not_graded: count(Verdict::NotGraded),
            identical: self.groups.iter().map(Vec::len).sum(),
        }
    }

    /// Names the other answers in an answer's group: `Student 2 (line 3), line 7 and 12 more`.
    pub fn identical_to(&self, answer: &Answer) -> Option<String> {
        self.others(answer, str::to_owned)
    }

    pub(super) fn others(&self, answer: &Answer, show: fn(&str) -> String) -> Option<String> {
        let group = self.groups.get(answer.group?.checked_sub(1)?)?;
        let others = group
            .iter()
            .map(|index| &self.answers[*index])
            .filter(|other| (other.line, other.mark) != (answer.line, answer.mark));
        let names = others.take(NAMES_MAX).map(|other| match other.student.label() {
            "" => format!("line {}", other.line),
            name => format!("{} (line {})", show(name), other.line),
        });
        let names = names.collect::<Vec<_>>().join(", ");
        Some(match group.len().saturating_sub(1 + NAMES_MAX) {
            0 => names,
            more => format!("{names} and {more} more"),
        })
    }

    /// Returns all that there is to say about an answer, as clauses: its problems, what it is identical to, and its notes.
    /// `show` formats the names of other students.
    pub fn remarks(&self, answer: &Answer, show: fn(&str) -> String) -> Vec<String> {
        let mut remarks = answer.problems.clone();
        remarks.extend(self.others(answer, show).map(|names| format!("identical to {names}")));
        remarks.extend(answer.is_sample_solution.then(|| "same as the sample solution".into()));
        remarks.extend_from_slice(&answer.notes);
        remarks
    }
}
