//! The description of logical clocks: for catalogue, form and legend.

use super::message::MESSAGES;
use super::state::Word;
use playground_engine::params;
use playground_engine::protocol::{ArgSpec, MainAction, Meta, Source, TO};
use playground_engine::toolkit::describe::at_servers;
use playground_engine::trace::MarkKind;

const NAMES: [&str; 8] = ["p1", "p2", "p3", "p4", "p5", "p6", "p7", "p8"];

/// The description of logical clocks.
pub(super) const META: Meta = Meta {
    group: "Time",
    question: "Which event happened first?",
    without: "An answer can appear to be older than its question.",
    summary: "Lamport, vector and hybrid clocks order events by cause and effect, even when physical clocks disagree.",
    terms: &[
        (
            "vector|vectors",
            "A vector clock has one counter for each process: how many of its events are known to have happened.",
        ),
        (
            "Lamport|Lamport's|Lamport’s",
            "A Lamport clock is a counter that gives each event a higher number than every event that could have caused it.",
        ),
        (
            "concurrent",
            "Two events are concurrent if neither could have influenced the other, even through a chain of messages.",
        ),
        (
            "hybrid time",
            "Hybrid time is the latest clock time a process knows of, plus a counter that keeps cause before effect.",
        ),
        (
            "event|events",
            "An event is one thing a process does: a local step, or sending or receiving a message.",
        ),
        (
            "process|processes",
            "A process is one running program, such as p1, that learns of the others only by messages.",
        ),
        (
            "physical clock|physical clocks",
            "A physical clock is a computer’s ordinary clock for the time of day, which may be wrong or jump.",
        ),
        (
            "hold-back queue",
            "A hold-back queue keeps a post that has arrived until every post it depends on has been delivered.",
        ),
    ],
    sources: &[
        Source {
            title: "Lamport: Time, clocks, and the ordering of events in a distributed system, 1978",
            url: "https://lamport.azurewebsites.net/pubs/time-clocks.pdf",
        },
        Source {
            title: "Mattern: Virtual time and global states of distributed systems, 1989",
            url: "https://www.vs.inf.ethz.ch/publ/papers/VirtTimeGlobStates.pdf",
        },
        Source {
            title: "Kulkarni et al.: Logical physical clocks, 2014",
            url: "https://cse.buffalo.edu/tech-reports/2014-04.pdf",
        },
        Source {
            title: "Birman, Schiper and Stephenson: Lightweight causal and atomic group multicast, 1991",
            url: "https://dl.acm.org/doi/10.1145/128738.128742",
        },
    ],
    params: Clocks::PARAMS,
    operations: &[
        at_servers("works", "Local event", &[]),
        at_servers("tells", "Send one message", &[ArgSpec::named(TO, NAMES.len() as u64 - 1, 1, &NAMES)]),
        at_servers("posts", "Broadcast", &[ArgSpec::word::<Word>("word")]),
    ],
    messages: MESSAGES,
    rules: &[super::rules::RULES],
    twins: Clocks::TWINS,
    marks: &[
        (MarkKind::Decided, ["read", "post delivered", "posts delivered"]),
        (MarkKind::Lost, ["held back", "post buffered", "posts buffered"]),
    ],
    roles: &["process"],
    tour: Some(&super::tour::TOUR),
    simplifications: SIMPLIFICATIONS,
    main_actions: &[
        MainAction::request("Add a local event", &["works"]),
        MainAction::request("Send a message", &["tells"]),
        MainAction::request("Broadcast", &["posts"]),
        MainAction::PARTITION,
    ],
    live_params: &[("whim-ms", 0)],
    live_start: "
        p1 works
        p1 tells p2
        run at most 100 ms
        p2 works
    ",
    live_suggestion: "Press “Add a local event”. Its Lamport time is lower than that of p2’s last event, but the vectors show that neither can have caused the other.",
    keywords: &[
        "vector clock",
        "Lamport clock",
        "Lamport timestamp",
        "logical time",
        "happens-before",
        "happened-before",
        "causality",
        "partial order",
        "concurrent events",
        "hybrid logical clock",
        "HLC",
        "causal broadcast",
        "causal order",
        "causal multicast",
        "CBCAST",
        "hold-back queue",
        "space-time diagram",
        "CockroachDB",
        "MongoDB",
    ],
    ..Meta::new("clocks", "Logical clocks")
};

/// Where the simulation differs from its sources.
pub(super) const SIMPLIFICATIONS: &[&str] = &[
    "Causal broadcast needs a network that loses nothing, and nothing is retransmitted here. If a post is lost, or reaches a crashed \
     process, every post that depends on it stays in the hold-back queue forever.",
    "A hold-back queue is in memory and holds at most 32 posts. A further post pushes the oldest out, and a crash loses them all.",
    "Posts are ordered by a vector of their own that counts only posts. Direct messages do not order posts.",
    "All three clocks are written to disk at every event, and a message counts as an event when it arrives, even if it is buffered.",
    "Hybrid time follows any clock, however far ahead. Kulkarni et al. ignore messages beyond a bound and pack the time into 64 bits.",
    "The checks compare each event with the 63 before it, and remember what the last 48 posts depend on.",
];

params! {
    /// Logical clocks with their parameters read.
    pub struct Clocks;
    count n = 3 (2..=8), "n", "Processes", "How many processes there are.";
    ms whim_us = 100 (0..=60_000), "whim-ms", "Event every",
        "The average time between a process’s own events: local events, sends and broadcasts. With 0 it acts only on your command.";
    twin ticks_when_told breaks "clock-condition", "twin-tick-when-told", "Tick only on receive",
        "The Lamport clock advances only when a message arrives.";
    twin reads_at_once breaks "causal-order", "twin-no-buffer", "No hold-back queue",
        "Posts are delivered as they arrive, even before the posts they depend on.";
    twin forgets_others breaks "vectors-tell", "twin-no-merge", "Vectors are not merged",
        "A receiver ignores the message’s vector and increments only its own entry.";
    twin counts_in_time breaks "hybrid-near", "twin-count-in-time", "No separate counter",
        "The hybrid clock adds its counter to the time, so it can get ahead of every physical clock.";
    twin takes_missing_for_much breaks "compared-right", "twin-missing-is-more", "A missing entry counts as infinite",
        "When two vectors are compared, a missing entry counts as greater than any number, and not as zero.";
}
