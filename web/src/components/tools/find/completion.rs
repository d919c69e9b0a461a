//! The completion of conditions about the open run.

use super::start::use_start_session;
use crate::state::RunState;
use playground_core::script::Aliases;
use playground_engine::internal::{Completer, Completion};
use std::rc::Rc;
use yew::prelude::*;

/// Returns the ways to go on from a text; none for `None`.
#[hook]
pub(super) fn use_completions(run: &RunState, text: Option<AttrValue>) -> Rc<Vec<Completion>> {
    let start = use_start_session(run);
    // A program's nested fields are read from the run whenever the list opens.
    let completer = use_memo((run.id, text.is_some()), |(_, is_open)| {
        is_open.then(|| Completer::new(&*run.session.borrow(), &run.aliases))
    });
    use_memo((run.id, text), |(_, text)| match (&*completer, text) {
        (Some(completer), Some(text)) => completer.complete(&**start, text),
        _ => vec![],
    })
}

/// Returns the conditions that give each name from `call` a role, or say that it has crashed.
pub(crate) fn alias_phrases(roles: &[&str], aliases: &Aliases) -> Vec<String> {
    let states = || roles.iter().filter(|role| **role != "client").chain(&["crashed"]);
    let names = aliases.names().into_iter();
    names.flat_map(|name| states().map(move |state| format!("{name} is {state}"))).collect()
}
