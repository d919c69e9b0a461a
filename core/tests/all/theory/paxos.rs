//! The formulas of `paxos`.

use super::Case;

const ALONE: &[(&str, u64)] = &[("proposers", 1)];

const MESSAGES_PER_VALUE: Case = Case {
    measure: "messages-per-value",
    base: ALONE,
    also: &[&[("n", 15)], &[("learners", 5)], &[("ask-ms", 10)], &[("ballot-timeout-ms", 30)]],
    run: "run 600 ms",
    seeds: 2,
    tolerance_percent: 0,
    tolerance_milli: 0,
};

pub(super) const CASES: &[Case] = &[
    MESSAGES_PER_VALUE,
    Case { measure: "time-until-known", seeds: 8, tolerance_percent: 10, ..MESSAGES_PER_VALUE },
    Case { measure: "consensus-time-p50", seeds: 8, tolerance_percent: 15, ..MESSAGES_PER_VALUE },
    Case { measure: "ballots", ..MESSAGES_PER_VALUE },
];
