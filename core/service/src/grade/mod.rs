//! Grades a list of answers against the tasks of a lesson.

pub mod lab;
#[cfg(test)]
mod tests;

use crate::text::{counted, grouped};
use crate::{Status, Task, watchdog};
use playground_course::homework::{Assignment, Choice, Input, Plan, Refusal, Replayer, Results, Totals};
use playground_engine::explore::Job;
use playground_program::Catalogue;
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::time::Duration;

/// The timeout in [`Grading::jobs`] for replaying the run in a student's answer. A replay usually takes milliseconds.
const REPLAY_TIME_MAX: Duration = Duration::from_secs(30);

/// What to grade.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// The teacher's lesson.
    pub assignment: Assignment,
    /// The students' answers.
    pub input: Input,
}

/// How far grading has come. A job builds a variant or replays a link.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Progress {
    /// The number of jobs done.
    pub done: usize,
    /// The number of jobs.
    pub total: usize,
}

/// The results of a list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// Whether grading came to its end.
    pub verdict: Verdict,
    /// The totals as a sentence.
    pub sentence: String,
    /// Each answer, with its own verdict.
    pub results: Results,
}

/// Whether grading came to its end.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// Every link was replayed.
    Complete,
    /// Grading was stopped. The answers that it did not reach neither pass nor fail.
    Partial,
}

/// The grading of one list.
pub struct Grading {
    queue: Queue,
    /// The replayer of [`Task::advance`].
    replayer: Replayer,
}

impl Grading {
    /// Returns up to `workers` jobs that share the remaining grading, to be run in parallel. Each polls `should_stop` before and while
    /// replaying a student's answer. If a replay times out or panics, that answer is left ungraded.
    pub fn jobs<'a>(
        &'a self,
        workers: usize,
        should_stop: &'a (dyn Fn(Progress) -> bool + Sync),
    ) -> Vec<Job<'a>> {
        let queue = &self.queue;
        let job = |_| -> Job<'a> { Box::new(move || queue.do_watched(&|| should_stop(queue.progress()))) };
        (0..workers.min(queue.progress().total)).map(job).collect()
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
    /// The results, or the choice that the teacher has to make first.
    type Report = Result<Report, Choice>;

    fn start(catalogue: Catalogue, request: Request) -> Result<Self, String> {
        let plan = match Plan::new(catalogue, request.assignment, &request.input) {
            Ok(plan) => Ok(Arc::new(plan)),
            Err(Refusal::Unclear(choice)) => Err(choice),
            Err(Refusal::Unusable(why)) => return Err(why),
        };
        Ok(Self { queue: Queue { plan, taken: 0.into(), done: 0.into() }, replayer: Replayer::default() })
    }

    fn advance(&mut self) -> Status {
        if let Some((plan, index)) = self.queue.take() {
            plan.run_job(index, &mut self.replayer);
            self.queue.done.fetch_add(1, Relaxed);
        }
        if self.is_finished() { Status::Finished } else { Status::Running }
    }

    fn progress(&self) -> Progress {
        self.queue.progress()
    }

    fn report(&self) -> Self::Report {
        let results = self.queue.plan.as_ref().map_err(Choice::clone)?.results();
        let Totals { answers, passed, partly_right, failed, not_graded, identical } = results.totals();
        let if_any = |count: usize, name: &str| {
            if count > 0 { format!(" {} {name},", grouped(count as u64)) } else { String::new() }
        };
        let (partly, open) = (if_any(partly_right, "partly right"), if_any(not_graded, "not graded"));
        let [passed, failed, identical] = [passed, failed, identical].map(|count| grouped(count as u64));
        let answers = counted(answers as u64, "answer");
        Ok(Report {
            verdict: if self.is_finished() { Verdict::Complete } else { Verdict::Partial },
            sentence: format!(
                "{answers}: {passed} passed,{partly} {failed} failed,{open} {identical} identical to another."
            ),
            results,
        })
    }
}

/// The jobs of a plan, which several threads may share.
struct Queue {
    plan: Result<Arc<Plan>, Choice>,
    /// The index of the first job that no thread has taken.
    taken: AtomicUsize,
    done: AtomicUsize,
}

impl Queue {
    /// Atomically claims the next grading job, and returns the plan and the job's index; `None` if no job is left.
    fn take(&self) -> Option<(&Arc<Plan>, usize)> {
        let (plan, index) = (self.plan.as_ref().ok()?, self.taken.fetch_add(1, Relaxed));
        (index < plan.job_count()).then_some((plan, index))
    }

    /// Runs the remaining jobs on a worker thread. Replaces the thread if a job times out or panics.
    fn do_watched(&self, should_stop: &dyn Fn() -> bool) {
        let mut worker = None;
        while !should_stop()
            && let Some((plan, index)) = self.take()
        {
            let (jobs, ends) = worker.get_or_insert_with(|| start_worker(plan.clone()));
            _ = jobs.send(index);
            match watchdog::wait(ends, should_stop, |waited| waited > REPLAY_TIME_MAX) {
                Ok(()) => _ = self.done.fetch_add(1, Relaxed),
                Err(_) => worker = None,
            }
        }
    }

    fn progress(&self) -> Progress {
        Progress {
            done: self.done.load(Relaxed),
            total: self.plan.as_ref().map_or(0, |plan| plan.job_count()),
        }
    }
}

/// Spawns a worker thread for the jobs of `plan`. Returns a sender for job indices, and a receiver that is signalled after each job.
fn start_worker(plan: Arc<Plan>) -> (Sender<usize>, Receiver<()>) {
    let ((jobs, indices), (ended, ends)) = (channel(), channel());
    watchdog::spawn(move || {
        let mut replayer = Replayer::default();
        for index in indices {
            plan.run_job(index, &mut replayer);
            _ = ended.send(());
        }
    });
    (jobs, ends)
}
