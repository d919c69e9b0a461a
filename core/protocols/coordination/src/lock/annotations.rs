//! The subject of a step, and what the topology says about clients, services and the storage.

use super::ghost::holder;
use super::message::{Msg, Refusal};
use super::state::{Client, Hold, Item, Lease, Service, Word};
use super::{Disk, Lock, Part, rules};
use playground_engine::prelude::*;
use playground_engine::protocol::{Past, PastStep, Tone};
use playground_engine::toolkit::pictures::{as_node, value_in};
use playground_engine::view::{Counter, Epoch, Frame, NodeCard, StepSubject};

/// Returns the lock and client involved in the most recent step that concerns a lock.
pub(super) fn subject(protocol: &Lock, past: &Past<'_, Lock>) -> StepSubject {
    let named = |step: &PastStep<Lock>| {
        let main = past.reason.filter(|_| step.step == past.step);
        let value = |name| main.and_then(|why| why.value(name)).or_else(|| value_in(step, name));
        let actor = Some(step.change.as_ref()?.node).filter(|id| id.index() < protocol.clients);
        let client = as_node(value("client")).or(actor).or_else(|| Some(step.message.as_ref()?.0))?;
        Some(StepSubject::new("lock", value("lock")?).and("client", client))
    };
    past.steps.iter().rev().find_map(named).unwrap_or_default()
}

/// Returns the client and the lock that the current step concerns.
pub(super) fn claim(past: &Past<'_, Lock>) -> Option<(NodeId, Item)> {
    let lock = Item::ALL.iter().find(|lock| past.subject.value("lock") == Some((**lock).into()))?;
    Some((as_node(past.subject.value("client"))?, *lock))
}

pub(super) fn annotate(protocol: &Lock, past: &Past<'_, Lock>, frame: &mut Frame) {
    frame.annotations.phases = phases(protocol, past);
    for (id, cell) in past.nodes.iter() {
        let card = frame.card_mut(id);
        match cell {
            Cell::Up(Part::Client(client)) => *card = client_card(protocol, past, id, client),
            Cell::Up(Part::Service(Service { leases, .. })) | Cell::Down(Disk::Service(leases)) => {
                card.value = grants(past, leases);
            }
            Cell::Up(Part::Storage(storage)) | Cell::Down(Disk::Storage(storage)) => {
                let objects = Item::WORDS.iter().zip(&storage.objects);
                let values = objects
                    .filter_map(|(lock, it)| Some(format!("{lock} = {}", Word::WORDS[it.value?.0 as usize])));
                card.value = values.collect::<Vec<_>>().join(", ");
            }
            Cell::Down(_) => card.value.clear(),
        }
    }
}

/// Returns the phase (acquire, hold or release) of the client that the current step concerns; `None` if it lost or does not want the lock.
fn phases(protocol: &Lock, past: &Past<'_, Lock>) -> Option<PhaseTrack> {
    let (id, lock) = claim(past)?;
    let client = past.nodes.playing::<Client>(id)?;
    let current = match client.holds[lock as usize] {
        Hold::Asking { .. } => 0,
        Hold::Held { owner, .. } if holder(protocol, past.nodes, lock as usize) == Some(owner) => 1,
        Hold::Releasing { .. } => 2,
        _ => return None,
    };
    let title = format!("lock {} for {}", Item::WORDS[lock as usize], past.name(id));
    Some(PhaseTrack::new(title, &["acquire", "hold", "release"], Some(current)))
}

fn grants(past: &Past<'_, Lock>, leases: &[Lease; 2]) -> String {
    match leases.map(|lease| lease.owner.map(|owner| past.name(owner.client))) {
        [Some(x), Some(y)] => format!("x to {x}, y to {y}"),
        [Some(x), None] => format!("x granted to {x}"),
        [None, Some(y)] => format!("y granted to {y}"),
        [None, None] => "nothing granted".into(),
    }
}

fn client_card(protocol: &Lock, past: &Past<'_, Lock>, id: NodeId, client: &Client) -> NodeCard {
    let (mut card, mut held) = (NodeCard::new("client"), vec![]);
    for (&lock, hold) in Item::ALL.iter().zip(&client.holds) {
        let name = Item::WORDS[lock as usize];
        match *hold {
            Hold::Free => {}
            Hold::Asking { .. } => card.value = format!("waiting for {name}…"),
            Hold::Releasing { .. } => card.value = format!("releasing {name}…"),
            Hold::Held { owner, token, .. } => {
                let is_old = holder(protocol, past.nodes, lock as usize) != Some(owner);
                // Of two locks, the card shows the token of one that is still held.
                if held.is_empty() {
                    // Redlock grants several tokens, which have no order. The client keeps the last one.
                    let has_one = protocol.has_tokens();
                    let text = format!("{}token {token}", if has_one { "" } else { "last " });
                    card.epoch = Some(Epoch::new(text, None, is_old && has_one));
                    (card.rank, card.role) = (Rank::Leads, format!("claims {name}"));
                }
                held.extend((!is_old).then_some(name));
            }
        }
        let grants = protocol.grants(hold, name).filter(|grants| !grants.is_reached());
        for counter in grants.map_or(vec![], |grants| Counter::of("grants", &grants)) {
            card.counters.push(counter.about(StepSubject::new("lock", lock), Tone::A));
        }
    }
    if !held.is_empty() {
        card.role = format!("holds {}", held.join(" and "));
    }
    // Each lock has its own token, and the card has room for only one.
    if held.len() > 1 {
        card.epoch = None;
    }
    if let Some(write) = client.write {
        card.value = format!("writing {}…", Word::WORDS[write.value as usize]);
    } else if card.value.is_empty() {
        card.value = last_result(past, id).unwrap_or_default().into();
    }
    card
}

/// Returns a label for client `id`'s latest outcome, such as `write rejected`; empty if it has since requested or released a lock.
fn last_result(past: &Past<'_, Lock>, id: NodeId) -> Option<&'static str> {
    let results = [
        (rules::ASK.words.id, ""),
        (rules::RELEASE.words.id, ""),
        (rules::STORED.words.id, "write stored"),
        (rules::NOT_STORED.words.id, "write rejected"),
        (rules::DEADLOCKED.words.id, "request refused"),
        (rules::LEARNS_LOSS.words.id, "lost the lock"),
        (rules::TOO_LATE.words.id, "lease expired"),
    ];
    let mut steps =
        past.steps.iter().rev().filter(|step| step.change.as_ref().is_some_and(|it| it.node == id));
    steps.find_map(|step| Some(results.iter().find(|(rule, _)| step.rules.contains(rule))?.1))
}

pub(super) fn label(msg: Msg) -> String {
    let (verb, lock) = match msg {
        Msg::Acquire { lock, .. } => ("acquire", lock),
        Msg::Queued { lock, .. } => ("wait for", lock),
        Msg::Extend { lock, .. } => ("renew", lock),
        Msg::Release { lock, .. } => ("release", lock),
        Msg::Released { lock, .. } => ("ack release", lock),
        Msg::Granted { token, .. } => return format!("grant, token {token}"),
        Msg::Write { value, token, .. } => {
            return format!("write {}, token {token}", Word::WORDS[value as usize]);
        }
        Msg::Refused { why: Refusal::Taken, .. } => return "no: taken".into(),
        Msg::Refused { why, .. } => return format!("no: {}", Refusal::WORDS[why as usize]),
        Msg::Stored { .. } => return "stored".into(),
        Msg::TooLate { .. } => return "write rejected".into(),
    };
    format!("{verb} {}", Item::WORDS[lock as usize])
}
