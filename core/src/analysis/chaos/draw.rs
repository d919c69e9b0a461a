//! Random choice of the next fault or client operation.

use super::{Plan, cut};
use crate::action::{Command, CutFate, Ways};
use crate::id::NodeId;
use crate::protocol::{ArgSpec, TO};
use crate::session::Session;
use crate::time::MS;
use crate::view::MemberKind;
use crate::view::{Frame, Lens, NodeFrame, Rank, Status};
use playground_engine::internal::Stream;

/// Returns a random command, or `None` if the chosen kind of command has no target.
pub(super) fn command(session: &dyn Session, plan: &Plan, random: &mut Stream) -> Option<Command> {
    let frame = session.frame(&Lens::BARE);
    let servers: Vec<&NodeFrame> = of_kind(&frame, MemberKind::Server);
    let down: Vec<_> = servers.iter().filter(|node| node.status != Status::Up).collect();
    let down_max = plan.down_max.unwrap_or((servers.len().max(1) - 1) / 2);
    match random.below(16) {
        0..=5 => operation(session, &frame, random),
        6 | 7 if down.len() < down_max => {
            let node = pick(&servers, random)?.id;
            Some(if random.below(3) == 0 { Command::Pause(node) } else { Command::Crash(node) })
        }
        6..=9 => pick(&down, random).map(|node| match node.status {
            Status::Crashed => Command::Restart(node.id),
            Status::Up | Status::Paused => Command::Resume(node.id),
        }),
        10 | 11 if plan.cuts => Some(partition(&frame, random)),
        12 if plan.cuts => Some(Command::HealAll),
        13 if plan.clocks => Some(clock(pick(&servers, random)?.id, plan, random)),
        14 if plan.byzantine_max > 0 => byzantine(session, &servers, plan, random),
        _ => on_message(&frame, random),
    }
}

fn of_kind(frame: &Frame, kind: MemberKind) -> Vec<&NodeFrame> {
    frame.nodes.iter().filter(|node| node.kind == kind).collect()
}

pub(super) fn pick<'a, T>(from: &'a [T], random: &mut Stream) -> Option<&'a T> {
    from.get(random.below(from.len() as u32) as usize)
}

/// Returns a random operation. It goes to a running leader at least half the time, since other nodes refuse most operations. An
/// argument that names a node names an existing member.
fn operation(session: &dyn Session, frame: &Frame, random: &mut Stream) -> Option<Command> {
    let operations = session.meta().operations;
    let operation = random.below(operations.len() as u32);
    let spec = operations.get(operation as usize)?;
    let able = of_kind(frame, spec.on);
    let leads = |node: &&&NodeFrame| node.view.rank == Rank::Leads && node.status == Status::Up;
    let leading: Vec<&NodeFrame> = able.iter().filter(leads).copied().collect();
    let node = pick(if random.below(2) == 0 && !leading.is_empty() { &leading } else { &able }, random)?;
    let args = spec.args.iter().map(|arg| argument(frame, node, arg, random)).collect();
    Some(Command::Operate { node: node.id, operation: operation as u8, args })
}

fn argument(frame: &Frame, asked: &NodeFrame, arg: &ArgSpec, random: &mut Stream) -> u64 {
    let others = frame.nodes.iter().filter(|node| arg.id != TO || node.id != asked.id);
    let names: Vec<&str> = others.map(|node| node.name.as_str()).collect();
    match arg.naming(&names) {
        Some(named) => pick(&named, random).copied().unwrap_or(arg.default),
        // Use small values half the time, so that a compare-and-swap often expects a value that was written.
        None if random.below(2) == 0 => random.between(0, arg.max.min(SMALL_VALUE_MAX)),
        None => random.between(0, arg.max),
    }
}

/// Upper bound of a small argument value.
const SMALL_VALUE_MAX: u64 = 3;

fn partition(frame: &Frame, random: &mut Stream) -> Command {
    let (mut a, mut b) = (vec![], vec![]);
    for node in &frame.nodes {
        if random.below(2) == 0 { a.push(node.id) } else { b.push(node.id) }
    }
    let ways = if random.below(3) == 0 { Ways::Forth } else { Ways::Both };
    let fate = if random.below(3) == 0 { CutFate::Hold } else { CutFate::Lose };
    cut(a, b, ways, fate)
}

fn clock(node: NodeId, plan: &Plan, random: &mut Stream) -> Command {
    if random.below(2) == 0 {
        Command::ClockDrift { node, ppm: random.below(40_000) as i32 - 20_000 }
    } else {
        let range = u32::try_from(2 * plan.jump_max_us).unwrap_or(u32::MAX);
        Command::ClockJump { node, by_us: i64::from(random.below(range)) - i64::from(range / 2) }
    }
}

fn byzantine(
    session: &dyn Session,
    servers: &[&NodeFrame],
    plan: &Plan,
    random: &mut Stream,
) -> Option<Command> {
    let behaviours = session.meta().behaviours.len() as u32;
    let marked: Vec<_> = servers.iter().filter(|node| node.behaviour.is_some()).collect();
    // At the limit, choose among the nodes that are already Byzantine: the limit applies to the whole run, not to each moment.
    let node =
        if marked.len() < plan.byzantine_max { pick(servers, random)?.id } else { pick(&marked, random)?.id };
    Some(Command::Byzantine { node, behaviour: 1 + random.below(behaviours) as u8 })
}

fn on_message(frame: &Frame, random: &mut Stream) -> Option<Command> {
    let message = pick(&frame.flights, random)?.id;
    Some(match random.below(4) {
        0 => Command::Drop(message),
        1 => Command::Duplicate(message),
        2 => Command::Delay { message, by_us: random.between(MS, 200 * MS) },
        _ => Command::Deliver(message),
    })
}
