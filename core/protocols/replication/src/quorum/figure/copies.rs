//! What happens to the replicas' copies outside the two quorums: read repair, handoff, write-back, and the loss of a version.

use super::annotations::brief;
use super::conclusion::result;
use super::pair::Pair;
use super::rounds::PastRound;
use crate::quorum::message::Msg;
use crate::quorum::state::{Held, Replica};
use crate::quorum::{Disk, Part, Quorum, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Cell, Past, PastMessage, Tone};
use playground_engine::view::figure::sets::{Delivery, SetTransfer};

pub(super) fn replica_in(cell: &Cell<Part, Disk>) -> Option<&Replica> {
    if let Cell::Up(Part::Replica(replica)) | Cell::Down(Disk::Replica(replica)) = cell {
        Some(replica)
    } else {
        None
    }
}

/// Returns the read repairs, hinted handoffs and write-backs to draw as arrows, keeping only the latest of repeated messages.
/// Omits repairs and handoffs that had already been delivered or lost when the last of `rounds` began.
pub(super) fn transfers(past: &Past<'_, Quorum>, rounds: &[PastRound], pair: &Pair<'_>) -> Vec<SetTransfer> {
    let since = rounds.last().map_or(0, |round| round.began);
    let mut transfers: Vec<SetTransfer> = vec![];
    for message @ PastMessage { from, to, end, .. } in &past.messages {
        let is_recent = end.is_none_or(|end| end.step > since);
        let (name, tone, sender, held) = match &*message.msg {
            Msg::Repair { held } if is_recent => ("read repair", Tone::C, None, held),
            Msg::Hand { held } if is_recent => ("handoff", Tone::D, Some(from.index()), held),
            Msg::Store { number, held, .. }
                if pair.write_back.is_some_and(|round| (round.client, round.number) == (*from, *number)) =>
            {
                ("write-back", Tone::B, None, held)
            }
            _ => continue,
        };
        let delivery = match end {
            None => Delivery::InFlight,
            Some(end) if end.is_lost => Delivery::Lost,
            Some(_) => Delivery::Delivered,
        };
        let label = format!("{}: {name} {}", past.name(*from), brief(held));
        transfers.retain(|earlier| (&earlier.label, earlier.to) != (&label, to.index()));
        transfers.push(SetTransfer::new(label, tone, sender, to.index(), delivery));
    }
    transfers
}

/// Describes the latest read repair, hinted handoff or tombstone purge; `None` if a request or reply has had an effect since then.
pub(super) fn last_event(past: &Past<'_, Quorum>) -> Option<String> {
    let silent = [
        rules::IS_BACK.words.id,
        rules::HAS_ENOUGH.words.id,
        rules::IS_FREE.words.id,
        rules::STILL_KEEPS.words.id,
    ];
    let step = past.steps.iter().rfind(|step| step.rules.iter().any(|rule| !silent.contains(rule)))?;
    let change = step.change.as_ref()?;
    let node = past.name(change.node);
    if step.rules.contains(&rules::PURGES.words.id) {
        return Some(format!(
            "{node} has purged its tombstone, so it can no longer tell that an older value was deleted."
        ));
    }
    let sent = past.messages.iter().rfind(|message| message.sent_step == step.step);
    match sent.map(|sent| (past.name(sent.to), &*sent.msg)) {
        Some((to, Msg::Hand { held })) => {
            return Some(format!(
                "Hinted handoff: {node} has kept {} for {to}, and has tried to hand it over.",
                result(held)
            ));
        }
        Some((to, Msg::Repair { held })) if step.rules.contains(&rules::HAS_ENOUGH.words.id) => {
            return Some(format!(
                "Read repair: the late reply of {to} was out of date, so {node} has sent it {}.",
                result(held)
            ));
        }
        _ => {}
    }
    let (from, _, msg) = step.message.as_ref()?;
    let (name, held) = match &**msg {
        Msg::Repair { held } => ("Read repair", held),
        Msg::Hand { held } => ("Hinted handoff", held),
        _ => return None,
    };
    let (verb, cause) = match &replica_in(&change.before)?.held {
        own if !own.covers(held) => ("stored", ""),
        own if own == held => ("ignored", ", because it already has that version"),
        own if own.is_deleted() => ("ignored", ", because its tombstone is newer"),
        _ => ("ignored", ", because its own copy is newer"),
    };
    Some(format!("{name}: {node} has {verb} {} from {}{cause}.", result(held), past.name(*from)))
}

/// The newest versions of the value that a replica once stored, but has since overwritten with older ones or purged.
pub(super) struct Forgotten {
    pub(super) node: NodeId,
    pub(super) held: Held,
    /// Whether the replica now stores an older version than it once did, rather than having only purged a tombstone.
    pub(super) has_gone_back: bool,
}

/// Returns the replicas that have discarded their newest versions during the steps in `past`. Losses from disk faults are ignored.
pub(super) fn forgotten(quorum: &Quorum, past: &Past<'_, Quorum>) -> Vec<Forgotten> {
    let mut newest = vec![Held::default(); quorum.n];
    for step in past.steps {
        let Some(change) = &step.change else { continue };
        let Some(newest) = newest.get_mut(change.node.index()) else { continue };
        let is_own_act = step.delivered.is_some() || step.rules.contains(&rules::PURGES.words.id);
        match replica_in(&change.before) {
            before if before == replica_in(&change.after) => {}
            Some(before) if is_own_act => newest.merge(&before.held),
            _ => newest.0.clear(),
        }
    }
    let of_replica = |(index, held): (usize, Held)| {
        let node = NodeId::at(index);
        let now = quorum.store(past.nodes, node);
        let has_gone_back = !now.with_tombstones_of(&held).covers(&held);
        (!now.covers(&held)).then_some(Forgotten { node, held, has_gone_back })
    };
    newest.into_iter().enumerate().filter_map(of_replica).collect()
}

impl Forgotten {
    /// Returns a warning that the replica has reverted to an older version of the value.
    pub(super) fn warning(&self, quorum: &Quorum, past: &Past<'_, Quorum>) -> String {
        let (node, now) = (past.name(self.node), result(quorum.store(past.nodes, self.node)));
        let cause = if self.held.is_deleted() { " It no longer has its tombstone." } else { "" };
        format!("{node} has gone back from {} to {now}, an older version.{cause}", result(&self.held))
    }
}
