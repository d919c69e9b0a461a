//! Checks that the variants of a lesson can be solved, and that they differ.

use super::compile::{check_for, compile};
use super::diagnostic::{Diagnostic, Position, Severity, quoted};
use super::document::Braced;
use super::grader::Grader;
use super::student::StudentId;
use super::task::Task;
use playground_program::Catalogue;
use std::collections::BTreeMap;

/// The number of ids that are tried if there is no list of students.
const SAMPLES: u32 = 200;
/// A sample solution is graded against at most this many other variants that have its start.
const COMPARISONS_MAX: usize = 50;

/// The result for one varied task.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TaskVariants {
    /// The task's id.
    pub task: String,
    /// The number of students whose variant the sample solution solves.
    pub solved: usize,
    /// The number of students for whom the link of an earlier student passes.
    pub shared: usize,
}

/// Plays a lesson for one student after another.
pub struct VariantCheck<'a> {
    catalogue: Catalogue,
    markdown: &'a str,
    students: usize,
    /// For each varied task, by its line: the result, and its variants so far by the link of their start.
    tasks: BTreeMap<u32, (TaskVariants, BTreeMap<String, Vec<Task>>)>,
    /// Maps a line number to the first error on that line, the student whose variant caused it, and the number of students with an error there.
    errors: BTreeMap<u32, (Diagnostic, StudentId, usize)>,
}

impl<'a> VariantCheck<'a> {
    /// Starts the check of a lesson.
    pub fn new(catalogue: Catalogue, markdown: &'a str) -> Self {
        Self { catalogue, markdown, students: 0, tasks: BTreeMap::new(), errors: BTreeMap::new() }
    }

    /// Returns ids to try if there is no list of students.
    pub fn sample_students() -> Vec<StudentId> {
        (1..=SAMPLES).flat_map(|number| StudentId::parse(&number.to_string())).collect()
    }

    /// Plays one student's variant, with its sample solutions.
    pub fn add(&mut self, student: &StudentId) {
        self.students += 1;
        let checked = compile(
            self.catalogue,
            self.markdown,
            Braced::Played,
            Some(student),
            Severity::Error,
            &mut |_| (),
        );
        for error in checked.diagnostics.into_iter().filter(|own| own.severity == Severity::Error) {
            self.errors.entry(error.line).or_insert_with(|| (error, student.clone(), 0)).2 += 1;
        }
        let has_failed = checked.lesson.is_none();
        // One failed sample solution says nothing about the other tasks.
        let lesson = checked
            .lesson
            .or_else(|| check_for(self.catalogue, self.markdown, Some(student), &mut |_| ()).lesson);
        let is_counted = |task: &&Task| task.is_varied && (task.solution.is_some() || !has_failed);
        for task in lesson.iter().flat_map(|lesson| lesson.tasks()).filter(is_counted) {
            let empty = || (TaskVariants { task: task.id.clone(), solved: 0, shared: 0 }, BTreeMap::new());
            let (result, by_start) = self.tasks.entry(task.line).or_insert_with(empty);
            let earlier = by_start.entry(task.start.to_link()).or_default();
            result.solved += usize::from(accepts_any(self.catalogue, task, std::slice::from_ref(task)));
            if earlier.contains(task) || !earlier.is_empty() && accepts_any(self.catalogue, task, earlier) {
                result.shared += 1;
            } else {
                earlier.push(task.clone());
            }
        }
    }

    /// Returns the result for each varied task.
    pub fn tasks(&self) -> Vec<TaskVariants> {
        self.tasks.values().map(|(result, _)| result.clone()).collect()
    }

    /// Returns the errors of the variants, and a warning for each task that is not shown to be solvable or that students share.
    pub fn diagnostics(&self) -> Vec<Diagnostic> {
        let students = self.students;
        let errors = self.errors.values().map(|(error, student, count)| Diagnostic {
            text: format!(
                "for {count} of {students} ids, such as {}: {}",
                quoted(student.as_str()),
                error.text
            ),
            ..error.clone()
        });
        let mut diagnostics: Vec<_> = errors.collect();
        for (line, (TaskVariants { solved, shared, .. }, _)) in &self.tasks {
            let position = Position { line: *line, column: 1 };
            if *solved < students && self.errors.is_empty() {
                diagnostics
                    .push(position.warning("no sample solution shows that all these variants can be solved"));
            }
            if *shared > 0 {
                diagnostics.push(position.warning(format!(
                    "for {shared} of {students} ids, another student's link passes: vary the seed, over a wide range"
                )));
            }
        }
        diagnostics
    }
}

/// Returns whether the sample solution of any of `variants` passes `task`.
fn accepts_any(catalogue: Catalogue, task: &Task, variants: &[Task]) -> bool {
    let mut solutions = variants.iter().take(COMPARISONS_MAX).filter_map(|variant| variant.solution.as_ref());
    Grader::new(catalogue, task)
        .is_ok_and(|mut grader| solutions.any(|solution| grader.grade(&solution.run).passes()))
}
