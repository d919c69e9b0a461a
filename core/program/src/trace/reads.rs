//! Finds what a program's own property read when it failed.

use super::Trace;
use super::player::{Failure, Played};
use crate::call::call_for_json;
use crate::definition::checks::{LIVENESS, id_of};

/// The data that a failing property accessed while it was evaluated.
pub(super) struct Reads {
    /// The state fields that the property read, as (node index, field index).
    pub(super) fields: Vec<(usize, usize)>,
    pub(super) has_calls: bool,
    pub(super) has_memory: bool,
}

/// Re-evaluates the failed property to find out which data it reads. Returns `None` for a built-in property.
pub(super) fn of_failure(played: &mut Played, trace: &Trace, failure: &Failure) -> Option<Reads> {
    let property = failure.property?;
    let program = played.protocol.program;
    let always = program.definition.always.iter().position(|(name, _)| id_of(name) == property);
    played.session.seek(failure.step.saturating_sub(1));
    let memory = always
        .filter(|_| failure.step > 0)
        .map_or("{}", |index| played.world().ghost().memory(index))
        .to_owned();
    played.session.seek(failure.step);
    let (ghost, nodes) = (played.world().ghost(), played.world().nodes());
    let index = always.or(ghost.unmet_index.0.filter(|_| property == LIVENESS))?;
    let input = format!("reads [[{index},{memory}]]\n{}", ghost.what_properties_see(&played.protocol, nodes));
    let output = call_for_json(program, input).ok()?;
    let has_read = |what: String| output.as_array().is_some_and(|all| all.contains(&what.into()));
    let all = (0..trace.nodes.len()).flat_map(|node| (0..trace.fields.len()).map(move |field| (node, field)));
    let fields = all.filter(|(node, field)| has_read(format!("{node} {}", trace.fields[*field].0))).collect();
    Some(Reads { fields, has_calls: has_read("run calls".into()), has_memory: has_read("run memory".into()) })
}
