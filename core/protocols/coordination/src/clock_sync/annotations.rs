//! The subject of a step, and what the topology says about the clocks.

use super::ClockSync;
use super::message::Msg;
use super::view::{placed, signed};
use playground_engine::prelude::*;
use playground_engine::protocol::{Past, PastStep, Tone};
use playground_engine::toolkit::time_exchange::Offset;
use playground_engine::view::{Counter, Frame, StepSubject};

/// The `StepSubject` key that identifies a synchronisation round by the node that runs it.
pub(super) const ROUND_OF: &str = "round of";

/// Returns the node whose synchronisation round the latest step belongs to. Defaults to the first node that polls other clocks.
pub(super) fn subject(protocol: &ClockSync, past: &Past<'_, ClockSync>) -> StepSubject {
    let reads = |id: &NodeId| protocol.peers(*id).next().is_some();
    let reader = |step: &PastStep<ClockSync>| match step.message {
        Some((from, to, _)) => Some(if reads(&from) { from } else { to }),
        None => Some(step.change.as_ref()?.node).filter(reads),
    };
    let first = || past.nodes.iter().map(|(id, _)| id).find(reads);
    StepSubject::new(ROUND_OF, past.steps.iter().rev().find_map(reader).or_else(first))
}

pub(super) fn annotate(protocol: &ClockSync, past: &Past<'_, ClockSync>, frame: &mut Frame) {
    // As in the figure, the clocks that are read stand above their readers.
    let (readers, read) =
        past.nodes.iter().map(|(id, _)| id).partition(|id| protocol.peers(*id).next().is_some());
    frame.annotations.rows = vec![read, readers];
    for (id, _) in past.nodes.iter() {
        let (card, error_us) = (frame.card_mut(id), past.nodes.clock_error_us(id));
        let is_master = protocol.is_server(id) && protocol.peers(id).next().is_some();
        card.rank = if is_master { Rank::Leads } else { Rank::Plain };
        let left_us = past.nodes.slew_left_us(id);
        if left_us != 0 && !protocol.is_server(id) {
            card.role = if left_us < 0 { "slows its clock" } else { "speeds its clock up" }.into();
        }
        card.value = if Offset(error_us).about().is_zero() {
            if left_us == 0 {
                "on true time".into()
            } else {
                format!("slews by {}", past.nodes.say(signed(left_us)))
            }
        } else {
            past.nodes.say(placed(error_us))
        };
        let subject = StepSubject::new(ROUND_OF, id);
        let Some(state) = past.nodes.state(id).filter(|state| state.asked > 0 && subject == past.subject)
        else {
            continue;
        };
        let needed = state.peers.len() * if protocol.compares() { protocol.samples as usize } else { 1 };
        let mut counter = Counter::new("samples", vec![], needed);
        counter.count = state.peers.iter().map(|peer| peer.samples.len()).sum();
        card.counters.extend((needed > 1).then(|| counter.about(subject, Tone::A)));
    }
}

pub(super) fn label(msg: Msg) -> String {
    match msg {
        Msg::Request { .. } => "time?".into(),
        Msg::Reply { t3, .. } => format!("it is {}", super::figure::reading(t3)),
        Msg::Adjust { by, .. } => format!("adjust {}", signed(by.0).say(&[])),
    }
}
