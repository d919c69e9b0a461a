//! The accessible names of nodes and messages.

use super::View;
use crate::words::counted;
use playground_engine::protocol::Meta;
use playground_engine::view::{Annotations, FlightFate, Frame, LogView, NodeFrame, Panel, Status};

/// Returns the log in the first `Panel::Log` of the node's view, if there is one.
fn log(node: &NodeFrame) -> Option<&LogView> {
    node.view.panels.iter().find_map(|panel| match panel {
        Panel::Log(log) => Some(log),
        _ => None,
    })
}

/// Returns the accessible name of the whole drawing.
pub fn describe(meta: &Meta, frame: &Frame) -> String {
    let messages = match frame.flights.len() {
        0 => "no message".into(),
        count => counted(count, "message"),
    };
    format!("{}: {}, {messages} in flight", meta.title, counted(frame.nodes.len(), "node"))
}

/// Returns the accessible name of a node: `n3, leader, term 3, 5 log entries, 4 committed`.
pub fn describe_node(meta: &Meta, node: &NodeFrame, annotations: &Annotations) -> String {
    // Some protocols give a crashed node the role “crashed”, which must not be said twice.
    let card = node.card.as_deref();
    let role = match card {
        _ if node.status == Status::Crashed => "crashed",
        // A program without `roles` names a node's role only on the card.
        Some(card) if meta.lacks_roles() && !card.role.is_empty() => card.role.as_str(),
        _ => &node.view.role,
    };
    let mut parts = vec![node.name.clone(), role.to_string()];
    if let Some(card) = card {
        parts.extend((!card.nickname.is_empty()).then(|| card.nickname.clone()));
        parts.extend((card.replicas > 1).then(|| format!("{} replicas", card.replicas)));
    }
    if let Some(part) = annotations.unsimulated.as_ref().filter(|part| part.nodes.contains(&node.id)) {
        parts.push(format!("uses {}", part.text));
    }
    if node.status == Status::Paused {
        parts.push("paused".into());
    }
    if let Some(behaviour) = node.behaviour {
        parts.push(format!("Byzantine: {behaviour}"));
    }
    // A program's headline is a raw field, whereas its card is worded.
    if let Some(card) = card.filter(|_| meta.is_built_in_program()) {
        parts.extend(card.epoch.iter().map(|epoch| epoch.text.clone()));
        parts.extend((!card.value.is_empty()).then(|| card.value.clone()));
    } else if let Some(headline) = &node.view.headline {
        parts.push(format!("{} {}", headline.label, node.headline()));
    }
    for counter in card.iter().flat_map(|card| &card.counters) {
        let voters: Vec<&str> =
            counter.voters.iter().map(|id| node.roster[id.index()].name.as_str()).collect();
        parts.push(if voters.is_empty() {
            counter.to_string()
        } else {
            format!("{counter} ({})", voters.join(", "))
        });
    }
    if let Some(log) = log(node) {
        parts.push(counted(log.last_index as usize, "log entry"));
        if let Some(index) = log.commit_index() {
            parts.push(format!("{index} committed"));
        }
    }
    if node.waiting > 0 {
        parts.push(counted(node.waiting, "queued message"));
    }
    if let Some(belief) = &node.view.belief {
        let [thinks, truth] = [&belief.thinks, &belief.truth].map(|value| node.say(value));
        parts.push(format!("wrongly believes “{thinks}”: {truth}"));
    }
    parts.join(", ")
}

/// Returns the accessible name of the message at `index` in the frame's flights: `heartbeat #17 from n1 to n2, term 2, will be lost in transit`.
pub(super) fn describe_flight(view: &View<'_>, index: usize) -> String {
    let flight = &view.frame.flights[index];
    let kind = view.meta.message_name(flight.kind);
    let name = flight.label.as_ref().unwrap_or(&kind);
    let fate = match flight.fate {
        FlightFate::Arrives => "",
        FlightFate::Dies { at_cut: true, .. } => ", will be lost: its link is cut",
        FlightFate::Dies { .. } => ", will be lost in transit",
        FlightFate::HeldByHand => ", held for manual delivery",
        FlightFate::HeldAtCut => ", held by the partition",
        FlightFate::HeldAtDoor => ", queued at a paused node",
        FlightFate::HeldAtDisk => ", waiting for a disk write",
    };
    let (from, to) = (view.node_name(flight.from), view.node_name(flight.to));
    let copy = flight.copy_of.map_or_else(String::new, |id| format!(", a duplicate of {id}"));
    let forged = if flight.forged { ", a lie" } else { "" };
    format!("{name} {} from {from} to {to}, {}{forged}{copy}{fate}", flight.id, flight.summary)
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_core::registry::catalogue;
    use playground_engine::action::Command;
    use playground_engine::id::NodeId;
    use playground_engine::view::Lens;

    #[test]
    fn a_node_is_described_with_the_counter_of_its_card() {
        let mut session =
            playground_core::registry::find("pbft").unwrap().scenario("normal-request").unwrap().session;
        session.seek(17);
        let mut frame = session.frame(&Lens::default());
        session.illustrate(&mut frame);
        let label = describe_node(session.meta(), &frame.nodes[1], &frame.annotations);
        assert_eq!(label, "n2, backup, view 0, commits 1 of 3, 1 log entry");
    }

    #[test]
    fn a_crashed_node_is_called_crashed_once() {
        for entry in catalogue() {
            let mut session = entry.scenario(entry.scenarios[0].id).unwrap().session;
            let command = Command::Crash(NodeId(0));
            if session.command(command).is_ok() {
                let label = describe_node(
                    session.meta(),
                    &session.frame(&Lens::default()).nodes[0],
                    &Annotations::default(),
                );
                assert_eq!(label.matches("crashed").count(), 1, "{}: {label}", entry.meta.slug);
            }
        }
    }
}
