//! Finds and describes the failure of a property in a run.

use crate::text::property_name;
use playground_engine::protocol::Meta;
use playground_engine::recipe::Recipe;
use playground_engine::script;
use playground_engine::session::Session;
use playground_engine::view::PropertyView;
use playground_program::{Catalogue, NO_ERRORS};
use serde::{Deserialize, Serialize};

/// A failing test run, with what failed and why.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Failure {
    /// The id of the violated property, or the kind of another failure in a lab stage, such as `script` or `messages`.
    pub property: String,
    /// A description of the failure for the user, without a final full stop.
    pub witness: String,
    /// The recipe that reproduces the run. The failure occurs at its last step.
    pub recipe: Recipe,
}

impl Failure {
    /// Returns the failing run as a script in the run language.
    pub fn text(&self, catalogue: Catalogue) -> String {
        let entry = catalogue.entry_of(&self.recipe).expect("the test has loaded this program");
        script::write(entry, &self.recipe, self.recipe.length).expect("the test has played this run")
    }
}

/// Returns the earliest property violation up to the session's current step, as `(property id, step, description)`.
pub(crate) fn first_violation(session: &Session) -> Option<(&'static str, u64, String)> {
    let properties = session.findings().properties;
    let failures =
        properties.iter().filter_map(|own| Some((own.id, own.failure.as_ref()?.step, witness_of(own)?)));
    failures.min_by_key(|(_, step, _)| *step)
}

/// Describes the violation of `property`, with a caveat if the run had already broken one of its assumptions. `None` if it has not failed.
pub(super) fn witness_of(property: &PropertyView) -> Option<String> {
    let mut text = property.failure.as_ref()?.text.trim_end_matches('.').to_owned();
    text.extend(property.caveat().map(|caveat| format!(". It is not guaranteed here: {caveat}")));
    Some(text)
}

pub(crate) fn failure_sentence(meta: &Meta, property: &str, step: u64, witness: &str) -> String {
    let what = if property == NO_ERRORS {
        "Error".into()
    } else {
        format!("Failed: {} is violated", property_name(meta, property))
    };
    format!("{what} at step {step}: {}.", witness.trim_end_matches('.'))
}
