//! The state of a run at one step.

use super::panels::{self, Fact, Log, Quorum, Table};
use super::step::Step;
use super::{micros, string_union};
use playground_core::session::Session;
use playground_core::time::Time;
use playground_core::view::{self, FlightFate, Lens};
use serde::Serialize;
use tsify::Tsify;

/// The state of a run at one step. Times are simulated microseconds since its start.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
pub struct Frame {
    /// The number of steps taken. 0 is before the first.
    step: u64,
    /// The time of the step just taken.
    time_us: f64,
    /// The time of the next step, or `null` if nothing is pending.
    next_time_us: Option<f64>,
    /// Every node.
    nodes: Vec<NodeState>,
    /// The messages in flight, by ascending id.
    messages: Vec<Message>,
    /// The links that are cut. A cut in both directions is listed twice.
    cuts: Vec<Cut>,
    /// Values about the whole system.
    facts: Vec<Fact>,
    /// Tables about the whole system.
    tables: Vec<Table>,
    /// The titles of the faulty variants that are on. The run omits those rules, even if an explanation cites them.
    twins: Vec<&'static str>,
    /// The step just taken, or `null` at step 0.
    last_step: Option<Step>,
}

/// A node at one step.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
struct NodeState {
    /// Its name, as commands use it: `n1`.
    name: String,
    /// Server or client.
    kind: NodeKind,
    /// The protocol's word for its role: `leader`, `acceptor`.
    role: String,
    /// How prominent that role is.
    rank: Rank,
    /// Whether it runs.
    status: NodeStatus,
    /// Its most important value, such as its term.
    headline: Option<Headline>,
    /// Its Byzantine behaviour, or `null` if it is correct.
    byzantine: Option<&'static str>,
    /// Its clock minus the true time.
    clock_error_us: f64,
    /// The condition of its disk.
    disk: DiskState,
    /// Its running timers.
    timers: Vec<Timer>,
    /// The answers that it is collecting.
    quorum: Option<Quorum>,
    /// Its variables.
    facts: Vec<Fact>,
    /// Its logs.
    logs: Vec<Log>,
    /// Its tables.
    tables: Vec<Table>,
}

string_union! {
    /// Whether a node runs the protocol or uses its service.
    NodeKind from view::MemberKind { Server => "server", Client => "client", }
}

string_union! {
    /// Whether a node leads, is trying to lead or between two roles, or neither. It means the same in every protocol.
    Rank from view::Rank { Leads => "leads", Tries => "tries", Plain => "plain", }
}

string_union! {
    /// Whether a node runs. A paused node's messages and timers wait; a crashed one keeps only durable state.
    NodeStatus from view::Status { Up => "up", Paused => "paused", Crashed => "crashed", }
}

string_union! {
    /// A disk stores every write, completes none, or confirms writes but loses them in a crash.
    DiskState from view::DiskState { Works => "works", Hangs => "hangs", Forgets => "forgets", }
}

/// The most important value of a node.
#[derive(Serialize, Tsify)]
struct Headline {
    /// Its name: `term`.
    label: String,
    /// The value as the page shows it.
    value: String,
}

/// A running timer.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
struct Timer {
    /// Its purpose: `election timeout`.
    label: &'static str,
    /// When it was set.
    set_us: f64,
    /// When it fires, or `null` while the node's clock is stopped.
    due_us: Option<f64>,
}

/// A message in flight.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
struct Message {
    /// Its number. Messages are numbered from 1 in the order of sending.
    id: u64,
    /// The sender.
    from: String,
    /// The receiver.
    to: String,
    /// The protocol's name for it: `AppendEntries`.
    kind: &'static str,
    /// Its content in one line. Empty if more than 1,000 messages are in flight.
    summary: String,
    /// The step that sent it.
    sent_step: u64,
    /// When it was sent.
    sent_us: f64,
    /// When it arrives, or would arrive if it were not lost or held.
    arrives_us: f64,
    /// What will happen to it, unless a command intervenes.
    fate: Fate,
    /// When the network loses it, or `null` unless `fate` is `lost`.
    lost_us: Option<f64>,
    /// Whether a Byzantine sender has put it in place of the correct message.
    forged: bool,
}

string_union! {
    /// What the network will do with a message. One that arrives at a crashed node is lost there. A message is held in manual
    /// mode, at a cut link that keeps messages, at a paused receiver, or until its sender's disk has completed a write.
    Fate from FlightFate {
        Arrives => "arrives",
        Dies => "lost",
        HeldByHand => "held-manually",
        HeldAtCut => "held-at-cut",
        HeldAtDoor => "held-at-receiver",
        HeldAtDisk => "held-at-disk",
    }
}

/// One direction of a link that is cut.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct Cut {
    /// The sender.
    from: String,
    /// The receiver.
    to: String,
    /// Whether messages wait for the link to heal. If not, they are lost.
    holds_messages: bool,
}

impl Frame {
    pub(crate) fn new(session: &Session, lens: &Lens) -> Self {
        let frame = session.frame(lens);
        let cut = |cut: &view::CutLink| Cut {
            from: session.name(cut.from),
            to: session.name(cut.to),
            holds_messages: cut.holds,
        };
        let names = frame.nodes.first();
        Self {
            step: frame.step,
            time_us: micros(frame.now),
            next_time_us: frame.next_at.map(micros),
            nodes: frame.nodes.iter().map(|node| NodeState::new(session, node)).collect(),
            messages: frame.flights.iter().map(|flight| Message::new(session, flight)).collect(),
            cuts: frame.cuts.iter().map(cut).collect(),
            facts: names.map(|names| panels::facts(&frame.overview, names)).unwrap_or_default(),
            tables: names.map(|names| panels::tables(&frame.overview, names)).unwrap_or_default(),
            last_step: frame.last.as_ref().map(|step| Step::new(session, step)),
            twins: frame.twins,
        }
    }
}

impl NodeState {
    fn new(session: &Session, node: &view::NodeFrame) -> Self {
        let timer = |timer: &view::TimerFrame| Timer {
            label: timer.label,
            set_us: micros(timer.set_at),
            due_us: (timer.due < Time::NEVER).then(|| micros(timer.due)),
        };
        let headline =
            |fact: &view::Fact| Headline { label: fact.label.to_string(), value: node.say(&fact.value) };
        Self {
            name: node.name.clone(),
            kind: node.kind.into(),
            role: node.view.role.to_string(),
            rank: node.view.rank.into(),
            status: node.status.into(),
            headline: node.view.headline.as_ref().map(headline),
            byzantine: node.behaviour,
            clock_error_us: node.clock_error_us as f64,
            disk: node.disk.into(),
            timers: node.timers.iter().map(timer).collect(),
            quorum: node.view.quorum.as_ref().map(|quorum| Quorum::new(session, quorum)),
            facts: panels::facts(&node.view.panels, node),
            logs: panels::logs(&node.view.panels),
            tables: panels::tables(&node.view.panels, node),
        }
    }
}

impl Message {
    fn new(session: &Session, flight: &view::FlightFrame) -> Self {
        Self {
            id: flight.id.0,
            from: session.name(flight.from),
            to: session.name(flight.to),
            kind: session.meta().messages.get(usize::from(flight.kind)).map_or("", |kind| kind.name),
            summary: flight.summary.clone(),
            sent_step: flight.sent_step,
            sent_us: micros(flight.sent_at),
            arrives_us: micros(flight.arrives_at),
            fate: flight.fate.into(),
            lost_us: if let FlightFate::Dies { at, .. } = flight.fate { Some(micros(at)) } else { None },
            forged: flight.forged,
        }
    }
}
