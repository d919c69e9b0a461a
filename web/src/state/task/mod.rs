//! The hook with which a component runs a job in workers of its own.

mod runner;

pub use runner::Phase;

use crate::ui::focus;
use crate::worker::messages::{Job, Request};
use crate::worker::pool::WorkerPool;
use runner::{Runner, State};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// Returns a handle that runs jobs of one kind, one at a time. The component renders again whenever the job's state changes.
///
/// The worker starts with the first job, and ends when the component is unmounted.
#[hook]
pub fn use_task<J: Job>() -> TaskHandle<J> {
    let render = use_force_update();
    let runner = use_ref(|| Runner::<J> { state: RefCell::default(), render });
    let own = runner.clone();
    use_effect_with((), move |()| move || drop(own.state.take()));
    let version = runner.state.borrow().version;
    TaskHandle { runner, version }
}

/// Like [`use_task`], but keeps the result up to date: it starts a job whenever `key` has changed and the previous one has ended.
///
/// A key of `None` asks for nothing. The result stays until the next one arrives, or until `run_id` changes.
#[hook]
pub fn use_task_for<J, K, F>(run_id: u32, key: Option<K>, request: F) -> TaskHandle<J>
where
    J: Job,
    K: PartialEq + 'static,
    F: FnOnce(&K) -> J::Request + 'static,
{
    let (task, asked) = (use_task::<J>(), use_mut_ref(|| (run_id, None)));
    let own = task.clone();
    // The end of a job causes a render too, so this catches up with changes made while the worker was busy.
    use_effect(move || {
        let asked = &mut *asked.borrow_mut();
        if asked.0 != run_id {
            own.clear();
            *asked = (run_id, None);
        }
        if let Some(key) = key.filter(|key| asked.1.as_ref() != Some(key) && own.phase().is_ready()) {
            own.refresh_then(request(asked.1.insert(key)), |_| {});
        }
    });
    task
}

/// The current or last job of a component. Two handles are equal if the job has not changed between their renders.
pub struct TaskHandle<J: Job> {
    runner: Rc<Runner<J>>,
    version: u64,
}

impl<J: Job> TaskHandle<J> {
    /// Returns where the job stands.
    pub fn phase(&self) -> Phase {
        self.runner.state.borrow().phase.clone()
    }

    /// Returns the job's request.
    pub fn request(&self) -> Option<Rc<J::Request>> {
        self.runner.state.borrow().request.clone()
    }

    /// Returns the job's latest progress.
    pub fn progress(&self) -> Option<Rc<J::Progress>> {
        self.runner.state.borrow().progress.clone()
    }

    /// Returns the job's latest report, which may be partial.
    pub fn report(&self) -> Option<Rc<J::Report>> {
        self.runner.state.borrow().report.clone()
    }

    /// Returns the job's final report. During a [refresh](Self::refresh_then), returns the previous job's report.
    pub fn result(&self) -> Option<Rc<J::Report>> {
        self.runner.state.borrow().result.clone()
    }

    /// Returns how long the job had been working as of its latest progress update, in milliseconds.
    pub fn worked_ms(&self) -> f64 {
        self.runner.state.borrow().worked_ms
    }

    /// Starts a job for `request`, replacing any earlier job.
    pub fn start(&self, request: J::Request) {
        self.start_then(request, |_| {});
    }

    /// Like [`Self::start`], and calls `on_end` with the final report, or with why there is none. A cancelled job does not call it.
    pub fn start_then(&self, request: J::Request, on_end: impl Fn(Result<Rc<J::Report>, String>) + 'static) {
        self.clear();
        self.refresh_then(request, on_end);
    }

    /// Like [`Self::start_then`], but the previous result stays until there is a new result.
    pub fn refresh_then(
        &self,
        request: J::Request,
        on_end: impl Fn(Result<Rc<J::Report>, String>) + 'static,
    ) {
        self.runner.start(Rc::new(request), Some(Rc::new(on_end)));
    }

    /// Starts the last job again.
    pub fn retry(&self) {
        if let Some(request) = self.request() {
            let on_end = self.runner.state.borrow().on_end.clone();
            self.runner.start(request, on_end);
        }
    }

    /// Pauses a running task.
    pub fn pause(&self) {
        if self.phase() == Phase::Running {
            self.runner.send(&Request::Pause, Phase::Paused);
        }
    }

    /// Resumes a paused task, or has a finished search find another run.
    pub fn resume(&self) {
        if matches!(self.phase(), Phase::Paused | Phase::Finished) {
            self.runner.send(&Request::Resume, Phase::Running);
        }
    }

    /// Stops the job at once. Its partial report stays.
    pub fn cancel(&self) {
        self.runner.change(State::cancel);
    }

    /// Stops the job, and forgets it.
    pub fn clear(&self) {
        self.runner.change(State::clear);
    }

    /// Loads the workers of a task that can be spread, so that it starts sooner.
    pub fn load_workers(&self) {
        let worker = &mut self.runner.state.borrow_mut().worker;
        worker.get_or_insert_with(|| WorkerPool::start(self.runner.listener())).start_helpers(usize::MAX);
    }

    /// Ends the worker unless it is busy. Only that frees the memory of a large job.
    pub fn end_idle_worker(&self) {
        self.runner.take_idle_worker();
    }

    /// Takes over the worker of `other` if it is idle, to avoid the cost of starting a new one.
    pub fn take_worker_of<K: Job>(&self, other: &TaskHandle<K>) {
        if let Some(worker) = other.runner.take_idle_worker() {
            worker.redirect(self.runner.listener());
            self.runner.state.borrow_mut().worker.get_or_insert(worker);
        }
    }

    /// Returns the callback of a button that calls one of these methods.
    pub fn callback<E: 'static>(&self, method: fn(&Self)) -> Callback<E> {
        let task = self.clone();
        Callback::from(move |_| {
            focus::release_after_click();
            method(&task);
        })
    }
}

impl<J: Job> Clone for TaskHandle<J> {
    fn clone(&self) -> Self {
        Self { runner: self.runner.clone(), ..*self }
    }
}

impl<J: Job> PartialEq for TaskHandle<J> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.runner, &other.runner) && self.version == other.version
    }
}
