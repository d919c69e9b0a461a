//! Chooses the operation, the node and the arguments of a main action that sends a request.

use super::nodes::{Group, original_name};
use crate::arguments::default_arguments;
use crate::offers::refusal;
use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::protocol::OperationSpec;
use playground_engine::session::Forecast;
use playground_engine::view::{NodeFrame, Rank, Status};

/// Maximum number of nodes at which an operation is tried.
const PERFORMERS_MAX: usize = 16;

/// Returns the first of the operations `ids` that is possible, at a node that can start it at once if such a node exists.
pub(super) fn request(group: &Group<'_>, ids: &[&str]) -> Result<Command, String> {
    let session = group.session;
    let specs = session.meta().operations;
    let (mut queued, mut first_reason) = (None, None);
    for (operation, spec) in ids.iter().filter_map(|id| (0..).zip(specs).find(|(_, spec)| spec.id == *id)) {
        for node in performers(group, spec) {
            let mut args = default_arguments(session, node, operation);
            if let Some((index, value)) = leader_in_reach(group, node).and_then(|name| spec.at(name)) {
                args[index] = value;
            }
            let command = Command::Operate { node, operation, args };
            match refusal(session, &command).map_or_else(|| session.forecast(&command), Forecast::Fails) {
                Forecast::Acts => return Ok(command),
                Forecast::Waits(_) => queued = queued.or(Some(command)),
                Forecast::Fails(reason) => first_reason = first_reason.or(Some(reason)),
            }
        }
    }
    queued.ok_or_else(|| first_reason.unwrap_or_else(|| group.why_none()))
}

/// Returns the nodes that can be given the operation, in the order in which they are tried. The nodes take turns.
fn performers(group: &Group<'_>, spec: &OperationSpec) -> Vec<NodeId> {
    let running = group.running().into_iter().filter(|node| node.kind == spec.on);
    let mut nodes = Vec::from_iter(running.map(|node| node.id));
    let commands = group.session.recipe_here().commands;
    let requests = commands.iter().filter(|(_, command)| matches!(command, Command::Operate { .. }));
    let turn = requests.count().checked_rem(nodes.len()).unwrap_or(0);
    nodes.rotate_left(turn);
    nodes.truncate(PERFORMERS_MAX);
    nodes
}

/// During a partition or a crash, returns the name of a running leader on the client's side.
///
/// The client may not know that leader yet, and would spend its timeouts on servers that it cannot reach.
fn leader_in_reach<'a>(group: &Group<'a>, client: NodeId) -> Option<&'a str> {
    let cuts = &group.frame.cuts;
    let is_near = |node: &&NodeFrame| cuts.iter().all(|cut| (cut.from, cut.to) != (client, node.id));
    let (running, stopped): (Vec<_>, Vec<_>) =
        group.frame.nodes.iter().partition(|node| node.status == Status::Up);
    let leader = running.into_iter().filter(is_near).find(|node| node.view.rank == Rank::Leads)?;
    (!cuts.is_empty() || !stopped.is_empty()).then(|| original_name(group.session, leader))
}
