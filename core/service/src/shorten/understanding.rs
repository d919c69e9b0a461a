//! How the outcome of a run was understood.

use playground_analysis::search::{Outcome, unseen_negations};
use playground_engine::entry::Entry;
use playground_engine::recipe::Recipe;
use playground_engine::script::{Aliases, Predicate};

/// What a report says about the words of its outcome.
#[derive(Clone)]
pub(crate) struct Understanding {
    /// The outcome, with the reading of its condition.
    pub(crate) reading: Outcome,
    /// A sentence that names the negated parts that were never seen true, if there are any.
    pub(crate) caveat: Option<String>,
}

impl Understanding {
    /// Reads an outcome that a task has already found in a run.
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
