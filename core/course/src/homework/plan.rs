//! Decides which link is replayed against which task.

use super::links::{Link, Target};
use super::list::AnswerList;
use super::results::Results;
use super::verdicts;
use crate::lesson::{Grade, Grader, Progress, Task};
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use std::cmp::Reverse;
use std::collections::HashMap;

/// The replays that a list needs. Equal links share one.
pub struct Plan {
    entries: &'static [Entry],
    pub(super) tasks: Vec<Task>,
    /// The index of the only task that is graded, if there is only one.
    pub(super) only_task: Option<usize>,
    pub(super) list: AnswerList,
    /// For each submission, what is done with each of its links.
    pub(super) assignments: Vec<Vec<Assignment>>,
    /// Each replay: the index of a task, and a run.
    pub(super) replays: Vec<(usize, Recipe)>,
}

/// What is done with one link.
#[derive(Default)]
pub(super) struct Assignment {
    /// The indices of its replays, one for each task that it may answer, the likeliest first. Only a run has any.
    pub(super) replays: Vec<usize>,
    /// The index of the task that it answers, if that is not the one being graded.
    pub(super) other_task: Option<usize>,
}

impl Plan {
    /// Plans to grade a list against a lesson's tasks, or only against the one with the id `selected`.
    ///
    /// # Errors
    /// There is no such task, or its protocol is not among `entries`.
    pub fn new(
        entries: &'static [Entry],
        tasks: &[Task],
        selected: Option<&str>,
        list: AnswerList,
    ) -> Result<Self, String> {
        let only_task = select(tasks, selected)?;
        let graders = tasks.iter().map(|task| Grader::new(entries, task)).collect::<Result<Vec<_>, _>>()?;
        let (mut replays, mut indices) = (vec![], HashMap::new());
        let mut assignments = vec![];
        for submission in &list.submissions {
            let mut row = vec![];
            for link in &submission.links {
                let Target::Run(run) = &link.target else {
                    let other_task =
                        named_task(tasks, link).filter(|task| only_task.is_some_and(|own| own != *task));
                    row.push(Assignment { replays: vec![], other_task });
                    continue;
                };
                let (likely, is_continued) = likely_tasks(&graders, run, named_task(tasks, link));
                let is_for_another = is_continued && only_task.is_some_and(|task| !likely.contains(&task));
                let other_task = is_for_another.then(|| likely[0]);
                let own = only_task.map_or(likely, |task| vec![task]).into_iter().map(|task| {
                    *indices.entry((task, run)).or_insert_with(|| {
                        replays.push((task, run.clone()));
                        replays.len() - 1
                    })
                });
                row.push(Assignment { replays: own.collect(), other_task });
            }
            assignments.push(row);
        }
        Ok(Self { entries, tasks: tasks.to_vec(), only_task, list, assignments, replays })
    }

    /// Returns the number of replays.
    pub fn replay_count(&self) -> usize {
        self.replays.len()
    }

    /// Returns what one thread needs to do replays.
    pub fn replayer(&self) -> Replayer {
        Replayer { graders: self.tasks.iter().map(|_| None).collect() }
    }

    /// Returns the results, given the grade of each replay. An answer that lacks one is reported as not graded.
    pub fn results(&self, grades: &[Option<Grade>]) -> Results {
        verdicts::results(self, grades)
    }

    /// Does all replays in this thread, and calls `on_progress` before each.
    pub fn grade(&self, on_progress: &mut dyn FnMut(Progress)) -> Results {
        let (mut replayer, total) = (self.replayer(), self.replay_count());
        let grades = (0..total).map(|done| {
            on_progress(Progress { done, total });
            Some(replayer.grade(self, done))
        });
        self.results(&grades.collect::<Vec<_>>())
    }
}

/// Does replays of a [`Plan`], in any order.
pub struct Replayer {
    /// The grader of each task, once it has been needed.
    graders: Vec<Option<Grader>>,
}

impl Replayer {
    /// Does one replay of `plan`, which must be the plan that made this replayer.
    ///
    /// # Panics
    /// If `index` is not below [`Plan::replay_count`].
    pub fn grade(&mut self, plan: &Plan, index: usize) -> Grade {
        let Plan { entries, tasks, replays, .. } = plan;
        let (task, run) = &replays[index];
        let create = || Grader::new(entries, &tasks[*task]).expect("the plan has found the protocol");
        self.graders[*task].get_or_insert_with(create).grade(run)
    }
}

fn select(tasks: &[Task], selected: Option<&str>) -> Result<Option<usize>, String> {
    if tasks.is_empty() {
        return Err("the lesson has no task, and only tasks are graded".into());
    }
    let Some(id) = selected else { return Ok((tasks.len() == 1).then_some(0)) };
    tasks.iter().position(|task| task.id == id).map(Some).ok_or_else(|| {
        let ids: Vec<_> = tasks.iter().map(|task| task.id.as_str()).collect();
        format!("the lesson has no task “{id}”: wanted one of {}", ids.join(", "))
    })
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
