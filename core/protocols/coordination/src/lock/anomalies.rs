//! The anomalies of a lock: two holders, a lost write, and a write that is stored twice.

use super::Lock;
use super::ghost::{LossCause, LostWrite};
use super::state::{Client, Hold, Item};
use playground_engine::prelude::*;

pub(super) const ANOMALIES: &[Anomaly<Lock>] = &[
    Anomaly {
        kind: AnomalyKind::TwoLockHolders,
        note: "A lease does not stop a client from believing that it still holds the lock. Only fencing protects the data, \
               and only once the later holder has written.",
        detect: two_holders,
        is_of_state: true,
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::LostWrite,
        note: "Fencing stops an earlier holder from overwriting a later holder's write. It needs tokens from a single service, a \
         storage that checks them, and disks that lose no data.",
        detect: lost_write,
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::DuplicateEffect,
        note: "The storage recognises a duplicate write by its sequence number, as long as its disk keeps those numbers.",
        detect: |step| {
            let write = step.actor.and(step.ghost.events().repeated_write)?;
            let what = step.say((write.lock, " ← ", write.value, " of ", write.owner.client));
            Some(format!("the write {what} was stored a second time"))
        },
        ..Anomaly::DEFAULT
    },
];

fn two_holders(step: &Observation<'_, Lock>) -> Option<String> {
    Item::ALL.iter().find_map(|&lock| {
        let holds = |id: &NodeId| {
            step.nodes
                .playing::<Client>(*id)
                .is_some_and(|c| matches!(c.holds[lock as usize], Hold::Held { .. }))
        };
        let holders = || (0..step.protocol.clients).map(NodeId::at).filter(holds);
        holders().nth(1)?;
        let names = step.say(holders().collect::<Vec<_>>());
        Some(format!("{names} each believe that they hold the lock on {}", step.say(lock)))
    })
}

fn lost_write(step: &Observation<'_, Lock>) -> Option<String> {
    let LostWrite { lock, value, client, cause } = step.actor.and(step.ghost.events().lost_write)?;
    let how = match cause {
        LossCause::Overwritten(late) => {
            step.say(("overwritten with ", late.value, " by ", late.owner.client, ", an earlier holder"))
        }
        LossCause::Disk => "lost with the storage's disk".into(),
        LossCause::ReusedNumber => "not stored: its number had been used before".into(),
    };
    Some(format!("the acknowledged write {} was {how}", step.say((lock, " ← ", value, " of ", client))))
}
