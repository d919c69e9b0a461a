//! `questions` and `ask`.

use super::find::{FindResult, search};
use crate::arguments::{self, Callback};
use crate::data::to_js;
use crate::error::{Error, Result};
use crate::protocols::catalogue;
use playground_service::questions::{Question, QuestionError, list, named};
use serde::{Deserialize, Serialize};
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// A question that `ask` can answer.
#[derive(Serialize, Tsify)]
pub struct ListedQuestion {
    /// Its name, such as `two-leaders`.
    id: String,
    /// The question in a student's words.
    question: String,
    /// The condition that its search tests.
    condition: String,
}

/// The options of `ask`.
#[derive(Default, Deserialize, Tsify)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct AskOptions {
    /// Called every few runs or states. Return `false` to cancel.
    #[tsify(optional, type = "(progress: FindProgress) => boolean | void")]
    on_progress: Option<Callback>,
}

/// Lists the questions of a system or a loaded program, the most common first.
#[wasm_bindgen]
pub fn questions(
    #[wasm_bindgen(unchecked_param_type = "string")] protocol: &JsValue,
) -> Result<Vec<Ts<ListedQuestion>>> {
    let all = list(catalogue().find(&arguments::text("protocol", protocol)?)?)?;
    all.into_iter()
        .map(|Question { id, question, condition, .. }| to_js(&ListedQuestion { id, question, condition }))
        .collect()
}

/// Answers a listed question, given by its id or its whole text, with the question's own parameters and bounds.
#[wasm_bindgen]
pub fn ask(
    #[wasm_bindgen(unchecked_param_type = "string")] protocol: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "string")] question: &JsValue,
    options: Option<Ts<AskOptions>>,
) -> Result<Ts<FindResult>> {
    let entry = catalogue().find(&arguments::text("protocol", protocol)?)?;
    let question = named(entry, &arguments::text("question", question)?)?;
    search(question.request(entry)?, arguments::options(options)?.on_progress.as_ref())
}

impl From<QuestionError> for Error {
    fn from(error: QuestionError) -> Self {
        Self::new(error.to_string())
    }
}
