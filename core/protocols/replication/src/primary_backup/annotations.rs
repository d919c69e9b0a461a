//! The subject of a step, the cards of the topology, and the labels of messages.

use super::message::Msg;
use super::state::{Monitor, Server};
use super::view::PHASES;
use super::{Node, PrimaryBackup, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Past, Tone};
use playground_engine::toolkit::client::{Answered, Client, ReplyOutcome};
use playground_engine::toolkit::labels;
use playground_engine::toolkit::registers::{Answer, Call, KEYS};
use playground_engine::value::{Phrase, Say};
use playground_engine::view::{Counter, Epoch, Frame, NodeCard, PhaseTrack, Rank, StepSubject};

/// Returns the view, and the log entry if any, that the current step's explanation refers to. Defaults to the latest view.
pub(super) fn subject(protocol: &PrimaryBackup, past: &Past<'_, PrimaryBackup>) -> StepSubject {
    let value = |name| past.reason?.value(name);
    if let Some((entry, store)) =
        value("number").zip(past.actor().and_then(|id| protocol.store(past.nodes, id)))
    {
        return StepSubject::new("view", store.view.number).and("entry", entry);
    }
    let changing =
        past.nodes.playing::<Monitor>(protocol.monitor()).filter(|monitor| monitor.change.is_some());
    let latest = changing.map_or(protocol.in_force(past.nodes).number, |monitor| monitor.book.number);
    StepSubject::new("view", value("view").unwrap_or(latest.into()))
}

pub(super) fn annotate(protocol: &PrimaryBackup, past: &Past<'_, PrimaryBackup>, frame: &mut Frame) {
    let in_force = protocol.in_force(past.nodes);
    let epoch =
        |view: u32| (view > 0).then(|| Epoch::new(format!("view {view}"), None, view < in_force.number));
    for (id, _) in past.nodes.iter() {
        let card = frame.card_mut(id);
        *card = NodeCard::new("client");
        if protocol.servers().has(id) {
            let (role, rank) = protocol.role(past, id);
            (card.role, card.rank) = (role.into(), rank);
            let store = protocol.store(past.nodes, id);
            card.epoch = store.and_then(|store| epoch(store.view.number));
            card.value = past.nodes.say(entries("log: ", store.map_or(0, |store| store.log.last_index())));
        } else if id == protocol.monitor() {
            (card.role, card.epoch) = ("monitor".into(), epoch(in_force.number));
        }
        match past.nodes.state(id) {
            Some(Node::Server(server)) => card.counters.extend(acks(protocol, past, id, server)),
            Some(Node::Monitor(monitor)) => card.counters.extend(positions(monitor)),
            Some(Node::Client(client)) => card.value = activity(client),
            None => {}
        }
    }
    let view = past.subject.number("view").unwrap_or(0) as u32;
    let monitor = past.nodes.playing::<Monitor>(protocol.monitor());
    let is_changing = monitor.is_some_and(|monitor| monitor.change.is_some());
    let monitor = monitor.filter(|monitor| monitor.book.number == view);
    let (current, remark) = match monitor.and_then(|monitor| monitor.change.as_ref()) {
        Some(change) => (Some(usize::from(change.chosen.is_some())), " (forming)"),
        None if view != in_force.number => (None, " (over)"),
        None if is_changing => (Some(2), " (ending)"),
        None if past.nodes.state(in_force.primary).is_none() => (Some(2), " (primary down)"),
        None => (Some(2), ""),
    };
    frame.annotations.phases =
        (view > 0).then(|| PhaseTrack::new(format!("view {view}{remark}"), PHASES, current));
}

impl PrimaryBackup {
    /// Returns the role name and rank to display for server `id`. A crashed server's role is derived from its disk.
    pub(super) fn role(&self, past: &Past<'_, Self>, id: NodeId) -> (&'static str, Rank) {
        let view = self.store(past.nodes, id).map(|store| store.view).unwrap_or_default();
        let leads = past.nodes.playing::<Server>(id).map_or(view.primary == id, |server| server.leads);
        let in_force = self.in_force(past.nodes).number;
        match () {
            () if view.number == 0 => ("no view", Rank::Plain),
            () if view.number < in_force && !leads => ("left out", Rank::Plain),
            () if view.number < in_force => ("old primary", Rank::Leads),
            () if view.primary != id => ("backup", Rank::Plain),
            () if view.number > in_force => ("next primary", Rank::Tries),
            () => ("primary", Rank::Leads),
        }
    }
}

/// Returns the “acks” counter to display on a primary: the backups that have the log entry that is pending or was just acknowledged.
/// For a server that is about to become primary, counts the backups that have its whole log.
fn acks(
    protocol: &PrimaryBackup,
    past: &Past<'_, PrimaryBackup>,
    id: NodeId,
    server: &Server,
) -> Option<Counter> {
    let (view, last) = (server.store.view, server.store.log.last_index());
    let (backups, subject) = (view.members.without(id), StepSubject::new("view", view.number));
    let having = |entry| backups.iter().filter(|backup| server.has[backup.index()] >= Some(entry)).collect();
    let has_acted = past.actor() == Some(id);
    let counter = if server.leads {
        let entry =
            past.subject.number("entry").filter(|_| has_acted).unwrap_or(server.store.acknowledged + 1);
        if protocol.is_hasty() || entry > last {
            return None;
        }
        let needed = protocol.copies(view).max(protocol.copies_min);
        Counter::new("acks", having(entry), needed).about(subject.and("entry", entry), Tone::B)
    } else if protocol.role(past, id).1 == Rank::Tries && server.store.promised == view.number {
        Counter::new("acks", having(last), backups.count()).about(subject, Tone::B)
    } else {
        return None;
    };
    let is_filled_now = has_acted && past.reason.is_some_and(|why| why.is(&rules::SAYS_OK));
    (counter.count < counter.needed || is_filled_now).then_some(counter)
}

/// Returns the “replies” counter to display while the monitor waits for servers to report their log positions in a view change.
fn positions(monitor: &Monitor) -> Option<Counter> {
    let change = monitor
        .change
        .as_ref()
        .filter(|change| change.chosen.is_none() && change.reports.len() < change.asked.count())?;
    let counter = Counter::new(
        "replies",
        change.reports.iter().map(|report| report.server).collect(),
        change.asked.count(),
    );
    Some(counter.about(StepSubject::new("view", monitor.book.number), Tone::A))
}

/// Returns a client's status text: its pending command, or else the result of its last command.
fn activity(client: &Client) -> String {
    match (client.outstanding, client.answered) {
        (Some(pending), _) => format!("{}…", command(pending.call)),
        (None, Some(Answered { call: call @ Call::Get { .. }, answer })) => {
            format!("{} = {answer}", command(call))
        }
        (None, Some(Answered { call: Call::Add { .. }, .. })) => labels::client(client),
        (None, Some(Answered { call, answer })) => format!("{call}: {answer}"),
        (None, None) => String::new(),
    }
}

/// Formats a client command for display, such as `read x` or `x ← 7`.
pub(super) fn command(call: Call) -> String {
    match call {
        Call::Get { key } => format!("read {}", KEYS[usize::from(key)]),
        write => write.to_string(),
    }
}

fn entries(prefix: &'static str, count: u64) -> Phrase {
    (prefix, count, if count == 1 { " entry" } else { " entries" }).phrase()
}

pub(super) fn message_label(msg: &Msg) -> Phrase {
    match msg {
        Msg::Request { command: asked } => command(asked.0.call).phrase(),
        Msg::Reply { answer } => match answer.0.outcome {
            ReplyOutcome::Applied(answer @ Answer::Value(_)) => ("value ", answer).phrase(),
            ReplyOutcome::Applied(answer) => answer.phrase(),
            ReplyOutcome::NotLeader { .. } => "not primary".phrase(),
        },
        Msg::Update { updates, .. } => match &updates[..] {
            [only] => ("update ", command(only.call)).phrase(),
            _ => entries("update ", updates.len() as u64),
        },
        Msg::Ack { has: 0, .. } => "ack".phrase(),
        Msg::Ack { has, .. } => ("ack entry ", *has).phrase(),
        Msg::TooOld { .. } => "view too old".phrase(),
        Msg::Beat { .. } => "heartbeat".phrase(),
        Msg::Inquiry { .. } => "log position?".phrase(),
        Msg::Position { last, .. } => entries("has ", *last),
        Msg::Lead { view, .. } => ("lead view ", *view).phrase(),
        Msg::State { log, .. } => entries("copy ", log.0.last_index()),
        Msg::Ready { .. } => "ready".phrase(),
        Msg::InForce { primary, .. } => (*primary, " is primary").phrase(),
        Msg::Resume { view, .. } => ("resume view ", *view).phrase(),
        Msg::Resync { log, .. } => entries("resync ", log.0.last_index()),
    }
}
