//! Plays an edited program before the page does, so that a slow program cannot block the editor.

pub use playground_service::edit::Replayed;

use crate::navigation::fragment;
use crate::protocols;
use playground_engine::recipe::Recipe;
use playground_program::ProgramError;
use playground_program::trace::{TestFailure, Trace};
use playground_service::edit;
use serde::{Deserialize, Serialize};

/// A program to play.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Edit {
    /// The program's source.
    pub source: String,
    /// The run of an earlier version, and the step that is shown; `None` for the first scenario.
    pub run: Option<(Recipe, u64)>,
}

/// Returns the run or the program's mistake. It fails only without an interpreter.
pub(super) fn play(Edit { source, run }: Edit) -> Result<Result<Replayed, ProgramError>, String> {
    if source.len() <= playground_program::SOURCE_BYTES_MAX {
        protocols::catalogue().require_interpreter().map_err(|fault| fault.to_string())?;
    }
    Ok(protocols::catalogue().load(&source).and_then(|program| {
        let played = match run {
            Some((recipe, step)) => edit::replay(protocols::catalogue(), &program.entry, &recipe, step),
            None => edit::first_run(&program.entry),
        };
        played.map_err(|text| ProgramError { line: program.line_of_scenarios(), text })
    }))
}

pub(super) fn scenario(slug: &str, id: &str) -> Result<String, String> {
    let opened =
        protocols::find(slug).and_then(|entry| entry.scenario(id)).map_err(|error| error.to_string())?;
    Ok(fragment::of_session(&opened.session, opened.opens_at))
}

/// Returns the recipe with its trace, so that the page can tell which run a trace belongs to.
pub(super) fn trace(
    recipe: Recipe,
    until: u64,
    failure: Option<TestFailure>,
) -> Result<(Recipe, Trace), String> {
    Trace::of_tested_run(protocols::catalogue(), &recipe, until, failure).map(|trace| (recipe, trace))
}
