//! Fetches a lesson, has a worker check it unless the site includes the result, and downloads its systems.

use super::{LessonSource, RunAction, prechecked};
use crate::navigation::entry::Screen;
use crate::navigation::lesson::{IS_WEB_PAGE, fetch_bytes, resolve, text_of};
use crate::navigation::{Downloads, homework};
use crate::parts;
use crate::playback::lesson::store;
use crate::worker::jobs::CheckVariant;
use crate::worker::jobs::variant::{VariantReport, VariantRequest};
use crate::worker::messages::Request;
use crate::worker::pool::{WorkerEvent, WorkerPool};
use playground_course::assignment::Selection;
use playground_course::hand_in::Answers;
use playground_course::lesson::{Checked, Diagnostic, Lesson, Severity, StudentId};
use playground_scene::words::capitalised;
use std::rc::Rc;
use yew::Callback;

/// How far a lesson has come that is being opened.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LessonLoading {
    /// The lesson or its systems are being fetched, or the worker is starting.
    Waiting,
    /// The worker is checking the lesson by playing its code blocks.
    Checking {
        /// The number of blocks played.
        done: usize,
        /// The number of blocks.
        total: usize,
    },
    /// The page is prompting for the student's id, because the lesson's tasks vary by student or are homework.
    NeedsStudent {
        /// The lesson's title.
        title: String,
        /// Why the variant of the last id cannot be played, as a sentence.
        problem: Option<String>,
    },
    /// A hand-in link answers a lesson without an address, whose file is asked for.
    NeedsFile,
    /// The lesson cannot be opened.
    Failed {
        /// Why, as a sentence.
        reason: String,
        /// The errors in the lesson's text.
        mistakes: Rc<[Diagnostic]>,
        /// Whether a download or the worker has failed, so that [`LoadEvent::Retry`] may help.
        can_retry: bool,
    },
}

/// What a loader waits for.
#[derive(Debug, Clone, PartialEq)]
pub enum LoadEvent {
    /// The fetch of an address has ended.
    Fetched {
        /// The address, as it was given.
        address: String,
        /// The lesson, or a sentence that says why there is none.
        result: Result<LessonSource, String>,
        /// The already checked lesson, if the site ships a precomputed result for it.
        checked: Option<Box<Lesson>>,
    },
    /// The worker has reported.
    Worker(Box<WorkerEvent>),
    /// These downloads have ended. The flag says whether they have succeeded.
    Downloaded(Downloads, bool),
    /// The student has entered an id.
    Student(StudentId),
    /// The user has chosen the file with this Markdown.
    File(Rc<str>),
    /// The user wants to repeat the fetch or the check that has failed.
    Retry,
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
    /// The vote page, with the questions of the example variant, which a presentation shows too.
    Vote,
    /// The task with this id, and the student's own attempt.
    Task(String),
    /// The task with this id, and the run with which the page started.
    HandedIn(String),
    /// The summary of the answers in a link for all tasks.
    Answers(Answers),
}

impl Arrival {
    /// Returns whether the work that is shown comes from a link.
    pub(super) fn is_handed_in(&self) -> bool {
        matches!(self, Self::HandedIn(_) | Self::Answers(_))
    }
}

/// Loads one lesson. Dropping the loader cancels the loading.
pub(super) struct Loader {
    pub(super) status: LessonLoading,
    pub(super) arrival: Arrival,
    /// The index of the page from which the lesson will be presented; `None` if the lesson opens for a student.
    pub(super) presented_page: Option<usize>,
    /// Whether the lesson has passed its check, and is neither homework nor a sheet.
    pub(super) is_presentable: bool,
    /// The address that is being fetched, or whose fetch has failed.
    address: Option<String>,
    /// Whose variant to open.
    pub(super) student: Option<StudentId>,
    /// Whether homework may open with the stored id. A newly opened link prompts for the id again, since students share computers.
    is_student_confirmed: bool,
    /// Why the student's variant has failed its check.
    variant_problem: Option<String>,
    /// The lesson's source, once available.
    source: Option<LessonSource>,
    /// The worker that is checking the lesson.
    worker: Option<WorkerPool>,
    /// The checked lesson, while it waits for its downloads.
    checked: Option<(Lesson, LessonSource)>,
    on_event: Callback<LoadEvent>,
}

impl Loader {
    /// Creates a loader that has nothing to do yet. Its events must come back to [`Loader::handle`].
    pub(super) fn new(arrival: Arrival, dispatch: &Callback<RunAction>) -> Self {
        let on_event = dispatch.reform(RunAction::LessonLoad);
        Self {
            status: LessonLoading::Waiting,
            arrival,
            address: None,
            student: store::student(),
            is_student_confirmed: Screen::of_entry().is_some(),
            presented_page: None,
            is_presentable: false,
            variant_problem: None,
            source: None,
            worker: None,
            checked: None,
            on_event,
        }
    }

    /// Starts fetching a lesson.
    pub(super) fn fetch(&mut self, address: String) {
        self.status = LessonLoading::Waiting;
        self.address = Some(address.clone());
        let on_event = self.on_event.clone();
        wasm_bindgen_futures::spawn_local(async move {
            let (result, checked) = match fetch_source(&address).await {
                Ok((source, checked)) => (Ok(source), checked.map(Box::new)),
                Err(reason) => (Err(format!("“{}” {reason}.", homework::split(&address).0)), None),
            };
            on_event.emit(LoadEvent::Fetched { address, result, checked });
        });
    }

    /// Starts checking a lesson.
    pub(super) fn check(&mut self, source: LessonSource) {
        let selection = source.address.as_deref().and_then(|address| homework::split(address).1);
        let homework = match selection.map(Selection::parse).transpose() {
            Ok(selection) => selection,
            Err(why) => return self.fail(capitalised(&why) + ".", vec![]),
        };
        let worker = WorkerPool::start(self.on_event.reform(|event| LoadEvent::Worker(Box::new(event))));
        // The editor's preview, which names a page, has the example variant.
        let student = self.student.clone().filter(|_| source.page.is_none());
        let request = VariantRequest { markdown: source.markdown.to_string(), student, homework };
        worker.send(&Request::start::<CheckVariant>(&request));
        (self.status, self.source, self.worker) = (LessonLoading::Waiting, Some(source), Some(worker));
    }

    /// Opens the homework that a hand-in link answers if this browser has stored it, or else asks for the lesson.
    pub(super) fn find_answered_lesson(&mut self) {
        match homework::answered_markdown() {
            Some(markdown) => {
                self.check(LessonSource { markdown: markdown.into(), address: None, page: None })
            }
            None => self.status = LessonLoading::NeedsFile,
        }
    }

    /// Waits for the student's id, and then checks a lesson.
    pub(super) fn ask_for_student(&mut self, title: String, source: LessonSource) {
        self.status = LessonLoading::NeedsStudent { title, problem: self.variant_problem.take() };
        (self.source, self.worker) = (Some(source), None);
    }

    /// Ends the loading with a reason.
    pub(super) fn fail(&mut self, reason: String, mistakes: Vec<Diagnostic>) {
        (self.address, self.worker) = (None, None);
        self.status = LessonLoading::Failed { reason, mistakes: mistakes.into(), can_retry: false };
    }

    /// Stops loading, and reports `reason` as a failure that the user can retry.
    fn interrupt(&mut self, reason: String) {
        self.worker = None;
        self.status = LessonLoading::Failed { reason, mistakes: Rc::default(), can_retry: true };
    }

    /// Handles an event, and returns the lesson once it is ready.
    pub(super) fn handle(&mut self, event: LoadEvent) -> Option<(Lesson, LessonSource)> {
        match event {
            LoadEvent::Downloaded(downloads, _) if downloads != self.downloads() => {}
            LoadEvent::Downloaded(_, true) => return self.checked.take(),
            LoadEvent::Downloaded(downloads, false) => self.interrupt(downloads.failure_text()),
            LoadEvent::Retry if self.checked.is_some() => self.download(),
            // A fetch outlives the loader that started it.
            LoadEvent::Fetched { address, result, checked } => {
                self.address.take_if(|own| *own == address)?;
                match result {
                    Ok(source) => match checked {
                        Some(lesson) => return self.accept(*lesson, source),
                        None => self.check(source),
                    },
                    // A lesson that is written inside an element has the address of its host page.
                    Err(reason) if self.arrival.is_handed_in() && reason.contains(IS_WEB_PAGE) => {
                        self.status = LessonLoading::NeedsFile
                    }
                    Err(reason) => {
                        self.address = Some(address);
                        self.interrupt(reason);
                    }
                }
            }
            LoadEvent::Retry => match self.address.take() {
                Some(address) => self.fetch(address),
                None => self.check(self.source.clone()?),
            },
            LoadEvent::Student(id) => {
                store::set_student(&id);
                self.student = Some(id);
                self.is_student_confirmed = true;
                self.check(self.source.clone()?);
            }
            LoadEvent::File(markdown) => self.check(LessonSource { markdown, address: None, page: None }),
            LoadEvent::Worker(event) => match *event {
                WorkerEvent::Update(update) => {
                    if let Some((done, total)) = update.progress::<CheckVariant>() {
                        self.status = LessonLoading::Checking { done, total };
                    }
                    match update.report::<CheckVariant>()? {
                        Ok(report) => return self.on_checked(report),
                        Err(why) => self.fail(
                            format!("The homework link does not fit its lesson. {}.", capitalised(&why)),
                            vec![],
                        ),
                    }
                }
                WorkerEvent::Refused(reason) | WorkerEvent::Failed(reason) => {
                    self.interrupt(format!("It could not be checked: {reason}."));
                }
            },
        }
        None
    }

    /// Returns a checked lesson if it can be shown at once. Otherwise keeps the lesson, and starts its downloads.
    fn accept(&mut self, lesson: Lesson, source: LessonSource) -> Option<(Lesson, LessonSource)> {
        self.checked = Some((lesson, source));
        if self.downloads().is_complete() {
            return self.checked.take();
        }
        self.download();
        None
    }

    /// Returns what must be downloaded to show the checked lesson.
    fn downloads(&self) -> Downloads {
        let Some((lesson, _)) = self.checked.as_ref().filter(|_| self.arrival != Arrival::Vote) else {
            return Downloads::default();
        };
        let part = if self.presented_page.is_some() { parts::SLIDES } else { parts::LESSONS };
        let downloads = Downloads::of_lesson(lesson).with_part(part);
        let downloads = if lesson.questions().next().is_some() {
            downloads.with_part(parts::EXERCISE)
        } else {
            downloads
        };
        if lesson.lab.is_some() {
            downloads.with_part(parts::EDITOR).with_part(parts::PROGRAMS)
        } else {
            downloads
        }
    }

    fn download(&mut self) {
        self.status = LessonLoading::Waiting;
        self.worker = None;
        let downloads = self.downloads();
        let on_event = self.on_event.clone();
        wasm_bindgen_futures::spawn_local(async move {
            let has_succeeded = downloads.fetch().await;
            on_event.emit(LoadEvent::Downloaded(downloads, has_succeeded));
        });
    }

    fn on_checked(&mut self, report: VariantReport) -> Option<(Lesson, LessonSource)> {
        let Checked { lesson, mut diagnostics } = report.checked;
        let source = LessonSource { markdown: report.markdown.into(), ..self.source.take()? };
        self.is_presentable = lesson.as_ref().is_some_and(|lesson| !lesson.is_homework && !lesson.is_sheet());
        let is_own = self.presented_page.is_none()
            && source.page.is_none()
            && !self.arrival.is_handed_in()
            && self.arrival != Arrival::Vote;
        diagnostics.retain(|diagnostic| diagnostic.severity == Severity::Error);
        match (lesson, self.student.take()) {
            (Some(lesson), None) if is_own && lesson.is_varied() => {
                self.ask_for_student(lesson.title, source)
            }
            (Some(lesson), _) if is_own && lesson.is_homework && !self.is_student_confirmed => {
                self.ask_for_student(lesson.title, source)
            }
            (Some(lesson), _) => return self.accept(lesson, source),
            // If only this variant is at fault, the student must still be able to correct the id.
            (None, Some(id)) if is_own => {
                let describe =
                    |mistake| format!("The variant for “{id}” has a mistake. Tell your lecturer: {mistake}.");
                self.variant_problem = diagnostics.first().map(describe);
                self.check(source);
            }
            (None, _) => {
                let count = if diagnostics.len() == 1 { "a mistake" } else { "mistakes" };
                self.fail(format!("Its text has {count}."), diagnostics);
            }
        }
        None
    }
}

async fn fetch_source(address: &str) -> Result<(LessonSource, Option<Lesson>), String> {
    let download = prechecked::download(address);
    let bytes = fetch_bytes(&resolve(homework::split(address).0)?).await?;
    let (markdown, checked) = match download.await.and_then(|file| prechecked::open(file, &bytes)) {
        Some((markdown, lesson)) => (markdown.into(), Some(lesson)),
        None => (text_of(&bytes).await?.into(), None),
    };
    Ok((LessonSource { markdown, address: Some(resolve(address)?.href()), page: None }, checked))
}
