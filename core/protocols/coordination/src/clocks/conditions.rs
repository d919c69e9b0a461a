//! What conditions can say about logical clocks.

use super::causality::Recorded;
use super::properties::Ghost;
use super::{Clocks, rules};
use playground_engine::prelude::*;
use playground_engine::protocol::ActionSpec;

const POST: &str = "lunch?|yes|no|when?|noon|bye";
const HYBRID: &str = "{time}|{time} + {number}";

/// The labelled values that a node can show.
pub(super) const VALUES: &[ValueSpec] = &[
    ValueSpec::fact("Lamport time", "{number}"),
    ValueSpec::fact("Lamport time · last read", "{number} · {text}"),
    ValueSpec::fact("vector time", "{text}"),
    ValueSpec::fact("hybrid time", HYBRID),
    // The delivered posts, and the hold-back queue.
    ValueSpec::column("post", POST, POST),
    ValueSpec::column("of", POST, "{node}"),
    ValueSpec::column("waits for", POST, "a post of {node}|an older one"),
    // Its latest events.
    ValueSpec::column("event", "{number}", "{number}"),
    ValueSpec::column("what", "{number}", "works|sends|hears event {number} of {node}"),
    ValueSpec::column("Lamport", "{number}", "{number}"),
    ValueSpec::column("vector", "{number}", "{text}"),
    ValueSpec::column("hybrid", "{number}", HYBRID),
    // The latest event of each other process.
    ValueSpec::column("of", "{node}", "{node}").reads(Reads::AllNodes),
    ValueSpec::column("order relative to its own", "{node}", "the same|before|after|concurrent")
        .reads(Reads::AllNodes),
    ValueSpec::column("what it knows of that process", "{node}", "it knows {number} of {number} events")
        .reads(Reads::AllNodes),
];

pub(super) const ACTIONS: &[ActionSpec] =
    &[ActionSpec::Implied { phrase: "delivers {word}", rules: &["releases"] }];

/// The situations that a condition can name.
pub(super) const SITUATIONS: &[Situation<Clocks>] = &[
    Situation::state(
        &[
            "two events are concurrent",
            "concurrent events",
            "events are concurrent",
            "two concurrent events",
            "two events are causally unrelated",
            "two events are incomparable",
            "concurrency",
        ],
        "Of two among the last 64 events, neither happened before the other, and no disk has lost a \
         confirmed write.",
        has_concurrent_events,
    ),
    Situation::state(
        &[
            "concurrent events have different Lamport times",
            "concurrent events have different Lamport timestamps",
            "Lamport times order concurrent events",
            "Lamport clocks order concurrent events",
            "the converse of the clock condition fails",
        ],
        "Among the last 64 events, one has a lower Lamport time than another although the two are \
         concurrent, and no disk has lost a confirmed write.",
        orders_concurrent_events,
    ),
    Situation::state(
        &[
            "two events have the same Lamport time",
            "two events have the same Lamport timestamp",
            "equal Lamport times",
            "equal Lamport timestamps",
            "Lamport timestamps tie",
            "a timestamp tie",
        ],
        "Two of the last 64 events have equal Lamport times.",
        has_equal_lamport_times,
    ),
    Situation::rule(
        &[
            "a post is held back",
            "a message is held back",
            "a post is buffered",
            "a message is buffered",
            "a broadcast is held back",
            "a message enters the hold-back queue",
            "a process buffers a message",
            "a process holds back a message",
        ],
        "A process puts a post in its hold-back queue, because it has not delivered a post that this one \
         depends on.",
        |why| why.is(&rules::KEEPS_BACK),
    ),
    Situation::rule(
        &[
            "a held-back post is delivered",
            "a held-back message is delivered",
            "a buffered post is delivered",
            "a buffered message is delivered",
            "a message leaves the hold-back queue for delivery",
        ],
        "A process takes a post out of its hold-back queue and delivers it.",
        |why| why.is(&rules::RELEASES),
    ),
    Situation::state(
        &[
            "a post is delivered out of causal order",
            "a message is delivered out of causal order",
            "causality is violated",
            "causality violation",
            "causal delivery is violated",
            "an answer is delivered before its question",
            "a reply is delivered before the original",
            "a causal violation",
        ],
        "A process has delivered a post before one that the post’s sender had delivered or posted earlier.",
        has_delivered_early,
    ),
    Situation::timed(
        &[
            "a message seems to arrive before it was sent",
            "a message arrives before it was sent",
            "a message is received before it was sent",
            "a message comes from the future",
            "physical timestamps contradict causality",
        ],
        "Among the last 64 events, a message was received at an earlier time by the receiver’s physical \
         clock than it was sent by the sender’s.",
        has_arrived_before_sending,
    ),
    Situation::timed(
        &[
            "a hybrid clock is ahead of its physical clock",
            "hybrid time is ahead of physical time",
            "hybrid time runs ahead",
            "the HLC is ahead of the wall clock",
        ],
        "At the last event of a running process, its hybrid time without the counter was later than its own \
         physical clock.",
        is_hybrid_ahead,
    ),
    Situation::condition(
        &["an effect has no greater Lamport time than its cause", "the clock condition is violated"],
        "The property clock-condition fails.",
        "clock-condition has failed",
    ),
];

fn has_concurrent_events(_: &Clocks, ghost: &Ghost, _: &Nodes<Clocks>) -> bool {
    ghost.causality.is_complete() && has_pair(ghost, are_concurrent)
}

fn orders_concurrent_events(_: &Clocks, ghost: &Ghost, _: &Nodes<Clocks>) -> bool {
    ghost.causality.is_complete()
        && has_pair(ghost, |one, other| {
            one.event.lamport != other.event.lamport && are_concurrent(one, other)
        })
}

fn has_equal_lamport_times(_: &Clocks, ghost: &Ghost, _: &Nodes<Clocks>) -> bool {
    has_pair(ghost, |one, other| one.event.lamport == other.event.lamport)
}

fn has_delivered_early(_: &Clocks, ghost: &Ghost, _: &Nodes<Clocks>) -> bool {
    ghost.delivery.early.is_some()
}

fn has_arrived_before_sending(_: &Clocks, ghost: &Ghost, _: &Nodes<Clocks>) -> bool {
    ghost.causality.events().any(|received| {
        ghost.causality.cause_of(received.event).is_some_and(|sent| received.event.wall < sent.event.wall)
    })
}

fn is_hybrid_ahead(_: &Clocks, _: &Ghost, nodes: &Nodes<Clocks>) -> bool {
    nodes.up().filter_map(|(_, process)| process.events.last()).any(|event| event.hybrid.time > event.wall)
}

/// Returns whether two different remembered events pass a symmetric test.
fn has_pair(ghost: &Ghost, test: fn(Recorded<'_>, Recorded<'_>) -> bool) -> bool {
    let events = || ghost.causality.events();
    events().enumerate().any(|(index, one)| events().take(index).any(|other| test(one, other)))
}

fn are_concurrent(one: Recorded<'_>, other: Recorded<'_>) -> bool {
    !one.happened_before(other) && !other.happened_before(one)
}
