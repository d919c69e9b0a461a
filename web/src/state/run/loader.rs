//! Fetches a lesson, and has a worker check it.

use super::{LessonSource, RunAction};
use crate::navigation::lesson::{fetch_text, resolve};
use crate::worker::jobs::CheckLesson;
use crate::worker::messages::Request;
use crate::worker::pool::{WorkerEvent, WorkerPool};
use playground_course::lesson::{Checked, Diagnostic, Lesson, Severity};
use std::rc::Rc;
use yew::Callback;

/// How far a lesson has come that is being opened.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LessonLoading {
    /// It is being fetched, or the worker is starting.
    Waiting,
    /// The worker plays its blocks.
    Checking {
        /// The number of blocks played.
        done: usize,
        /// The number of blocks.
        total: usize,
    },
    /// It cannot be opened.
    Failed {
        /// Why, as a sentence.
        reason: String,
        /// The errors in its text.
        mistakes: Rc<[Diagnostic]>,
    },
}

/// A result of a loader's background work.
#[derive(Debug, Clone, PartialEq)]
pub enum LoadEvent {
    /// The fetch of an address has ended.
    Fetched {
        /// The address, as it was given.
        address: String,
        /// The lesson, or a sentence that says why there is none.
        result: Result<LessonSource, String>,
    },
    /// The worker has reported.
    Worker(Box<WorkerEvent>),
}

/// What to show once a lesson has loaded.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Arrival {
    /// The student's page, in a new history entry.
    Opened,
    /// The student's page, in the place of the run with which the page started.
    AtStart,
    /// The run with which the page started: the student had left the lesson before a reload.
    Away,
    /// The task with this id, and the student's own attempt.
    Task(String),
    /// The task with this id, and the run with which the page started.
    HandedIn(String),
}

/// Loads one lesson. Dropping it cancels that.
pub(super) struct Loader {
    pub(super) status: LessonLoading,
    pub(super) arrival: Arrival,
    /// The address that is being fetched.
    address: Option<String>,
    /// The lesson that is being checked, and its worker.
    check: Option<(LessonSource, WorkerPool)>,
    on_event: Callback<LoadEvent>,
}

impl Loader {
    /// Creates a loader that has nothing to do yet. Its events must come back to [`Loader::handle`].
    pub(super) fn new(arrival: Arrival, dispatch: &Callback<RunAction>) -> Self {
        let on_event = dispatch.reform(RunAction::LessonLoad);
        Self { status: LessonLoading::Waiting, arrival, address: None, check: None, on_event }
    }

    /// Starts fetching a lesson.
    pub(super) fn fetch(&mut self, address: String) {
        self.address = Some(address.clone());
        let on_event = self.on_event.clone();
        wasm_bindgen_futures::spawn_local(async move {
            let result = fetch_source(&address).await.map_err(|reason| format!("“{address}” {reason}."));
            on_event.emit(LoadEvent::Fetched { address, result });
        });
    }

    /// Starts checking a lesson.
    pub(super) fn check(&mut self, source: LessonSource) {
        let worker = WorkerPool::start(self.on_event.reform(|event| LoadEvent::Worker(Box::new(event))));
        worker.send(&Request::start::<CheckLesson>(&source.markdown.to_string()));
        self.check = Some((source, worker));
    }

    /// Ends the loading with a reason.
    pub(super) fn fail(&mut self, reason: String, mistakes: Vec<Diagnostic>) {
        (self.address, self.check) = (None, None);
        self.status = LessonLoading::Failed { reason, mistakes: mistakes.into() };
    }

    /// Handles an event, and returns the lesson once it is ready.
    pub(super) fn handle(&mut self, event: LoadEvent) -> Option<(Lesson, LessonSource)> {
        match event {
            // A fetch outlives the loader that started it.
            LoadEvent::Fetched { address, result } => {
                self.address.take_if(|own| *own == address)?;
                match result {
                    Ok(source) => self.check(source),
                    Err(reason) => self.fail(reason, vec![]),
                }
            }
            LoadEvent::Worker(event) => match *event {
                WorkerEvent::Update(update) => {
                    if let Some((done, total)) = update.progress::<CheckLesson>() {
                        self.status = LessonLoading::Checking { done, total };
                    }
                    let Checked { lesson, mut diagnostics } = update.report::<CheckLesson>()?;
                    if let Some(lesson) = lesson {
                        return self.check.take().map(|(source, _)| (lesson, source));
                    }
                    diagnostics.retain(|diagnostic| diagnostic.severity == Severity::Error);
                    let count = if diagnostics.len() == 1 { "a mistake" } else { "mistakes" };
                    self.fail(format!("Its text has {count}."), diagnostics);
                }
                WorkerEvent::Refused(reason) | WorkerEvent::Failed(reason) => {
                    self.fail(format!("It could not be checked: {reason}."), vec![]);
                }
            },
        }
        None
    }
}

async fn fetch_source(address: &str) -> Result<LessonSource, String> {
    let url = resolve(address)?;
    Ok(LessonSource { markdown: fetch_text(&url).await?.into(), address: Some(url.href()), page: None })
}
