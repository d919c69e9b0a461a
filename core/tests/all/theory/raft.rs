//! The formulas of `raft`.

use super::Case;
use crate::support::play_to_end;

const BUSY: &[(&str, u64)] = &[("client-load-ms", 97)];

const TAKEOVER: Case = Case {
    measure: "takeover",
    base: &[("clients", 0)],
    also: &[&[("n", 3)], &[("election-timeout-max-ms", 160)]],
    run: "until 900 ms\ncrash leader\nuntil election",
    seeds: 24,
    tolerance_percent: 16,
    tolerance_milli: 0,
};

const COMMAND_LATENCY: Case = Case {
    measure: "command-latency",
    base: BUSY,
    also: &[&[("n", 1)], &[("clients", 5)], &[("clients", 5), ("entries-max", 1)], &[("heartbeat-ms", 5)]],
    run: "run 2 s",
    seeds: 1,
    tolerance_percent: 12,
    tolerance_milli: 0,
};

pub(super) const CASES: &[Case] = &[
    TAKEOVER,
    COMMAND_LATENCY,
    Case { measure: "commit-latency", ..COMMAND_LATENCY },
    Case { measure: "consensus-time-p50", ..COMMAND_LATENCY },
    Case { measure: "messages-per-command", run: "run 6 s", ..COMMAND_LATENCY },
    Case {
        measure: "messages-per-election",
        run: "until election\nrun 80 ms",
        seeds: 40,
        tolerance_percent: 20,
        ..TAKEOVER
    },
    Case {
        measure: "split-votes",
        base: &[("clients", 0), ("n", 3), ("election-timeout-max-ms", 210)],
        also: &[&[("n", 5)], &[("election-timeout-max-ms", 150)]],
        run: "links take 15 ms\nuntil election",
        seeds: 100,
        tolerance_percent: 25,
        tolerance_milli: 30,
    },
];

#[test]
fn a_command_that_had_to_find_the_leader_has_no_theory_beside_it() {
    let theory = |line: &str| {
        let text =
            format!("protocol raft\nuntil there is a leader\nrun 100 ms\n{line}\nuntil c1 is answered");
        let session = play_to_end(&text);
        session.measures().values.into_iter().find(|own| own.id == "command-latency").unwrap().theory
    };
    assert_eq!(theory("c1 puts x 1 via first follower"), None);
    assert_eq!(theory("c1 puts x 1 via leader"), Some(60_000.0));
}
