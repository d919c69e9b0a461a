//! The inputs and the results of the marking view.

use playground_course::homework::Results;
use playground_course::lesson::{Checked, Severity, Task};
use playground_service::grade::Request;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

thread_local! {
    /// The state while the dialog is closed. Names and marks are personal data, so they stay out of the browser's storage.
    static KEPT: RefCell<MarkingState> = RefCell::default();
}

/// The teacher's lesson.
pub(super) struct ChosenLesson {
    pub(super) title: String,
    pub(super) tasks: Vec<Task>,
}

/// A list of answers as a file.
pub(super) struct AnswerFile {
    pub(super) name: String,
    pub(super) bytes: Vec<u8>,
}

/// What the view waits for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Work {
    Lesson,
    Grading,
}

#[derive(Clone, Default)]
pub(super) struct MarkingState {
    /// The address of the built-in lesson that is chosen; empty for a file.
    pub(super) address: String,
    pub(super) lesson: Option<Rc<ChosenLesson>>,
    /// The id of the only task to grade; empty for all.
    pub(super) task: String,
    pub(super) file: Option<Rc<AnswerFile>>,
    /// The pasted answers, which count if there is no file.
    pub(super) pasted: AttrValue,
    pub(super) work: Option<Work>,
    /// A sentence about what went wrong last.
    pub(super) error: Option<String>,
    /// The results of the present inputs.
    pub(super) results: Option<Rc<Results>>,
}

pub(super) enum MarkingAction {
    /// A lesson is being loaded: the built-in one with this address, or a file if it is empty.
    LoadLesson(String),
    SetTask(String),
    SetFile(Option<AnswerFile>),
    SetPasted(String),
    Grade,
    Cancel,
    ShowError(String),
    /// The lesson has been checked.
    Checked(Rc<Checked>),
    Graded(Results),
}

impl MarkingState {
    /// Returns the state in which the dialog was closed. Its worker ended then.
    pub(super) fn restored() -> Self {
        let mut state = KEPT.with_borrow(Self::clone);
        state.stop();
        state
    }

    /// Returns the request that grades the inputs, or else what is missing.
    pub(super) fn request(&self) -> Result<impl Fn() -> Request + use<>, &'static str> {
        let lesson = self.lesson.clone().ok_or("Choose a lesson first.")?;
        if self.file.is_none() && self.pasted.trim().is_empty() {
            return Err("Open a file of answers, or paste them.");
        }
        let Self { task, file, pasted, .. } = self.clone();
        Ok(move || {
            let (name, bytes) = match &file {
                Some(file) => (format!("“{}”", file.name), file.bytes.clone()),
                None => ("The pasted text".into(), pasted.as_bytes().to_vec()),
            };
            let selected = Some(task.clone()).filter(|id| !id.is_empty());
            Request { tasks: lesson.tasks.clone(), selected, name, bytes }
        })
    }

    fn stop(&mut self) {
        self.work = None;
        if self.lesson.is_none() {
            self.address.clear();
        }
    }

    fn fail(&mut self, error: String) {
        self.stop();
        self.error = Some(error);
    }

    /// Drops what belonged to the previous inputs.
    fn on_edit(&mut self) {
        (self.results, self.error) = (None, None);
        self.work = self.work.filter(|work| *work == Work::Lesson);
    }

    fn on_checked(&mut self, Checked { lesson, diagnostics }: &Checked) {
        let Some(lesson) = lesson else {
            let first = diagnostics.iter().find(|own| own.severity == Severity::Error);
            let mistake =
                first.map(|own| format!(" in line {}, column {}: {}", own.line, own.column, own.text));
            return self.fail(format!("The lesson has a mistake{}.", mistake.unwrap_or_default()));
        };
        let tasks: Vec<Task> = lesson.tasks().cloned().collect();
        if tasks.is_empty() {
            return self.fail("The lesson has no task, and only tasks are graded.".into());
        }
        (self.lesson, self.work) = (Some(Rc::new(ChosenLesson { title: lesson.title.clone(), tasks })), None);
    }
}

impl Reducible for MarkingState {
    type Action = MarkingAction;

    fn reduce(self: Rc<Self>, action: MarkingAction) -> Rc<Self> {
        let mut state = Rc::unwrap_or_clone(self);
        if !matches!(action, MarkingAction::Cancel | MarkingAction::ShowError(_)) {
            state.on_edit();
        }
        match action {
            MarkingAction::LoadLesson(address) => {
                state =
                    Self { address, lesson: None, task: String::new(), work: Some(Work::Lesson), ..state };
            }
            MarkingAction::SetTask(task) => state.task = task,
            MarkingAction::SetFile(file) => state.file = file.map(Rc::new),
            MarkingAction::SetPasted(text) => state.pasted = text.into(),
            MarkingAction::Grade => state.work = Some(Work::Grading),
            MarkingAction::Cancel => state.stop(),
            MarkingAction::ShowError(error) => state.fail(error),
            MarkingAction::Checked(checked) => state.on_checked(&checked),
            MarkingAction::Graded(results) => state.results = Some(Rc::new(results)),
        }
        KEPT.set(state.clone());
        Rc::new(state)
    }
}
