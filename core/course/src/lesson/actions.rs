//! The kinds of action that a task can allow.

use playground_engine::action::Command;
use playground_engine::protocol::Meta;
use playground_engine::session::Session;
use playground_engine::toolkit::busy_server;
use playground_engine::view::Lens;
use serde::{Deserialize, Serialize};

/// A kind of action, as a task's `allow:` line names it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ActionKind {
    /// Crashing a node.
    Crash,
    /// Restarting a node.
    Restart,
    /// Pausing and resuming a node.
    Pause,
    /// Cutting and healing links.
    Cut,
    /// Healing links.
    Heal,
    /// Changing the latency, loss or order of links.
    Links,
    /// Dropping a message.
    Drop,
    /// Duplicating a message.
    Copy,
    /// Delaying a message.
    Delay,
    /// Delivering messages by hand.
    Deliver,
    /// Firing a timer early.
    Fire,
    /// Changing a clock.
    Clock,
    /// Any command to a disk.
    Disk,
    /// Making a node Byzantine, or honest again.
    Byzantine,
    /// Fixing a node's random choices.
    Choose,
    /// Every operation of the protocol.
    Operations,
    /// The protocol's operation with this index.
    Operation(u8),
}

/// The word and the description of each kind that every protocol has.
const GENERAL_KINDS: [(&str, &str, ActionKind); 16] = [
    ("crash", "crash a node", ActionKind::Crash),
    ("restart", "restart a node", ActionKind::Restart),
    ("pause", "pause or resume a node", ActionKind::Pause),
    ("cut", "cut or heal links", ActionKind::Cut),
    ("heal", "heal links", ActionKind::Heal),
    ("links", "change latency or loss", ActionKind::Links),
    ("drop", "drop a message", ActionKind::Drop),
    ("copy", "duplicate a message", ActionKind::Copy),
    ("delay", "delay a message", ActionKind::Delay),
    ("deliver", "deliver a message by hand", ActionKind::Deliver),
    ("fire", "fire a timer early", ActionKind::Fire),
    ("clock", "change a clock", ActionKind::Clock),
    ("disk", "change a disk", ActionKind::Disk),
    ("byzantine", "make a node Byzantine", ActionKind::Byzantine),
    ("choose", "fix a random choice", ActionKind::Choose),
    ("operations", "invoke an operation", ActionKind::Operations),
];

impl ActionKind {
    /// Returns the narrowest kind that covers a command. Letting time pass is no action, and has none.
    pub fn of(command: &Command) -> Option<Self> {
        Some(match command {
            Command::Crash(_) => Self::Crash,
            Command::Restart(_) => Self::Restart,
            Command::Pause(_) | Command::Resume(_) => Self::Pause,
            Command::Cut { .. } => Self::Cut,
            Command::Heal { .. } | Command::HealAll => Self::Heal,
            Command::Link { .. } => Self::Links,
            Command::Drop(_) => Self::Drop,
            Command::Duplicate(_) => Self::Copy,
            Command::Delay { .. } => Self::Delay,
            Command::Deliver(_) | Command::Manual(_) => Self::Deliver,
            Command::Fire { .. } => Self::Fire,
            Command::ClockJump { .. } | Command::ClockDrift { .. } | Command::ClockSpeed { .. } => {
                Self::Clock
            }
            Command::Disk { .. } => Self::Disk,
            Command::Byzantine { .. } => Self::Byzantine,
            Command::Answer { .. } | Command::Reseed(_) => Self::Choose,
            Command::Operate { operation, .. } => Self::Operation(*operation),
            Command::Wait { .. } => return None,
        })
    }

    /// Returns whether allowing this kind also allows `other`.
    pub fn covers(self, other: Self) -> bool {
        self == other
            || matches!((self, other), (Self::Cut, Self::Heal) | (Self::Operations, Self::Operation(_)))
    }

    /// Describes the kind so that it completes “You may …”.
    pub fn describe(self, meta: &Meta) -> String {
        if let Some(operation) = Self::describe_operations(&[self], meta) {
            return operation;
        }
        let general = GENERAL_KINDS.iter().find(|(_, _, kind)| *kind == self);
        general.map(|(_, description, _)| (*description).into()).unwrap_or_default()
    }

    /// Describes every [`ActionKind::Operation`] in `kinds` in one phrase that completes “You may …”. Returns `None` if there is none.
    pub fn describe_operations(kinds: &[Self], meta: &Meta) -> Option<String> {
        let mut titles = Vec::new();
        for kind in kinds {
            if let Self::Operation(index) = *kind {
                let title = meta.operations.get(usize::from(index)).map_or("?", |operation| operation.title);
                titles.push(format!("“{title}”"));
            }
        }
        let last = titles.pop()?;
        let or = if titles.is_empty() { "" } else { " or " };
        Some(format!("use the operation {}{or}{last}", titles.join(", ")))
    }

    /// Returns the kinds of action that could bypass a task's fault limit: they are not counted as faults, but can act like one or
    /// reconfigure the system.
    pub(super) fn outside_budget(session: &Session) -> Vec<Self> {
        let settings = session.meta().operations.iter().filter(|spec| spec.is_setting).map(|spec| spec.id);
        let ids = Vec::from_iter(settings.chain([busy_server::SLOW.id, busy_server::BREAK.id, "transfer"]));
        let operations = Self::words(session.meta()).filter(|(word, _)| ids.contains(word));
        // A run that starts by hand cannot go on without deliveries.
        let deliver = (!session.frame(&Lens::BARE).manual).then_some(Self::Deliver);
        deliver.into_iter().chain([Self::Choose]).chain(operations.map(|(_, kind)| kind)).collect()
    }

    /// Returns the words that an `allow:` line may use for a protocol, each with its kind.
    pub(super) fn words(meta: &Meta) -> impl Iterator<Item = (&'static str, Self)> + Clone + use<> {
        let own = (0..=u8::MAX)
            .zip(meta.operations)
            .map(|(index, operation)| (operation.id, Self::Operation(index)));
        GENERAL_KINDS.iter().map(|(word, _, kind)| (*word, *kind)).chain(own)
    }
}
