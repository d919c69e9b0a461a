//! The picture and the answers of an exercise, for its page and for lessons. `playground-exercise` decides the answers.

pub(super) mod answers;
mod figure;
mod lesson_question;
pub(super) mod picture;
mod play;
pub(super) mod practice;
mod question;

pub use figure::ExerciseFigure;
pub use lesson_question::LessonQuestion;

use crate::navigation::location;
use playground_exercise::{Kind, Link};

/// Returns the address of an exercise on the site; `None` if its text is too long for a link.
pub(super) fn url(kind: Kind, text: &str, is_practice: bool) -> Option<String> {
    Some(format!("{}#{}", location::base_url(), Link::new(kind, Some(text.into()), is_practice).fragment()?))
}
