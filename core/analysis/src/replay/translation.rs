//! Translates commands to a run with other parameters, or of an edited program.

use super::actions::{Target, TimedAction};
use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::protocol::Meta;
use playground_engine::session::Session;

/// Two runs of one protocol, or of two versions of a program.
pub(super) struct Translation<'a> {
    pub(super) original: &'a Session,
    pub(super) other: &'a Session,
}

/// The part of a command that the other run does not have.
pub(super) enum Missing {
    /// The other run lacks the operation or message type that the command refers to.
    Kind,
    Node(NodeId),
}

impl Translation<'_> {
    pub(super) fn command(&self, mut command: Command) -> Result<Command, Missing> {
        // An operation that had no meaning in the original either stays as it is.
        if let Command::Operate { operation, args, .. } = &mut command
            && self.original.translate(*operation, args) == Some((*operation, args.clone()))
        {
            let index = self.kind(*operation, |meta| meta.operations.iter().map(|own| own.id).collect())?;
            (*operation, *args) = self.other.translate(index, args).ok_or(Missing::Kind)?;
        }
        for node in nodes_of(&mut command) {
            *node = self.node(*node)?;
        }
        Ok(command)
    }

    pub(super) fn action(&self, mut action: TimedAction) -> Result<TimedAction, Missing> {
        if let Target::Message { sort: (from, to, kind), .. } = &mut action.target {
            (*from, *to) = (self.node(*from)?, self.node(*to)?);
            *kind = self.kind(*kind, |meta| meta.messages.iter().map(|own| own.name).collect())?;
        }
        // A cut still applies if one of its nodes, such as a witness, no longer exists.
        if let Command::Cut { from, to, .. } | Command::Heal { from, to, .. } = &mut action.command {
            from.retain(|node| self.node(*node).is_ok());
            to.retain(|node| self.node(*node).is_ok());
        }
        Ok(TimedAction { command: self.command(action.command)?, ..action })
    }

    /// Translates an index into a list of names.
    fn kind(&self, index: u8, names: fn(&Meta) -> Vec<&'static str>) -> Result<u8, Missing> {
        let [old, new] = [self.original, self.other].map(|session| names(session.meta()));
        if old == new {
            return Ok(index);
        }
        let position = new.iter().position(|name| Some(name) == old.get(usize::from(index)));
        position.map(|position| position as u8).ok_or(Missing::Kind)
    }

    fn node(&self, id: NodeId) -> Result<NodeId, Missing> {
        let (name, roster) =
            (self.original.members().get(id.index()).map(|own| &own.name), self.other.members());
        roster.iter().position(|member| Some(&member.name) == name).map(NodeId::at).ok_or(Missing::Node(id))
    }
}

/// Returns the node ids in a command.
pub(super) fn nodes_of(command: &mut Command) -> Vec<&mut NodeId> {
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
        | Command::Reseed(_)
        | Command::Manual(_) => vec![],
    }
}
