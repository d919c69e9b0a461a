//! The interface of all long work.

use playground_program::Catalogue;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::pin::Pin;

/// Long work that runs in short slices. Threads, workers, time limits and cancelling are the caller's business: to cancel a task,
/// stop advancing it.
///
/// Requests, progress and reports are plain data, which can be sent to and from a worker. The final report depends only on the request.
pub trait Task: Sized {
    /// What the task is asked to do.
    type Request: Serialize + DeserializeOwned;
    /// Why a request is refused.
    type Error: std::fmt::Display;
    /// How far the task is.
    type Progress: Serialize + DeserializeOwned;
    /// The result, with its verdict.
    type Report: Serialize + DeserializeOwned;

    /// Checks a request and prepares the task.
    ///
    /// # Errors
    /// The request is invalid.
    fn start(catalogue: Catalogue, request: Self::Request) -> Result<Self, Self::Error>;

    /// Does one slice of the work, which takes a few milliseconds. Does nothing once the task is finished.
    fn advance(&mut self) -> Status;

    /// Returns the progress so far. This is cheap enough to call after every slice.
    fn progress(&self) -> Self::Progress;

    /// Returns the result. Until the task is finished the result is partial, and claims only what is already certain.
    fn report(&self) -> Self::Report;

    /// Returns whether the task has found something, and needs only a few more slices to report it. A caller that can wait should
    /// not stop it now.
    fn is_finishing(&self) -> bool {
        false
    }

    /// Advances until the task is finished or `should_stop` returns `true`. That is asked after each slice but the last.
    fn advance_until(&mut self, mut should_stop: impl FnMut(&Self) -> bool) -> Status {
        loop {
            let status = self.advance();
            if status == Status::Finished || should_stop(self) {
                return status;
            }
        }
    }
}

/// A task whose work can be spread over workers that share no memory. Its report is the same as that of one worker.
///
/// Each further worker starts a *helper*: a task of the same type, which only [plays](Parallel::play) parts.
pub trait Parallel: Task {
    /// A small piece of the work.
    type Part: Serialize + DeserializeOwned;
    /// Its result.
    type PartResult: Serialize + DeserializeOwned + 'static;

    /// Returns the request from which a helper starts.
    fn helper_request(&self) -> Self::Request;

    /// Returns the maximum number of workers to use, including the worker that runs the task itself.
    fn workers_max(&self) -> usize {
        usize::MAX
    }

    /// Hands out the parts that can be played now. All of their results must be [added](Parallel::add) before the task goes on.
    /// If there are none, the next slice is one for [`Task::advance`].
    fn next_parts(&mut self) -> Vec<Self::Part>;

    /// Plays a part, in this task or in a helper.
    fn play(&mut self, part: Self::Part) -> Self::PartResult;

    /// Asynchronous version of [`Self::play`], for threads that must not block. Override it if playing a part has to await a browser API.
    fn play_async(
        &mut self,
        part: Self::Part,
        _on_progress: impl Fn(Self::Progress) + 'static,
    ) -> Pin<Box<dyn Future<Output = Self::PartResult>>> {
        Box::pin(std::future::ready(self.play(part)))
    }

    /// Adds a part's result. The order does not matter.
    fn add(&mut self, result: Self::PartResult);
}

/// Whether a task has work left.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Status {
    /// It has.
    Running,
    /// Its report is final.
    Finished,
}
