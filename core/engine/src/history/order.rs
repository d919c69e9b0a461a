//! The order of a text's events: that of its lines, unless their timestamps contradict it.

use super::notes::{NoteKind, Notes};
use super::record::{Event, Type};
use super::time::Timestamp;
use super::value::Value;
use std::collections::HashMap;

/// What orders the events of a text.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub enum EventOrder {
    /// Line order, or timestamp order where the two disagree. Jepsen's `:index` stands in if there are no timestamps.
    #[default]
    Time,
    /// Line order, for timestamps from clocks that are not synchronised. Intervals are always ordered by time.
    Lines,
}

/// An event with the timestamp that it is sorted by.
pub(super) struct Timed {
    pub(super) event: Event,
    time: Timestamp,
    /// The number of times that timestamps decreased up to this line. Line order breaks a tie only within the same run.
    run: usize,
}

/// Sorts events by time, and returns whether that was needed. Equal timestamps stay in line order.
///
/// # Errors
/// Returns an event without a timestamp if the lines alone cannot give the order.
pub(super) fn sort(
    events: Vec<Event>,
    order: EventOrder,
    notes: &mut Notes,
) -> Result<(Vec<Timed>, bool), Box<Event>> {
    let has_times = events.iter().any(|event| event.time.is_some());
    let has_intervals = events.iter().any(|event| event.is_interval);
    let uses_time = has_intervals || order == EventOrder::Time;
    let (mut timed, mut untimed) = (Vec::<Timed>::with_capacity(events.len()), None);
    let (mut previous, mut latest, mut run) = (Timestamp::MIN, Timestamp::MIN, 0);
    for event in events {
        let own = if has_times { event.time } else { event.index };
        let time = own.unwrap_or(latest);
        // The time at which a client gave up is unrelated to when its operation took effect.
        if own.is_some() && event.kind != Type::Info {
            if time < latest && !has_intervals {
                notes.add(
                    if uses_time { NoteKind::ReorderedEvents } else { NoteKind::IgnoredTimes },
                    event.place.line,
                );
            }
            run += usize::from(time < previous);
            (previous, latest) = (time, latest.max(time));
        } else if event.kind != Type::Info && untimed.is_none() {
            untimed = Some(Box::new(event.clone()));
        }
        timed.push(Timed { event, time, run });
    }
    if !has_intervals && (run == 0 || !uses_time) {
        return Ok((timed, false));
    }
    if let Some(event) = untimed {
        return Err(event);
    }
    // A client that gave up without a timestamp is taken to have done so at once.
    let mut invoked: HashMap<Value, Timestamp> = HashMap::new();
    for Timed { event, time, .. } in timed.iter_mut().filter(|own| !own.event.is_interval) {
        let own = if has_times { event.time } else { event.index };
        match (event.kind, invoked.get(&event.process)) {
            (Type::Invoke, _) => drop(invoked.insert(event.process.clone(), *time)),
            (Type::Info, Some(at)) if own.is_none() => *time = *at,
            _ => {}
        }
    }
    timed.sort_by_key(|own| own.time);
    Ok((timed, true))
}

/// Reorders sorted events with equal timestamps so that they are concurrent: invocations first, as in Porcupine. Each
/// event comes with the number of its operation.
pub(super) fn resolve_ties(events: &mut [(Timed, usize)], notes: &mut Notes) {
    for tie in events.chunk_by_mut(|(a, _), (b, _)| a.time == b.time) {
        let (first, first_operation) = (tie[0].0.run, tie[0].1);
        let is_ordered = tie.iter().all(|(own, _)| own.run == first && !own.event.is_interval);
        let is_invocation = |(own, _): &(Timed, usize)| own.event.kind == Type::Invoke;
        let is_mixed = tie.iter().any(is_invocation) && !tie.iter().all(is_invocation);
        if is_ordered || !is_mixed || tie.iter().all(|(_, operation)| *operation == first_operation) {
            continue;
        }
        tie.iter().for_each(|(own, _)| notes.add(NoteKind::TiedTimes, own.event.place.line));
        // A process that returns and invokes again keeps that order. One sequence of events can give this to only one
        // process without also ordering operations of different processes.
        let goes_on = |pair: &&[(Timed, usize)]| {
            let (before, after) = (&pair[0].0.event, &pair[1].0.event);
            before.process == after.process && after.kind == Type::Invoke && !after.is_interval
        };
        let kept = tie.windows(2).find(goes_on).map(|pair| pair[0].0.event.process.clone());
        tie.sort_by_key(|(Timed { event, .. }, _)| match event.kind {
            _ if kept.as_ref() == Some(&event.process) => 1,
            Type::Invoke => 0,
            _ => 2,
        });
    }
}
