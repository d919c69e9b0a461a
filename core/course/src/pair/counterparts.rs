//! Decides which node of the second side stands for each node of the first, and translates commands accordingly.
//!
//! Nodes begin as the counterparts of those at the same position. Before a command, the two leaders become counterparts, so that
//! crashing one crashes the other. In regions a node keeps its place, unless a fault is aimed at the leader alone.

use super::requests;
use crate::live::nodes::{Group, replicas};
use playground_analysis::replay::TimedAction;
use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::protocol::MainEffect;
use playground_engine::session::Session;
use playground_engine::view::{Lens, MemberKind};

/// For each node of the first side, its counterpart on the second side.
pub(super) type Map = Vec<Option<NodeId>>;

/// Which node of the second side stands for each node of the first. The matching changes as commands are translated.
pub(super) struct Counterparts {
    current: Map,
    /// Each node's counterpart at its latest fault, which a repair must undo.
    at_fault: Map,
}

impl Counterparts {
    pub(super) fn new(first: &Session, second: &Session) -> Self {
        let current = by_position(first, second);
        Self { at_fault: current.clone(), current }
    }

    /// Returns the second side's command for an action of the first side. Both sessions must stand just before the action.
    ///
    /// # Errors
    /// The second side has no such command. The error is the reason, as a clause.
    pub(super) fn translate(
        &mut self,
        first: &Session,
        second: &Session,
        action: &TimedAction,
    ) -> Result<Command, String> {
        let map = if is_repair(&action.command) {
            self.at_fault.clone()
        } else {
            self.by_role(first, second, action)?
        };
        if action.command.injects_fault() {
            for node in action.nodes() {
                self.at_fault[node.index()] = map[node.index()];
            }
        }
        let mut command = action.command.clone();
        match &mut command {
            Command::Operate { node, operation, args } => {
                return requests::translate(first, second, &map, *node, *operation, args);
            }
            Command::Cut { from, to, .. } | Command::Heal { from, to, .. } => {
                [*from, *to] = sides(first, second, &map, [from, to]);
                if from.is_empty() || to.is_empty() {
                    return Err("it has no nodes for one side of that partition".into());
                }
                return Ok(command);
            }
            _ => {}
        }
        if let Some(node) = action.nodes().into_iter().find(|node| map[node.index()].is_none()) {
            return Err(format!("it has no node like {}", first.name(node)));
        }
        let mut command = action
            .renamed(first, second, &|node| map[node.index()])
            .ok_or("it had no such message or timer at that moment")?;
        if let Command::Byzantine { behaviour: number @ 1.., .. } = &mut command {
            let name = first.meta().behaviours[usize::from(*number) - 1].name;
            let found = (1..).zip(second.meta().behaviours).find(|(_, own)| own.name == name);
            *number = found.ok_or("its nodes cannot lie in that way")?.0;
        }
        Ok(command)
    }

    /// Returns the counterparts for a command that is no repair.
    fn by_role(&mut self, first: &Session, second: &Session, action: &TimedAction) -> Result<Map, String> {
        let mut map = self.current.clone();
        let (Some(Ok(own)), Some(other)) = (leader(first), leader(second)) else { return Ok(map) };
        let has_regions = first.regions().is_some();
        let is_aimed = action.command.injects_fault()
            && action.nodes() == [own]
            && !(has_regions && is_among_crashes(first, action));
        if has_regions && !is_aimed && !matches!(action.command, Command::Operate { .. }) {
            return Ok(map);
        }
        match other {
            Ok(other) => match map.iter().position(|node| *node == Some(other)) {
                Some(index) => map.swap(own.index(), index),
                None => map[own.index()] = Some(other),
            },
            Err(why) if is_aimed => return Err(why),
            Err(_) => {}
        }
        if !has_regions {
            self.current.clone_from(&map);
        }
        Ok(map)
    }
}

/// Returns whether a command undoes a fault.
pub(super) const fn is_repair(command: &Command) -> bool {
    command.is_fault() && !command.injects_fault()
}

/// Matches the replicas of two different systems by their order, and all other nodes by their names.
pub(super) fn by_position(first: &Session, second: &Session) -> Map {
    let mut map = vec![None; first.members().len()];
    if first.meta().slug != second.meta().slug {
        let frames = [first, second].map(|session| session.frame(&Lens::BARE));
        for (own, other) in replicas(first, &frames[0]).into_iter().zip(replicas(second, &frames[1])) {
            map[own.id.index()] = Some(other.id);
        }
    }
    for (index, member) in first.members().iter().enumerate() {
        let namesake = second
            .members()
            .iter()
            .position(|other| (&other.name, other.kind) == (&member.name, member.kind));
        map[index] = map[index].or(namesake.map(NodeId::at).filter(|node| !map.contains(&Some(*node))));
    }
    map
}

/// Returns the node that the system's main action crashes by its role, or why there is none now. Returns `None` if no role leads.
fn leader(session: &Session) -> Option<Result<NodeId, String>> {
    let meta = session.meta();
    let mut roles = meta
        .main_actions
        .iter()
        .filter(|action| action.effect == MainEffect::Crash)
        .map(|action| action.nodes);
    let role = roles.find(|role| meta.roles.contains(role))?;
    Some(Group::new(session, &session.frame(&Lens::BARE), role).target().map(|node| node.id))
}

/// Returns whether an action is one of several crashes in a row, as when a whole region crashes.
fn is_among_crashes(first: &Session, action: &TimedAction) -> bool {
    let is_neighbour = |(step, command): &(u64, Command)| {
        step.abs_diff(action.step) == 1 && matches!(command, Command::Crash(_))
    };
    matches!(action.command, Command::Crash(_)) && first.recipe().commands.iter().any(is_neighbour)
}

/// Translates the two sides of a partition.
///
/// If it divides all servers, a node that only the second cluster has must not bridge it. Such a node joins its region, or else
/// the larger side.
fn sides(first: &Session, second: &Session, map: &Map, sides: [&[NodeId]; 2]) -> [Vec<NodeId>; 2] {
    let mut translated = sides.map(|side| Vec::from_iter(side.iter().filter_map(|node| map[node.index()])));
    let mut servers =
        (0..).map(NodeId).zip(first.members()).filter(|(_, member)| member.kind == MemberKind::Server);
    if !servers.all(|(node, _)| sides.iter().any(|side| side.contains(&node))) {
        return translated;
    }
    for extra in (0..second.members().len()).map(NodeId::at).filter(|node| !map.contains(&Some(*node))) {
        let neighbours =
            first.regions().zip(second.regions()).map(|(own, other)| own.nodes_in(other.region_of(extra)));
        let neighbours = neighbours.filter(|nodes| !nodes.is_empty());
        let home = neighbours
            .and_then(|nodes| sides.iter().position(|side| nodes.iter().all(|node| side.contains(node))));
        translated[home.unwrap_or(usize::from(sides[1].len() >= sides[0].len()))].push(extra);
    }
    translated
}
