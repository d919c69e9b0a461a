//! How the parser understood the condition of a run's outcome.

use playground_analysis::search::{Outcome, unseen_negations};
use playground_engine::entry::Entry;
use playground_engine::recipe::Recipe;
use playground_engine::script::{Aliases, Predicate};

/// The parser's reading of an outcome, and a warning if the outcome may be vacuous.
#[derive(Clone)]
pub(crate) struct Understanding {
    /// The outcome, with its condition as the parser understood it.
    pub(crate) reading: Outcome,
    /// A sentence that names the negated parts that were never seen true, if there are any.
    pub(crate) caveat: Option<String>,
}

impl Understanding {
    /// Parses `outcome`, and looks for negated parts that are never true. Panics if the run does not open or the condition is invalid.
    pub(crate) fn of(entry: &Entry, run: &Recipe, outcome: &Outcome, aliases: &Aliases) -> Self {
        let session = entry.open(run).expect("the task has opened this run");
        let predicate = Predicate::parse_with(&*session, &outcome.condition, aliases)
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
