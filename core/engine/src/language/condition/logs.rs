//! Evaluates conditions on logs: `entry 3 committed at n1`, `committed everywhere`.

use super::stems::uninflected;
use crate::base::id::NodeId;
use crate::base::member::MemberKind;
use crate::language::resolve::Resolver;
use crate::run::any_world::AnyWorld;
use crate::run::session::Answers;
use crate::view::{CellState, Lens, LogFlag, LogView, NodeView, Panel, Status};

/// Returns a view's first log.
pub(in crate::language) fn log_of(view: &NodeView) -> Option<&LogView> {
    view.panels.iter().find_map(|panel| if let Panel::Log(log) = panel { Some(log) } else { None })
}

/// Returns a node's log, showing only the entry at `index`.
fn log_at(world: &dyn AnyWorld, node: NodeId, index: u64) -> Option<LogView> {
    let view = world.node_view(node, &Lens { log_entries_max: 1, log_from: Some(index), panels: false });
    view.panels.into_iter().find_map(|panel| if let Panel::Log(log) = panel { Some(log) } else { None })
}

/// Returns whether a node's log has the entry at `index` at the stage `done`.
pub(super) fn has_entry(world: &dyn AnyWorld, node: NodeId, index: u64, done: &str) -> bool {
    log_at(world, node, index).is_some_and(|log| is_at_stage(&log, index, done))
}

/// The log's flag for the stage (`commit`, `applied`) decides if there is one, and otherwise the entry's own state.
fn is_at_stage(log: &LogView, index: u64, done: &str) -> bool {
    let cell = log.cells.iter().find(|cell| cell.index == index);
    if done.is_empty() {
        return log.last_index >= index && cell.is_none_or(|cell| cell.state != CellState::Gap);
    }
    if let Some(flag) = log.flags.iter().find(|flag| is_stage_of(flag.label, done)) {
        // An entry beyond a gap can be decided although the flag stands before it.
        return flag.index >= index
            || done == log.done && cell.is_some_and(|cell| cell.state == CellState::Committed);
    }
    // Entries that a snapshot has replaced are decided.
    done == log.done && log.last_index >= index && cell.is_none_or(|cell| cell.state == CellState::Committed)
}

/// Returns whether the log entry status `done` equals `flag` or is an inflection of it, as `committed` is of `commit`.
fn is_stage_of(flag: &str, done: &str) -> bool {
    done == flag || uninflected(done) == flag
}

/// Returns whether entries of `log` can have the status `done`, such as `committed`. An empty `done` always matches.
pub(super) fn has_stage(log: &LogView, done: &str) -> bool {
    let mut flags = log.flags.iter().map(|flag| flag.label).chain([LogFlag::SNAPSHOT]);
    done.is_empty() || done == log.done || flags.any(|flag| is_stage_of(flag, done))
}

pub(super) fn running_servers(resolver: &Resolver<'_>) -> Vec<NodeId> {
    let is_running = |node: &NodeId| {
        resolver.roster()[node.index()].kind == MemberKind::Server
            && resolver.status(*node) != Status::Crashed
    };
    resolver.nodes().filter(is_running).collect()
}

pub(super) fn is_settled(resolver: &Resolver<'_>) -> bool {
    if !resolver.answers().is_some_and(Answers::is_complete) {
        return false;
    }
    let (world, servers) = (resolver.world, running_servers(resolver));
    let last = servers.first().and_then(|node| log_at(world, *node, 1)).map_or(0, |log| log.last_index);
    let is_done = |log: LogView| log.last_index == last && is_at_stage(&log, last, log.done);
    last > 0 && servers.iter().all(|node| log_at(world, *node, last).is_some_and(is_done))
}
