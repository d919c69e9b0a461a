//! What a form needs to know about a program's parameters, beyond their specs.

use crate::program::Program;
use playground_engine::entry::Entry;
use playground_engine::recipe::Recipe;
use playground_engine::session::params_of;

/// The texts of the field for the user's own node numbers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NumbersField {
    /// The field's label.
    pub title: &'static str,
    /// A sentence that explains the field.
    pub help: &'static str,
}

/// Returns the field for node numbers, if `entry` is a program that declares `customNumbers`.
pub fn numbers_field(entry: &Entry) -> Option<NumbersField> {
    Program::defined_by(entry.definition)?.definition.custom_numbers
}

/// Returns the ids of the parameters that have no effect under the parameters of `run`, according to their `only` keys.
pub fn ignored_params(entry: &Entry, run: &Recipe) -> Vec<&'static str> {
    let Some(program) = Program::defined_by(entry.definition) else { return vec![] };
    let Ok(params) = params_of(run, entry.meta.params) else { return vec![] };
    let conditional = program.definition.conditional_params.iter();
    conditional.filter(|(_, wanted)| !wanted.is_met(&params)).map(|(id, _)| *id).collect()
}
