//! Homework: reads a list of answers, grades each against the teacher's lesson, and writes the results.
//! `docs/homework.md` describes the rules.
//!
//! A [`Plan`] finds the students and their links in an [`Input`], and lists the jobs that they need, which a caller may share among
//! threads. Its [`Results`] have a verdict for each answer and a [`Mark`] for each student.
//!
//! ```
//! use playground_core::registry;
//! use playground_program::Catalogue;
//! use playground_course::homework::{Assignment, Input, Plan, Refusal};
//! use playground_course::lesson::check;
//!
//! let markdown = "
//! ## Elections
//! ~~~run
//! protocol raft
//! until there is a leader
//! ~~~
//! ~~~task
//! question: Leave the cluster without a leader.
//! goal: there is no leader
//! solution:
//!   crash leader
//! ~~~";
//! let catalogue = Catalogue::without_programs(registry::catalogue());
//! let lesson = check(catalogue, markdown, &mut |_| ()).lesson.expect("it has no mistake");
//! let assignment = Assignment::new(&lesson, markdown);
//! let link = assignment.tasks[0].solution.as_ref().expect("it has one").run.to_link();
//! let input = Input::of_file("answers.csv", format!("Name;Link\nStudent 1;{link}\nStudent 2;#raft"));
//! let totals = Plan::new(catalogue, assignment, &input)?.grade().totals();
//! assert_eq!((totals.passed, totals.failed), (1, 1));
//! # Ok::<(), Refusal>(())
//! ```

mod class;
mod held;
mod ids;
mod input;
mod label;
mod links;
mod list;
mod marks;
mod missing;
mod origin;
mod output;
mod overview;
mod plan;
mod points;
mod questions;
mod read;
mod results;
mod review;
#[cfg(test)]
mod tests;
mod verdicts;

pub use class::{Class, HandedIn, Member};
pub use held::Held;
pub use input::{Choice, Column, File, Input, Purpose, Refusal, Source, check_folder_size};
pub use list::{Platform, Student};
pub use marks::Import;
pub use output::write_csv;
pub use overview::{TaskResult, TaskStatus};
pub use plan::{Assignment, Plan, Replayer};
pub use points::Points;
pub use read::read_students;
pub use results::{Answer, Mark, Results, Subject, Totals, Verdict};

/// Maximum size of a list of answers, in bytes.
pub const LIST_BYTES_MAX: usize = 8 * 1024 * 1024;
/// Maximum size of a workbook, an archive or a folder, both packed and unpacked, in bytes.
pub const ARCHIVE_BYTES_MAX: usize = 64 * 1024 * 1024;
/// Maximum size of a student's file that is searched for links, in bytes.
pub const FILE_BYTES_MAX: usize = 1024 * 1024;
/// Maximum number of students' rows in a list, and of files in a folder.
pub const ROWS_MAX: usize = 10_000;
/// Maximum number of distinct links read from one student's row. A lesson cannot have more tasks than this.
pub const ROW_LINKS_MAX: usize = crate::lesson::BLOCKS_MAX;
