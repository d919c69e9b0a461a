//! The replicated stores, which can stand beside each other, and what each promises about reads.

use playground_engine::session::Session;
use playground_engine::view::Standing;

const LINEARIZABLE: &str = "Linearizable: reads are never stale.";

/// Each store's slug, and its promises, the strongest first. A promise is the id of a property, and a sentence.
pub(super) const STORES: [(&str, &[(&str, &str)]); 6] = [
    ("raft", &[("linearizable-history", LINEARIZABLE)]),
    ("multi-paxos", &[("linearizable-history", LINEARIZABLE)]),
    (
        "quorum",
        &[
            ("linearizable", LINEARIZABLE),
            ("fresh-read", "Reads see completed writes, but are not linearizable: a value can go back."),
        ],
    ),
    ("primary-backup", &[("one-history", "Reads see every acknowledged write.")]),
    (
        "chain",
        &[(
            "valid-replies",
            "Linearizable only if failed servers really stop: a cut-off tail can return stale data.",
        )],
    ),
    ("pbft", &[("linearizable-history", "Linearizable, even if fewer than a third of the replicas lie.")]),
];

/// Returns the sentence that says what a store promises at the session's current step. Returns `None` for any other system.
pub fn guarantee(session: &Session) -> Option<&'static str> {
    let (_, promises) = STORES.iter().find(|(slug, _)| *slug == session.meta().slug)?;
    if !super::titles::twins(session).is_empty() {
        return Some("A faulty variant promises nothing.");
    }
    let findings = session.findings();
    let holds = |id| findings.property(id).is_some_and(|property| property.standing() == Standing::Holds);
    Some(
        promises
            .iter()
            .find(|(id, _)| holds(id))
            .map_or("Reads can return stale data.", |(_, sentence)| sentence),
    )
}
