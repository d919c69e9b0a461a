//! The state of a run as plain data, for a host's own scripts.

use playground_engine::id::NodeId;
use playground_engine::session::Session;
use playground_engine::time::{MS, Time};
use playground_engine::view::{
    AnomalyView, CellState, FlightFate, FlightFrame, Lens, LogCell, MemberKind, NodeFrame, Panel,
    PropertyView, Status,
};
use serde::Serialize;
use serde_json::{Value, json};

/// The most entries of a node's log that a snapshot has: the newest.
const LOG_ENTRIES_MAX: usize = 1_000;

/// The answer to `getState`. `docs/embedding.md` lists its fields.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Snapshot(Value);

impl Snapshot {
    /// Describes a session at its current step. `url` is the address of the full page at that step.
    pub fn new(session: &Session, playing: bool, url: &str) -> Self {
        let frame = session.frame(&Lens { log_entries_max: LOG_ENTRIES_MAX, log_from: None, panels: false });
        let findings = session.findings();
        let name = |id: NodeId| session.name(id);
        let message = |flight: &FlightFrame| {
            json!({
                "from": name(flight.from),
                "to": name(flight.to),
                "kind": session.meta().messages.get(usize::from(flight.kind)).map(|kind| kind.name),
                "summary": flight.summary,
                "sentMs": milliseconds(flight.sent_at),
                "held": matches!(flight.fate, FlightFate::HeldByHand | FlightFate::HeldAtCut),
            })
        };
        Self(json!({
            "protocol": session.meta().slug,
            "step": frame.step,
            "head": frame.head,
            "timeMs": milliseconds(frame.now),
            "playing": playing,
            "violated": frame.verdicts.iter().any(|verdict| !verdict.holds),
            "link": url.split_once('#').map(|(_, fragment)| fragment),
            "url": url,
            "fingerprint": format!("{:016x}", session.fingerprint()),
            "nodes": Value::from_iter(frame.nodes.iter().map(node)),
            "messages": Value::from_iter(frame.flights.iter().map(message)),
            "cuts": Value::from_iter(frame.cuts.iter().map(|cut| json!({ "from": name(cut.from), "to": name(cut.to) }))),
            "verdicts": Value::from_iter(findings.properties.iter().map(verdict)),
            "anomalies": Value::from_iter(findings.anomalies.iter().map(anomaly)),
        }))
    }
}

fn milliseconds(time: Time) -> f64 {
    time.us() as f64 / MS as f64
}

fn node(node: &NodeFrame) -> Value {
    let log = node.view.panels.iter().find_map(|panel| match panel {
        Panel::Log(log) => Some(Value::from_iter(log.cells.iter().filter_map(log_entry))),
        _ => None,
    });
    json!({
        "name": node.name,
        "kind": match node.kind {
            MemberKind::Server => "server",
            MemberKind::Client => "client",
        },
        "status": match node.status {
            Status::Up => "up",
            Status::Paused => "paused",
            Status::Crashed => "crashed",
        },
        "role": node.view.role,
        "log": log,
    })
}

/// Describes an entry; `None` for a gap.
fn log_entry(cell: &LogCell) -> Option<Value> {
    let state = match cell.state {
        CellState::Committed => "committed",
        CellState::Unaware => "committed-elsewhere",
        CellState::Uncommitted => "uncommitted",
        CellState::Doomed => "doomed",
        CellState::Betrayed => "conflicting",
        CellState::Gap => return None,
    };
    Some(json!({ "index": cell.index, "term": cell.term, "text": cell.text, "state": state }))
}

fn verdict(property: &PropertyView) -> Value {
    json!({
        "id": property.id,
        "text": property.text,
        "verdict": property.standing().id(),
        "failure": property.failure.as_ref().map(|failure| json!({ "step": failure.step, "text": failure.text })),
    })
}

fn anomaly(anomaly: &AnomalyView) -> Value {
    json!({ "id": anomaly.spec.id(), "step": anomaly.first.step, "text": anomaly.first.text })
}
