//! Tells runs apart by what happens in them, whatever the nodes are called and whenever it happens.

use crate::replay::{actions_of, message_of};
use playground_engine::action::Command;
use playground_engine::fingerprint::Fingerprint;
use playground_engine::id::NodeId;
use playground_engine::session::Session;
use playground_engine::view::{Lens, MarkKind};
use std::mem::discriminant;

/// Returns a hash that identifies equivalent runs, computed from step `from` to the current step.
/// It covers the kinds of action, the roles of their nodes and the number of elections, but ignores order and node names.
pub(super) fn signature(session: &mut Session, from: u64) -> u64 {
    let end = session.present();
    let elections = session
        .marks()
        .iter()
        .filter(|mark| mark.kind == MarkKind::Elected && (from + 1..=end).contains(&mark.step));
    let elections = elections.count();
    let mut actions = vec![];
    for action in actions_of(session, from) {
        // These commands only decide the timing.
        if !matches!(
            action.command,
            Command::Answer { .. } | Command::Reseed(_) | Command::Deliver(_) | Command::Manual(_)
        ) {
            session.seek(action.step);
            actions.push(describe(session, &action.command));
        }
    }
    actions.sort_unstable();
    Fingerprint::of(&(actions, elections))
}

fn describe(session: &Session, command: &Command) -> u64 {
    let role =
        |node: &NodeId| session.node(*node, &Lens::BARE).map(|node| node.view.role).unwrap_or_default();
    let (detail, role) = match command {
        Command::Operate { node, operation, .. } => (*operation, role(node)),
        Command::Byzantine { node, behaviour } => (*behaviour, role(node)),
        Command::Crash(node)
        | Command::Pause(node)
        | Command::Fire { node, .. }
        | Command::ClockJump { node, .. }
        | Command::ClockSpeed { node, .. } => (0, role(node)),
        _ => {
            let message = message_of(command)
                .and_then(|id| session.messages_in_flight().into_iter().find(|(own, _)| *own == id));
            (message.map_or(0, |(_, (_, _, kind))| kind), "".into())
        }
    };
    Fingerprint::of(&(discriminant(command), detail, role))
}
