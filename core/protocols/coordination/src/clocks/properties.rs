//! The properties of the clocks, checked after every step against the true happened-before relation.

use super::Clocks;
use super::causality::{Causality, Recorded};
use super::delivery::Delivery;
use super::state::Event;
use playground_engine::prelude::*;
use playground_engine::protocol::DiskLoss;
use playground_engine::toolkit::vector_clock::Relation;

properties! { Clocks;
    "clock-condition" = "If one event happened before another, its Lamport time is less (Lamport 1978, clock condition).",
        |_, ghost, nodes, actor| check_causes(ghost, nodes, actor, |old, new| old.lamport < new.lamport, "its Lamport time is not lower");
    "vectors-tell" = "One event happened before another if and only if its vector is less (Mattern 1989, theorem 10).", vectors_tell;
    "compared-right" = "When a process compares two events by their vectors, the result is their true causal order.", compared_wrong,
        "{me} compares {other}’s event {number} with its own previous event and finds “{said}”, but the true order is “{truth}”" (number, other, said, truth);
    "causal-order" = "No process delivers a post before one that the post’s sender had delivered (Birman et al. 1991 §3).",
        |_, ghost, _, actor| ghost.delivery.early.filter(|(reader, ..)| *reader == actor).map(|(_, from, other)| (from, other)),
        "{me} delivers a post from {from} before one from {other} that it depends on" (from, other);
    // Hybrid time follows the physical clocks, which stand still in the model checker.
    #[unprovable]
    "hybrid-near" = "No hybrid time is ahead of every physical clock that its process can have heard from (Kulkarni et al. 2014, theorem 3).",
        |_, ghost, _, actor| {
            let event = ghost.causality.newest_of(actor)?.event;
            (event.hybrid.time > ghost.causality.latest_heard(actor, event)).then_some(event.hybrid.time)
        },
        "{me} has hybrid time {time}, ahead of every clock that it can have heard from" (time);
    #[unprovable]
    "hybrid-order" = "If one event happened before another, its hybrid time is less (Kulkarni et al. 2014, theorem 1).",
        |_, ghost, nodes, actor| check_causes(ghost, nodes, actor, |old, new| old.hybrid < new.hybrid, "its hybrid time is not lower");
}

/// A process that loses its disk sets its clocks back and numbers its posts again.
pub(super) const ASSUMPTIONS: &[Assumption<Clocks>] = &[Assumption::durable_disks(&[
    "clock-condition",
    "vectors-tell",
    "compared-right",
    "causal-order",
    "hybrid-order",
])];

/// What really happened, followed along processes and messages without any clock.
#[derive(Debug, Clone, Default, Hash)]
pub struct Ghost {
    pub(super) causality: Causality,
    pub(super) delivery: Delivery,
}

impl Ghost {
    pub(super) fn observe(&mut self, nodes: &Nodes<Clocks>, actor: NodeId) {
        match (nodes.cell(actor), nodes.disk_loss()) {
            (Cell::Up(process), _) => {
                self.delivery.observe(&process.disk, actor, !self.causality.is_renumbered(actor));
                if let Some(event) = process.events.last() {
                    self.causality.observe(actor, event);
                }
            }
            // No message has told of unwritten events, so they might as well not have happened.
            (Cell::Down(disk), Some((_, DiskLoss::Unwritten))) => {
                self.causality.forget_after(actor, disk.vector.get(actor));
                self.delivery.rewind(disk, actor, disk.seen.get(actor));
            }
            (Cell::Down(disk), Some(_)) => {
                self.causality.renumber(actor);
                self.delivery.rewind(disk, actor, 0);
            }
            (Cell::Down(_), None) => {}
        }
    }
}

fn describe(
    ghost: &Ghost,
    nodes: &Nodes<Clocks>,
    [first, second]: [Recorded<'_>; 2],
    how: &str,
    what: &str,
) -> String {
    let name = |recorded: Recorded<'_>| {
        let age = if ghost.causality.is_renumbered(recorded.node) { "new " } else { "" };
        format!("the {age}{} event of {}", ordinal(recorded.event.number), nodes.say(recorded.node))
    };
    format!("{} {how} {}, but {what}", name(first), name(second))
}

/// Formats an event's position as `2nd`, so that it is not taken for the Lamport time in the event's circle.
fn ordinal(number: u32) -> String {
    let suffix = match (number % 100, number % 10) {
        (11..=13, _) => "th",
        (_, 1) => "st",
        (_, 2) => "nd",
        (_, 3) => "rd",
        _ => "th",
    };
    format!("{number}{suffix}")
}

/// Checks that every remembered cause of the newest event has a lower time.
fn check_causes(
    ghost: &Ghost,
    nodes: &Nodes<Clocks>,
    actor: NodeId,
    is_less: fn(&Event, &Event) -> bool,
    what: &str,
) -> Verdict {
    let Some(new) = ghost.causality.newest_of(actor) else { return Ok(()) };
    let wrong =
        ghost.causality.events().find(|old| old.happened_before(new) && !is_less(old.event, new.event));
    wrong.map_or(Ok(()), |old| Err(describe(ghost, nodes, [old, new], "happened before", what)))
}

fn vectors_tell(_: &Clocks, ghost: &Ghost, nodes: &Nodes<Clocks>, actor: NodeId) -> Verdict {
    const WHAT: &str = "their vectors say otherwise";
    let Some(new) = ghost.causality.newest_of(actor) else { return Ok(()) };
    for old in ghost.causality.events() {
        match (old.happened_before(new), old.event.vector.compare(&new.event.vector)) {
            (true, Relation::Before) => {}
            (true, _) => return Err(describe(ghost, nodes, [old, new], "happened before", WHAT)),
            (false, Relation::Before) if ghost.causality.is_complete() => {
                return Err(describe(ghost, nodes, [old, new], "did not happen before", WHAT));
            }
            (false, Relation::After) => {
                return Err(describe(ghost, nodes, [new, old], "did not happen before", WHAT));
            }
            (false, _) => {}
        }
    }
    Ok(())
}

fn compared_wrong(
    _: &Clocks,
    ghost: &Ghost,
    _: &Nodes<Clocks>,
    actor: NodeId,
) -> Option<(u32, NodeId, Relation, Relation)> {
    let causality = &ghost.causality;
    let event = causality.newest_of(actor)?.event;
    let ((other, number), said) = (event.cause?, event.compared?);
    let (theirs, mine) = (causality.cause_of(event)?, causality.find(actor, event.number - 1)?);
    let truth = match (theirs.happened_before(mine), mine.happened_before(theirs)) {
        (true, _) => Relation::Before,
        (_, true) => Relation::After,
        _ if causality.is_complete() => Relation::Concurrent,
        _ => return None,
    };
    (said != truth).then_some((number, other, said, truth))
}
