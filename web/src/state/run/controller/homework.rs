//! Opens homework that a link carries, and keeps that link in the address bar.

use super::Controller;
use crate::navigation::entry::Screen;
use crate::navigation::{homework, location};
use crate::state::LessonSource;
use crate::state::run::loader::Arrival;
use playground_course::assignment::{self, CUT_OFF};
use playground_scene::words::capitalised;

impl Controller {
    /// Starts loading the homework in the fragment. Without such a fragment, reports that the link is cut off.
    pub(super) fn load_homework(&mut self) {
        let loader = self.new_loader();
        loader.arrival = Arrival::AtStart;
        match assignment::from_fragment(&location::fragment()).unwrap_or_else(|| Err(CUT_OFF.into())) {
            Ok(markdown) => {
                homework::remember(&markdown);
                loader.check(LessonSource { markdown: markdown.into(), address: None, page: None });
            }
            Err(why) => self.fail_loading(capitalised(&why) + "."),
        }
    }

    /// Shows the homework in the fragment after Back, Forward or a typed address.
    pub(super) fn follow_homework_address(&mut self) {
        self.history.adopt_entry();
        if Screen::of_entry() == Some(Screen::Lesson) {
            self.loader = None;
            self.restore_screen(Screen::Lesson);
        } else {
            self.load_homework();
        }
    }

    /// Keeps homework without an address in the fragment for as long as the homework is shown.
    pub(super) fn record_homework(&mut self) {
        let shown = self.shown_lesson().filter(|_| !self.is_showing_answer());
        let carried = shown.filter(|state| state.lesson.is_homework && state.origin.address.is_none());
        match (carried, homework::is_in_fragment()) {
            (Some(state), false) => homework::write_fragment(&state.origin.markdown),
            (None, true) => self.history.push_entry(&self.player),
            _ => {}
        }
    }
}
