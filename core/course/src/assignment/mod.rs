//! Homework that is set with one link. `docs/lessons.md` describes the links.
//!
//! Homework is an ordinary lesson, which [`derive()`] makes from another lesson and a [`Selection`] of its tasks.
//! A [`Link`] either names a lesson of the site and the selection, or carries the derived Markdown.
//!
//! A student hands in `?homework=SELECTION&lesson=ADDRESS&student=ID#answers/…` for the first kind of link, and
//! `?homework-id=ID&student=ID#answers/…` for the second kind (see [`id_of`]).

mod link;
#[cfg(test)]
mod tests;

pub use crate::lesson::homework::{derive, with_homework_variants};
pub use link::{CUT_OFF, FRAGMENT_CHARS_MAX, FRAGMENT_PREFIX, Link, from_fragment, id_of, to_fragment};

use crate::lesson::Lesson;
use playground_engine::recipe::REVISION;
use serde::{Deserialize, Serialize};
use std::fmt;

/// What follows the ids in a selection that includes hints. No id contains a full stop.
const HINTS_SUFFIX: &str = ".hints";

/// What stands before the revision, at the end of a selection.
const REVISION_MARK: &str = ".r";

/// The part of a lesson that is set as homework. Displays as the value of `?homework=`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Selection {
    /// The ids of the tasks and questions; empty for all of them. A link always lists them.
    pub tasks: Vec<String>,
    /// Whether the tasks keep their hints.
    pub has_hints: bool,
    /// The revision of the systems that the homework was set with. `None` if no system of it had been corrected by then.
    pub revision: Option<u32>,
}

impl Selection {
    /// Selects every task and question of `lesson`, without hints, for homework that is set today.
    pub fn all_of(lesson: &Lesson) -> Self {
        let tasks = lesson
            .tasks()
            .map(|task| &task.id)
            .chain(lesson.questions().map(|own| &own.id))
            .cloned()
            .collect();
        Self { tasks, has_hints: false, revision: lesson.has_corrected_system.then_some(REVISION) }
    }

    /// Parses the value of `?homework=`: `ID,ID`, and then optionally `.hints` and a revision such as `.r2`.
    ///
    /// # Errors
    /// Fails if an id is empty, or has a character that no id can have.
    pub fn parse(text: &str) -> Result<Self, String> {
        let stated =
            text.rsplit_once(REVISION_MARK).and_then(|(rest, number)| Some((rest, number.parse().ok()?)));
        let (text, revision) = stated.map_or((text, None), |(rest, number)| (rest, Some(number)));
        let without_hints = text.strip_suffix(HINTS_SUFFIX);
        let tasks: Vec<String> = without_hints.unwrap_or(text).split(',').map(String::from).collect();
        let is_id = |id: &String| {
            !id.is_empty() && id.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
        };
        if !tasks.iter().all(is_id) {
            return Err("the homework link is damaged: wanted the ids of tasks, with commas between, after “homework=”".into());
        }
        Ok(Self { tasks, has_hints: without_hints.is_some(), revision })
    }
}

impl fmt::Display for Selection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.tasks.join(","), if self.has_hints { HINTS_SUFFIX } else { "" })?;
        self.revision.map_or(Ok(()), |number| write!(f, "{REVISION_MARK}{number}"))
    }
}
