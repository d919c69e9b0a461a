//! Other names by which run texts and addresses call a system.

/// Pairs of a name and a slug. The names are earlier titles and common abbreviations.
pub(crate) const SYNONYMS: [(&str, &str); 7] = [
    ("2pc", "two-phase-commit"),
    ("2phasecommit", "two-phase-commit"),
    ("replicateddatatypes", "crdt"),
    ("quorumstorage", "quorum"),
    ("primaryandbackups", "primary-backup"),
    ("clocksynchronization", "clock-sync"),
    ("chandylamport", "snapshot"),
];
