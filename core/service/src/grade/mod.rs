//! Grades a list of answers against the tasks of a lesson.

#[cfg(test)]
mod tests;

use crate::text::{counted, grouped};
use crate::{Status, Task};
use playground_core::explore::Job;
use playground_core::registry::Entry;
use playground_course::homework::{self, Plan, Replayer, Results, Totals};
use playground_course::lesson::{self, Grade};
use serde::{Deserialize, Serialize};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

/// What to grade.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// The tasks of the teacher's lesson.
    pub tasks: Vec<lesson::Task>,
    /// The id of the only task to grade.
    pub selected: Option<String>,
    /// What an error calls the list.
    pub name: String,
    /// The list, in any encoding.
    pub bytes: Vec<u8>,
}

/// How far grading has come. Equal links share one replay.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Progress {
    /// The number of replays done.
    pub done: usize,
    /// The number of replays.
    pub total: usize,
}

/// The results of a list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// Whether every answer was graded.
    pub verdict: Verdict,
    /// The totals as a sentence.
    pub sentence: String,
    /// Each answer, with its own verdict.
    pub results: Results,
}

/// Whether every answer was graded.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// Every link was replayed.
    Complete,
    /// Grading was stopped. The answers that it did not reach neither pass nor fail.
    Partial,
}

/// The grading of one list.
pub struct Grading {
    replays: Replays,
    /// The replayer of [`Task::advance`].
    replayer: Replayer,
}

impl Grading {
    /// Returns up to `workers` jobs that share the remaining replays, to be run in parallel. A job asks `should_stop` before each
    /// replay.
    pub fn jobs<'a>(
        &'a self,
        workers: usize,
        should_stop: &'a (dyn Fn(Progress) -> bool + Sync),
    ) -> Vec<Job<'a>> {
        let replays = &self.replays;
        let job = |_| -> Job<'a> {
            Box::new(move || {
                let mut replayer = replays.plan.replayer();
                while !should_stop(replays.progress()) && replays.do_next(&mut replayer) {}
            })
        };
        (0..workers.min(replays.grades.len())).map(job).collect()
    }

    fn is_finished(&self) -> bool {
        let Progress { done, total } = self.progress();
        done == total
    }
}

impl Task for Grading {
    type Request = Request;
    type Error = String;
    type Progress = Progress;
    type Report = Report;

    fn start(protocols: &'static [Entry], request: Request) -> Result<Self, String> {
        let Request { tasks, selected, name, bytes } = request;
        let list = homework::read(protocols, &bytes).map_err(|why| format!("{name} {why}"))?;
        let plan = Plan::new(protocols, &tasks, selected.as_deref(), list)?;
        let (replayer, grades) = (plan.replayer(), vec![OnceLock::new(); plan.replay_count()]);
        Ok(Self { replays: Replays { plan, grades, taken: 0.into(), done: 0.into() }, replayer })
    }

    fn advance(&mut self) -> Status {
        self.replays.do_next(&mut self.replayer);
        if self.is_finished() { Status::Finished } else { Status::Running }
    }

    fn progress(&self) -> Progress {
        self.replays.progress()
    }

    fn report(&self) -> Report {
        let grades: Vec<_> = self.replays.grades.iter().map(|grade| grade.get().cloned()).collect();
        let results = self.replays.plan.results(&grades);
        let Totals { answers, passed, failed, identical } = results.totals();
        let [passed, failed, identical] = [passed, failed, identical].map(|count| grouped(count as u64));
        let answers = counted(answers as u64, "answer");
        Report {
            verdict: if self.is_finished() { Verdict::Complete } else { Verdict::Partial },
            sentence: format!(
                "{answers}: {passed} passed, {failed} failed, {identical} identical to another."
            ),
            results,
        }
    }
}

/// The replays of a plan, which several threads may share.
struct Replays {
    plan: Plan,
    grades: Vec<OnceLock<Grade>>,
    /// The index of the first replay that no thread has taken.
    taken: AtomicUsize,
    done: AtomicUsize,
}

impl Replays {
    /// Does the next replay. Returns `false` if none is left.
    fn do_next(&self, replayer: &mut Replayer) -> bool {
        let index = self.taken.fetch_add(1, Relaxed);
        let Some(grade) = self.grades.get(index) else { return false };
        grade.get_or_init(|| replayer.grade(&self.plan, index));
        self.done.fetch_add(1, Relaxed);
        true
    }

    fn progress(&self) -> Progress {
        Progress { done: self.done.load(Relaxed), total: self.grades.len() }
    }
}
