//! Faults beyond those of a [`Plan`](super::Plan): at any node, clients included.

use super::draw::pick;
use crate::action::{Command, DiskDeed};
use crate::session::Session;
use crate::time::S;
use crate::view::{DiskState, Lens, NodeFrame, Status};
use playground_engine::internal::Stream;

/// The additional faults of a random run. Each level includes the one before.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum ExtraFaults {
    /// No additional faults.
    None,
    /// Any number of nodes pause or crash, and disks hang. Clocks and timers are left alone, and no confirmed write is lost.
    Stalls,
    /// Timers fire early, and clocks jump by seconds and run at any speed.
    Timing,
    /// Disks lose writes, are wiped, and are restored from earlier copies.
    DataLoss,
}

impl ExtraFaults {
    /// Returns the commands for one random fault or repair.
    pub(super) fn draw(self, session: &dyn Session, random: &mut Stream) -> Vec<Command> {
        let frame = session.frame(&Lens::BARE);
        let is_stalled = |node: &&NodeFrame| node.status != Status::Up || node.disk != DiskState::Works;
        let stalled: Vec<&NodeFrame> = frame.nodes.iter().filter(is_stalled).collect();
        // Half the time choose a node that already has a fault, so that faults combine and the run keeps moving.
        let node = if random.below(2) == 0 { pick(&stalled, random).copied() } else { None };
        let Some(node) = node.or_else(|| pick(&frame.nodes, random)) else { return vec![] };
        let levels = match self {
            Self::None => return vec![],
            Self::Stalls => 1,
            Self::Timing => 2,
            Self::DataLoss => 3,
        };
        match random.below(levels) {
            0 => stall(node, random),
            1 => vec![timing_fault(node, random)],
            _ => data_loss(node, random),
        }
    }
}

fn stall(node: &NodeFrame, random: &mut Stream) -> Vec<Command> {
    let id = node.id;
    match (node.status, node.disk, random.below(4)) {
        (Status::Paused, ..) => vec![Command::Resume(id)],
        (Status::Crashed, ..) => vec![Command::Restart(id)],
        (_, DiskState::Works, 0 | 1) => vec![Command::Pause(id)],
        (_, DiskState::Works, 2) => vec![Command::Disk { node: id, deed: DiskDeed::Hang }],
        (_, DiskState::Works, _) => vec![Command::Crash(id)],
        (.., 0) => vec![Command::Disk { node: id, deed: DiskDeed::Mend }],
        _ => vec![Command::Crash(id), Command::Disk { node: id, deed: DiskDeed::Mend }, Command::Restart(id)],
    }
}

fn timing_fault(node: &NodeFrame, random: &mut Stream) -> Command {
    const SPEEDS_PERCENT: [u8; 6] = [0, 50, 90, 100, 110, 200];
    match random.below(4) {
        0 => Command::ClockJump {
            node: node.id,
            by_us: random.between(0, 6 * S).cast_signed() - (3 * S).cast_signed(),
        },
        1 => Command::ClockSpeed { node: node.id, percent: SPEEDS_PERCENT[random.below(6) as usize] },
        _ => Command::Fire { node: node.id, timer: random.below(node.timers.len().max(1) as u32) as u8 },
    }
}

fn data_loss(node: &NodeFrame, random: &mut Stream) -> Vec<Command> {
    let disk = |deed| Command::Disk { node: node.id, deed };
    let replace = |deed| vec![Command::Crash(node.id), disk(deed), Command::Restart(node.id)];
    match random.below(4) {
        0 => vec![disk(DiskDeed::Forget)],
        1 => vec![disk(DiskDeed::Copy)],
        2 => replace(DiskDeed::Restore),
        _ => replace(DiskDeed::Wipe),
    }
}
