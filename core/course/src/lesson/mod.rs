//! Lessons: Markdown with runs, stops, predictions and tasks in fenced blocks. `docs/lessons.md` describes the format.
//!
//! [`check`] plays every block once and returns a [`Lesson`]: plain data, which a worker can send to the page. A player needs
//! no condition and no Markdown parser, since each [`Page`] holds its run and each [`Prediction`] its result.
//!
//! ```
//! use playground_core::registry;
//! use playground_program::Catalogue;
//! use playground_course::lesson::{Next, check};
//!
//! let markdown = "
//! ## Elections
//! ~~~run
//! protocol raft
//! until there is a leader
//! ~~~
//! ~~~predict
//! question: The leader crashes. Is there a leader two seconds later?
//! option: Yes => there is a leader
//! option: No => otherwise
//! crash leader
//! run 2 s
//! ~~~";
//! let catalogue = Catalogue::without_programs(registry::catalogue());
//! let lesson = check(catalogue, markdown, &mut |_| ()).lesson.expect("it has no mistake");
//! let Next::Predict(prediction) = &lesson.pages[0].next else { panic!("the first page asks") };
//! assert_eq!(prediction.options[prediction.correct], "Yes");
//! ```

mod actions;
mod block;
mod challenge;
mod compile;
mod dead_end;
mod diagnostic;
mod document;
mod faults;
mod fence;
mod fields;
mod grader;
mod handout;
pub(crate) mod homework;
mod lab;
mod missing;
mod prechecked;
mod prose;
mod public_solutions;
mod question;
mod replay;
mod run;
mod settings;
mod slide;
mod source;
mod student;
mod task;
#[cfg(test)]
mod tests;
mod variant;
mod variant_check;
mod win;
mod writing_system;

pub use actions::ActionKind;
pub use challenge::{ProtectionCheck, ProtectionVerdict};
pub(crate) use compile::homework_title;
pub use compile::{Progress, check, check_for};
pub use dead_end::DeadEnd;
pub use diagnostic::{Diagnostic, Severity};
pub use faults::count_faults;
pub(crate) use grader::truncated;
pub use grader::{GoalStatus, Grade, Grader, Problem};
pub use handout::{Help, without_solutions};
pub use lab::{Lab, Stage};
pub use prechecked::Prechecked;
pub use prose::{MATH_ATTRIBUTES, MATH_ELEMENTS, Prose, Tag, TextRun, text_runs};
pub(crate) use public_solutions::PublicSolutions;
pub use question::QuestionBlock;
pub(crate) use settings::changed_settings;
pub use slide::PageSlide;
pub(crate) use slide::Span;
pub use student::StudentId;
pub use task::{Loss, Protection, Solution, Task};
pub use variant_check::{TaskVariants, VariantCheck};
pub use win::{Damage, Fix, RepeatedAttack, Win};
pub use writing_system::is_right_to_left;
pub(crate) use writing_system::is_wide;

use crate::slides::TurningPoint;
use playground_engine::recipe::Recipe;
use serde::{Deserialize, Serialize};

/// Maximum size of a lesson, in bytes.
pub const LESSON_BYTES_MAX: usize = 256 * 1024;
/// Maximum number of blocks in a lesson, including its questions.
pub const BLOCKS_MAX: usize = 100;
/// Maximum number of slides that a lesson states. Checking a slide with `until` replays its run.
pub const SLIDES_MAX: usize = 300;
/// Maximum length of one of a lesson's runs, in steps.
pub const RUN_STEPS_MAX: u64 = 100_000;
/// Maximum number of options of a prediction.
pub const OPTIONS_MAX: usize = 8;
/// The number of steps after a task's start within which its goal must be reached.
pub const TASK_STEPS_MAX: u64 = 20_000;

/// The system of the empty run on the page of a [sheet](Lesson::is_sheet).
const NO_SYSTEM: &str = "";

/// The result of [`check`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Checked {
    /// The lesson, unless one of the diagnostics is an error.
    pub lesson: Option<Lesson>,
    /// The errors and warnings, in the order of the file.
    pub diagnostics: Vec<Diagnostic>,
}

impl Checked {
    /// Returns the first mistake that keeps the lesson from opening.
    pub fn first_error(&self) -> Option<&Diagnostic> {
        self.diagnostics.iter().find(|own| own.severity == Severity::Error)
    }
}

/// A lesson whose blocks have all been played.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lesson {
    /// The text of the first heading.
    pub title: String,
    /// The language that the file declares, as a BCP 47 tag.
    pub language: Option<String>,
    /// Whether the lesson was [derived as homework](crate::assignment).
    pub is_homework: bool,
    /// Whether a system of the lesson behaves differently than it did before homework stated its revision.
    pub has_corrected_system: bool,
    /// The student whose variant this is; `None` for the example variant, or if the lesson is not [varied](Self::is_varied).
    pub student: Option<StudentId>,
    /// Why the blocks with their kind in braces, such as `{.task}`, are only shown as code.
    pub unplayed: Option<Diagnostic>,
    /// Warnings about goals that contain a `not X` whose `X` was never true in any run tried. Always empty in a student's variant.
    pub vacuous_goals: Vec<Diagnostic>,
    /// The pages, at least one unless the lesson is only a lab. The last one's `next` is [`Next::End`].
    pub pages: Vec<Page>,
    /// The programming lab at the end of the lesson, if any.
    pub lab: Option<Lab>,
}

impl Lesson {
    /// Returns whether the lesson depends on the student's id: a task or a question varies, or the lesson is homework, which names its student.
    pub fn is_varied(&self) -> bool {
        self.is_homework
            || self.tasks().any(|task| task.is_varied)
            || self.questions().any(QuestionBlock::is_varied)
    }

    /// Returns whether the lesson has questions and no run. It then has one page, whose run cannot be opened.
    pub fn is_sheet(&self) -> bool {
        self.pages.first().is_some_and(|page| page.run.protocol == NO_SYSTEM)
    }

    /// Returns the slug of each system that a page runs, with repetitions.
    pub fn systems(&self) -> impl Iterator<Item = &str> {
        self.pages.iter().filter(|_| !self.is_sheet()).flat_map(|page| page.run.systems())
    }

    /// Returns the tasks, in order.
    pub fn tasks(&self) -> impl Iterator<Item = &Task> {
        self.pages.iter().filter_map(Page::task)
    }

    /// Returns the questions, in order.
    pub fn questions(&self) -> impl Iterator<Item = &QuestionBlock> {
        self.pages.iter().flat_map(|page| &page.prose).filter_map(Prose::question)
    }

    /// Returns what is printed as a problem sheet: all of a sheet, or else the prose of each page up to its last question.
    pub fn sheet(&self) -> Vec<Prose> {
        let printed = |page: &Page| {
            let end = page.prose.iter().rposition(|part| self.is_sheet() || part.question().is_some());
            page.prose[..end.map_or(0, |last| last + 1)].to_vec()
        };
        self.pages.iter().flat_map(printed).collect()
    }

    /// Returns the predictions, in order.
    pub fn predictions(&self) -> impl Iterator<Item = &Prediction> {
        self.pages.iter().filter_map(|page| match &page.next {
            Next::Predict(prediction) => Some(prediction),
            _ => None,
        })
    }
}

/// The prose between two blocks, with the run as it stands meanwhile.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Page {
    /// The line of the file at which the page begins, from 1.
    pub line: u32,
    /// The prose. It may be empty.
    pub prose: Vec<Prose>,
    /// The run, whose last step is the one to show. It holds none of the lesson's later commands.
    pub run: Recipe,
    /// The run that the page had before its system was corrected. Stored progress is keyed by it.
    pub uncorrected_run: Option<Recipe>,
    /// What leads to the next page.
    pub next: Next,
    /// The slides that the author has stated. Empty in homework.
    pub slides: Vec<PageSlide>,
    /// Where a presentation stops on its way to this page, if the author has stated no slide.
    pub turning_points: Vec<TurningPoint>,
}

impl Page {
    /// Returns the page's task, if it has one.
    pub fn task(&self) -> Option<&Task> {
        if let Next::Task(task) = &self.next { Some(task) } else { None }
    }

    /// Returns the steps that a page's prose is about, from the `previous` page and the page's own `run`.
    /// After a task these are the steps of the sample solution.
    pub(crate) fn span_to<'a>(previous: Option<&'a Self>, run: &'a Recipe) -> Span<'a> {
        match previous.map(|page| (&page.next, page.run.length)) {
            Some((Next::Play | Next::Predict(_), start)) => Span { run, start },
            Some((Next::Task(task), start)) if task.start == *run => {
                Span { run: task.solution.as_ref().map_or(run, |solution| &solution.run), start }
            }
            _ => Span { run, start: 0 },
        }
    }
}

/// What leads from one page to the next.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Next {
    /// The run plays on to the next page, whose run continues this one's.
    Play,
    /// The student chooses an option, and then the run plays on as with [`Next::Play`].
    Predict(Prediction),
    /// The student acts on the run. Those actions are not part of the next page's run.
    Task(Box<Task>),
    /// The next page has another run.
    NewRun,
    /// This is the last page.
    End,
}

/// A question about what the run does next.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Prediction {
    /// The line of its block, from 1.
    pub line: u32,
    /// The question.
    pub question: String,
    /// The answers to choose from.
    pub options: Vec<String>,
    /// The index of the option whose condition held when the block had been played.
    pub correct: usize,
    /// The `was:` lines: the original wording of the question and, if there are more lines, of each option.
    pub original_wording: Vec<String>,
    /// The `added:` lines: the ids of the parameters that the original run did not set.
    pub added_params: Vec<String>,
}
