//! Checks a lesson as one student gets it.

use crate::protocols;
use playground_course::assignment::{self, Selection};
use playground_course::lesson::{self, Checked, StudentId};
use serde::{Deserialize, Serialize};

/// The request of [`CheckVariant`](super::CheckVariant).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VariantRequest {
    /// The lesson.
    pub markdown: String,
    /// Whose variant to play; `None` for the example variant.
    pub student: Option<StudentId>,
    /// The homework to derive from the lesson first, if any.
    pub homework: Option<Selection>,
}

/// A checked variant.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VariantReport {
    /// The text that was checked: the lesson, or the derived homework.
    pub markdown: String,
    /// The result of the check.
    pub checked: Checked,
}

/// Checks a variant. Fails if the homework cannot be derived.
pub(super) fn check(
    request: VariantRequest,
    on_progress: &mut dyn FnMut((usize, usize)),
) -> Result<VariantReport, String> {
    let markdown = match &request.homework {
        Some(selection) => assignment::derive(&request.markdown, selection)?,
        None => request.markdown,
    };
    let checked =
        lesson::check_for(protocols::catalogue(), &markdown, request.student.as_ref(), &mut |progress| {
            on_progress((progress.done, progress.total));
        });
    Ok(VariantReport { markdown, checked })
}
