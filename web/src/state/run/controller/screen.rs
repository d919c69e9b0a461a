//! Records in each history entry whether it shows a lesson or a lab, and shows that again after Back or Forward.

use super::Controller;
use crate::navigation::entry::{self, Screen};
use crate::navigation::query::Query;
use crate::navigation::{Index, lesson, location};
use crate::playback::lesson::{Mode, Origin};
use crate::state::LessonSource;
use crate::state::run::loader::Arrival;

impl Controller {
    /// Records in the current history entry whether a run, a lesson or a lab is shown, and which page of a lesson.
    pub(super) fn record_screen(&mut self) {
        let is_changing = self.loader.is_some() || self.deferred.is_some();
        if self.is_embedded || is_changing || Index::current().is_some() {
            return;
        }
        self.record_homework();
        let Some((screen, origin)) = self.shown_guide() else { return Screen::Run.store(None) };
        screen.store(origin.address.is_none().then_some(&*origin.markdown));
        // The entry of an index, to which Back has led, may name another lesson.
        if lesson_in_address() != origin.address {
            lesson::write_address(origin.address.as_deref());
        }
        if let Some(state) = self.shown_lesson() {
            lesson::write_page(state.progress.page);
        }
    }

    /// After Back or Forward, shows the run, lesson or lab that the browser history entry recorded, reloading the lesson if necessary.
    pub(super) fn restore_screen(&mut self, screen: Screen) {
        let (address, markdown) = (lesson_in_address(), entry::stored_markdown());
        let is_wanted = |origin: &Origin| {
            origin.address == address && markdown.as_deref().is_none_or(|own| *own == *origin.markdown)
        };
        match (screen, &self.lesson, &self.lab) {
            (Screen::Run, ..) if self.is_showing_answer() => {}
            (Screen::Run, ..) => {
                self.leave_lesson();
                self.leave_lab();
            }
            _ if self.shown_guide().is_some_and(|(shown, origin)| shown == screen && is_wanted(origin)) => {
                self.follow_page_in_address()
            }
            (Screen::Lesson, Some(state), _) if is_wanted(&state.origin) => {
                self.follow_page_in_address();
                self.enter_own_lesson(false);
            }
            (Screen::Lab, _, Some(state)) if is_wanted(&state.origin) => self.enter_lab(false),
            _ => {
                let loader = self.new_loader();
                loader.arrival = Arrival::AtStart;
                match (address, markdown) {
                    (Some(address), _) => loader.fetch(address),
                    (None, Some(markdown)) => {
                        loader.check(LessonSource { markdown: markdown.into(), address: None, page: None });
                    }
                    (None, None) => self.loader = None,
                }
            }
        }
    }

    /// Makes the page that the address names the lesson's current page.
    fn follow_page_in_address(&mut self) {
        let Some((state, page)) = self.lesson.as_mut().zip(lesson::page_in_address()) else { return };
        match state.mode {
            _ if page == state.progress.page || page >= state.lesson.pages.len() => {}
            Mode::Away | Mode::HandedIn => state.go_to(page, state.mode),
            _ => self.show_page(page, Mode::OnPage),
        }
    }

    /// Returns the `Screen` and `Origin` of the lesson or lab being shown. A lesson opened only to view a submitted answer does not count.
    fn shown_guide(&self) -> Option<(Screen, &Origin)> {
        let lab = self.lab.as_ref().filter(|state| !state.is_away);
        let lesson = self.shown_lesson().filter(|_| !self.is_showing_answer());
        lab.map(|state| (Screen::Lab, &*state.origin))
            .or(lesson.map(|state| (Screen::Lesson, &*state.origin)))
    }
}

fn lesson_in_address() -> Option<String> {
    lesson::short_address(&Query::parse(&location::query()).0.lesson?)
}
