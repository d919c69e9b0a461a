//! The subject of a step, the cards of the topology, and the labels of messages.

use super::message::Msg;
use super::properties::disk_of;
use super::state::{Answer, Client, Office, Server};
use super::writes::Writes;
use super::{Part, Partition, Policy};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Cell, Past, Tone};
use playground_engine::trace::Why;
use playground_engine::value::{Phrase, Say, Value};
use playground_engine::view::{Counter, Epoch, Frame, Rank, StepSubject};

/// The `StepSubject` key for the write that a step concerns, which is identified by its value.
pub(super) const WRITE: &str = "write of";

/// Returns the write most recently mentioned in a step's explanation.
pub(super) fn subject(past: &Past<'_, Partition>) -> StepSubject {
    let earlier = || past.steps.iter().rev().find_map(|step| step.reasons.iter().find_map(named_write));
    past.reason
        .as_ref()
        .and_then(named_write)
        .or_else(earlier)
        .map(|dish| StepSubject::new(WRITE, dish))
        .unwrap_or_default()
}

/// Returns the written value that the explanation `why` mentions, if any.
pub(super) fn named_write(why: &Why) -> Option<Value> {
    why.value("dish").or(why.value("lost"))
}

/// Returns whether some leader has a later epoch than node `id`. Always `false` if the policy lets every side of a partition write.
pub(super) fn is_superseded(protocol: &Partition, past: &Past<'_, Partition>, id: NodeId) -> bool {
    let epoch = disk_of(past.nodes, id).map(|disk| disk.epoch);
    let mut servers = protocol.servers().iter().filter_map(|id| past.nodes.playing::<Box<Server>>(id));
    protocol.policy != Policy::EverySide
        && servers.any(|server| server.leads() && Some(server.disk.epoch) > epoch)
}

pub(super) fn annotate(protocol: &Partition, past: &Past<'_, Partition>, frame: &mut Frame) {
    let server = |id| past.nodes.playing::<Box<Server>>(id);
    for (id, _) in past.nodes.iter() {
        let card = frame.card_mut(id);
        card.value = past
            .nodes
            .playing::<Client>(id)
            .map(|client| past.nodes.say(activity(client)))
            .unwrap_or_default();
        card.counters = server(id).and_then(|server| counter(protocol, server)).into_iter().collect();
        if protocol.servers().has(id) && server(id).is_none() {
            let (role, rank) = if has_crashed_as_leader(past, id) {
                ("was leader", Rank::Leads)
            } else {
                ("follower", Rank::Plain)
            };
            (card.role, card.rank) = (role.into(), rank);
        }
        let Some(disk) = disk_of(past.nodes, id).filter(|_| protocol.members().has(id)) else { continue };
        // The server that began an epoch only breaks a tie, so the label names that server only if there is a tie.
        let mut disks = protocol.members().iter().filter_map(|other| disk_of(past.nodes, other));
        let is_tied = disks.any(|other| other.epoch.round == disk.epoch.round && other.epoch != disk.epoch);
        let mut text = format!("epoch {}", disk.epoch.round);
        if is_tied && disk.epoch.by != id {
            text += &format!(" of {}", past.name(disk.epoch.by));
        }
        card.epoch =
            (disk.epoch.round > 0).then(|| Epoch::new(text, None, is_superseded(protocol, past, id)));
        if !protocol.is_witness(id) {
            let name = if disk.writes.kept().count() == 1 { "lunch: " } else { "" };
            card.value = past.nodes.say((name, brief(&disk.writes)));
        }
    }
}

fn has_crashed_as_leader(past: &Past<'_, Partition>, id: NodeId) -> bool {
    let mut changes = past.steps.iter().filter_map(|step| step.change.as_ref());
    let crash = changes.rfind(|change| change.node == id && matches!(*change.before, Cell::Up(_)));
    crash.is_some_and(|crash| matches!(&*crash.before, Cell::Up(Part::Server(server)) if server.leads()))
}

/// Returns a counter of a candidate's votes, or of the replicas storing a leader's oldest pending write; `None` once there are enough.
fn counter(protocol: &Partition, server: &Server) -> Option<Counter> {
    let (what, voters, subject) = match &server.office {
        Office::Asks { yes, .. } => ("votes", *yes, StepSubject::new("epoch", server.disk.epoch.round)),
        Office::Leads { pending, .. } => {
            // A witness counts towards the quorum, but keeps no copy.
            let what = if protocol.policy == Policy::Witness { "votes" } else { "copies" };
            pending.first().map(|write| (what, write.stored, StepSubject::new(WRITE, write.dish)))?
        }
        Office::None => return None,
    };
    let counter = Counter::new(what, voters.and(protocol.voters()).iter().collect(), protocol.needed());
    (counter.count < counter.needed).then(|| counter.about(subject, Tone::A))
}

/// Returns a label with the status of the client's last write: in progress, accepted, refused or unanswered.
fn activity(client: &Client) -> Phrase {
    let Some(wish) = client.wishes.last() else { return "".phrase() };
    let (before, after) = match wish.answer {
        Answer::None if client.open.is_some() => ("writing ", "…"),
        Answer::None => ("", ": no answer"),
        Answer::Accepted(_) => ("", " accepted"),
        Answer::Refused => ("", " refused"),
    };
    (before, wish.dish, after).phrase()
}

/// Summarises a replica's data for a label: `no value`, one or two values, or a count such as `3 siblings`.
fn brief(writes: &Writes) -> Phrase {
    match writes.kept().count() {
        0 => "no value".phrase(),
        1 | 2 => writes.phrase(),
        count => (count, " siblings").phrase(),
    }
}

pub(super) fn message_label(msg: &Msg) -> Phrase {
    match msg {
        Msg::Alive { .. } => "heartbeat",
        Msg::Claim { .. } => "vote?",
        Msg::Store { writes, .. } => return ("store ", brief(writes)).phrase(),
        Msg::Yes { .. } => "yes",
        Msg::No { .. } => "no",
        Msg::Put { dish, .. } => return ("write ", dish.phrase()).phrase(),
        Msg::Accepted { .. } => "accepted",
        Msg::Refused { .. } => "refused",
    }
    .phrase()
}
