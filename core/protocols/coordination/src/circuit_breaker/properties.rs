//! The invariants of a circuit breaker, checked after every step.

use super::anomalies::Ghost;
use super::breaker::{Change, Phase};
use super::client::Client;
use super::{CircuitBreaker, Part};
use playground_engine::prelude::*;
use playground_engine::toolkit::shown::Shown;

properties! { CircuitBreaker;
    "open-is-open" = "No call passes an open breaker (Nygard 2007 §5.2).",
        |_, _, nodes, actor| client(nodes, actor)?.effects.passed_open.then_some(()), "{me} sent a call although its breaker is open" ();
    "few-trials" = "While a breaker is half-open, the number of pending trial calls stays within its limit, so that a recovering server is not flooded.",
        |protocol, _, nodes, actor| {
            let client = client(nodes, actor).filter(|client| matches!(client.breaker.phase, Phase::HalfOpen { .. }))?;
            let running = client.open.iter().filter(|call| call.term == client.breaker.term).count() as u64;
            (running > protocol.trials).then_some((running, protocol.trials))
        },
        "{me} has {running} trial calls pending, but the limit is {allowed}" (running, allowed);
    "opens-by-window" = "A closed breaker opens only if enough calls in its window have failed. Older failures do not count.",
        |protocol, _, nodes, actor| match client(nodes, actor)?.effects.change? {
            Change::Opens { failures } if u64::from(failures) < protocol.failures => Some((failures, protocol.window)),
            _ => None,
        },
        "{me} opened its breaker, although only {failures} of its last {window} calls had failed" (failures, window);
    "closes-by-trials" = "A half-open breaker closes only after enough trial calls have succeeded, and one that fails opens it again (Nygard 2007 §5.2). A restart or the server's advice resets it.",
        follows_trials;
    goal "breakers-close" = "Once faults have ended, either every breaker is closed, or some client has none and may keep the server busy for ever. This needs a server that can handle the load.",
        within 60 * S, |_, nodes| {
            let all = |is: fn(&Client) -> bool| {
                (1..nodes.len()).all(|at| client(nodes, NodeId::at(at)).is_some_and(is))
            };
            all(|client| client.breaker.phase == Phase::Closed) || !all(|client| client.has_breaker)
        };
}

fn follows_trials(
    protocol: &CircuitBreaker,
    _: &Shown<Ghost>,
    nodes: &Nodes<CircuitBreaker>,
    actor: NodeId,
) -> Verdict {
    let Some(client) = client(nodes, actor) else { return Ok(()) };
    if client.effects.trial_failed && client.breaker.phase != Phase::Open {
        return Err(nodes.say(("a trial call of ", actor, " failed, and its breaker did not open again")));
    }
    match client.effects.change {
        Some(Change::Closes { successes, late }) if u64::from(successes - late) < protocol.successes => {
            let (name, trials, needed) = (nodes.say(actor), successes - late, protocol.successes);
            Err(format!("{name} closed its breaker after {trials} of {needed} trial calls"))
        }
        _ => Ok(()),
    }
}

pub(super) fn client(nodes: &Nodes<CircuitBreaker>, id: NodeId) -> Option<&Client> {
    match nodes.state(id) {
        Some(Part::Client(client)) => Some(client),
        _ => None,
    }
}
