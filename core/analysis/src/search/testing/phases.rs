//! The parts of a test's run that are not random actions: a steady load, and the end.

use super::{STEPS_MAX, Settings};
use crate::faults::{Draw, Generator, heal, is_leading, nodes_where};
use playground_engine::action::Command;
use playground_engine::internal::Stream;
use playground_engine::protocol::{OperationKind, OperationSpec};
use playground_engine::session::{Ran, Session};
use playground_engine::time::{MS, Time};
use playground_engine::view::{MemberKind, Status};
use std::ops::ControlFlow;

/// Duration of the constant-rate load that `apply_load` generates, in seconds.
const LOAD_SECONDS: u64 = 2;
/// Number of random requests to issue after permanently crashing servers at the end of a run.
const LATE_REQUESTS: u32 = 4;

/// Makes `rate` requests per second for [`LOAD_SECONDS`].
pub(super) fn apply_load(session: &mut Session, rate: u64, random: &mut Stream) -> ControlFlow<Ran> {
    let start = session.now();
    for index in 0..rate * LOAD_SECONDS {
        let at = start.after(index * 1_000 * MS / rate);
        run_until(session, at)?;
        wait_until(session, at);
        ask_anything(session, random);
    }
    ControlFlow::Continue(())
}

/// Plays the final phase of a test run: repairs all faults, waits, and reads at every node. Depending on the run's `index`, also
/// crashes `settings.tolerates` servers permanently before the wait, and ends with a write at every node.
pub(super) fn settle_and_ask(
    session: &mut Session,
    settings: &Settings,
    index: u64,
    random: &mut Stream,
) -> ControlFlow<Ran> {
    let Settings { settle_us, ends_settled, .. } = *settings;
    let crashes = if index % 2 == 1 { settings.tolerates } else { 0 };
    let operations = session.meta().operations;
    let has_reads = operations.iter().any(|own| is_final(own, OperationKind::Read));
    let ends_with_updates = index % 4 < 2 || !has_reads || settings.rate.is_some();
    heal(session, true);
    (0..crashes).try_for_each(|_| crash_a_server(session, random));
    // The remaining servers must not need the crashed servers for an update either.
    if crashes > 0 && settings.rate.is_none() {
        for _ in 0..LATE_REQUESTS {
            ask_anything(session, random);
            let next = session.now().after(random.between(0, 60 * MS));
            run_until(session, next)?;
        }
    }
    let frame = session.search_frame();
    let last_arrival = frame.flights.iter().map(|flight| flight.arrives_at).fold(frame.now, Time::max);
    run_past(session, last_arrival.after(settle_us))?;
    for kind in [OperationKind::Read].into_iter().chain(ends_with_updates.then_some(OperationKind::Write)) {
        let Some((operation, spec)) = (0..).zip(operations).find(|(_, own)| is_final(own, kind)) else {
            continue;
        };
        let earlier = session.operations().len();
        for args in final_arguments(spec) {
            for node in nodes_where(&frame, &|node| node.kind == spec.on) {
                session.command(Command::Operate { node, operation, args: args.clone() }).ok();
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

/// Returns whether `operation` can be a run's final request of `kind`.
fn is_final(operation: &'static OperationSpec, kind: OperationKind) -> bool {
    !operation.is_manual && operation.kind == kind
}

fn ask_anything(session: &mut Session, random: &mut Stream) {
    let frame = session.search_frame();
    let commands = Generator::new(session, &frame, random).draw(Draw::AnyOperation);
    commands.into_iter().flatten().for_each(|command| _ = session.command(command));
}

/// Crashes a server, preferably a leader, unless it is the last running server.
fn crash_a_server(session: &mut Session, random: &mut Stream) -> Option<()> {
    let frame = session.search_frame();
    let up = nodes_where(&frame, &|node| node.kind == MemberKind::Server && node.status == Status::Up);
    let node =
        Generator::new(session, &frame, random).aim_at_node(&up, is_leading).filter(|_| up.len() > 1)?;
    session.command(Command::Crash(node.id)).ok()
}

/// Returns the argument lists for a run's final requests: one per key if `operation` takes only a key, otherwise one empty list (the defaults).
fn final_arguments(operation: &OperationSpec) -> Vec<Vec<u64>> {
    match operation.args {
        [key] if key.id == "key" => (0..=key.max).map(|key| vec![key]).collect(),
        _ => vec![vec![]],
    }
}

fn run_until(session: &mut Session, time: Time) -> ControlFlow<Ran> {
    match session.run_until(time, STEPS_MAX.saturating_sub(session.present())) {
        Ran::Reached | Ran::Idle => ControlFlow::Continue(()),
        end => ControlFlow::Break(end),
    }
}

/// Runs up to and including the first event after `time`. If there is no such event, advances the clock to `time`.
fn run_past(session: &mut Session, time: Time) -> ControlFlow<Ran> {
    run_until(session, time)?;
    if let Some(next) = session.next_at() {
        return run_until(session, next);
    }
    wait_until(session, time);
    ControlFlow::Continue(())
}

fn wait_until(session: &mut Session, time: Time) {
    session.command(Command::Wait { by_us: time.since(session.now()) }).ok();
}
