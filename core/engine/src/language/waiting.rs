//! Evaluates conditions, and describes the actual state when a wait fails.

use super::ScriptError;
use super::condition::{Condition, Count, Until};
use super::facts::{Test, missing, value_of};
use super::resolve::{Resolver, plays, singular};
use super::selector::Selector;
use super::words::quoted;
use crate::base::id::NodeId;
use crate::base::member::MemberKind;
use crate::base::suggest::suggestion;
use crate::run::session::Session;
use crate::spec::operation::OperationKind;
use crate::view::{
    CellState, Frame, Lens, LogView, MarkSet, NodeFrame, OperationView, Panel, Standing, Status,
};
use std::cell::LazyCell;

impl Until {
    /// Rejects a wait for an anomaly that the protocol does not have.
    pub(super) fn check(&self, session: &dyn Session) -> Result<(), ScriptError> {
        let impossible = self.all.iter().find_map(|condition| match condition {
            Condition::Anomaly(anomaly) => anomaly.impossible(session),
            _ => None,
        });
        impossible.map_or(Ok(()), |why| Err(self.place.error(why)))
    }

    /// Returns a note if the conditions hold for a reason that was probably not intended.
    pub(super) fn note(&self, session: &dyn Session, resolver: &Resolver<'_>) -> Option<String> {
        self.all.iter().find_map(|condition| match condition {
            Condition::Fact { label, row, selector, test: Test::IsNot(_), .. } => {
                let node = &resolver.frame.nodes[resolver.one(selector).ok()?.first()?.index()];
                let why = missing(session, node, label, row)?;
                Some(format!("this is true only because {} {why}", node.name))
            }
            Condition::State { selector, is: true, states, .. } if states == &["answered"] => {
                let mut last =
                    resolver.one(selector).ok()?.into_iter().filter_map(|node| last_command(session, node));
                let refused = last.find(|operation| operation.is_refused)?;
                Some(format!(
                    "“{}” of {} has failed: the answer is a refusal",
                    refused.call,
                    session.name(refused.node)
                ))
            }
            _ => None,
        })
    }
}

impl Condition {
    /// Returns whether the condition holds now, in a wait that began at step `since`. Events, anomalies and goals do not evaluate
    /// `now`.
    pub(super) fn holds<'a>(
        &self,
        session: &dyn Session,
        resolver: &LazyCell<Resolver<'a>, impl FnOnce() -> Resolver<'a>>,
        since: u64,
    ) -> bool {
        let counted = |selector: &Selector, count: Count, holds: &dyn Fn(&NodeFrame) -> bool| {
            let nodes = resolver.one(selector).unwrap_or_default();
            let mut are_so = nodes.iter().map(|node| holds(&resolver.frame.nodes[node.index()]));
            match count {
                Count::All => !nodes.is_empty() && are_so.all(|is_so| is_so),
                Count::AtLeast(count) => are_so.filter(|is_so| *is_so).nth(count - 1).is_some(),
            }
        };
        match self {
            Self::Quiet => resolver.frame.flights.is_empty(),
            Self::Event(kind) => {
                let next = session.timeline().mark_after(MarkSet::of(&[*kind]), since);
                next.is_some_and(|mark| mark.step <= session.present())
            }
            Self::Anomaly(anomaly) => anomaly.holds(session, since),
            Self::Failure { property, is_guaranteed } => {
                session.timeline().has_failed(property)
                    && (!is_guaranteed
                        || session
                            .findings()
                            .property(property)
                            .is_some_and(|own| own.standing() == Standing::Broken))
            }
            Self::Flight { is_there, messages } => {
                messages.find(resolver).is_ok_and(|found| found.is_empty() != *is_there)
            }
            Self::State { selector, count, is, states } => {
                let is_so = |node: &NodeFrame| states.iter().any(|state| is_in(session, node, state)) == *is;
                counted(selector, *count, &is_so)
            }
            Self::Entry { index, done, selector } => {
                let seen = at_entry(session, *index);
                let nodes = match selector {
                    Some(selector) => resolver.one(selector).unwrap_or_default(),
                    None => running_servers(resolver.frame).map(|node| node.id).collect(),
                };
                !nodes.is_empty()
                    && nodes.iter().all(|node| has_entry(&seen.nodes[node.index()], *index, done))
            }
            Self::Goal(id) => session.goals().iter().any(|goal| goal.id == *id && goal.reached),
            Self::Settled => is_settled(session, resolver.frame),
            Self::Fact { label, row, selector, count, test } => {
                counted(selector, *count, &|node| test.holds(&value_of(session, node, label, row)))
            }
        }
    }

    /// Describes the actual state, for the error of a failed wait. Empty if there is nothing to add.
    pub(super) fn seen(&self, session: &dyn Session, resolver: &Resolver<'_>) -> String {
        let list = |selector: &Selector, describe: &dyn Fn(&NodeFrame) -> String| {
            let nodes = match resolver.one(selector) {
                Ok(nodes) => nodes,
                // The selector matches no node.
                Err(error) => return error.text,
            };
            let frames = nodes.iter().map(|node| &resolver.frame.nodes[node.index()]);
            frames
                .take(8)
                .map(|node| format!("{} {}", node.name, describe(node)))
                .collect::<Vec<_>>()
                .join(", ")
        };
        match self {
            Self::State { selector, states, .. } if states == &["answered"] => {
                list(selector, &|node| match last_command(session, node.id) {
                    None => "has not been asked for anything".into(),
                    Some(last) if last.returned.is_none() => {
                        format!("waits for the answer to “{}”", last.call)
                    }
                    Some(_) => "is answered".into(),
                })
            }
            Self::State { selector, .. } => list(selector, &super::describe::role),
            Self::Fact { label, row, selector, .. } => list(selector, &|node| {
                missing(session, node, label, row).unwrap_or_else(|| value_of(session, node, label, row))
            }),
            Self::Entry { selector, done, .. } => {
                let describe = |node: &NodeFrame| log_of(node).map_or("has no log".into(), flags_text);
                let logs = selector
                    .as_ref()
                    .map_or_else(|| logs_text(resolver.frame), |selector| list(selector, &describe));
                logs + &resolver
                    .frame
                    .nodes
                    .iter()
                    .find_map(log_of)
                    .map(|log| stage_hint(log, done))
                    .unwrap_or_default()
            }
            Self::Settled => logs_text(resolver.frame),
            Self::Quiet | Self::Flight { .. } => {
                format!("{} messages in flight", resolver.frame.flights.len())
            }
            Self::Anomaly(_) | Self::Failure { .. } | Self::Event(_) | Self::Goal(_) => String::new(),
        }
    }
}

/// Returns a hint if `done` is not a stage that an entry of this log can reach.
fn stage_hint(log: &LogView, done: &str) -> String {
    if done.is_empty() || done == log.done || log.flags.iter().any(|flag| done.starts_with(flag.label)) {
        return String::new();
    }
    format!("; no entry is ever {} here{}", quoted(done), suggestion(log.done))
}

/// Describes the logs of up to 8 servers that have not crashed.
fn logs_text(frame: &Frame) -> String {
    let describe = |node: &NodeFrame| log_of(node).map_or("has no log".into(), flags_text);
    let logs = running_servers(frame).map(|node| format!("{} {}", node.name, describe(node)));
    logs.take(8).collect::<Vec<_>>().join(", ")
}

/// Describes a log's length and flags: `has 4 entries (commit 3, applied 3)`.
fn flags_text(log: &LogView) -> String {
    let flags: Vec<_> = log.flags.iter().map(|flag| format!("{} {}", flag.label, flag.index)).collect();
    format!("has {} entries ({})", log.last_index, flags.join(", "))
}

/// Returns whether a node is in `state`: a role, a status or `answered`.
fn is_in(session: &dyn Session, node: &NodeFrame, state: &str) -> bool {
    match state {
        "up" | "alive" | "running" => node.status == Status::Up,
        "paused" => node.status == Status::Paused,
        "crashed" | "down" | "dead" => node.status == Status::Crashed,
        "answered" => last_command(session, node.id).is_some_and(|last| last.returned.is_some()),
        _ => plays(node, state) || singular(state).is_some_and(|one| plays(node, &one)),
    }
}

/// Returns the last client operation invoked on a node, ignoring administrative ones.
fn last_command(session: &dyn Session, node: NodeId) -> Option<OperationView> {
    let operations = session.operations();
    let specs = session.meta().operations;
    let is_command = |call: &str| {
        let id = call.split(' ').next().unwrap_or_default();
        specs.iter().any(|spec| spec.id == id && spec.kind != OperationKind::Steer)
    };
    operations.into_iter().rev().find(|operation| operation.node == node && is_command(&operation.call))
}

/// Returns a frame whose logs show only the entry at `index`.
fn at_entry(session: &dyn Session, index: u64) -> Frame {
    session.frame(&Lens { log_entries_max: 1, log_from: Some(index), panels: false })
}

pub(super) fn log_of(node: &NodeFrame) -> Option<&LogView> {
    node.view.panels.iter().find_map(|panel| if let Panel::Log(log) = panel { Some(log) } else { None })
}

/// Returns whether a node's log has the entry at `index` at the stage `done`. The log's flag for that stage (`commit`, `applied`)
/// decides if there is one, and otherwise the entry's own state.
fn has_entry(node: &NodeFrame, index: u64, done: &str) -> bool {
    let Some(log) = log_of(node) else { return false };
    let cell = log.cells.iter().find(|cell| cell.index == index);
    if done.is_empty() {
        return log.last_index >= index && cell.is_none_or(|cell| cell.state != CellState::Gap);
    }
    if let Some(flag) = log.flags.iter().find(|flag| done.starts_with(flag.label)) {
        return flag.index >= index;
    }
    // Entries that a snapshot has replaced are decided.
    done == log.done && log.last_index >= index && cell.is_none_or(|cell| cell.state == CellState::Committed)
}

fn running_servers(frame: &Frame) -> impl Iterator<Item = &NodeFrame> {
    frame.nodes.iter().filter(|node| node.kind == MemberKind::Server && node.status != Status::Crashed)
}

fn is_settled(session: &dyn Session, frame: &Frame) -> bool {
    let servers = || running_servers(frame);
    let last = servers().filter_map(log_of).map(|log| log.last_index).max().unwrap_or(0);
    let is_answered = session.operations().iter().all(|operation| operation.returned.is_some());
    if !is_answered || last == 0 || servers().filter_map(log_of).any(|log| log.last_index != last) {
        return false;
    }
    let seen = at_entry(session, last);
    servers().all(|node| {
        let node = &seen.nodes[node.id.index()];
        log_of(node).is_some_and(|log| has_entry(node, last, log.done))
    })
}
