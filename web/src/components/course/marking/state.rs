//! The inputs and the results of the marking view.

use crate::worker::jobs::variant::VariantReport;
use playground_course::homework::{Assignment, Choice, File, Input, Purpose, Results, Source};
use playground_course::lesson::Checked;
use playground_service::grade::Request;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

thread_local! {
    /// The state while the dialog is closed. Names and marks are personal data, so they stay out of the browser's storage.
    static KEPT: RefCell<MarkingState> = RefCell::default();
}

/// What the view waits for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Work {
    Lesson,
    Grading,
}

/// Where the lesson comes from.
#[derive(Clone, Default)]
pub(super) enum LessonChoice {
    /// A file, if a lesson has been chosen at all.
    #[default]
    File,
    /// The built-in lesson with this address.
    BuiltIn(String),
    /// A homework link, as typed.
    Link(String),
}

#[derive(Clone, Default)]
pub(super) struct MarkingState {
    pub(super) lesson_choice: LessonChoice,
    pub(super) lesson: Option<Rc<Assignment>>,
    /// The id of the only task to grade; empty for all.
    pub(super) task: String,
    pub(super) source: Option<Rc<Source>>,
    pub(super) roster: Option<Rc<File>>,
    /// The columns of the present answers and roster, as far as grading has found them or asked for them.
    pub(super) choices: Vec<Choice>,
    /// The pasted answers, which count if there is no file.
    pub(super) pasted: AttrValue,
    pub(super) work: Option<Work>,
    /// A sentence about what went wrong last.
    pub(super) error: Option<String>,
    /// The results of the present inputs.
    pub(super) results: Option<Rc<Results>>,
}

pub(super) enum MarkingAction {
    /// A lesson is being loaded.
    LoadLesson(LessonChoice),
    SetTask(String),
    SetSource(Option<Source>),
    SetRoster(Option<File>),
    /// The column with this number was clicked.
    Choose(Purpose, usize),
    SetPasted(String),
    Grade,
    Cancel,
    ShowError(String),
    /// The lesson has been checked. The text is [`Assignment::public_lesson`].
    Checked(Box<VariantReport>, Option<String>),
    /// Grading needs this choice first.
    Ask(Choice),
    Graded(Rc<Results>),
}

impl MarkingState {
    /// Returns the state saved when the dialog closed, with grading stopped, because closing ended the worker.
    pub(super) fn restored() -> Self {
        let mut state = KEPT.with_borrow(Self::clone);
        state.stop();
        state
    }

    /// Returns the request that grades the inputs, or else what is missing.
    pub(super) fn request(&self) -> Result<impl Fn() -> Request + use<>, &'static str> {
        let lesson = self.lesson.clone().ok_or("Paste a homework link or choose a lesson first.")?;
        if self.source.is_none() && self.pasted.trim().is_empty() {
            return Err("Open a file of answers, or paste them.");
        }
        if self.choices.iter().any(|choice| choice.chosen().count() == 0) {
            return Err("Choose a column first.");
        }
        let Self { task, source, roster, choices, pasted, .. } = self.clone();
        Ok(move || {
            let chosen = |purpose| {
                let numbers =
                    choices.iter().filter(move |choice| choice.purpose == purpose).flat_map(Choice::chosen);
                numbers.map(|number| number.to_string())
            };
            let pasted =
                || Source::File(File { name: "Pasted answers".into(), bytes: pasted.as_bytes().into() });
            let input = Input {
                answers: source.as_deref().cloned().unwrap_or_else(pasted),
                roster: roster.as_deref().cloned(),
                answer_columns: chosen(Purpose::Answers).collect(),
                id_column: chosen(Purpose::Ids).next(),
            };
            let selected = Some(task.clone()).filter(|id| !id.is_empty());
            Request { assignment: Assignment { selected, ..Assignment::clone(&lesson) }, input }
        })
    }

    fn choose(&mut self, purpose: Purpose, number: usize) {
        let choices = self.choices.iter_mut().filter(|choice| choice.purpose == purpose);
        for column in choices.flat_map(|choice| &mut choice.options) {
            match purpose {
                Purpose::Answers => column.is_chosen ^= column.number == number,
                Purpose::Ids => column.is_chosen = column.number == number,
            }
        }
    }

    fn forget_id_column(&mut self) {
        self.choices.retain(|choice| choice.purpose != Purpose::Ids);
    }

    fn stop(&mut self) {
        self.work = None;
        if self.lesson.is_none() && matches!(self.lesson_choice, LessonChoice::BuiltIn(_)) {
            self.lesson_choice = LessonChoice::File;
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

    fn on_checked(&mut self, markdown: &str, checked: &Checked, public_lesson: Option<String>) {
        let Some(lesson) = &checked.lesson else {
            let mistake = checked.first_error().map(|own| format!(" in {own}"));
            return self.fail(format!("The lesson has a mistake{}.", mistake.unwrap_or_default()));
        };
        let of_lab = lesson
            .lab
            .as_ref()
            .map(|_| "This page does not mark a lab’s programs. Use the command “quorum grade” for them.");
        if lesson.tasks().next().is_none() && lesson.questions().next().is_none() {
            return self.fail(of_lab.unwrap_or("The lesson has no task and no question to grade.").into());
        }
        self.error = of_lab.map(String::from);
        self.lesson = Some(Rc::new(Assignment { public_lesson, ..Assignment::new(lesson, markdown) }));
        self.work = None;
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
            MarkingAction::LoadLesson(lesson_choice) => {
                state = Self {
                    lesson_choice,
                    lesson: None,
                    task: String::new(),
                    work: Some(Work::Lesson),
                    ..state
                };
                state.forget_id_column();
            }
            MarkingAction::SetTask(task) => state.task = task,
            MarkingAction::SetSource(source) => (state.source, state.choices) = (source.map(Rc::new), vec![]),
            MarkingAction::SetPasted(text) => (state.pasted, state.choices) = (text.into(), vec![]),
            MarkingAction::SetRoster(file) => {
                state.roster = file.map(Rc::new);
                state.forget_id_column();
            }
            MarkingAction::Choose(purpose, number) => state.choose(purpose, number),
            MarkingAction::Ask(choice) => state.choices.push(choice),
            MarkingAction::Grade => state.work = Some(Work::Grading),
            MarkingAction::Cancel => state.stop(),
            MarkingAction::ShowError(error) => state.fail(error),
            MarkingAction::Checked(report, public) => {
                state.on_checked(&report.markdown, &report.checked, public)
            }
            MarkingAction::Graded(results) => {
                (state.choices, state.results) = (results.choices.clone(), Some(results))
            }
        }
        KEPT.set(state.clone());
        Rc::new(state)
    }
}
