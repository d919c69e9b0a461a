//! Orders that are sold twice, and orders that are acknowledged and not sold.

use super::Retry;
use playground_engine::prelude::*;

pub(super) const ANOMALIES: &[Anomaly<Retry>] = &[
    Anomaly {
        kind: AnomalyKind::DuplicateEffect,
        note: "Retries and the network can deliver an order several times. It takes effect only once if the server checks its idempotency key.",
        detect: |step| {
            let (server, (client, number)) = (step.actor?, step.ghost.0.sold_again?);
            Some(step.say((server, " sells ", client, " a second ticket for order ", number)))
        },
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::LostWrite,
        note: "Idempotency keys prevent duplicates, not data loss. Sales are on the server’s disk only, and a client whose disk has lost its count of orders reuses keys that the server knows.",
        detect: |step| {
            let (client, number) = step.actor.and(step.ghost.0.lost)?;
            Some(step.say((
                client,
                " was told that it has a ticket for order ",
                number,
                ", but no sale for it is on record",
            )))
        },
        ..Anomaly::DEFAULT
    },
];
