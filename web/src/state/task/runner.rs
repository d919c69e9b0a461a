//! Runs a job in a worker and records its state.

use crate::worker::messages::{Job, Request};
use crate::worker::pool::{WorkerEvent, WorkerPool};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// Where a job stands.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub enum Phase {
    /// None has been started.
    #[default]
    Idle,
    /// The worker is loading or working.
    Running,
    /// The job is paused, and can be resumed.
    Paused,
    /// The job was stopped before its end. Its report is partial.
    Cancelled,
    /// The job has ended, and its report is final.
    Finished,
    /// The request is invalid. The reason is a clause.
    Refused(String),
    /// The worker could not be loaded or has stopped. The reason is a clause.
    Failed(String),
}

impl Phase {
    /// Returns whether the job is running or paused.
    pub fn is_busy(&self) -> bool {
        matches!(self, Self::Running | Self::Paused)
    }

    /// Returns whether another job may start without the user asking. After a failure none may, or that would repeat by itself.
    pub fn is_ready(&self) -> bool {
        !self.is_busy() && !self.has_failed()
    }

    /// Returns whether the worker has failed, so that trying again may help.
    pub fn has_failed(&self) -> bool {
        matches!(self, Self::Failed(_))
    }

    /// Returns the label for the job's start button: "Try again" if the worker has failed, and `usual` otherwise.
    pub fn start_label<'a>(&self, usual: &'a str) -> &'a str {
        if self.has_failed() { "Try again" } else { usual }
    }

    /// Returns why the job was refused or has failed.
    pub fn error(&self) -> Option<String> {
        if let Self::Refused(reason) | Self::Failed(reason) = self { Some(reason.clone()) } else { None }
    }
}

/// A component's worker, and the state of its job.
pub(super) struct Runner<J: Job> {
    pub(super) state: RefCell<State<J>>,
    pub(super) render: UseForceUpdateHandle,
}

impl<J: Job> Runner<J> {
    pub(super) fn change<T>(&self, change: impl FnOnce(&mut State<J>) -> T) -> T {
        let value = change(&mut self.state.borrow_mut());
        self.state.borrow_mut().version += 1;
        self.render.force_update();
        value
    }

    pub(super) fn start(self: &Rc<Self>, request: Rc<J::Request>, on_end: Option<OnEnd<J::Report>>) {
        let message = Request::start::<J>(&request);
        self.change(|state| {
            state.cancel();
            state.request = Some(request);
            state.on_end = on_end;
            state.progress = None;
            state.report = None;
        });
        self.send(&message, Phase::Running);
    }

    pub(super) fn send(self: &Rc<Self>, message: &Request, phase: Phase) {
        self.change(|state| {
            state.worker.get_or_insert_with(|| WorkerPool::start(self.listener())).send(message);
            state.phase = phase;
        });
    }

    pub(super) fn take_idle_worker(&self) -> Option<WorkerPool> {
        let mut state = self.state.borrow_mut();
        if state.phase.is_busy() { None } else { state.worker.take() }
    }

    pub(super) fn listener(self: &Rc<Self>) -> Callback<WorkerEvent> {
        let runner = Rc::downgrade(self);
        Callback::from(move |event| {
            let Some(runner) = runner.upgrade() else { return };
            let end = runner.change(|state| state.receive(event).zip(state.on_end.clone()));
            // The callback may use the handle, so the state must not be borrowed while it runs.
            if let Some((end, on_end)) = end {
                on_end(end);
            }
        })
    }
}

pub(super) type OnEnd<Report> = Rc<dyn Fn(Result<Rc<Report>, String>)>;

pub(super) struct State<J: Job> {
    /// The number of changes.
    pub(super) version: u64,
    pub(super) phase: Phase,
    pub(super) request: Option<Rc<J::Request>>,
    pub(super) progress: Option<Rc<J::Progress>>,
    pub(super) report: Option<Rc<J::Report>>,
    pub(super) result: Option<Rc<J::Report>>,
    pub(super) worked_ms: f64,
    pub(super) on_end: Option<OnEnd<J::Report>>,
    /// An idle worker is kept, since another takes time to load.
    pub(super) worker: Option<WorkerPool>,
}

impl<J: Job> Default for State<J> {
    fn default() -> Self {
        Self {
            version: 0,
            phase: Phase::Idle,
            request: None,
            progress: None,
            report: None,
            result: None,
            worked_ms: 0.0,
            on_end: None,
            worker: None,
        }
    }
}

impl<J: Job> State<J> {
    /// Cancels an unfinished job by terminating its worker, so that a late reply cannot be mistaken for a reply to the next job.
    pub(super) fn cancel(&mut self) {
        if self.phase.is_busy() {
            (self.worker, self.phase) = (None, Phase::Cancelled);
        }
    }

    pub(super) fn clear(&mut self) {
        self.cancel();
        *self = Self { version: self.version, worker: self.worker.take(), ..Self::default() };
    }

    /// Records an event of the worker. Returns the final report or the error if it ends the job.
    fn receive(&mut self, event: WorkerEvent) -> Option<Result<Rc<J::Report>, String>> {
        if matches!(event, WorkerEvent::Failed(_)) {
            self.worker = None;
        }
        self.phase = match event {
            _ if !self.phase.is_busy() => return None,
            WorkerEvent::Update(update) if update.report.is_none() && !update.is_final => {
                self.progress = update.progress::<J>().map(Rc::new);
                return None;
            }
            WorkerEvent::Update(update) => {
                self.progress = update.progress::<J>().map(Rc::new);
                self.report = update.report::<J>().map(Rc::new);
                self.worked_ms = update.worked_ms;
                match self.report {
                    _ if !update.is_final => return None,
                    Some(_) => Phase::Finished,
                    None => Phase::Failed("the worker's report could not be read".into()),
                }
            }
            WorkerEvent::Refused(reason) => Phase::Refused(reason),
            WorkerEvent::Failed(reason) => Phase::Failed(reason),
        };
        if let Some(reason) = self.phase.error() {
            return Some(Err(reason));
        }
        self.result.clone_from(&self.report);
        self.result.clone().map(Ok)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::worker::messages::Update;

    struct Count;

    impl Job for Count {
        const NAME: &'static str = "Count";
        type Request = ();
        type Progress = ();
        type Report = u8;
    }

    fn running() -> State<Count> {
        State { phase: Phase::Running, ..State::default() }
    }

    /// Receives a report of one byte, and returns whether that ended the job.
    fn receive(state: &mut State<Count>, report: u8, is_final: bool) -> bool {
        let update = Update { report: Some(vec![report]), is_final, ..Update::default() };
        state.receive(WorkerEvent::Update(update)).is_some()
    }

    fn reports(state: &State<Count>) -> [Option<u8>; 2] {
        [&state.report, &state.result].map(|report| report.as_deref().copied())
    }

    #[test]
    fn only_a_final_report_is_a_result() {
        let mut state = running();
        assert!(!receive(&mut state, 1, false));
        assert_eq!((reports(&state), state.phase.is_ready()), ([Some(1), None], false));
        assert!(receive(&mut state, 2, true));
        assert_eq!((reports(&state), &state.phase), ([Some(2); 2], &Phase::Finished));
        state.cancel();
        assert_eq!(state.phase, Phase::Finished, "there is nothing left to cancel");
    }

    #[test]
    fn a_cancelled_job_keeps_its_partial_report_until_it_is_cleared() {
        let mut state = running();
        receive(&mut state, 1, false);
        // The progress of a part comes without a report.
        state.receive(WorkerEvent::Update(Update::default()));
        state.cancel();
        assert!(!receive(&mut state, 2, true));
        assert_eq!((reports(&state), &state.phase), ([Some(1), None], &Phase::Cancelled));
        state.clear();
        assert_eq!((reports(&state), &state.phase), ([None; 2], &Phase::Idle));
    }

    #[test]
    fn another_job_may_follow_a_refusal_by_itself_but_not_a_failure() {
        for (event, is_ready) in
            [(WorkerEvent::Refused("why".into()), true), (WorkerEvent::Failed("why".into()), false)]
        {
            let mut state = running();
            let end = state.receive(event);
            assert_eq!((end.and_then(Result::err), state.phase.is_ready()), (Some("why".into()), is_ready));
        }
    }
}
