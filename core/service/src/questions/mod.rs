//! A system's predefined questions, in a student's words. Each question defines a search, and explains the search's answer.
//!
//! The questions of the Rust systems are JSON files in `questions/`. A program declares the same data in its source.

mod bounds;
mod built_in;
mod error;
mod filter;

pub use bounds::QuestionBounds;
pub use error::QuestionError;
pub use filter::Matches;

use crate::find::{Bounds, Request};
use playground_engine::entry::Entry;
use playground_engine::param::Params;
use playground_engine::recipe::Recipe;
use playground_engine::script::{Aliases, Predicate, set_params};
use playground_program::Program;
use serde::{Deserialize, Serialize};

/// Maximum length of the run that [`Question::start`] plays, in steps.
const START_STEPS_MAX: u64 = 5_000;

/// A question that can be answered with yes or no.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Question {
    /// The question's name on the command line: `two-leaders`.
    pub id: String,
    /// The question's text: `Can two servers lead at once?`
    pub question: String,
    /// Additional words that match this question when the list is filtered.
    #[serde(default)]
    pub keywords: String,
    /// The parameters, as after `with` in a run text. All other parameters have their defaults.
    #[serde(default)]
    pub with: String,
    /// Lines of the run language that lead to the step at which the search begins.
    #[serde(default)]
    pub start: Vec<String>,
    /// The condition that a run must reach for the answer “yes”.
    pub condition: String,
    /// The bounds of the search.
    #[serde(default)]
    pub bounds: QuestionBounds,
    /// A clause that says what a found run shows, in place of the run's own description.
    pub outcome: Option<String>,
    /// The reason to give if a run is found, in whole sentences.
    pub yes: Option<String>,
    /// The reason to give if the search finishes without finding a run.
    pub no: Option<String>,
}

impl Question {
    /// Returns the search that answers the question.
    ///
    /// # Errors
    /// The parameters, the start or the condition are invalid.
    pub fn request(&self, entry: &Entry) -> Result<Request, QuestionError> {
        self.request_within(entry, &self.bounds.clone().into())
    }

    /// Like [`Question::request`], with custom bounds. If they differ from the question's bounds, `outcome`, `yes` and `no` are dropped.
    ///
    /// # Errors
    /// See [`Question::request`].
    pub fn request_within(&self, entry: &Entry, bounds: &Bounds) -> Result<Request, QuestionError> {
        let invalid = |field| move |error| QuestionError::Invalid { id: self.id.clone(), field, error };
        let mut params = Params::defaults(entry.meta.params);
        if !self.with.is_empty() {
            set_params(&mut params, &self.with).map_err(invalid("with"))?;
        }
        let params = params.changed().map(|(spec, value)| (spec.id.into(), value)).collect();
        let mut session =
            entry.open(&Recipe { params, ..Recipe::new(entry.meta.slug) }).map_err(QuestionError::Open)?;
        let mut aliases = Aliases::default();
        aliases.play(&mut *session, &self.start.join("\n"), START_STEPS_MAX).map_err(invalid("start"))?;
        Predicate::parse_with(&*session, &self.condition, &aliases).map_err(invalid("condition"))?;

        let mut question = self.clone();
        if *bounds != self.bounds.clone().into() {
            (question.outcome, question.yes, question.no) = (None, None, None);
        }
        let request = Request::within(session.recipe_here(), &self.condition, bounds);
        Ok(Request { aliases, question: Some(question), ..request })
    }
}

/// Returns the questions of a system or a loaded program, the most common first.
///
/// # Errors
/// A program's declaration is invalid.
pub fn list(entry: &Entry) -> Result<Vec<Question>, QuestionError> {
    let json = built_in::json(entry.meta.slug).or_else(|| Program::of(entry)?.questions());
    json.map_or(Ok(vec![]), parse)
}

/// Returns the question with this id or this whole text.
///
/// # Errors
/// No question has this id or text, or a program's declaration is invalid. A merely similar question does not match.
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
