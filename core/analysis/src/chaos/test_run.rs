//! One run of a program's test: random requests and faults, then repairs, a wait, and a final read and update at every server.

use super::{Plan, heal};
use crate::faults::{Draw, Generator, is_leading, nodes_where};
use playground_engine::action::{Command, CutFate, Ways};
use playground_engine::internal::Stream;
use playground_engine::protocol::{OperationKind, OperationSpec};
use playground_engine::session::{Ran, Session};
use playground_engine::time::{MS, Time};
use playground_engine::view::{Frame, Lens, MemberKind, Status};
use serde::{Deserialize, Serialize};
use std::ops::ControlFlow;

/// The most steps of one run.
const STEPS_MAX: u64 = 100_000;
/// The most requests and faults of one run. The first seeds get fewer, so that a simple mistake gives a short run.
const ACTIONS_MAX: u64 = 40;
/// How long a steady load lasts.
const LOAD_SECONDS: u64 = 2;

/// A kind of fault.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Fault {
    /// The servers are split into two sides, with the clients if those take the requests.
    Partition,
    /// A message is delayed by up to 4 s.
    Delay,
    /// A message is lost.
    Loss,
    /// A message arrives a second time, later.
    Duplication,
    /// A server crashes, and restarts at once or later.
    Crash,
    /// A server pauses.
    Pause,
    /// A server's clock jumps by up to 16 s, or runs up to 50 % too fast or too slow.
    Clock,
}

impl Fault {
    /// Every kind, with its name.
    pub const ALL: [(Self, &'static str); 7] = [
        (Self::Partition, "partition"),
        (Self::Delay, "delay"),
        (Self::Loss, "loss"),
        (Self::Duplication, "duplication"),
        (Self::Crash, "crash"),
        (Self::Pause, "pause"),
        (Self::Clock, "clock"),
    ];

    /// Returns the kind with a name, or else a clause that lists the names.
    pub fn named(name: &str) -> Result<Self, String> {
        let found = Self::ALL.iter().find(|(_, own)| *own == name).map(|(fault, _)| *fault);
        found.ok_or_else(|| {
            format!("there is no fault “{name}”: wanted one of {}", Self::ALL.map(|(_, own)| own).join(", "))
        })
    }
}

/// What the runs of a test are made of.
#[derive(Debug, Clone, Default)]
pub struct Settings {
    /// The kinds of fault.
    pub faults: Vec<Fault>,
    /// How long the servers may take to catch up or to reply once there is no fault.
    pub settle_us: u64,
    /// The number of servers that are crashed for good after the repairs, under even seeds.
    pub tolerates: u32,
    /// Whether a run waits again after its last requests, even if they have been answered.
    pub ends_settled: bool,
    /// Requests a second, for a steady load in the place of random rounds with faults.
    pub rate: Option<u32>,
}

/// How a run went.
pub struct Played {
    /// The number of faults that were injected.
    pub faults: u64,
    /// [`Ran::Violated`] or [`Ran::OutOfSteps`], if the run ended early.
    pub end: Option<Ran>,
}

/// Plays a run from the session's step on.
pub fn play(session: &mut dyn Session, settings: &Settings) -> Played {
    let random = &mut Stream::new(session.recipe().seed, 0x7e57_0000);
    let end = match settings.rate {
        Some(rate) => apply_load(session, rate.into(), random),
        None => disturb(session, &settings.faults, random),
    };
    let faults =
        session.recipe().commands.iter().filter(|(_, command)| command.injects_fault()).count() as u64;
    Played {
        faults,
        end: end.break_value().or_else(|| settle_and_ask(session, settings, random).break_value()),
    }
}

fn apply_load(session: &mut dyn Session, rate: u64, random: &mut Stream) -> ControlFlow<Ran> {
    let start = session.now();
    for index in 0..rate * LOAD_SECONDS {
        let at = start.after(index * 1_000 * MS / rate);
        run_until(session, at)?;
        wait_until(session, at);
        let frame = session.frame(&Lens::BARE);
        let commands = Generator::new(session.meta(), &frame, random).draw(Draw::AnyOperation);
        commands.into_iter().flatten().for_each(|command| _ = session.command(command));
    }
    ControlFlow::Continue(())
}

fn disturb(session: &mut dyn Session, faults: &[Fault], random: &mut Stream) -> ControlFlow<Ran> {
    let (seed, mut at) = (session.recipe().seed, session.now());
    for _ in 0..seed.saturating_add(2).min(ACTIONS_MAX) {
        // Short gaps make requests overlap, longer ones let timers fire, and the longest outlast a few retries.
        let gap_max_ms = match random.below(50) {
            0 => 8_000,
            1..20 => 400,
            _ => 20,
        };
        at = at.after(random.between(0, gap_max_ms * MS));
        run_until(session, at)?;
        // Few moments have a message in flight, so their faults get a turn of their own, just after each action.
        for draw in [draw_action, draw_message_fault] {
            let frame = session.frame(&Lens::BARE);
            let fault = faults.get(random.below(faults.len() as u32) as usize).copied();
            let commands = draw(&mut Generator::new(session.meta(), &frame, random), &frame, fault);
            commands.into_iter().flatten().for_each(|command| _ = session.command(command));
        }
    }
    ControlFlow::Continue(())
}

fn settle_and_ask(session: &mut dyn Session, settings: &Settings, random: &mut Stream) -> ControlFlow<Ran> {
    let Settings { settle_us, tolerates, ends_settled, .. } = *settings;
    heal(session, &Plan::default());
    if session.recipe().seed.is_multiple_of(2) {
        (0..tolerates).try_for_each(|_| crash_a_server(session, random));
    }
    let frame = session.frame(&Lens::BARE);
    let last_arrival = frame.flights.iter().map(|flight| flight.arrives_at).fold(frame.now, Time::max);
    run_past(session, last_arrival.after(settle_us))?;
    for kind in [OperationKind::Read, OperationKind::Write] {
        let Some(operation) = session.meta().operations.iter().position(|own| own.kind == kind) else {
            continue;
        };
        let earlier = session.operations().len();
        let spec = &session.meta().operations[operation];
        for args in final_arguments(spec) {
            for node in nodes_where(&frame, &|node| node.kind == spec.on) {
                session
                    .command(Command::Operate { node, operation: operation as u8, args: args.clone() })
                    .ok();
            }
        }
        if ends_settled && kind == OperationKind::Write
            || session.operations()[earlier..].iter().any(|own| own.returned.is_none())
        {
            let due = session.now().after(settle_us);
            run_past(session, due)?;
        }
    }
    ControlFlow::Continue(())
}

/// Crashes a server, preferably a leader, unless it is the last one.
fn crash_a_server(session: &mut dyn Session, random: &mut Stream) -> Option<()> {
    let frame = session.frame(&Lens::BARE);
    let up = nodes_where(&frame, &|node| node.kind == MemberKind::Server && node.status == Status::Up);
    let node = Generator::new(session.meta(), &frame, random)
        .aim_at_node(&up, is_leading)
        .filter(|_| up.len() > 1)?;
    session.command(Command::Crash(node.id)).ok()
}

/// Returns the arguments of the final requests: each key if that is the only argument, or else the defaults.
fn final_arguments(operation: &OperationSpec) -> Vec<Vec<u64>> {
    match operation.args {
        [key] if key.id == "key" => (0..=key.max).map(|key| vec![key]).collect(),
        _ => vec![vec![]],
    }
}

fn run_until(session: &mut dyn Session, time: Time) -> ControlFlow<Ran> {
    match session.run_until(time, STEPS_MAX.saturating_sub(session.present())) {
        Ran::Reached | Ran::Idle => ControlFlow::Continue(()),
        end => ControlFlow::Break(end),
    }
}

/// Runs up to the first event after a time, or else waits until then.
fn run_past(session: &mut dyn Session, time: Time) -> ControlFlow<Ran> {
    run_until(session, time)?;
    if let Some(next) = session.next_at() {
        return run_until(session, next);
    }
    wait_until(session, time);
    ControlFlow::Continue(())
}

fn wait_until(session: &mut dyn Session, time: Time) {
    session.command(Command::Wait { by_us: time.since(session.now()) }).ok();
}

/// Draws a request, a repair, or a fault of nodes or links.
fn draw_action(generator: &mut Generator<'_>, frame: &Frame, fault: Option<Fault>) -> Option<Vec<Command>> {
    use Draw::*;
    if let Some(request) = generator.draw(AnyOperation).filter(|_| generator.one_in(2)) {
        return Some(request);
    }
    if let Some(repair) = generator.repair().filter(|_| generator.one_in(2)) {
        return Some(vec![repair]);
    }
    let up = nodes_where(frame, &|node| node.kind == MemberKind::Server && node.status == Status::Up);
    match fault? {
        // As in Maelstrom, both sides still reach the services.
        Fault::Partition => {
            let has_clients = generator.meta.operations.iter().any(|own| own.on == MemberKind::Client);
            let nodes = nodes_where(frame, &|node| has_clients || node.kind == MemberKind::Server);
            let (from, to): (Vec<_>, Vec<_>) = nodes.into_iter().partition(|_| generator.one_in(2));
            (!from.is_empty() && !to.is_empty())
                .then(|| vec![Command::Cut { from, to, ways: Ways::Both, fate: CutFate::Lose }])
        }
        Fault::Delay | Fault::Loss | Fault::Duplication => None,
        Fault::Crash => generator.draw(AtNode(&up, &OneOf(&[(1, Crash), (1, Reboot)]))),
        Fault::Pause => generator.draw(AtNode(&up, &Pause)),
        Fault::Clock => generator.draw(AtNode(&up, &OneOf(&[(2, LongClockJump), (1, LargeClockDrift)]))),
    }
}

fn draw_message_fault(
    generator: &mut Generator<'_>,
    _: &Frame,
    fault: Option<Fault>,
) -> Option<Vec<Command>> {
    generator.aim_at_message().filter(|_| generator.one_in(2))?;
    match fault? {
        Fault::Delay => generator.draw(Draw::LongDelay),
        Fault::Loss => generator.draw(Draw::Drop),
        // Without the delay, nothing could happen between the two copies.
        Fault::Duplication => {
            Some([generator.draw(Draw::Duplicate)?, generator.draw(Draw::LongDelay)?].concat())
        }
        Fault::Partition | Fault::Crash | Fault::Pause | Fault::Clock => None,
    }
}
