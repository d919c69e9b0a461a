//! The completion of conditions about the open run.

use crate::state::{Phase, RunState, TaskHandle, use_task_for};
use crate::ui::hooks::use_change;
use crate::worker::jobs::CompleteCondition;
use playground_engine::internal::Completion;
use playground_engine::recipe::Recipe;
use playground_engine::script::Aliases;
use std::rc::Rc;
use yew::prelude::*;

/// Maximum number of steps of the open run that are replayed to discover a program's nested fields for completion.
const FIELDS_STEP_MAX: u64 = 300;

/// The worker's most recent completions for the condition being typed.
#[derive(Default)]
pub(super) struct Offers {
    pub(super) options: Rc<Vec<Completion>>,
    /// Whether the completions are stale: the text has changed, and the worker is still computing new ones.
    pub(super) is_pending: bool,
}

/// Returns the completions of a partial condition, if `text` is given. A worker computes them, because each candidate must be parsed.
#[hook]
pub(super) fn use_completions(run: Rc<RunState>, text: Option<String>) -> Offers {
    let task = use_task_for::<CompleteCondition, _, _>(run.id, text.clone(), move |text| {
        let length = if run.entry.meta.is_program() { run.frame.step.min(FIELDS_STEP_MAX) } else { 0 };
        let mut recipe = Recipe { length, ..(*run.recipe).clone() };
        recipe.commands.retain(|(step, _)| *step < length);
        (recipe.to_link(), (*run.aliases).clone(), text.clone())
    });
    // Completions have no button to try again, so the next edit restarts a failed worker.
    let failed = task.phase().has_failed().then(|| task.clone());
    use_change(text.clone(), move |_| failed.iter().for_each(TaskHandle::clear));
    let Some(text) = text.filter(|_| task.phase().error().is_none()) else { return Offers::default() };
    let is_current =
        task.phase() == Phase::Finished && task.request().is_some_and(|request| request.2 == text);
    Offers { options: task.result().unwrap_or_default(), is_pending: !is_current }
}

/// Returns the conditions that give each name from `call` a role, or say that it has crashed.
pub(crate) fn alias_phrases(roles: &[&str], aliases: &Aliases) -> Vec<String> {
    let states = || roles.iter().filter(|role| **role != "client").chain(&["crashed"]);
    let names = aliases.names().into_iter();
    names.flat_map(|name| states().map(move |state| format!("{name} is {state}"))).collect()
}
