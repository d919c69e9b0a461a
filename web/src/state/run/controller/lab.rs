//! Enters and leaves a lab. A lab takes the place of its lesson, and restricts nothing.
//!
//! A run belongs to the lab if the run has the specs of one of the lab's stages. Opening any other run leaves the lab.

use super::Controller;
use crate::navigation::lesson;
use crate::playback::lesson::{LabState, LessonState, store};
use crate::state::{LayoutAction, Selection};

impl Controller {
    /// Returns to the lab that the student left, or else enters the open lesson's lab. The editor then opens a run of the student's program.
    /// If `is_new_entry` is true, the lab gets a new browser history entry.
    pub(super) fn enter_lab(&mut self, is_new_entry: bool) {
        let of_lesson = self.lesson.as_ref().and_then(|state| LabState::new(&state.lesson, &state.origin));
        let Some(state) = self.lab.take().or(of_lesson) else { return };
        self.leave_lesson();
        self.player.pause();
        if is_new_entry {
            self.history.leave_entry(&self.player);
        }
        if self.player.has_tour() {
            self.player.end_tour();
        }
        store::set_latest_title(&state.lesson.title);
        lesson::write_address(state.origin.address.as_deref());
        (self.lesson, self.lab) = (None, Some(LabState { is_away: false, ..state }));
        self.remember_lesson();
        self.outputs.layout.emit(LayoutAction::SelectForGuide(Selection::Nothing));
        self.outputs.layout.emit(LayoutAction::ShowLabRun(false));
    }

    /// Leaves the lab for the main view, with the run as it is.
    pub(super) fn leave_lab(&mut self) {
        if let Some(state) = &mut self.lab {
            state.is_away = true;
            self.remember_lesson();
        }
    }

    /// Goes from the lab to the pages of its lesson, if that has any.
    pub(super) fn return_to_pages(&mut self) {
        if let Some(LabState { lesson, origin, .. }) =
            self.lab.take_if(|state| !state.lesson.pages.is_empty())
        {
            self.lesson = Some(LessonState::resume((*lesson).clone(), (*origin).clone()));
            self.enter_lesson(true);
        }
    }

    /// Returns whether a lab is on screen while the open run does not belong to it.
    pub(super) fn is_run_foreign_to_lab(&self) -> bool {
        self.lab
            .as_ref()
            .is_some_and(|state| !state.is_away && !state.covers(self.player.run().entry.meta.slug))
    }
}
