//! The consensus protocols report a lost write or a stale read only where a twin or a violated assumption explains it.

use crate::support::{entries, scenario_at_end, seeds};
use all_systems::{find, open};
use playground_core::chaos::{ExtraFaults, Plan, run_with};
use playground_core::protocol::AnomalyKind;
use playground_core::view::Findings;

const SLUGS: [&str; 4] = ["raft", "paxos", "multi-paxos", "pbft"];

/// The anomalies other than two leaders, which all of them allow.
fn harm(findings: &Findings) -> Vec<&'static str> {
    let kinds = findings.anomalies.iter().map(|anomaly| anomaly.kind);
    kinds.filter(|kind| *kind != AnomalyKind::TwoLeaders).map(AnomalyKind::id).collect()
}

#[test]
fn no_write_is_lost_and_no_read_is_stale_while_disks_keep_their_data() {
    for entry in entries().filter(|entry| SLUGS.contains(&entry.meta.slug)) {
        let designs: &[&[(&str, u64)]] = match entry.meta.slug {
            "raft" => &[
                &[("n", 1), ("clients", 2)],
                &[("n", 3), ("clients", 3), ("snapshot-after", 2), ("reads", 2)],
            ],
            "pbft" => &[&[("clients", 3), ("checkpoint-interval", 2), ("window", 4)]],
            _ => &[&[("n", 1)], &[]],
        };
        let plan = Plan { byzantine_max: entry.meta.behaviours.len().min(1), ..Plan::default() };
        for (params, seed) in designs.iter().flat_map(|params| seeds(10).map(move |seed| (params, seed))) {
            let report = run_with(entry, params, seed, &plan, ExtraFaults::Timing).unwrap();
            let mut session = open(&report.recipe).unwrap();
            session.seek(session.length());
            let found = (report.broken, harm(&session.findings()));
            assert_eq!(found, (None, vec![]), "{}", report.recipe.to_link());
        }
    }
}

#[test]
fn only_these_scenarios_lose_a_write_or_read_stale_data() {
    let mut found = vec![];
    for entry in SLUGS.map(|slug| find(slug).unwrap()) {
        for scenario in entry.scenarios {
            let harm = harm(&scenario_at_end(entry.meta.slug, scenario.id).findings());
            found.extend(harm.iter().map(|id| format!("{}/{}: {id}", entry.meta.slug, scenario.id)));
        }
    }
    assert_eq!(
        found,
        [
            "raft/twin-no-up-to-date-check: lost-write",
            "raft/twin-local-read: stale-read",
            "raft/twin-follower-read: stale-read",
            "raft/twin-lease-read: stale-read",
            "raft/twin-early-read: stale-read",
            "paxos/twin-forget-promise: lost-write",
            "paxos/twin-shared-ballots: lost-write",
            "paxos/twin-forget-round: lost-write",
            "multi-paxos/twin-skip-phase-1: lost-write",
            "multi-paxos/twin-forget-promise: lost-write",
            "multi-paxos/twin-learn-any-ballot: lost-write",
            "pbft/twin-2f-plus-1: lost-write"
        ]
    );
}
