//! The subject of a step, and what the topology says about the clients and the server.

use super::ghost::OrderId;
use super::state::Mood;
use super::{Part, Retry};
use playground_engine::protocol::{Past, PastStep};
use playground_engine::toolkit::busy_server::Msg;
use playground_engine::toolkit::pictures::{as_node, server_card, value_in};
use playground_engine::view::{Frame, StepSubject};

/// Returns the ticket order that `step` concerns.
pub(super) fn order_of(step: &PastStep<Retry>) -> Option<OrderId> {
    if let Some((from, to, msg)) = &step.message {
        return match **msg {
            Msg::Request { number, .. } => Some((*from, number)),
            reply => reply.ends().map(|([number, _], _)| (*to, number)),
        };
    }
    let client = as_node(value_in(step, "client")).unwrap_or(step.change.as_ref()?.node);
    Some((client, value_in(step, "number")?.natural()? as u32))
}

pub(super) fn subject(protocol: &Retry, past: &Past<'_, Retry>) -> StepSubject {
    let order = past.steps.iter().rev().find_map(order_of);
    order
        .map(|(client, number)| StepSubject::new(protocol.noun(), number).and("client", client))
        .unwrap_or_default()
}

/// Returns the ticket order that the current step concerns.
pub(super) fn current_order(past: &Past<'_, Retry>) -> Option<OrderId> {
    let number = past.subject.number("order").or_else(|| past.subject.number("request"))?;
    Some((as_node(past.subject.value("client"))?, number as u32))
}

pub(super) fn annotate(protocol: &Retry, past: &Past<'_, Retry>, frame: &mut Frame) {
    for (id, part) in past.nodes.up() {
        let card = frame.card_mut(id);
        match part {
            Part::Server(server) => *card = server_card(&server.busy),
            Part::Client(client) => {
                let is_waiting = client.open.iter().any(|order| order.is_sent);
                card.role = "client".into();
                card.value = match &client.open[..] {
                    [] if client.mood == Mood::GaveUp => "gave up".into(),
                    [] if protocol.is_lookup && client.tickets == 0 => "idle".into(),
                    [] if protocol.is_lookup => "has its data".into(),
                    [] if client.tickets == 1 => "has 1 ticket".into(),
                    [] => format!("has {} tickets", client.tickets),
                    [_] if !is_waiting => "backing off…".into(),
                    orders if !is_waiting => format!("{} backing off…", orders.len()),
                    [order] if order.attempt > 1 => format!("attempt {}…", order.attempt),
                    [_] if protocol.is_lookup => "asking…".into(),
                    [_] => "ordering…".into(),
                    orders => format!("{} {}s open", orders.len(), protocol.noun()),
                };
            }
        }
    }
}
