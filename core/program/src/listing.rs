//! Which properties and assumptions are listed for a reader. JSON output has all of them.
//!
//! The runtime adds checks to every program. They help a program's author, but say nothing about a built-in system until they fail.

use crate::catalogue::is_built_in_program;
use crate::definition::checks::{LIVENESS, NO_ERRORS, SMALL_HISTORY, VALID_REPLIES, id_of};
use crate::ghost::Ghost;
use crate::program::Program;
use crate::properties::WORKING_DISKS;
use crate::protocol::Interpreted;
use crate::workload::Workload;
use playground_engine::entry::Entry;
use playground_engine::protocol::Nodes;
use playground_engine::session::Session;
use playground_engine::view::{AssumptionView, Findings, PropertyView, Standing};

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

/// Returns `findings` with only the properties that are listed.
pub fn listed_findings(slug: &str, findings: &Findings) -> Findings {
    let mut listed = findings.clone();
    listed.properties.retain(|own| own.failure.is_some() || lists_property(slug, own.id, own.text));
    listed
}

/// Returns the [`listed_findings`] without a property that is shown as a goal. See [`goal_state`].
pub fn counted_findings(slug: &str, findings: &Findings) -> Findings {
    let is_program = findings.property(NO_ERRORS).is_some();
    let mut counted = listed_findings(slug, findings);
    counted.properties.retain(|own| !(is_program && is_goal(own)));
    counted
}

fn is_goal(property: &PropertyView) -> bool {
    property.id == LIVENESS && property.standing() == Standing::Holds
}

/// The state of a liveness goal at one step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum GoalState {
    /// The goal's condition is true at this step.
    Reached,
    /// The goal's condition is false at this step, which is no failure.
    NotYet,
    /// A request is open in a run with a fault, or an `eventually` property has returned `null`.
    Undecided,
    /// The goal is about what reads would return, which the state of the nodes does not show.
    CheckedByReads,
}

impl GoalState {
    /// Returns the words that stand beside the goal's name.
    pub const fn label(self) -> &'static str {
        match self {
            Self::Reached => "reached",
            Self::NotYet => "not yet",
            Self::Undecided => "undecided",
            Self::CheckedByReads => "checked by reads",
        }
    }
}

/// Returns the state of a program's liveness at the current step, without affecting the run.
///
/// Returns `None` for any other property, and for liveness that has failed or is not guaranteed.
pub fn goal_state(session: &Session, property: &PropertyView) -> Option<GoalState> {
    let world = session.world::<Interpreted>().filter(|_| is_goal(property))?;
    Some(match session.why_undecided(property) {
        Some(_) => GoalState::Undecided,
        None => goal_state_of(world.protocol(), world.ghost(), world.nodes()),
    })
}

/// Returns why the [`goal_state`] of `property` is [`GoalState::Undecided`], or `None` if it has another state.
pub fn why_undecided(session: &Session, property: &PropertyView) -> Option<String> {
    let world = session.world::<Interpreted>().filter(|_| is_goal(property))?;
    let of_request = session.why_undecided(property);
    of_request.or_else(|| undecided_goal(world.protocol(), world.ghost(), world.nodes()))
}

/// Describes the `eventually` property that leaves a program's liveness undecided, if there is one.
pub(crate) fn undecided_goal(
    protocol: &Interpreted,
    ghost: &Ghost,
    nodes: &Nodes<Interpreted>,
) -> Option<String> {
    let name = ghost.meets_goals(protocol, nodes).err()?;
    Some(format!("the run has not reached “{name}”"))
}

/// Returns the state of a program's liveness, regardless of the run's faults.
pub(crate) fn goal_state_of(protocol: &Interpreted, ghost: &Ghost, nodes: &Nodes<Interpreted>) -> GoalState {
    match ghost.meets_goals(protocol, nodes) {
        Err(_) => GoalState::Undecided,
        Ok(false) => GoalState::NotYet,
        Ok(true) if protocol.program.definition.workload.is_some_and(needs_reads) => {
            GoalState::CheckedByReads
        }
        Ok(true) => GoalState::Reached,
    }
}

const fn needs_reads(workload: Workload) -> bool {
    matches!(workload, Workload::Broadcast | Workload::GSet | Workload::GCounter | Workload::PnCounter)
}

/// Returns whether `property` is the liveness of a program, and not an invariant.
pub fn is_liveness(session: &Session, property: &PropertyView) -> bool {
    session.meta().is_program() && property.id == LIVENESS
}

/// Returns the name of a program's liveness, or `None` for any other property.
///
/// The workload's goal and the `eventually` properties of the run's mode share one verdict, so the name lists all of these goals.
pub fn goal_name(session: &Session, property: &PropertyView) -> Option<String> {
    let world = session.world::<Interpreted>().filter(|_| property.id == LIVENESS)?;
    let definition = world.protocol().program.definition;
    let declared = definition.eventually.iter().map(|(name, _)| name.as_str());
    let applicable = declared.filter(|name| property.text.contains(&goal_sentence(name)));
    let of_workload = definition
        .workload
        .map(|own| if needs_reads(own) { "reads converge" } else { "requests are answered" });
    Some(Vec::from_iter(applicable.chain(of_workload)).join("; "))
}

/// Returns the sentence that the `eventually` property `name` adds to the text of a program's liveness.
pub(crate) fn goal_sentence(name: &str) -> String {
    format!("In the end, {name}.")
}

/// Returns whether `text`, the sentence of a program's liveness, only repeats the [`goal_name`] `name`.
pub fn repeats_goal_name(text: &str, name: &str) -> bool {
    text == Vec::from_iter(name.split("; ").map(goal_sentence)).join(" ")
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
