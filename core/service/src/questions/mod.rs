//! A system's predefined questions, in a student's words. Each question defines a search, and explains the search's answer.
//!
//! The questions of the Rust systems are JSON files in `questions/`. A program declares the same data in its source.

mod bounds;
mod built_in;
mod error;
mod filter;
mod theorem;

pub use bounds::QuestionBounds;
pub use error::QuestionError;
pub use filter::Matches;
pub use theorem::Theorem;

use crate::find::{Bounds, Request};
use playground_engine::entry::Entry;
use playground_engine::param::Params;
use playground_engine::recipe::Recipe;
use playground_engine::script::{Aliases, Predicate, set_params};
use playground_program::Program;
use serde::{Deserialize, Serialize};

/// Maximum number of steps that the setup lines in [`Question::start`] may play.
const START_STEPS_MAX: u64 = 5_000;

/// A predefined yes-or-no question about a system, answered by searching for a run that satisfies a condition.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Question {
    /// The question's name on the command line, such as `two-leaders`.
    pub id: String,
    /// The question's text, such as `Can two servers lead at once?`
    pub question: String,
    /// Additional words that match this question when the list is filtered.
    #[serde(default)]
    pub keywords: String,
    /// Parameter settings in the syntax of the run language's `with` line, such as `n 3`. Other parameters keep their defaults.
    #[serde(default)]
    pub with: String,
    /// Setup lines in the run language. The search begins in the state that they reach.
    #[serde(default)]
    pub start: Vec<String>,
    /// The condition to search for. The answer is “yes” if some run satisfies it.
    pub condition: String,
    /// The bounds of the search.
    #[serde(default)]
    pub bounds: QuestionBounds,
    /// A phrase that describes what happens in a run that the search finds. If set, it replaces the generated description.
    pub outcome: Option<String>,
    /// The explanation shown if the search finds a run that satisfies the condition, in full sentences.
    pub yes: Option<String>,
    /// The explanation shown if the search finishes without finding a run that satisfies the condition.
    pub no: Option<String>,
}

impl Question {
    /// Builds the request for the search that answers this question.
    ///
    /// # Errors
    /// The `with`, `start` or `condition` field is invalid.
    pub fn request(&self, entry: &Entry) -> Result<Request, QuestionError> {
        self.request_within(entry, &self.bounds.clone().into())
    }

    /// Like [`Question::request`], but searches within `bounds`.
    /// If they differ from the question's own bounds, the prewritten texts `outcome`, `yes` and `no` are not used.
    ///
    /// # Errors
    /// See [`Question::request`].
    pub fn request_within(&self, entry: &Entry, bounds: &Bounds) -> Result<Request, QuestionError> {
        let invalid = |field| move |error| QuestionError::Invalid { id: self.id.clone(), field, error };
        let mut params = Params::defaults(entry.meta.params);
        if !self.with.is_empty() {
            set_params(&mut params, &self.with).map_err(invalid("with"))?;
        }
        let mut session =
            entry.open(&Recipe::of(entry.meta).with_params(&params)).map_err(QuestionError::Open)?;
        let mut aliases = Aliases::default();
        aliases.play(&mut session, &self.start.join("\n"), START_STEPS_MAX).map_err(invalid("start"))?;
        Predicate::parse_with(&session, &self.condition, &aliases).map_err(invalid("condition"))?;

        let mut question = self.clone();
        if *bounds != self.bounds.clone().into() {
            (question.outcome, question.yes, question.no) = (None, None, None);
        }
        let request = Request::within(session.recipe_here(), &self.condition, bounds);
        Ok(Request { aliases, question: Some(question), ..request })
    }
}

/// Returns the predefined questions about a system or a loaded program, the most commonly asked first.
///
/// # Errors
/// The program's `questions` field is invalid.
pub fn list(entry: &Entry) -> Result<Vec<Question>, QuestionError> {
    let json = built_in::json(entry.meta.slug).or_else(|| Program::of(entry)?.questions());
    json.map_or(Ok(vec![]), parse)
}

/// Returns the question whose id or full text is `name`. Texts are compared ignoring case and a trailing `?`.
///
/// # Errors
/// No question matches (a merely similar text is not enough), or the program's `questions` field is invalid.
pub fn named(entry: &Entry, name: &str) -> Result<Question, QuestionError> {
    let all = list(entry)?;
    let plain = |text: &str| text.trim().trim_end_matches('?').to_lowercase();
    let question = all.iter().find(|own| own.id == name || plain(&own.question) == plain(name));
    question.cloned().ok_or_else(|| QuestionError::Unknown {
        name: name.into(),
        ids: all.iter().map(|own| own.id.clone()).collect(),
    })
}

fn parse(json: &str) -> Result<Vec<Question>, QuestionError> {
    let values: Vec<serde_json::Value> = serde_json::from_str(json).map_err(|_| QuestionError::NotAList)?;
    let mut all: Vec<Question> = vec![];
    for (index, value) in values.into_iter().enumerate() {
        let malformed = |why| QuestionError::Malformed { index, why };
        let question: Question =
            serde_json::from_value(value).map_err(|error| malformed(error.to_string()))?;
        if all.iter().any(|earlier| earlier.id == question.id) {
            return Err(malformed(format!("an earlier question has the id “{}”", question.id)));
        }
        all.push(question);
    }
    Ok(all)
}
