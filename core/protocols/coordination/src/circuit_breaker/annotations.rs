//! The subject of a step, and what the topology says about the clients and the server.

use super::breaker::Phase;
use super::{CircuitBreaker, Client, Part, SERVER};
use playground_engine::prelude::*;
use playground_engine::protocol::{Past, PastStep, Tone};
use playground_engine::toolkit::pictures::{as_node, server_card, value_in};
use playground_engine::view::{Counter, Epoch, Frame, NodeCard, StepSubject};

/// Returns the client that most recently acted, or whose request the server most recently handled.
pub(super) fn subject(past: &Past<'_, CircuitBreaker>) -> StepSubject {
    let client = |step: &PastStep<CircuitBreaker>| {
        Some(step.change.as_ref()?.node).filter(|id| *id != SERVER).or(as_node(value_in(step, "client")))
    };
    past.steps.iter().rev().find_map(client).map(|id| StepSubject::new("client", id)).unwrap_or_default()
}

pub(super) fn annotate(protocol: &CircuitBreaker, past: &Past<'_, CircuitBreaker>, frame: &mut Frame) {
    // The states form a cycle, which the figure shows and a strip cannot.
    frame.annotations.phases = None;
    for (id, part) in past.nodes.up() {
        *frame.card_mut(id) = match part {
            Part::Server(server) => server_card(server),
            Part::Client(client) => client_card(protocol, id, client),
        };
    }
}

fn client_card(protocol: &CircuitBreaker, id: NodeId, client: &Client) -> NodeCard {
    let failures = client.breaker.failures(protocol.counted_calls());
    let (role, progress) = match client.breaker.phase {
        _ if !client.has_breaker => ("no breaker", None),
        Phase::Closed => {
            ("breaker closed", (failures > 0).then_some(("failures", failures, protocol.failures, Tone::B)))
        }
        Phase::Open => ("breaker open", None),
        Phase::HalfOpen { successes, .. } => {
            ("half-open", Some(("successes", successes, protocol.successes, Tone::A)))
        }
    };
    // A breaker that blocks calls stands out as a tab.
    let blocks = client.has_breaker && client.breaker.phase != Phase::Closed;
    let mut card = NodeCard::new(if blocks { "client" } else { role });
    card.epoch = blocks.then(|| Epoch::new(role.into(), None, false));
    if let Some((what, count, needed, tone)) = progress {
        let mut counter = Counter::new(what, vec![], needed as usize);
        counter.count = count as usize;
        card.counters.push(counter.about(StepSubject::new("breaker of", id), tone));
    }
    card.value = match client.open.iter().filter(|call| call.term == client.breaker.term).count() {
        0 if client.breaker.phase == Phase::Open => format!("{} failed fast", client.spared),
        0 if !client.retries.0.is_empty() => "backing off…".into(),
        0 => format!("{} answered", client.answered),
        1 => "1 call pending".into(),
        count => format!("{count} calls pending"),
    };
    card
}
