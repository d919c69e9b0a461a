//! Turns a system's [main actions](MainAction) into commands.

use super::nodes::{self, Group};
use super::requests::request;
use playground_engine::action::{Command, CutFate, Ways};
use playground_engine::entry::Entry;
use playground_engine::id::NodeId;
use playground_engine::protocol::{MainAction, MainEffect, OperationKind, OperationSpec};
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;
use playground_engine::view::{Frame, Lens, MemberKind, NodeFrame, Status};

/// Returns the main actions of a system. A system that declares none gets its first write and read, a crash and a partition.
pub fn main_actions(entry: &Entry) -> Vec<MainAction> {
    let mut actions = entry.meta.main_actions.to_vec();
    if actions.is_empty() {
        let first = |kind| entry.meta.operations.iter().find(|spec| spec.kind == kind);
        let specs = [OperationKind::Write, OperationKind::Read].into_iter().filter_map(first);
        actions.extend(specs.map(|spec| MainAction::request(spec.title, std::slice::from_ref(&spec.id))));
        actions.extend([MainAction::crash("Crash a node"), MainAction::PARTITION]);
    }
    actions.push(MainAction::REPAIR);
    actions
}

/// Returns the [`main_actions`] that apply under the session's parameters.
///
/// An action that would violate an assumption even in a fresh cluster is marked as exceeding the fault model.
pub fn offered_actions(entry: &Entry, session: &Session) -> Vec<MainAction> {
    let applies = |(index, spec): (u8, &OperationSpec)| {
        let defaults = Vec::from_iter(spec.args.iter().map(|arg| arg.default));
        session.translate(index, &defaults).is_some_and(|(meant, _)| meant == index)
    };
    let mut actions = main_actions(entry);
    actions.retain(|action| match action.effect {
        MainEffect::Request(ids) => {
            (0..).zip(entry.meta.operations).filter(|(_, spec)| ids.contains(&spec.id)).any(applies)
        }
        _ => true,
    });
    if let Ok(fresh) = entry.open(&Recipe { commands: vec![], length: 0, ..session.recipe() }) {
        for action in &mut actions {
            let commands = unchecked_commands(entry, *action, &fresh).unwrap_or_default();
            action.exceeds_model |= fresh.assumption_violated_by(&commands).is_some();
        }
    }
    actions
}

/// Returns whether the run has a fault that [`MainAction::REPAIR`] would undo.
pub fn is_broken(frame: &Frame) -> bool {
    !repairs(frame).is_empty()
}

/// Returns the role, such as `leader`, that a main action needs and that the cluster has yet to fill by itself.
///
/// A role that sends requests, such as a lock's holder, is filled only by another request.
pub fn awaited_role(entry: &Entry, frame: &Frame) -> Option<&'static str> {
    let action = entry.meta.main_actions.iter().find(|action| entry.meta.roles.contains(&action.nodes))?;
    let is_vacant = frame.nodes.iter().all(|node| node.view.role != action.nodes);
    let sends_requests = matches!(action.effect, MainEffect::Request(_));
    (frame.next_at.is_some() && is_vacant && !sends_requests).then_some(action.nodes)
}

/// Returns the commands of one of `entry`'s main actions at the session's current step.
/// [`MainEffect::StartAgain`] has none, because it replaces the run.
///
/// # Errors
/// The action is not possible now, or would exceed the fault model although its name does not say so. The error is the reason, as a clause.
pub fn commands(entry: &Entry, action: MainAction, session: &Session) -> Result<Vec<Command>, String> {
    let commands = unchecked_commands(entry, action, session)?;
    match session.assumption_violated_by(&commands).filter(|_| !action.exceeds_model) {
        Some(assumption) => {
            Err(format!("the system assumes that {assumption}. To go beyond that, select a node"))
        }
        None => Ok(commands),
    }
}

fn unchecked_commands(entry: &Entry, action: MainAction, session: &Session) -> Result<Vec<Command>, String> {
    let frame = &session.frame(&Lens::BARE);
    let group = Group::new(session, frame, action.nodes);
    let fault = match action.effect {
        MainEffect::Request(operations) => return Ok(vec![request(&group, operations)?]),
        MainEffect::Partition => return Ok(vec![partition(&group, CutFate::Lose)?]),
        MainEffect::HoldingPartition => return Ok(vec![partition(&group, CutFate::Hold)?]),
        MainEffect::Repair => return Ok(repairs(frame)),
        MainEffect::Crash => Command::Crash(group.target()?.id),
        MainEffect::Pause => Command::Pause(group.target()?.id),
        MainEffect::Lie(behaviour) => lie(entry, group.target()?, behaviour)?,
        _ => return Ok(vec![]),
    };
    // In an idle cluster or a Byzantine protocol, the servers notice a faulty leader only during a request.
    let is_idle_leader = frame.next_at.is_none() && group.running().len() == 1;
    let needs_request = group.is_role() && (is_idle_leader || !entry.meta.behaviours.is_empty());
    let first = main_actions(entry)[0];
    let first_request = match first.effect {
        MainEffect::Request(_) if needs_request => commands(entry, first, session).unwrap_or_default(),
        _ => vec![],
    };
    // The fault comes last, so that the sentence is about the fault.
    Ok(first_request.into_iter().chain([fault]).collect())
}

fn lie(entry: &Entry, node: &NodeFrame, name: &str) -> Result<Command, String> {
    if node.behaviour.is_some() {
        return Err(format!("{} is lying already", node.name));
    }
    let found = (1..).zip(entry.meta.behaviours).find(|(_, behaviour)| behaviour.name == name);
    let (behaviour, _) = found.ok_or_else(|| format!("the system has no behaviour “{name}”"))?;
    Ok(Command::Byzantine { node: node.id, behaviour })
}

fn partition(group: &Group<'_>, fate: CutFate) -> Result<Command, String> {
    let frame = group.frame;
    if !frame.cuts.is_empty() {
        return Err("the network is partitioned already".into());
    }
    let first = |kind| frame.nodes.iter().find(|node| node.kind == kind);
    let target = group.target().ok().filter(|_| !group.is_any()).or(first(MemberKind::Server));
    if let Some(cut) =
        target.and_then(|node| cut_off_region(frame, frame.regions.as_ref()?.region_of(node.id), fate))
    {
        return Ok(cut);
    }
    let mut minority = Vec::from_iter(target.map(|node| node.id));
    // Neighbours of the target keep the partition's line short.
    let replicas = nodes::replicas(group.session, frame);
    let start = replicas.iter().position(|node| minority.contains(&node.id)).unwrap_or(0);
    let count = replicas.len().saturating_sub(1) / 2;
    let mut nearest = Vec::from_iter(replicas.iter().cycle().skip(start).take(replicas.len()));
    // Servers that are down belong in the minority, so that the majority can go on.
    nearest.sort_by_key(|node| (!minority.contains(&node.id), node.status == Status::Up));
    minority.extend(nearest.iter().take(count).map(|node| node.id));
    if target.is_some_and(|node| node.kind == MemberKind::Server) {
        minority.extend(first(MemberKind::Client).map(|node| node.id));
    }
    // A partition that cut off no running node would change nothing.
    if minority.iter().all(|id| frame.nodes[id.index()].status != Status::Up) {
        minority.extend(nearest.iter().find(|node| node.status == Status::Up).map(|node| node.id));
    }
    let (from, to): (Vec<NodeId>, Vec<NodeId>) =
        frame.nodes.iter().map(|node| node.id).partition(|id| minority.contains(id));
    // A single server is separated from its clients.
    let (from, to) = if to.is_empty() { (from[..1].to_vec(), from[1..].to_vec()) } else { (from, to) };
    Ok(Command::Cut { from, to, ways: Ways::Both, fate })
}

/// Returns the command that cuts the region with this index off from all others. Returns `None` if either side would have no node.
pub fn cut_off_region(frame: &Frame, region: usize, fate: CutFate) -> Option<Command> {
    let map = frame.regions.as_ref()?;
    let (from, to): (Vec<NodeId>, Vec<NodeId>) =
        frame.nodes.iter().map(|node| node.id).partition(|id| map.region_of(*id) == region);
    (!from.is_empty() && !to.is_empty()).then_some(Command::Cut { from, to, ways: Ways::Both, fate })
}

/// Returns the commands that heal the network, and make every node run and follow the protocol.
fn repairs(frame: &Frame) -> Vec<Command> {
    let mut commands = Vec::from_iter((!frame.cuts.is_empty()).then_some(Command::HealAll));
    for node in &frame.nodes {
        match node.status {
            Status::Crashed => commands.push(Command::Restart(node.id)),
            Status::Paused => commands.push(Command::Resume(node.id)),
            Status::Up => {}
        }
        commands.extend(node.behaviour.map(|_| Command::Byzantine { node: node.id, behaviour: 0 }));
    }
    commands
}
