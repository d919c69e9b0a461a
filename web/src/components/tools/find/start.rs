//! Step 0 of the open run, as a session of its own.

use crate::state::RunState;
use playground_engine::session::Session;
use std::rc::Rc;
use yew::prelude::*;

/// Returns a session at step 0 with the open run's parameters and seed, and none of its commands.
#[hook]
pub(super) fn use_start_session(run: &RunState) -> Rc<Session> {
    let entry = run.entry;
    let start = run.recipe.start();
    use_memo(start, |start| entry.open(start).expect("the open run has these parameters"))
}
