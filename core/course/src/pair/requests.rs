//! Translates a request of a pair's first side to the second side, which may be another system.

use super::counterparts::Map;
use crate::arguments::default_arguments;
use crate::live::nodes::{Group, replicas};
use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::protocol::{AT, ArgSpec, MainAction, MainEffect, OperationKind, OperationSpec};
use playground_engine::session::Session;
use playground_engine::view::{Lens, MemberKind, Status};

/// Returns the second side's command for the first side's `operation` at `node`, or why it has none.
pub(super) fn translate(
    first: &Session,
    second: &Session,
    map: &Map,
    node: NodeId,
    operation: u8,
    args: &[u64],
) -> Result<Command, String> {
    let own = &first.meta().operations[usize::from(operation)];
    let missing = || format!("it has no operation “{}”", own.title);
    let index = equivalent(first, second, own).ok_or_else(missing)?;
    let spec = &second.meta().operations[usize::from(index)];
    let node = performer(first, second, map, node, [own, spec])
        .ok_or_else(|| format!("it has no node like {}", first.name(node)))?;
    let translate = |(position, arg): (usize, &ArgSpec)| {
        let given = own.args.iter().zip(args).find(|(other, _)| other.id == arg.id);
        let Some((own_arg, &value)) = given else { return Ok(arg.default) };
        let named = own_arg
            .word_for(value)
            .and_then(|word| first.members().iter().position(|member| member.name == word));
        let same = match named {
            Some(named) => map[named].and_then(|other| arg.read(&second.members()[other.index()].name)),
            None => Some(value).filter(|value| arg.takes(*value)),
        };
        match (same, arg.id) {
            (Some(value), _) => Ok(value),
            (None, AT) => Ok(0),
            // A system with a smaller range of values writes a new value of its own.
            (None, "value") => Ok(default_arguments(second, node, index)[position]),
            (None, _) => Err(format!("it has no {} {}", arg.id, own_arg.show(value))),
        }
    };
    let args = spec.args.iter().enumerate().map(translate).collect::<Result<Vec<_>, String>>()?;
    let (operation, args) = second.translate(index, &args).ok_or_else(missing)?;
    Ok(Command::Operate { node, operation, args })
}

/// Returns the index of the second side's operation for `own`. Of two systems, the first writes match, and so do the first reads.
fn equivalent(first: &Session, second: &Session, own: &OperationSpec) -> Option<u8> {
    let [own_specs, specs] = [first, second].map(|session| session.meta().operations);
    if own.kind == OperationKind::Steer && first.meta().slug != second.meta().slug {
        return None;
    }
    let is_first_of_kind =
        own_specs.iter().find(|spec| spec.kind == own.kind).is_some_and(|spec| spec.id == own.id);
    let of_kind = || specs.iter().position(|spec| is_first_of_kind && spec.kind == own.kind);
    specs
        .iter()
        .position(|spec| (spec.id, spec.kind) == (own.id, own.kind))
        .or_else(of_kind)
        .map(|index| index as u8)
}

/// Returns the counterpart of `node`. If only one of the systems has clients, returns a running node that takes requests: if possible
/// in the same region, and then one at which the system's own button makes that request.
fn performer(
    first: &Session,
    second: &Session,
    map: &Map,
    node: NodeId,
    [own, spec]: [&OperationSpec; 2],
) -> Option<NodeId> {
    if own.on == spec.on {
        return map[node.index()];
    }
    let frame = second.frame(&Lens::BARE);
    let mut nodes = match spec.on {
        MemberKind::Server => replicas(second, &frame),
        kind => frame.nodes.iter().filter(|other| other.kind == kind).collect(),
    };
    let region = first.regions().map(|regions| regions.region_of(node));
    let is_request =
        |action: &&MainAction| matches!(action.effect, MainEffect::Request(ids) if ids.contains(&spec.id));
    let group = second.meta().main_actions.iter().find(is_request).map_or("", |action| action.nodes);
    let preferred = Group::new(second, &frame, group).running();
    nodes.sort_by_key(|other| {
        (
            other.status != Status::Up,
            second.regions().map(|regions| regions.region_of(other.id)) != region,
            preferred.iter().all(|own| own.id != other.id),
        )
    });
    nodes.first().map(|other| other.id)
}
