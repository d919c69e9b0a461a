//! The subject of a step, and what the topology says about the nodes and the store.

use super::message::Msg;
use super::properties::given;
use super::state::{Node, Part};
use super::{Algorithm, Disk, LeaderElection, State};
use playground_engine::prelude::*;
use playground_engine::protocol::{Past, PastStep};
use playground_engine::toolkit::pictures::{as_node, value_in};
use playground_engine::toolkit::timeline::rounded;
use playground_engine::view::{Arrangement, Epoch, Frame, StepSubject};

/// Returns the node that most recently acted, or whose lease request the store most recently handled.
/// Steps are identified by node because elections are not numbered.
pub(super) fn subject(protocol: &LeaderElection, past: &Past<'_, LeaderElection>) -> StepSubject {
    let node = |step: &PastStep<LeaderElection>| {
        Some(step.change.as_ref()?.node)
            .filter(|id| *id != protocol.store())
            .or(as_node(value_in(step, "node")))
    };
    past.steps.iter().rev().find_map(node).map(|id| StepSubject::new("node", id)).unwrap_or_default()
}

pub(super) fn annotate(protocol: &LeaderElection, past: &Past<'_, LeaderElection>, frame: &mut Frame) {
    let ids = (0..protocol.nodes).map(NodeId::at);
    if protocol.algorithm == Algorithm::Lease {
        annotate_leases(protocol, past, frame);
    } else if protocol.algorithm == Algorithm::Ring && protocol.nodes > 1 {
        frame.annotations.links = ids.clone().map(|id| (id, protocol.next(id))).collect();
    }
    for id in ids {
        let Cell::Down(Disk::Node((_, number))) = past.nodes.cell(id) else { continue };
        let card = frame.card_mut(id);
        let last = past.states(id).into_iter().rfind(|(_, cell)| matches!(cell, Cell::Up(_)));
        if matches!(last, Some((_, Cell::Up(State::Node(Node { part: Part::Leads, .. }))))) {
            card.role = "was leader".into();
        }
        if protocol.algorithm != Algorithm::Lease {
            card.value = format!("number {number}");
        }
    }
}

/// Labels the store with the current lease holder, and each leader with the status of its lease according to its own clock.
fn annotate_leases(protocol: &LeaderElection, past: &Past<'_, LeaderElection>, frame: &mut Frame) {
    let store = protocol.store();
    let left_us = |id, until: LocalTime| {
        until.0.saturating_sub(past.now.us().saturating_add_signed(past.nodes.clock_error_us(id)))
    };
    let holder =
        given(protocol, past.nodes).filter(|lease| left_us(store, lease.until) > 0).map(|lease| lease.node);
    frame.annotations.arrangement = Arrangement::Above(store);
    frame.card_mut(store).value =
        holder.map_or("lease is free".into(), |id| format!("{} has the lease", past.name(id)));
    for (id, state) in past.nodes.up() {
        let State::Node(Node { part: Part::Leads, lease: Some(lease), .. }) = state else { continue };
        let (card, left_us) = (frame.card_mut(id), left_us(id, lease.until));
        card.epoch = Some(Epoch::new("lease".into(), None, holder != Some(id) || left_us == 0));
        card.value = match left_us {
            0 => "lease ran out".into(),
            _ if holder == Some(id) => format!("{} left", rounded(left_us)),
            _ => "believes it leads".into(),
        };
    }
}

pub(super) fn label(protocol: &LeaderElection, msg: Msg, roster: &[Member]) -> String {
    let is_ring = protocol.algorithm == Algorithm::Ring;
    match msg {
        Msg::Acquire { .. } => "lease?",
        Msg::Renew { .. } => "renew lease",
        Msg::Release { .. } => "release lease",
        Msg::Granted { .. } => "lease granted",
        Msg::Taken { leader: Some(leader), .. } => return format!("no: {} has it", leader.say(roster)),
        Msg::Taken { .. } => "no: lease is free",
        Msg::Free => "lease is free",
        Msg::Election { number } if is_ring => return format!("election {number}"),
        Msg::Election { .. } => "election",
        Msg::Answer { .. } if is_ring => "received",
        Msg::Answer { .. } => "I am alive",
        Msg::Coordinator { leader, .. } => return format!("coordinator {}", leader.say(roster)),
        Msg::Beat { .. } => "heartbeat",
    }
    .into()
}
