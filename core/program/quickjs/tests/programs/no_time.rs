//! Runs in which no time passes, as in the model checker or when a user steps by hand. All calls then have equal times.

use crate::{catalogue, failure, load, play_system};
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use playground_core::session::Session;
use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::internal::Stream;
use playground_engine::param::{ParamGroup, ParamKind};
use playground_engine::view::Standing;

const SEEDS: u64 = 3;
/// The number of attempts to issue a random command in each run.
const COMMANDS: u32 = 80;

/// Returns the protocol's default recipe, plus one recipe for each non-default value of each non-numeric parameter.
/// Values that enable a faulty variant are skipped.
fn starts(entry: &Entry) -> Vec<Recipe> {
    let mut starts = vec![Recipe::of(entry.meta)];
    for spec in entry.meta.params {
        if spec.group == ParamGroup::Twin || matches!(spec.kind, ParamKind::Number { .. }) {
            continue;
        }
        for value in (0..=spec.bounds().1).filter(|value| *value != spec.default_value()) {
            if !entry.meta.twins.iter().any(|twin| twin.params[0] == (spec.id, value)) {
                starts.push(Recipe { params: vec![(spec.id.into(), value)], ..Recipe::of(entry.meta) });
            }
        }
    }
    starts
}

/// Picks a random command: usually delivering the oldest message (so links stay FIFO), and otherwise a client operation or firing a timer.
fn draw(session: &Session, random: &mut Stream, fires_timers: bool) -> Option<Command> {
    let mut below = |count: usize| random.below(count.max(1) as u32) as usize;
    if let Some((message, _)) = session.messages_in_flight().first().filter(|_| below(8) > 0) {
        return Some(Command::Deliver(*message));
    }
    let node = NodeId::at(below(session.members().len()));
    if fires_timers && below(2) == 0 {
        return Some(Command::Fire { node, timer: u8::from(below(4) == 0) });
    }
    let operations = session.search_operations(false);
    let operation = *operations.get(below(operations.len()))?;
    let args = session.meta().operations[usize::from(operation)].args.iter().map(|arg| arg.default).collect();
    Some(Command::Operate { node, operation, args })
}

/// Plays random runs without advancing simulated time, and describes the first broken property that it finds, if any.
fn broken_without_time(entry: &Entry, start: &Recipe) -> Option<String> {
    (0..SEEDS).find_map(|seed| {
        let mut session = entry.open(start).unwrap();
        let mut random = Stream::new(seed, 0);
        for _ in 0..COMMANDS {
            // An early timer violates some assumptions, and would excuse a failure. So the first run fires no timer.
            if let Some(command) = draw(&session, &mut random, seed > 0) {
                // A refused command changes nothing.
                _ = session.command(command);
            }
        }
        assert_eq!(session.now().us(), 0, "{}", start.protocol);
        let broken =
            session.findings().properties.into_iter().find(|own| own.standing() == Standing::Broken)?;
        Some(format!(
            "{} {}: {} in {}",
            start.protocol,
            broken.id,
            broken.failure?,
            session.recipe().to_link()
        ))
    })
}

#[test]
fn no_correct_system_breaks_a_property_in_any_mode() {
    let mut broken = vec![];
    for entry in catalogue().all() {
        broken.extend(starts(entry).iter().filter_map(|start| broken_without_time(entry, start)));
    }
    assert_eq!(broken.join("\n"), "");
}

#[test]
fn these_runs_break_a_property_that_orders_calls_by_time_but_not_one_that_uses_spans() {
    let is_broken = |precedes: &str| {
        let source = format!(
            "export default {{ nodes: 1, timed: true, state: {{ count: 0 }}, requests: {{ take: {{}} }},
            on: {{ take(node, msg) {{ node.reply(msg, {{ ticket: ++node.state.count }}) }} }},
            always: {{ rising(_, {{ calls, spans }}) {{
                const b = calls.length - 1;
                return calls.every((_, a) => !({precedes}) || calls[a].reply.ticket < calls[b].reply.ticket);
            }} }} }}"
        );
        let entry = &load(&source).unwrap().entry;
        broken_without_time(entry, &Recipe::of(entry.meta)).is_some()
    };
    assert!(is_broken("calls[a].repliedAtMs <= calls[b].requestedAtMs"));
    assert!(!is_broken("spans[a].end < spans[b].start"));
}

#[test]
fn a_spanner_write_does_not_come_after_itself() {
    let run = "spanner; with noCommitWait on; c1 writes x; deliver c1 -> s1 COMM; fire s1 paxos; deliver s1 -> c1 CO2";
    assert_eq!(failure(&play_system(run)), "");
}
