//! How a task offers its actions: as buttons on the selected node, or in forms that each have a named button.

use crate::lesson::ActionKind;
use playground_engine::action::Command;
use playground_engine::session::Session;

/// The message delays that a user can choose, in milliseconds. The short delay lets other messages overtake the delayed
/// message, and the long delay lets a whole request overtake the message.
pub const DELAYS_MS: [u64; 2] = [20, 500];
/// The jumps that a user can give a clock, in milliseconds.
pub const CLOCK_JUMPS_MS: [i64; 2] = [100, -100];
/// Maximum number of timer buttons for one node.
pub const TIMERS_MAX: usize = 8;

/// A form that opens from the selected node. No form holds another menu.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ActionForm {
    /// The operations, with a field for each argument.
    Operations,
    /// A partition between any two sets of nodes.
    Partition,
    /// The messages in flight from and to the node, each with its actions.
    Messages,
    /// The speed of the node's clock.
    ClockSpeed,
    /// The commands to the node's disk.
    Disk,
    /// The form for network link settings and manual message delivery.
    Network,
}

impl ActionForm {
    /// All forms, in the order of their buttons.
    pub const ALL: [Self; 6] =
        [Self::Operations, Self::Partition, Self::Messages, Self::ClockSpeed, Self::Disk, Self::Network];

    /// Returns the kinds of action in the form.
    pub const fn kinds(self) -> &'static [ActionKind] {
        match self {
            Self::Operations => &[ActionKind::Operations],
            Self::Partition => &[ActionKind::Cut],
            Self::Messages => &[ActionKind::Drop, ActionKind::Copy, ActionKind::Delay, ActionKind::Deliver],
            Self::ClockSpeed => &[ActionKind::Clock],
            Self::Disk => &[ActionKind::Disk],
            Self::Network => &[ActionKind::Links, ActionKind::Deliver],
        }
    }
}

/// Returns why a command is not possible at the current step, as a clause; `None` if it is possible.
pub fn refusal(session: &Session, command: &Command) -> Option<String> {
    match session.check(command) {
        Ok(()) => session.misfit(command),
        Err(refusal) => Some(refusal.told(&|id| session.name(id))),
    }
}
