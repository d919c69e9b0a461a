//! Removes the actions that a run does not need for its outcome.

mod understanding;

pub(crate) use understanding::Understanding;

use crate::text::{counted, property_name};
use crate::{Status, Task};
use playground_analysis::search::{Outcome, SearchError, ShortenProgress, Shortened, Shortener};
use playground_engine::entry::Entry;
use playground_engine::protocol::Meta;
use playground_engine::recipe::Recipe;
use playground_engine::script::{self, Aliases};
use playground_program::Catalogue;
use serde::{Deserialize, Serialize};

/// What to shorten.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// The whole run.
    pub run: Recipe,
    /// The condition that the shortened run must still satisfy. If `None`, the most serious problem found in the run is preserved.
    pub outcome: Option<Outcome>,
    /// The names that the outcome may use for nodes.
    pub aliases: Aliases,
}

/// The shortening of one run. A slice is one attempt.
pub struct Shorten {
    entry: &'static Entry,
    shortener: Shortener,
    understanding: Understanding,
    steps_before: u64,
}

impl Task for Shorten {
    type Request = Request;
    type Error = SearchError;
    type Progress = ShortenProgress;
    type Report = Report;

    fn start(catalogue: Catalogue, Request { run, outcome, aliases }: Request) -> Result<Self, SearchError> {
        let entry = catalogue.entry_of(&run)?;
        let shortener = Shortener::with_aliases(entry, &run, outcome, &aliases)?;
        Ok(Self {
            entry,
            understanding: Understanding::of(entry, &run, &shortener.best().outcome, &aliases),
            shortener,
            steps_before: run.length,
        })
    }

    fn advance(&mut self) -> Status {
        if self.shortener.advance() { Status::Running } else { Status::Finished }
    }

    fn progress(&self) -> ShortenProgress {
        self.shortener.progress()
    }

    fn report(&self) -> Report {
        let Shortened { recipe, outcome, progress, .. } = self.shortener.best();
        let verdict = if progress.is_minimal { Verdict::Minimal } else { Verdict::Unfinished };
        let headline = if progress.actions < progress.actions_before {
            let before = counted(progress.actions_before as u64, "action");
            format!("Shortened from {before} to {}", progress.actions)
        } else if progress.is_minimal {
            "No action can be removed".into()
        } else {
            "No action has been removed".into()
        };
        let Understanding { reading, caveat } = self.understanding.clone();
        let kept = describe_outcome(self.entry.meta, &reading);
        let mut sentence = match (verdict, progress.actions) {
            (Verdict::Unfinished, _) => format!("The run reaches {kept}, but may need fewer actions."),
            (Verdict::Minimal, 0) => format!("The run needs no action to reach {kept}."),
            (Verdict::Minimal, _) => {
                format!("Without any single one of these actions, the run no longer reaches {kept}.")
            }
        };
        sentence.extend(caveat.iter().flat_map(|caveat| [" ", caveat]));
        let text = script::write(self.entry, &recipe, 0).expect("the shortener has played this run");
        let steps_before = self.steps_before;
        Report { verdict, headline, sentence, recipe, text, outcome, reading, caveat, steps_before, progress }
    }
}

/// The shortest run so far.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// Whether a further action can be removed.
    pub verdict: Verdict,
    /// How many actions were removed, without a full stop.
    pub headline: String,
    /// The verdict as a sentence.
    pub sentence: String,
    /// The run. Its last step has the outcome.
    pub recipe: Recipe,
    /// The run in the run language.
    pub text: String,
    /// The condition that the shortened run still satisfies.
    pub outcome: Outcome,
    /// `outcome` with its condition restated by the parser, to show the user how it was interpreted.
    pub reading: Outcome,
    /// A warning that the condition may hold vacuously, because it negates a subcondition that was never true in the runs tried.
    /// The warning is also appended to `sentence`.
    pub caveat: Option<String>,
    /// The length of the original run, in steps.
    pub steps_before: u64,
    /// The numbers of actions and attempts.
    pub progress: ShortenProgress,
}

/// Whether a further action can be removed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// Removing any single action from the run would lose the outcome.
    Minimal,
    /// Shortening has not tried every removal, so the run may not be minimal.
    Unfinished,
}

/// Returns an outcome's condition in quotation marks, or the property that fails in it, and when it must hold.
pub fn describe_outcome(meta: &Meta, Outcome { condition, at_end }: &Outcome) -> String {
    let property = |verb| {
        let id = condition.strip_suffix(verb)?;
        id.chars().all(|letter| letter.is_ascii_lowercase() || letter == '-').then(|| property_name(meta, id))
    };
    let what = match (property(" is broken"), property(" has failed")) {
        (Some(name), _) => format!("a violation of {name}"),
        (_, Some(name)) => format!("a failure of {name}"),
        _ => format!("“{condition}”"),
    };
    format!("{what}{}", if *at_end { " at the end" } else { "" })
}
