//! The formulas of `pbft`.

use super::Case;

const MESSAGES_PER_REQUEST: Case = Case {
    measure: "messages-per-request",
    base: &[],
    also: &[
        &[("request-timeout-ms", 40)],
        &[("status-ms", 20)],
        &[("checkpoint-interval", 1), ("window", 1)],
    ],
    run: "c1 puts x 1\nc1 puts x 2\nc1 puts x 3\nrun 700 ms",
    seeds: 1,
    tolerance_percent: 3,
    tolerance_milli: 0,
};

pub(super) const CASES: &[Case] = &[
    MESSAGES_PER_REQUEST,
    Case {
        measure: "answer-time",
        run: "c1 puts x 1\nrun 250 ms",
        seeds: 3,
        tolerance_percent: 10,
        ..MESSAGES_PER_REQUEST
    },
    Case { measure: "consensus-time-p50", tolerance_percent: 10, ..MESSAGES_PER_REQUEST },
];
