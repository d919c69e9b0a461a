//! Opens and closes lessons.

use super::Controller;
use crate::navigation::Place;
use crate::navigation::embed::{self, PageMessage};
use crate::navigation::entry::{self, Screen};
use crate::navigation::query::Query;
use crate::navigation::{homework, lesson, location};
use crate::playback::lesson::{LabState, LessonState, Mode, Origin, store};
use crate::protocols;
use crate::state::run::loader::{Arrival, LessonLoading, LoadEvent, Loader};
use crate::state::{LessonSource, Notice};
use crate::ui::storage::Storage;
use playground_course::hand_in::Answers;
use playground_course::lesson::{Lesson, Next};
use playground_course::progress::Progress;
use std::rc::Rc;

const NO_STORAGE: &str =
    "This browser blocks storage, so a reload will lose your progress. Links still work.";

/// What the fragment of the page's first address held.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FirstFragment {
    Empty,
    Run,
    Invalid,
}

impl Controller {
    /// Starts loading the lesson of the address or the document, or the one that was open before a reload, if there is one.
    pub(super) fn load_first_lesson(&mut self, query: &Query, fragment: FirstFragment) {
        if let Some(answers) = lesson::answers_in_address() {
            return self.load_answers(answers, query);
        }
        if homework::is_in_fragment() || (query.homework.is_some() && query.lesson.is_none()) {
            return self.load_homework();
        }
        // The frames of a tab share its session storage, so only a full page uses that.
        let was_away = lesson::was_away_before_reload() || Screen::of_entry() == Some(Screen::Run);
        let arrival = match query.task.clone() {
            Some(id) if fragment == FirstFragment::Empty => Arrival::Task(id),
            Some(id) => Arrival::HandedIn(id),
            None if query.vote => Arrival::Vote,
            None if !query.embed && was_away => Arrival::Away,
            None => Arrival::AtStart,
        };
        let mut loader = Loader::new(arrival, &self.outputs.run);
        if loader.arrival.is_handed_in() {
            loader.student.clone_from(&query.student);
        } else if loader.arrival == Arrival::Vote {
            loader.student = None;
        }
        let before_reload =
            lesson::markdown_before_reload().or_else(entry::stored_markdown).filter(|_| !query.embed);
        if let Some(address) = &query.lesson {
            loader.fetch(address.clone());
        } else if let Some(markdown) = before_reload.or_else(lesson::in_document) {
            loader.check(LessonSource { markdown: markdown.into(), address: None, page: None });
        } else {
            return self.remember_lesson();
        }
        self.loader = Some(loader);
        if query.task.is_some() && fragment == FirstFragment::Invalid {
            self.fail_loading(
                "The answer in this link can't be read. The link may have been cut off.".into(),
            );
        }
    }

    /// Starts loading the lesson that a link for all tasks answers.
    pub(super) fn load_answers(&mut self, answers: Result<Answers, String>, query: &Query) {
        let loader = self.new_loader();
        loader.arrival = Arrival::Answers(answers.clone().unwrap_or_default());
        loader.student.clone_from(&query.student);
        match (answers, &query.lesson) {
            (Err(why), _) => self.fail_loading(format!("The answers in this link can't be read: {why}.")),
            (Ok(_), Some(address)) => loader.fetch(address.clone()),
            (Ok(_), None) => loader.find_answered_lesson(),
        }
    }

    /// Asks for the student's id, and opens the lesson again with it.
    pub(super) fn change_student(&mut self) {
        if let Some(state) = self.lesson.clone() {
            self.new_loader().ask_for_student(state.lesson.title.clone(), source_of(&state));
        }
    }

    /// Like [`Controller::enter_lesson`], but loads the student's own variant if a link has opened another.
    pub(super) fn enter_own_lesson(&mut self, is_new_entry: bool) {
        let is_own = |lesson: &Lesson| {
            !lesson.is_varied() || (lesson.student.is_some() && lesson.student == store::student())
        };
        match self.lesson.as_ref().filter(|state| !is_own(&state.lesson)).map(source_of) {
            Some(source) => self.new_loader().check(source),
            None => self.enter_lesson(is_new_entry),
        }
    }

    /// Starts loading a lesson in the place of any that is loading, and returns the loader.
    pub(super) fn new_loader(&mut self) -> &mut Loader {
        self.player.pause();
        self.save_attempt();
        self.deferred = None;
        self.loader.insert(Loader::new(Arrival::Opened, &self.outputs.run))
    }

    /// Stops loading a lesson, or closes the message that says why it failed.
    pub(super) fn cancel_loading(&mut self) {
        if self.loader.take().is_some_and(|loader| loader.arrival != Arrival::Opened) {
            self.close_lesson();
        }
    }

    /// Closes the lesson, and leaves the run as it is.
    pub(super) fn close_lesson(&mut self) {
        self.leave_lesson();
        (self.lesson, self.lab) = (None, None);
        self.history.leave_answers(&self.player);
        lesson::write_address(None);
        self.remember_lesson();
    }

    pub(super) fn on_load_event(&mut self, event: LoadEvent) {
        let is_running = |loader: &&mut Loader| {
            event == LoadEvent::Retry || !matches!(loader.status, LessonLoading::Failed { .. })
        };
        let Some(loader) = self.loader.as_mut().filter(is_running) else { return };
        let arrival = loader.arrival.clone();
        let loaded = loader.handle(event);
        if let (Some((lesson, _)), Arrival::Vote) = (&loaded, &arrival) {
            return lesson::open_vote_page(lesson);
        }
        match loaded.map(|(lesson, source)| self.open_lesson(lesson, source, arrival)) {
            Some(Ok(())) => self.loader = None,
            Some(Err(reason)) => self.fail_loading(reason),
            None => self.post_load_failure(),
        }
    }

    /// Stores what a reload needs to open the lesson again.
    pub(super) fn remember_lesson(&self) {
        if self.is_embedded {
            return;
        }
        if let Some(state) = &self.lab {
            lesson::remember(Some(&state.origin), state.is_away);
        } else {
            let is_away = self.lesson.as_ref().is_some_and(|state| state.mode == Mode::Away);
            lesson::remember(self.lesson.as_ref().map(|state| &*state.origin), is_away);
        }
    }

    fn open_lesson(&mut self, lesson: Lesson, source: LessonSource, arrival: Arrival) -> Result<(), String> {
        // The editor's preview, which names a page, may differ from the file at its address.
        let on_site = source.address.as_deref().filter(|_| source.page.is_none());
        let address = on_site.and_then(lesson::short_address);
        let origin = Origin { markdown: source.markdown, base: source.address, address };
        let is_lab_wanted = |state: &LabState| match arrival {
            _ if lesson.pages.is_empty() => true,
            Arrival::AtStart => {
                Screen::of_entry() == Some(Screen::Lab) || state.covers(self.player.run().entry.meta.slug)
            }
            _ => source.page == Some(lesson.pages.len()),
        };
        if let Some(state) = LabState::new(&lesson, &origin).filter(is_lab_wanted) {
            return self.open_lab(state, &arrival);
        }
        let is_own = source.page.is_none() && !arrival.is_handed_in();
        let mut state =
            if is_own { LessonState::resume(lesson, origin) } else { LessonState::new(lesson, origin) };
        state.is_from_shared_link =
            matches!(arrival, Arrival::HandedIn(_)) && Query::parse(&location::query()).0.shared;
        let named_page = lesson::page_in_address().filter(|_| arrival == Arrival::AtStart);
        let missing_page = named_page.and_then(|page| state.missing_page(page));
        let wanted_page = source.page.or(named_page.filter(|_| missing_page.is_none()));
        let page = match &arrival {
            Arrival::Task(id) | Arrival::HandedIn(id) => page_of_task(&state.lesson, id)?,
            _ => wanted_page.unwrap_or(state.progress.page).min(state.lesson.pages.len() - 1),
        };
        state.go_to(page, if arrival.is_handed_in() { Mode::HandedIn } else { Mode::Away });
        state.is_looked_up = named_page.is_some();
        (self.lesson, self.lab, self.grading) = (Some(state), None, None);
        match arrival {
            Arrival::Away | Arrival::Vote => {}
            Arrival::HandedIn(_) => self.adopt_run(),
            Arrival::Answers(answers) => self.show_answers(&answers),
            Arrival::Opened => self.enter_lesson(true),
            Arrival::AtStart | Arrival::Task(_) => self.enter_lesson(false),
        }
        if let Some(reason) = missing_page {
            self.notify(Notice::error(format!("{reason} Here is page {} instead.", page + 1)));
        }
        if !self.is_embedded && !Storage::Local.is_available() {
            self.notify(Notice::hint(NO_STORAGE));
        }
        Ok(())
    }

    fn open_lab(&mut self, state: LabState, arrival: &Arrival) -> Result<(), String> {
        if arrival.is_handed_in() || matches!(arrival, Arrival::Task(_)) {
            return Err("The link names a task, and this lesson has only a lab.".into());
        }
        self.lab = Some(state);
        if *arrival != Arrival::Away {
            self.enter_lab(*arrival == Arrival::Opened);
        }
        Ok(())
    }

    fn show_answers(&mut self, answers: &Answers) {
        let Some(state) = &mut self.lesson else { return };
        state.progress = Rc::new(Progress::of_answers(protocols::catalogue(), &state.lesson, answers));
        state.has_all_answers = true;
        let mut runs = answers.0.iter().filter(|(id, _)| state.lesson.questions().all(|own| own.id != *id));
        let unknown = runs.find_map(|(id, _)| page_of_task(&state.lesson, id).err());
        self.show_current_page(Mode::HandedIn);
        if let Some(reason) = unknown {
            self.notify(Notice::error(format!("An answer does not belong to this lesson. {reason}")));
        }
    }

    pub(super) fn fail_loading(&mut self, reason: String) {
        if let Some(loader) = &mut self.loader {
            loader.fail(reason, vec![]);
        }
        self.post_load_failure();
    }

    /// Tells the host why the lesson cannot be opened, if it cannot.
    fn post_load_failure(&self) {
        if let Some(LessonLoading::Failed { reason, mistakes, .. }) = self.lesson_loading() {
            let lines: String = mistakes.iter().map(|mistake| format!("\n{mistake}")).collect();
            embed::post(&PageMessage::Error {
                text: format!("This lesson can't be opened. {reason}{lines}"),
                place: mistakes.first().map(|first| Place { line: first.line, column: first.column }),
            });
        }
    }
}

fn source_of(state: &LessonState) -> LessonSource {
    LessonSource { markdown: state.origin.markdown.clone(), address: state.origin.base.clone(), page: None }
}

fn page_of_task(lesson: &Lesson, id: &str) -> Result<usize, String> {
    let page = lesson.pages.iter().position(|page| matches!(&page.next, Next::Task(task) if task.id == id));
    page.ok_or_else(|| {
        let ids: Vec<&str> = lesson.tasks().map(|task| task.id.as_str()).collect();
        let known = if ids.is_empty() { "none".into() } else { ids.join(", ") };
        format!("It has no task “{id}”. Its tasks are: {known}.")
    })
}
