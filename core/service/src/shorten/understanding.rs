//! How the parser understood the condition of a run's outcome.

use playground_analysis::search::{Outcome, unseen_negations};
use playground_engine::entry::Entry;
use playground_engine::recipe::Recipe;
use playground_engine::script::{Aliases, Predicate};

/// How the parser interpreted the condition of an `Outcome`, with a warning if the condition may hold vacuously.
#[derive(Clone)]
pub(crate) struct Understanding {
    /// The `Outcome` with its condition restated by the parser.
    pub(crate) reading: Outcome,
    /// A warning that lists the negated subconditions that were never true in the runs tried; `None` if there are none.
    pub(crate) caveat: Option<String>,
}

impl Understanding {
    /// Parses the condition of `outcome`, and looks for negated subconditions that are never true in the runs tried.
    /// Panics if `run` cannot be opened or the condition is invalid.
    pub(crate) fn of(entry: &Entry, run: &Recipe, outcome: &Outcome, aliases: &Aliases) -> Self {
        let session = entry.open(run).expect("the task has opened this run");
        let predicate = Predicate::parse_with(&session, &outcome.condition, aliases)
            .expect("the task has parsed this condition");
        let unseen = unseen_negations(entry, run, 0, &predicate).expect("the task has opened this run");
        let caveat = (!unseen.is_empty()).then(|| {
            format!(
                "This may say nothing: the condition negates “{}”, which was true in no run that was tried.",
                unseen.join("” and “")
            )
        });
        Self { reading: Outcome { condition: predicate.reading(), at_end: outcome.at_end }, caveat }
    }
}
