//! The faults and operations of a chaos run, with their weights.

use super::Plan;
use crate::faults::{Draw, Generator, nodes_where};
use playground_engine::action::{Command, DiskAction};
use playground_engine::internal::Stream;
use playground_engine::session::Session;
use playground_engine::time::S;
use playground_engine::view::{DiskState, Frame, MemberKind, Status};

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

/// Returns the commands of one random fault, repair or operation.
pub(super) fn draw(session: &Session, plan: &Plan, extra: ExtraFaults, random: &mut Stream) -> Vec<Command> {
    let frame = session.search_frame();
    let mut generator = Generator::new(session, &frame, random);
    let commands = if extra != ExtraFaults::None && generator.one_in(3) {
        draw_extra(&mut generator, &frame, extra)
    } else {
        draw_planned(&mut generator, &frame, plan)
    };
    commands.unwrap_or_default()
}

fn draw_planned(generator: &mut Generator<'_>, frame: &Frame, plan: &Plan) -> Option<Vec<Command>> {
    use Draw::*;
    let servers = nodes_where(frame, &|node| node.kind == MemberKind::Server);
    let down = nodes_where(frame, &|node| node.kind == MemberKind::Server && node.status != Status::Up);
    let byzantine = nodes_where(frame, &|node| node.kind == MemberKind::Server && node.behaviour.is_some());
    let may_stop = down.len() < plan.down_max.unwrap_or((servers.len().max(1) - 1) / 2);
    // At the limit, choose among the nodes that are already Byzantine: the limit applies to the whole run, not to each moment.
    let may_lie = if byzantine.len() < plan.byzantine_max { &servers } else { &byzantine };
    let (stop, recover) = (AtNode(&servers, &OneOf(&[(1, Pause), (2, Crash)])), AtNode(&down, &Recover));
    let clock_faults = [(1, ClockDrift), (1, ClockJump(2 * plan.jump_max_us))];
    let clock = OneOf(&clock_faults);
    let message = AtMessage(&OneOf(&[(1, Drop), (1, Duplicate), (1, Delay), (1, Deliver)]));
    generator.draw(OneOf(&[
        (6, AnyOperation),
        (2, if may_stop { stop } else { recover }),
        (2, recover),
        (2, if plan.cuts { Split } else { message }),
        (1, if plan.cuts { HealAll } else { message }),
        (1, if plan.clocks { AtNode(&servers, &clock) } else { message }),
        (1, if plan.byzantine_max > 0 { AtNode(may_lie, &Byzantine) } else { message }),
        (1, message),
    ]))
}

/// Draws a fault at any node, clients included.
fn draw_extra(generator: &mut Generator<'_>, frame: &Frame, extra: ExtraFaults) -> Option<Vec<Command>> {
    use {DiskAction::*, Draw::*};
    // Prefer a node that already has a fault, so that faults combine and the run keeps moving.
    let all = nodes_where(frame, &|_| true);
    let node =
        generator.aim_at_node(&all, |node| node.status != Status::Up || node.disk != DiskState::Works)?;
    let stall: &[_] = match (node.status, node.disk) {
        (Status::Up, DiskState::Works) => &[(2, Pause), (1, Disk(Hang)), (1, Crash)],
        (Status::Up, _) => &[(1, Disk(Mend)), (3, DiskWhileDown(Mend))],
        _ => &[(1, Recover)],
    };
    let timing = [(1, ClockJump(6 * S + 1)), (1, ClockSpeed(&[0, 50, 90, 100, 110, 200])), (2, Fire)];
    let data_loss =
        [(1, Disk(Forget)), (1, Disk(Copy)), (1, DiskWhileDown(Restore)), (1, DiskWhileDown(Wipe))];
    generator.draw(OneOf(&[
        (1, OneOf(stall)),
        ((extra >= ExtraFaults::Timing).into(), OneOf(&timing)),
        ((extra >= ExtraFaults::DataLoss).into(), OneOf(&data_loss)),
    ]))
}
