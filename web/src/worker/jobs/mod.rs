//! Everything that the worker can do. A *task* runs in slices, and can be paused. A *call* is answered in one go.
//!
//! Jobs that share much code form one [part](crate::parts), which `web/site` makes a split point.

pub mod diagram;
pub mod history;
pub mod likelihood;
mod link;
pub mod measure;
pub mod module;
pub mod program;
mod recording;
mod schedule;
pub mod sweep;
pub mod text;
pub mod variant;

pub use history::{CheckHistory, CheckImport};
pub use likelihood::MeasureCurve;
pub use module::TestModule;
pub use playground_export::{Export, ExportSheets, ExportSlides};
pub use playground_service::check::Check as TestProgram;
pub use playground_service::explore::Explore;
pub use playground_service::find::Find;
pub use playground_service::grade::Grading;
pub use playground_service::lab::TestLab;
pub use playground_service::protection::CheckProtection;
pub use playground_service::shorten::Shorten;
pub use recording::OpenRecording;
pub use sweep::SweepVariants;

use super::any_task::{self, AnyTask, UNREADABLE};
use super::messages::{Job, pack, unpack};
use super::viewport::{DiagramDrawing, Viewport};
use crate::navigation::TextError;
use crate::protocols;
use link::{recipe_of, session_of};
use playground_course::homework;
use playground_course::lesson::{self, Checked};
use playground_engine::internal::{Completer, Completion};
use playground_engine::recipe::Recipe;
use playground_engine::script::Aliases;
use playground_exercise::{Evidence, Exercise, Kind, Row};
use playground_export::{Exported, Format, export_exercise};
use playground_program::trace::{TestFailure, Trace};
use playground_service::Task;
use playground_service::questions::{self, Question};
use std::cell::RefCell;
use std::collections::BTreeMap;

/// The part of the jobs that may use a model checker of a protocol in Rust.
pub(super) const SEARCH_PART: &str = "search_jobs";

/// Starts the job with this name, for this encoded request. A task is returned, and a call is answered at once.
/// A call passes its encoded progress to the last argument.
type Start = fn(&str, &[u8], &mut Cache, &dyn Fn(Vec<u8>)) -> Result<Started, String>;

thread_local! {
    /// The function that starts the jobs of each part that has loaded, by the part's name.
    static STARTS: RefCell<BTreeMap<&'static str, Start>> = const { RefCell::new(BTreeMap::new()) };
}

/// Implements [`Job`] for each task, declares a job for each call, and defines the function of each [part](crate::parts).
///
/// After `then` comes the method that gives a finished task more work. A call is `Name(Request) -> Report, Progress = function`.
macro_rules! jobs {
    (@tasks $($task:ident)*) => {
        $(impl Job for $task {
            const NAME: &'static str = stringify!($task);
            type Request = <Self as Task>::Request;
            type Progress = <Self as Task>::Progress;
            type Report = <Self as Task>::Report;
        })*
    };
    ($($part:ident {
        $(tasks { $($task:ident;)+ })?
        $(parallel tasks { $($parallel:ident $(then $extend:path)?;)+ })?
        $(calls { $($(#[$doc:meta])+ $call:ident($request:ty) -> $report:ty, $progress:ty = $answer:expr;)+ })?
    })*) => {
        $(
            jobs!(@tasks $($($task)+)? $($($parallel)+)?);
            $($($(#[$doc])+ pub struct $call;
            impl Job for $call {
                const NAME: &'static str = stringify!($call);
                type Request = $request;
                type Progress = $progress;
                type Report = $report;
            })+)?

            /// Registers the jobs of this part.
            pub fn $part() {
                let start: Start = |name, request, _cache, _on_progress| match name {
                    $($(stringify!($task) => any_task::serial::<$task>(request).map(Started::Task),)+)?
                    $($(stringify!($parallel) => {
                        any_task::parallel::<$parallel>(request, None $(.or(Some($extend as fn(&mut $parallel))))?).map(Started::Task)
                    })+)?
                    $($(stringify!($call) => answer_call::<$call>(request, _cache, _on_progress, $answer),)+)?
                    _ => Err(UNREADABLE.into()),
                };
                STARTS.with_borrow_mut(|starts| starts.insert(stringify!($part), start));
            }
        )*

        /// Returns the name of the part that has the job `name`.
        pub(super) fn part_of(name: &str) -> Option<&'static str> {
            match name {
                $($($(| stringify!($task))+)? $($(| stringify!($parallel))+)? $($(| stringify!($call))+)? => Some(stringify!($part)),)*
                _ => None,
            }
        }
    };
}

jobs! {
    export_jobs {
        tasks {
            Export;
            ExportSheets;
            ExportSlides;
        }
        calls {
            /// Writes the picture of an exercise as a file.
            ExportExercise((Kind, String, Evidence, Format)) -> Result<Exported, playground_export::Error>, () =
                |(kind, text, evidence, format), _| Ok(export_exercise(kind, &text, &evidence, format));
        }
    }
    grading_jobs {
        tasks {
            Grading;
        }
        calls {
            /// Reads the students of a roster, or says why it cannot be read.
            ReadRoster(homework::File) -> Result<Vec<(lesson::StudentId, homework::Student)>, String>, () =
                |file, _| Ok(homework::read_students(&file));
        }
    }
    history_jobs {
        tasks {
            CheckHistory;
            CheckImport;
        }
        calls {
            /// Answers an exercise that needs a long search.
            AnswerExercise((Kind, String)) -> Vec<Row>, () =
                |(kind, text), _| Ok(Exercise::read(kind, &text).map_err(|error| error.to_string())?.rows());
            /// Writes the history of a run: as JSON lines if the flag is set, or else as EDN.
            ExportHistory((String, bool)) -> history::Exported, () = |(link, as_json), _| history::export(&link, as_json);
            /// Returns whether a file that starts with these bytes is a recording. This runs in the worker because the page cannot decompress one.
            IsRecording(Vec<u8>) -> bool, () = |start, _| Ok(playground_recording::file::is_recording(&start));
        }
    }
    lesson_jobs {
        calls {
            /// Checks a lesson as [`CheckVariant`] does. The report also has its students' copy without and with help, or why not.
            CheckDraft(String) -> (Checked, Result<[String; 2], String>), (usize, usize) = |markdown, call| {
                let checked = lesson::check(protocols::catalogue(), &markdown, &mut |own| (call.on_progress)((own.done, own.total)));
                let copy = |help| checked.handout(&markdown, help).map_err(|error| error.to_string());
                let handout = copy(lesson::Help::Dropped).and_then(|plain| Ok([plain, copy(lesson::Help::Kept)?]));
                Ok((checked, handout))
            };
            /// Checks a student's variant of a lesson, or of homework derived from the lesson. The error says why the homework cannot be
            /// derived. The progress is the number of blocks played, and their total.
            CheckVariant(variant::VariantRequest) -> Result<variant::VariantReport, String>, (usize, usize) =
                |request, call| Ok(variant::check(request, call.on_progress));
            /// Returns the students' copy of a lesson's Markdown.
            MakeHandout(String) -> String, () = |markdown, _| {
                lesson::check(protocols::catalogue(), &markdown, &mut |_| ()).handout(&markdown, lesson::Help::Dropped).map_err(|error| error.to_string())
            };
        }
    }
    measure_jobs {
        tasks {
            SweepVariants;
        }
        calls {
            /// Draws a time span of a run as a space-time diagram.
            DrawDiagram((String, Viewport)) -> DiagramDrawing, () =
                |(link, look), call| diagram::draw(&mut call.cache.diagram, &link, look);
            /// Measures a run up to its last step. The number is the step after which its messages are also counted.
            Measure((String, u64)) -> measure::RunMeasures, () = |(link, since), _| measure::run(&link, since);
        }
    }
    program_jobs {
        parallel tasks {
            TestLab;
            TestProgram;
        }
        calls {
            /// Loads a program, and plays a run with it.
            PlayProgram(program::Edit) -> Result<program::Replayed, playground_program::ProgramError>, () = |edit, _| program::play(edit);
            /// Plays the scenario with a slug and an id. The report is its fragment.
            PlayScenario((String, String)) -> String, () = |(slug, id), _| program::scenario(&slug, &id);
            /// Traces a program's run for the debugger. The request is the recipe, the last step to trace,
            /// and the failure that a lab test has found in the run, if any.
            TraceRun((Recipe, u64, Option<TestFailure>)) -> (Recipe, Trace), () =
                |(recipe, until, failure), _| program::trace(recipe, until, failure);
        }
    }
    recording_jobs {
        tasks {
            OpenRecording;
        }
        parallel tasks {
            TestModule;
        }
    }
    search_jobs {
        tasks {
            CheckProtection;
            Explore;
            Shorten;
        }
        parallel tasks {
            Find then Find::find_another;
            MeasureCurve;
        }
        calls {
            /// Returns completions for a partly typed condition. The request is the run's link, its node aliases and the text typed so far.
            CompleteCondition((String, Aliases, String)) -> Vec<Completion>, () = |(link, aliases, text), _| {
                let session = session_of(&link)?;
                Ok(Completer::new(&session, &aliases).complete(&session, &text))
            };
            /// Tells whether a run's protocol has interchangeable nodes.
            IsSymmetric(String) -> bool, () = |link, _| recipe_of(&link).map(|(entry, recipe)| entry.is_symmetric(&recipe));
            /// Lists the predefined search questions for the system of the run with the given link.
            ListQuestions(String) -> Vec<Question>, () =
                |link, _| questions::list(recipe_of(&link)?.0).map_err(|error| error.to_string());
        }
    }
    text_jobs {
        calls {
            /// Finds the first step at which a goal holds. The report is that step, or why the goal cannot be checked.
            FindGoal(text::Goal) -> Result<Option<u64>, String>, () = |goal, _| Ok(text::reach(&goal));
            /// Plays a schedule of transactions from an empty run.
            PlaySchedule((Recipe, String)) -> Result<text::Played, String>, () = |(start, text), _| Ok(schedule::play(start, &text));
            /// Plays a run text or an address. The progress is a step, and the address of the run up to there.
            PlayText(String) -> Result<text::Played, TextError>, (u64, String) =
                |text, call| Ok(text::play(&text, call.on_progress));
            /// Writes the run with an address in the run language.
            WriteRun(String) -> String, () = |address, _| text::write(&address);
        }
    }
}

/// Starts the job `name`, whose part must have loaded.
pub(super) fn start(
    name: &str,
    request: &[u8],
    cache: &mut Cache,
    on_progress: &dyn Fn(Vec<u8>),
) -> Result<Started, String> {
    let start = part_of(name).and_then(|part| STARTS.with_borrow(|starts| starts.get(part).copied()));
    start.ok_or(UNREADABLE)?(name, request, cache, on_progress)
}

/// What calls keep from one request to the next.
#[derive(Default)]
pub(super) struct Cache {
    /// The run that was drawn last.
    diagram: Option<diagram::Diagram>,
}

/// The result of starting a job: either a task to advance, or a finished report.
pub(super) enum Started {
    Task(Box<dyn AnyTask>),
    /// The serialised report of a one-shot job, which has already finished.
    Answered(Vec<u8>),
}

/// The context passed to a one-shot job: the worker's cache and a progress callback.
struct Call<'a, Progress> {
    cache: &'a mut Cache,
    /// Sends the progress to the page.
    on_progress: &'a mut dyn FnMut(Progress),
}

fn answer_call<J: Job>(
    request: &[u8],
    cache: &mut Cache,
    on_progress: &dyn Fn(Vec<u8>),
    answer: impl FnOnce(J::Request, Call<'_, J::Progress>) -> Result<J::Report, String>,
) -> Result<Started, String> {
    let call = Call { cache, on_progress: &mut |progress| on_progress(pack(&progress)) };
    Ok(Started::Answered(pack(&answer(unpack(request).ok_or(UNREADABLE)?, call)?)))
}

/// Returns the final report of a task.
#[cfg(test)]
fn finish<T: Task>(request: T::Request) -> Result<T::Report, String> {
    let mut task = T::start(protocols::catalogue(), request).map_err(|error| error.to_string())?;
    task.advance_until(|_| false);
    Ok(task.report())
}
