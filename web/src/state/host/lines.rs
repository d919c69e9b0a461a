//! Turns lines of the run language into the actions that a reader would take for them.
//!
//! The lines are first played on a copy of the run, so that a mistake in one leaves the run as it is.

use crate::navigation::TextError;
use crate::playback::{LINK_FULL, fits_link};
use crate::state::RunAction;
use playground_engine::entry::Entry;
use playground_engine::recipe::Recipe;
use playground_engine::script::{Aliases, WAIT_STEPS_MAX};

/// The longest run on which lines are played. The copy is replayed in the page's thread, which must not block for long.
const RUN_STEPS_MAX: u64 = 100_000;

/// What some lines do to a run.
#[derive(Debug, PartialEq)]
pub(super) struct Plan {
    /// The actions, each to be sent when the one before has ended.
    pub actions: Vec<RunAction>,
    /// The expected recipe of the run once all of `actions` have been applied.
    pub result: Recipe,
}

/// Plans `text` from a step of the run of `recipe`. The text may use `aliases`. An error is a message for the host.
pub(super) fn plan(
    entry: &Entry,
    recipe: &Recipe,
    step: u64,
    aliases: &Aliases,
    text: &str,
) -> Result<Plan, TextError> {
    if recipe.length > RUN_STEPS_MAX {
        return Err("command: the run must have at most 100,000 steps".to_owned().into());
    }
    let mut copy = entry.open(recipe).map_err(|error| error.to_string())?;
    copy.seek(step);
    aliases.clone().play(&mut copy, text, step + WAIT_STEPS_MAX)?;
    let result = copy.recipe_here();
    if !fits_link(&result) {
        return Err(format!("Not possible: {LINK_FULL}.").into());
    }
    // A seek replays the commands that the run already has.
    let known = result.commands.iter().zip(&recipe.commands).take_while(|(new, old)| new == old).count();
    let commands = result.commands[known..].iter().cloned();
    let actions = commands.flat_map(|(at, command)| [RunAction::Seek(at), RunAction::command(command)]);
    Ok(Plan { actions: actions.chain([RunAction::Seek(result.length)]).collect(), result })
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_core::registry::find;
    use playground_engine::action::Command;
    use playground_engine::id::NodeId;

    fn plan_in_raft(text: &str) -> Result<Plan, TextError> {
        let recipe =
            Recipe { length: 50, commands: vec![(12, Command::Crash(NodeId(0)))], ..Recipe::new("raft") };
        plan(find("raft").unwrap(), &recipe, 10, &Aliases::default(), text)
    }

    #[test]
    fn recorded_commands_on_the_way_are_replayed_and_not_given_again() {
        let crash = RunAction::command(Command::Crash(NodeId(1)));
        let actions = plan_in_raft("until step 20\ncrash n2").unwrap().actions;
        assert_eq!(actions, [RunAction::Seek(20), crash, RunAction::Seek(21)]);
    }

    #[test]
    fn a_mistake_has_its_line_and_column() {
        let error = plan_in_raft("crash n2\ncrash").unwrap_err();
        assert!(error.text.starts_with("line 2, column 6: "), "{error:?}");
        assert_eq!(error.place.map(|place| (place.line, place.column)), Some((2, 6)));
    }
}
