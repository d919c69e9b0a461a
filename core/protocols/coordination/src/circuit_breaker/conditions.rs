//! What conditions can say about circuit breakers.

use super::anomalies::Ghost;
use super::breaker::Phase;
use super::properties::client;
use super::{CircuitBreaker, SERVER, rules};
use playground_engine::prelude::*;
use playground_engine::protocol::ActionSpec;
use playground_engine::toolkit::busy_server::{self, Busy, BusyServer, Trouble};
use playground_engine::toolkit::shown::Shown;

/// The labelled values that a node can show.
pub(super) const VALUES: &[ValueSpec] = &[
    // The server.
    ValueSpec::fact("queued", "{number}"),
    ValueSpec::fact("service time", "{time}"),
    ValueSpec::fact("queue capacity", "{number}"),
    ValueSpec::fact("sheds load", "yes|no"),
    ValueSpec::column("client", "{node}", "{node}"),
    ValueSpec::column("request", "{node}", "{number}"),
    ValueSpec::column("attempt", "{node}", "{number}"),
    ValueSpec::column("client waiting", "{node}", "yes|no").reads(Reads::AllNodes),
    // A client.
    ValueSpec::fact("answered", "{number}"),
    ValueSpec::fact("failures in the window", "{number} of {number}"),
    ValueSpec::fact("recovery timeout", "{time}"),
    ValueSpec::fact("successful trials", "{number} of {number}"),
    ValueSpec::fact("opens at", "{number} failures in {number} calls|never: {text}"),
    ValueSpec::fact("closes after", "{number} trial calls"),
    ValueSpec::fact("pending", "{number}"),
    ValueSpec::fact("failed fast", "{number}"),
    ValueSpec::fact("attempts per call", "{number}"),
    ValueSpec::fact("retry budget", "{number} % of its answers|none"),
    ValueSpec::fact("calls", "{number}"),
];

pub(super) const ACTIONS: &[ActionSpec] = &[
    ActionSpec::Route { from: "c", to: "s", kinds: &["request"] },
    ActionSpec::Route { from: "s", to: "c", kinds: &["answer", "error", "turned away"] },
];

/// The situations that a condition can name.
pub(super) const SITUATIONS: &[Situation<CircuitBreaker>] = &[
    Situation::rule(
        &[
            "a breaker trips",
            "a circuit breaker trips",
            "the circuit trips",
            "a breaker is tripped",
            "a circuit breaker opens",
            "the circuit opens",
            "a breaker trip",
        ],
        "A closed breaker opens because too many calls have failed.",
        |why| why.is(&rules::OPENS) || why.is(&rules::OPENS_LATE),
    ),
    Situation::rule(
        &[
            "a breaker becomes half-open",
            "a circuit breaker becomes half-open",
            "the circuit becomes half-open",
            "a breaker half-opens",
            "a breaker goes half-open",
        ],
        "The recovery timeout of an open breaker fires, and the breaker becomes half-open.",
        |why| why.is(&rules::HALF_OPENS),
    ),
    Situation::rule(
        &[
            "a trial call fails",
            "a trial fails",
            "a probe fails",
            "a test call fails",
            "a breaker reopens",
            "a circuit breaker reopens",
            "the circuit reopens",
            "a half-open probe fails",
            "a failed probe",
        ],
        "A half-open breaker opens again because a call that it counts as a trial has failed.",
        |why| why.is(&rules::OPENS_AGAIN),
    ),
    Situation::rule(
        &[
            "a breaker recovers",
            "a circuit breaker recovers",
            "a circuit breaker closes",
            "the circuit closes",
            "a half-open breaker closes",
        ],
        "A half-open breaker closes because it has counted enough successful calls.",
        |why| why.is(&rules::CLOSES) || why.is(&rules::CLOSES_LATE),
    ),
    Situation::rule(
        &[
            "a call fails fast",
            "a request fails fast",
            "a client fails fast",
            "fail fast",
            "a call is short-circuited",
            "a breaker rejects a call",
            "a breaker blocks a call",
        ],
        "A client fails a call without sending its next attempt, because its breaker is open, or half-open \
         with all its trial calls pending.",
        |why| why.is(&rules::FAILS_FAST) || why.is(&rules::WAITS_FOR_TRIAL),
    ),
    Situation::state(
        &[
            "all breakers are open",
            "every breaker is open",
            "all circuit breakers are open",
            "every circuit breaker is open",
            "all circuits are open",
        ],
        "At least one client is running, and every running client has an open breaker.",
        are_all_open,
    ),
    Situation::state(
        &[
            "a breaker is open although the server is healthy",
            "a breaker is open while the server is healthy",
            "a circuit breaker is open although the server is healthy",
            "the circuit is open although the server is healthy",
            "a breaker shuts out a healthy server",
        ],
        "A client’s breaker is open while the server is running and neither slow nor failing.",
        shuts_out_healthy_server,
    ),
    busy_server::retry_storm(has_retry_storm),
    busy_server::full_queue(),
    busy_server::recovery(),
    Situation::rule(
        &["a call fails"],
        "A client gets an error, a rejection or a timeout for a call that it has sent.",
        |why| why.is(&rules::FAILS) || why.is(&rules::FAILS_TOO),
    ),
    Situation::condition(
        &[
            "a call passes an open breaker",
            "a call gets through an open breaker",
            "a call gets through while the breaker is open",
        ],
        "The property open-is-open fails.",
        "open-is-open has failed",
    ),
];

fn are_all_open(_: &CircuitBreaker, _: &Shown<Ghost>, nodes: &Nodes<CircuitBreaker>) -> bool {
    phases(nodes).next().is_some() && phases(nodes).all(|phase| phase == Phase::Open)
}

fn shuts_out_healthy_server(_: &CircuitBreaker, _: &Shown<Ghost>, nodes: &Nodes<CircuitBreaker>) -> bool {
    server(nodes).is_some_and(|server| server.trouble == Trouble::Well)
        && phases(nodes).any(|phase| phase == Phase::Open)
}

fn has_retry_storm(protocol: &CircuitBreaker, _: &Shown<Ghost>, nodes: &Nodes<CircuitBreaker>) -> bool {
    server(nodes).is_some_and(|server| busy_server::is_storm(server, &protocol.capacity()))
}

/// Returns the phase of each running client's breaker. A client without a breaker counts as closed.
fn phases(nodes: &Nodes<CircuitBreaker>) -> impl Iterator<Item = Phase> {
    nodes.iter().filter_map(move |(id, _)| client(nodes, id)).map(|client| client.breaker.phase)
}

/// Returns the server, unless it has crashed.
fn server(nodes: &Nodes<CircuitBreaker>) -> Option<&BusyServer> {
    nodes.state(SERVER).and_then(CircuitBreaker::server)
}
