//! Which properties and assumptions are listed for a reader. JSON output has all of them.
//!
//! The runtime adds checks to every program. They help a program's author, but say nothing about a built-in system until they fail.

use crate::catalogue::is_built_in_program;
use crate::definition::checks::{NO_ERRORS, SMALL_HISTORY, VALID_REPLIES, id_of};
use crate::program::Program;
use crate::properties::WORKING_DISKS;
use crate::workload::Workload;
use playground_engine::entry::Entry;
use playground_engine::view::{AssumptionView, Findings};

/// The durable field by which built-in programs tell a restart from the first start. The field holds none of the system's data.
const RESTART_MARKER: &str = "hasStarted";

/// Returns whether the property `id` of the system `slug` is listed even if it has not failed.
///
/// `text` is the property's sentence. A standard workload promises something about the system, such as linearizability, so its
/// `valid-replies` is listed.
pub fn lists_property(slug: &str, id: &str, text: &str) -> bool {
    let [generic_promise, _] = Workload::Own(&[]).promises();
    let is_generic = id == NO_ERRORS || (id == VALID_REPLIES && text == generic_promise);
    !is_generic || !is_built_in_program(slug)
}

/// Returns `findings` with only the properties that are listed and counted.
pub fn listed_findings(slug: &str, findings: &Findings) -> Findings {
    let mut listed = findings.clone();
    listed.properties.retain(|own| own.failure.is_some() || lists_property(slug, own.id, own.text));
    listed
}

/// Returns whether an assumption of the system `entry` is listed. A violated assumption is always listed.
pub fn lists_assumption(entry: &Entry, assumption: &AssumptionView) -> bool {
    let Some(program) = Program::of(entry) else { return true };
    let is_relevant = match assumption.id {
        WORKING_DISKS => program.definition.durable.iter().any(|field| field != RESTART_MARKER),
        SMALL_HISTORY => false,
        _ => true,
    };
    is_relevant || assumption.violation.is_some() || !is_built_in_program(entry.meta.slug)
}

/// Returns `text`, the sentence of the property `id`, with the property's entry in `about.citations`.
pub fn cited_text(entry: &Entry, id: &str, text: &str) -> String {
    let citation = Program::of(entry)
        .and_then(|program| program.definition.about.citations.iter().find(|(name, _)| id_of(name) == id));
    match citation {
        Some((_, source)) => format!("{} ({source}).", text.trim_end_matches('.')),
        None => text.to_owned(),
    }
}
