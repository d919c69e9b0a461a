//! Runs a task to its end, with a progress callback that may cancel it.

use crate::arguments::Callback;
use crate::error::Result;
use playground_service::{Status, Task};
use serde::Serialize;

/// Advances a task until it is finished or `on_progress` cancels it, and returns whether it was cancelled. `convert` makes the
/// callback's argument.
pub(crate) fn drive<T: Task, P: Serialize>(
    task: &mut T,
    on_progress: Option<&Callback>,
    convert: impl Fn(T::Progress) -> P,
) -> Result<bool> {
    while task.advance() == Status::Running {
        if let Some(callback) = on_progress
            && !task.is_finishing()
            && callback.cancels(&convert(task.progress()))?
        {
            return Ok(true);
        }
    }
    Ok(false)
}
