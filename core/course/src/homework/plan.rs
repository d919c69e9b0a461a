//! Decides which link is replayed against which task, in whose variant.
//!
//! A link answers the task whose start it continues. If it continues several, `task=` in its address decides, and otherwise the
//! task that it passes.

use super::input::{Input, Refusal};
use super::links::Link;
use super::list::AnswerList;
use super::questions::Key;
use super::results::Results;
use super::{ids, origin, read, verdicts};
use crate::lesson::{
    Diagnostic, GoalStatus, Grade, Grader, Lesson, PublicSolutions, QuestionBlock, StudentId, TASK_STEPS_MAX,
    Task, check_for,
};
use playground_engine::recipe::Recipe;
use playground_program::Catalogue;
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;
use std::collections::HashMap;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};

/// Maximum number of steps replayed for one submission, per task of the lesson.
const SUBMISSION_STEPS_MAX: u64 = 5 * TASK_STEPS_MAX;
/// A submission with more steps than this is replayed last, so that it cannot delay the other submissions.
const USUAL_STEPS_MAX: u64 = TASK_STEPS_MAX / 4;

/// What the answers are graded against.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Assignment {
    /// The title of the teacher's lesson.
    pub title: String,
    /// Its tasks, in the example variant.
    pub tasks: Vec<Task>,
    /// The lesson's questions, in the example variant.
    pub questions: Vec<QuestionBlock>,
    /// Its text, from which each student's variant is built.
    pub markdown: String,
    /// The lesson's warnings that affect grading: [`Lesson::unplayed`], [`Lesson::vacuous_goals`] and [`Task::ungraded`].
    pub warnings: Vec<Diagnostic>,
    /// Whether the lesson comes from a [homework link](crate::assignment).
    pub is_homework: bool,
    /// The Markdown of the lesson that the tasks come from, if students can read its sample solutions.
    pub public_lesson: Option<String>,
    /// The id of the only task or question to grade.
    pub selected: Option<String>,
}

impl Assignment {
    /// Creates the assignment of all tasks and questions of a lesson, which was checked from `markdown`.
    pub fn new(lesson: &Lesson, markdown: &str) -> Self {
        Self {
            title: lesson.title.clone(),
            tasks: lesson.tasks().cloned().collect(),
            questions: lesson.questions().cloned().collect(),
            markdown: markdown.into(),
            warnings: lesson
                .unplayed
                .iter()
                .chain(&lesson.vacuous_goals)
                .chain(lesson.tasks().filter_map(|task| task.ungraded.as_ref()))
                .cloned()
                .collect(),
            is_homework: lesson.is_homework,
            public_lesson: None,
            selected: None,
        }
    }

    /// Returns the ids of the tasks, and then those of the questions.
    pub fn ids(&self) -> impl Iterator<Item = &String> {
        self.tasks.iter().map(|task| &task.id).chain(self.questions.iter().map(|question| &question.id))
    }

    fn is_selected(&self, id: &str) -> bool {
        self.selected.as_deref().is_none_or(|selected| selected == id)
    }

    /// Returns the tasks that are graded, with their indices.
    pub(super) fn graded_tasks(&self) -> impl Iterator<Item = (usize, &Task)> {
        self.tasks.iter().enumerate().filter(|(_, task)| self.is_selected(&task.id))
    }

    pub(super) fn graded_questions(&self) -> impl Iterator<Item = &QuestionBlock> {
        self.questions.iter().filter(|question| self.is_selected(&question.id))
    }

    /// Returns the task's index if only one task and no question is graded. Fails if no task and no question is graded.
    fn only_task(&self) -> Result<Option<usize>, String> {
        match (&Vec::from_iter(self.graded_tasks())[..], self.graded_questions().next(), &self.selected) {
            ([], None, Some(id)) if self.ids().next().is_some() => {
                let ids = Vec::from_iter(self.ids().map(String::as_str));
                Err(format!("the lesson has no task “{id}”: wanted one of {}", ids.join(", ")))
            }
            ([], None, _) => Err("the lesson has no task and no question to grade".into()),
            ([(only, _)], None, _) => Ok(Some(*only)),
            _ => Ok(None),
        }
    }

    /// Returns whether the tasks come from the lesson `title`, as far as their own title shows.
    pub fn is_from(&self, title: &str) -> bool {
        self.title == title || self.title == crate::lesson::homework_title(title)
    }
}

/// The jobs needed to grade a class's answers, and their results so far.
/// Each job builds one student's variant of the lesson or replays one link. Identical links share a job.
pub struct Plan {
    catalogue: Catalogue,
    pub(super) assignment: Assignment,
    public_solutions: Option<PublicSolutions>,
    /// The index of the only task that is graded, if there is only one.
    pub(super) only_task: Option<usize>,
    /// The graded questions, in the example variant.
    pub(super) keys: Vec<Key>,
    pub(super) list: AnswerList,
    /// For each submission, its jobs, or why it cannot be graded.
    pub(super) work: Vec<Result<Work, String>>,
    pub(super) variants: Vec<Variant>,
    pub(super) replays: Vec<Replay>,
    /// Indices into `replays`, in the order in which they are scheduled.
    order: Vec<usize>,
}

/// The jobs of one submission, as indices.
pub(super) struct Work {
    /// Index of the student's lesson variant in [`Plan::variants`]; `None` if the graded tasks are the same for all students.
    pub(super) variant: Option<usize>,
    /// For each link, its index in [`Plan::replays`]; `None` if the link is not a run or would exceed [`SUBMISSION_STEPS_MAX`].
    pub(super) replays: Vec<Option<usize>>,
}

/// One student's tasks and questions.
pub(super) struct Variant {
    pub(super) student: StudentId,
    pub(super) content: OnceLock<Result<Content, String>>,
}

pub(super) struct Content {
    pub(super) tasks: Vec<Task>,
    /// The graded questions.
    pub(super) keys: Vec<Key>,
}

pub(super) struct Replay {
    variant: Option<usize>,
    run: Recipe,
    named_task: Option<usize>,
    pub(super) has_begun: AtomicBool,
    pub(super) outcome: OnceLock<Outcome>,
}

/// The result of a replay.
pub(super) struct Outcome {
    /// The index of each task that the run may answer, the likeliest first, with its grade.
    pub(super) grades: Vec<(usize, Grade)>,
    /// If the run answers a different task from the one being graded, the index of that task.
    pub(super) other_task: Option<usize>,
    /// Whether the run continues the start of any task. Only such a run can pass.
    pub(super) is_continued: bool,
}

/// What one thread keeps between the jobs of one [`Plan`]: the graders of the last variant.
#[derive(Default)]
pub struct Replayer {
    variant: Option<usize>,
    graders: Vec<Grader>,
}

impl Plan {
    /// Reads the students' answers from `input`, and plans the jobs to grade them.
    ///
    /// # Errors
    /// A file cannot be read, the user must choose between ambiguous columns, the selected task does not exist, a protocol is
    /// not in the catalogue, or the class answered a homework link and the assignment is a plain lesson.
    pub fn new(catalogue: Catalogue, assignment: Assignment, input: &Input) -> Result<Self, Refusal> {
        let only_task = assignment.only_task()?;
        for task in &assignment.tasks {
            catalogue.entry_of(&task.start).map_err(|error| error.to_string())?;
        }
        let is_varied = assignment.graded_tasks().any(|(_, task)| task.is_varied)
            || assignment.graded_questions().any(QuestionBlock::is_varied);
        let uses_link_ids = (assignment.is_homework || is_varied) && input.id_column.is_none();
        let mut list = read::read(&catalogue.protocol_names(), input, uses_link_ids)?;
        list.notes.extend(assignment.warnings.iter().map(|why| format!("In the lesson's {why}.")));
        ids::adopt_confirmed(&mut list);
        let ids_of_links = ids::of_links(&list);
        origin::check_homework(&assignment, &list)?;
        let mut plan = Self {
            catalogue,
            public_solutions: assignment.public_lesson.as_deref().and_then(PublicSolutions::read),
            keys: assignment.graded_questions().map(Key::new).collect(),
            assignment,
            only_task,
            list,
            work: vec![],
            variants: vec![],
            replays: vec![],
            order: vec![],
        };
        let ids = if is_varied {
            let of_rows = match Option::<Vec<_>>::from_iter(ids_of_links.iter().cloned()) {
                Some(ids) => ids,
                None => ids::assign(&mut plan.list, input.id_column.as_deref())?,
            };
            let ids = ids_of_links.into_iter().zip(of_rows);
            ids.map(|(of_link, of_row)| of_link.unwrap_or(of_row)).collect()
        } else {
            plan.list.notes.extend(
                input.id_column.as_ref().map(|_| "No graded task varies, so no ids were needed.".into()),
            );
            vec![Ok(None); plan.list.submissions.len()]
        };
        plan.add_jobs(ids);
        Ok(plan)
    }

    fn add_jobs(&mut self, ids: Vec<ids::VariantId>) {
        let (mut variants, mut replays) = (HashMap::new(), HashMap::new());
        let (steps_max, mut postponed) = (SUBMISSION_STEPS_MAX * self.assignment.tasks.len() as u64, vec![]);
        let has_tasks = self.assignment.graded_tasks().next().is_some();
        for (submission, id) in self.list.submissions.iter().zip(ids) {
            let (first, mut steps) = (self.replays.len(), 0);
            let work = id.map(|id| {
                let variant = id.map(|student| {
                    *variants.entry(student.clone()).or_insert_with(|| {
                        self.variants.push(Variant { student, content: OnceLock::new() });
                        self.variants.len() - 1
                    })
                });
                let own = submission.links.iter().map(|link| {
                    let (run, named_task) =
                        (link.run().filter(|_| has_tasks)?, named_task(&self.assignment.tasks, link));
                    steps = Some(steps + run.length.min(TASK_STEPS_MAX)).filter(|sum| *sum <= steps_max)?;
                    Some(*replays.entry((variant, run, named_task)).or_insert_with(|| {
                        self.replays.push(Replay {
                            variant,
                            run: run.clone(),
                            named_task,
                            has_begun: false.into(),
                            outcome: OnceLock::new(),
                        });
                        self.replays.len() - 1
                    }))
                });
                Work { variant, replays: own.collect() }
            });
            self.work.push(work);
            let queue = if steps > USUAL_STEPS_MAX { &mut postponed } else { &mut self.order };
            queue.extend(first..self.replays.len());
        }
        self.order.append(&mut postponed);
    }

    /// Returns the number of jobs.
    pub fn job_count(&self) -> usize {
        self.variants.len() + self.replays.len()
    }

    /// Does one job. Jobs may be done in any order, and on several threads.
    ///
    /// # Panics
    /// If `index` is not below [`Plan::job_count`].
    pub fn run_job(&self, index: usize, replayer: &mut Replayer) {
        let replay = index.checked_sub(self.variants.len()).map(|index| &self.replays[self.order[index]]);
        let variant = replay.map_or(Some(index), |replay| replay.variant);
        let tasks = variant.map_or(Ok(&self.assignment.tasks), |index| {
            let Variant { student, content } = &self.variants[index];
            content.get_or_init(|| self.build_variant(student)).as_ref().map(|content| &content.tasks)
        });
        let (Some(replay), Ok(tasks)) = (replay, tasks) else { return };
        replay.has_begun.store(true, Relaxed);
        if replayer.graders.is_empty() || replayer.variant != variant {
            let graders = tasks
                .iter()
                .map(|task| Grader::new(self.catalogue, task).expect("its protocol has been found"));
            *replayer = Replayer { variant, graders: graders.collect() };
        }
        replay.outcome.get_or_init(|| self.replay(replay, &mut replayer.graders));
    }

    /// Returns the results so far. An answer whose jobs are not done is reported as not graded.
    pub fn results(&self) -> Results {
        verdicts::results(self)
    }

    /// Does all jobs in this thread.
    pub fn grade(&self) -> Results {
        let mut replayer = Replayer::default();
        (0..self.job_count()).for_each(|index| self.run_job(index, &mut replayer));
        self.results()
    }

    fn build_variant(&self, student: &StudentId) -> Result<Content, String> {
        let keys =
            self.assignment.graded_questions().map(|question| Key::new(&question.for_student(student)));
        let has_varied_task = self.assignment.graded_tasks().any(|(_, task)| task.is_varied);
        let tasks = if has_varied_task { self.play_variant(student)? } else { self.assignment.tasks.clone() };
        Ok(Content { tasks, keys: keys.collect() })
    }

    fn play_variant(&self, student: &StudentId) -> Result<Vec<Task>, String> {
        let checked = check_for(self.catalogue, &self.assignment.markdown, Some(student), &mut |_| ());
        let tasks = checked.lesson.as_ref().map(|lesson| lesson.tasks().cloned().collect::<Vec<_>>());
        tasks.filter(|tasks| tasks.len() == self.assignment.tasks.len()).ok_or_else(|| {
            let cause = checked
                .first_error()
                .map(|own| format!(": in line {} of the lesson, {}", own.line, own.text));
            format!("the variant for the id {student} cannot be built{}", cause.unwrap_or_default())
        })
    }

    fn replay(&self, Replay { run, named_task, variant, .. }: &Replay, graders: &mut [Grader]) -> Outcome {
        let (likely, is_continued) = likely_tasks(graders, run, *named_task);
        // Another student's variant of a task does not continue its start here.
        let is_known = is_continued || *named_task == Some(likely[0]) && graders[likely[0]].task().is_varied;
        let other_task =
            (is_known && self.only_task.is_some_and(|task| !likely.contains(&task))).then(|| likely[0]);
        let tasks = self.only_task.map_or(likely, |task| vec![task]);
        let student = variant.map(|index| &self.variants[index].student);
        let grades = tasks.into_iter().map(|task| (task, self.grade_run(&mut graders[task], run, student)));
        Outcome { grades: grades.collect(), other_task, is_continued }
    }

    /// Grades a run, and compares it with the public solution too.
    fn grade_run(&self, grader: &mut Grader, run: &Recipe, student: Option<&StudentId>) -> Grade {
        let mut grade = grader.grade(run);
        if let GoalStatus::Reached(end) = grade.goal
            && grade.passes()
            && !grade.is_sample_solution
            && let Some(script) =
                self.public_solutions.as_ref().and_then(|own| own.script(grader.task(), student))
        {
            grade.is_sample_solution = grader.is_solution(&script, run, end);
        }
        grade
    }
}

/// Returns the index of the task that a link's address names.
pub(super) fn named_task(tasks: &[Task], link: &Link) -> Option<usize> {
    tasks.iter().position(|task| link.task.as_ref() == Some(&task.id))
}

/// Returns the tasks that a run may answer, at least one, and whether it continues their starts.
fn likely_tasks(graders: &[Grader], run: &Recipe, named: Option<usize>) -> (Vec<usize>, bool) {
    let matching = |test: &dyn Fn(&Grader) -> bool| -> Vec<usize> {
        (0..graders.len()).filter(|task| test(&graders[*task])).collect()
    };
    let mut tasks = matching(&|grader| grader.is_continued_by(run));
    let is_continued = !tasks.is_empty();
    // A run that continues a later task also continues the earlier ones in the same run.
    tasks.sort_by_key(|task| Reverse(graders[*task].task().start.length));
    if !is_continued {
        tasks = matching(&|grader| grader.task().start.protocol == run.protocol);
    }
    match named {
        Some(named) if tasks.is_empty() || tasks.contains(&named) => (vec![named], is_continued),
        _ if tasks.is_empty() => (vec![0], false),
        _ => (tasks, is_continued),
    }
}
