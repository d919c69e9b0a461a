//! The controller's entry points into its code for lessons and presentations, which is in [parts](crate::parts) of their own.
//!
//! No lesson or presentation opens before its part has loaded: see `RunAction::downloads` and `Loader::downloads`.

use super::Controller;
use crate::navigation::query::Query;
use crate::state::RunAction;
use std::sync::OnceLock;

pub(super) static LESSON_CODE: OnceLock<LessonCode> = OnceLock::new();
pub(super) static SLIDE_CODE: OnceLock<SlideCode> = OnceLock::new();

/// The methods of [`Controller`] that play a lesson.
pub(super) struct LessonCode {
    pub(super) apply_in_lesson: fn(&mut Controller, RunAction) -> Option<RunAction>,
    pub(super) follow_lesson: fn(&mut Controller) -> bool,
}

/// The methods of [`Controller`] that show a presentation.
pub(super) struct SlideCode {
    pub(super) handle_in_presentation: fn(&mut Controller, &RunAction) -> Option<bool>,
    pub(super) present_address: fn(&mut Controller, &Query),
}

/// Lets the controller play lessons.
pub fn register_lessons() {
    _ = LESSON_CODE.set(LessonCode {
        apply_in_lesson: Controller::apply_in_lesson,
        follow_lesson: Controller::follow_lesson,
    });
}

/// Lets the controller show presentations.
pub fn register_slides() {
    _ = SLIDE_CODE.set(SlideCode {
        handle_in_presentation: Controller::handle_in_presentation,
        present_address: Controller::present_address,
    });
}
