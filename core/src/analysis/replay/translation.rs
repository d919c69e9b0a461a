//! Translates commands to a run with other parameters.

use super::actions::{Target, TimedAction};
use crate::action::Command;
use crate::id::NodeId;
use crate::session::Session;

/// Two runs of one protocol.
pub(super) struct Translation<'a> {
    pub(super) original: &'a dyn Session,
    pub(super) other: &'a dyn Session,
}

/// The part of a command that the other run does not have.
pub(super) enum Missing {
    Operation,
    Node(NodeId),
}

impl Translation<'_> {
    pub(super) fn command(&self, mut command: Command) -> Result<Command, Missing> {
        // An operation that had no meaning in the original either stays as it is.
        if let Command::Operate { operation, args, .. } = &mut command
            && self.original.translate(*operation, args) == Some((*operation, args.clone()))
        {
            (*operation, *args) = self.other.translate(*operation, args).ok_or(Missing::Operation)?;
        }
        for node in nodes_of(&mut command) {
            *node = self.node(*node)?;
        }
        Ok(command)
    }

    pub(super) fn action(&self, mut action: TimedAction) -> Result<TimedAction, Missing> {
        if let Target::Message { sort: (from, to, _), .. } = &mut action.target {
            (*from, *to) = (self.node(*from)?, self.node(*to)?);
        }
        // A cut still applies if one of its nodes, such as a witness, no longer exists.
        if let Command::Cut { from, to, .. } | Command::Heal { from, to, .. } = &mut action.command {
            from.retain(|node| self.node(*node).is_ok());
            to.retain(|node| self.node(*node).is_ok());
        }
        Ok(TimedAction { command: self.command(action.command)?, ..action })
    }

    fn node(&self, id: NodeId) -> Result<NodeId, Missing> {
        let (name, roster) = (self.original.name(id), self.other.timeline().members());
        roster.iter().position(|member| member.name == name).map(NodeId::at).ok_or(Missing::Node(id))
    }
}

/// Returns the node ids in a command.
fn nodes_of(command: &mut Command) -> Vec<&mut NodeId> {
    if command.new_seed().is_some() {
        return vec![];
    }
    match command {
        Command::Crash(node)
        | Command::Restart(node)
        | Command::Pause(node)
        | Command::Resume(node)
        | Command::Fire { node, .. }
        | Command::ClockJump { node, .. }
        | Command::ClockDrift { node, .. }
        | Command::ClockSpeed { node, .. }
        | Command::Byzantine { node, .. }
        | Command::Operate { node, .. }
        | Command::Disk { node, .. }
        | Command::Answer { node, .. } => vec![node],
        Command::Cut { from, to, .. } | Command::Heal { from, to, .. } => from.iter_mut().chain(to).collect(),
        Command::Link { from, to, .. } => from.iter_mut().chain(to).collect(),
        Command::Deliver(_)
        | Command::Drop(_)
        | Command::Duplicate(_)
        | Command::Delay { .. }
        | Command::HealAll
        | Command::Wait { .. }
        | Command::Manual(_) => vec![],
    }
}
