//! The wait-for graph of a deadlock. There are two locks, so its cycle has two clients.

use crate::lock::Lock;
use crate::lock::annotations::claim;
use crate::lock::message::{Msg, Refusal};
use crate::lock::service::waits_for;
use crate::lock::state::{Client, Hold, Item, Service};
use playground_engine::prelude::*;
use playground_engine::protocol::Past;
use playground_engine::view::figure::states::States;
use playground_engine::view::figure::{Figure, FigureBody};

/// Draws the wait-for cycle that a lock request would create, while the request or its refusal is in flight.
/// Returns `None` if the current step concerns a client outside the cycle.
pub(super) fn figure(past: &Past<'_, Lock>) -> Option<Figure> {
    past.messages.iter().rev().find_map(|message| match *message.msg {
        Msg::Acquire { lock, .. } if message.end.is_none() => {
            cycle(past, message.to, message.from, lock as usize, false)
        }
        Msg::Refused { lock, why: Refusal::Deadlock, .. }
            if message.end.is_none_or(|end| end.step == past.step) =>
        {
            cycle(past, message.from, message.to, lock as usize, true)
        }
        _ => None,
    })
}

fn cycle(past: &Past<'_, Lock>, at: NodeId, asker: NodeId, lock: usize, is_refused: bool) -> Option<Figure> {
    let service = past.nodes.playing::<Service>(at)?;
    let holder = service.leases[lock].owner?.client;
    if !waits_for(service).contains(&(holder, asker)) || ![holder, asker].contains(&claim(past)?.0) {
        return None;
    }
    // The service's queue keeps the request of a client that has crashed.
    if !matches!(past.nodes.playing::<Client>(holder)?.holds[1 - lock], Hold::Asking { .. }) {
        return None;
    }
    let [service, holder, asker] = [at, holder, asker].map(|id| past.name(id));
    let (wanted, other) = (Item::WORDS[lock], Item::WORDS[1 - lock]);
    let mut graph = States::default()
        .state(&holder, format!("holds {wanted}"))
        .state(&asker, format!("holds {other}"))
        .transition(0, 1, format!("{holder} waits for {other}"))
        .transition(1, 0, format!("{asker} asks for {wanted}{}", if is_refused { ": refused" } else { "" }));
    graph.current = Some((1, 0));
    let figure = Figure::new("A cycle in the wait-for graph", FigureBody::States(graph));
    Some(figure.concluding(if is_refused {
        sentence(&service, &asker, wanted)
    } else {
        format!(
            "Each client wants the lock that the other holds. {asker}’s request is on its way to {service}."
        )
    }))
}

/// Returns the figure's caption for a lock request that was refused to avoid a deadlock.
pub(super) fn sentence(service: &str, client: &str, lock: &str) -> String {
    format!("{service} refused {client}’s request for lock {lock}: waiting would have caused a deadlock.")
}
