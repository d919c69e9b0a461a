//! The formulas of `multi-paxos`.

use super::Case;

const BUSY: &[(&str, u64)] = &[("client-load-ms", 97)];

/// Timeouts that rarely let two servers try at once.
const WIDE: &[(&str, u64)] = &[("election-timeout-max-ms", 900)];

const MESSAGES_PER_COMMAND: Case = Case {
    measure: "messages-per-command",
    base: BUSY,
    also: &[&[("n", 1)], &[("clients", 5), ("window", 1)], &[("heartbeat-ms", 5)]],
    run: "run 3 s",
    seeds: 1,
    tolerance_percent: 6,
    tolerance_milli: 0,
};

const MESSAGES_PER_TAKEOVER: Case = Case {
    measure: "messages-per-takeover",
    base: WIDE,
    also: &[&[("election-timeout-max-ms", 300)]],
    run: "until election\nrun 80 ms",
    seeds: 20,
    tolerance_percent: 10,
    tolerance_milli: 0,
};

pub(super) const CASES: &[Case] = &[
    MESSAGES_PER_COMMAND,
    Case { measure: "messages-per-slot", tolerance_percent: 8, ..MESSAGES_PER_COMMAND },
    MESSAGES_PER_TAKEOVER,
    Case { measure: "ballots-per-leader", tolerance_percent: 15, ..MESSAGES_PER_TAKEOVER },
    Case { measure: "consensus-time-p50", run: "run 2 s", tolerance_percent: 15, ..MESSAGES_PER_COMMAND },
];
