//! Keeps a test's faults within what a program declares, so that a correct program passes.

use crate::search::FaultKind;
use playground_engine::action::{Command, CutFate};
use playground_engine::id::{MessageId, NodeId};
use playground_engine::session::Session;
use playground_engine::view::MemberKind;

/// Adjusts `command` so that it injects only the faults in `kinds`. Returns `None` if that is not possible.
///
/// Only servers crash, pause or have clock faults, and a node can always reach itself.
/// As in Maelstrom, both sides of a partition can still reach the services.
pub(super) fn confined(
    session: &Session,
    kinds: &[FaultKind],
    copies: &[(MessageId, MessageId)],
    mut command: Command,
) -> Option<Command> {
    let is_server = |node: &NodeId| session.members()[node.index()].kind == MemberKind::Server;
    let has_clients = session.meta().operations.iter().any(|own| own.on == MemberKind::Client);
    let is_allowed = match &mut command {
        Command::Crash(node)
        | Command::Pause(node)
        | Command::ClockJump { node, .. }
        | Command::ClockDrift { node, .. } => is_server(node),
        Command::Cut { from, to, fate, .. } => {
            from.retain(|node| has_clients || is_server(node));
            to.retain(|node| has_clients || is_server(node));
            // A partition that holds messages delays them.
            if !kinds.contains(&FaultKind::Delay) {
                *fate = CutFate::Lose;
            }
            !from.is_empty() && !to.is_empty()
        }
        // If delays are not declared, only a copy may be late: this message's copy, or else the latest copy.
        Command::Delay { message, .. } | Command::Deliver(message) if !kinds.contains(&FaultKind::Delay) => {
            *message = copies
                .iter()
                .rfind(|(original, copy)| original == message || copy == message)
                .or(copies.last())?
                .1;
            true
        }
        Command::Drop(message) | Command::Duplicate(message) => {
            session.messages_in_flight().iter().any(|(id, (from, to, _))| id == message && from != to)
        }
        _ => true,
    };
    is_allowed.then_some(command)
}
