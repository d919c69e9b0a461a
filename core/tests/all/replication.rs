//! The anomalies of primary-backup, quorum and partition in random runs and in scenarios: none where the design excludes
//! it, and each at the step where it happens.

use crate::support::{open_scenario, open_text, scenario_at_end, seeds};
use all_systems::{find, open};
use playground_core::chaos::{ExtraFaults, Plan, Report, run_with};
use playground_core::protocol::AnomalyKind;
use playground_core::trace::MarkKind;
use playground_core::view::{Findings, Standing};

type Design = &'static [(&'static str, u64)];

/// Random runs with crashes, partitions, pauses and hanging disks. No property may be broken in them.
fn random_runs(slug: &'static str, design: Design) -> impl Iterator<Item = (Report, Findings)> {
    seeds(6).map(move |seed| {
        let plan = Plan { commands: 60, ..Plan::default() };
        let report = run_with(find(slug).unwrap(), design, seed, &plan, ExtraFaults::Stalls).unwrap();
        let findings = open(&report.recipe).unwrap().findings();
        let broken = findings.properties.iter().find(|property| property.standing() == Standing::Broken);
        assert_eq!(broken, None, "{}", report.recipe.to_link());
        (report, findings)
    })
}

fn assert_no_anomaly_but(allowed: &[AnomalyKind], slug: &'static str, designs: &[Design]) {
    for (report, findings) in designs.iter().flat_map(|design| random_runs(slug, design)) {
        let other = findings.anomalies.iter().find(|anomaly| !allowed.contains(&anomaly.kind));
        assert_eq!(other, None, "{}", report.recipe.to_link());
        assert_eq!(report.missed, [""; 0], "{}", report.recipe.to_link());
    }
}

#[test]
fn synchronous_replication_has_no_anomaly_but_two_leaders() {
    let designs: [Design; 4] = [
        &[("clients", 3)],
        &[("clients", 2), ("min-copies", 1)],
        &[("clients", 2), ("mode", 1), ("remote", 1)],
        &[("n", 4), ("mode", 1), ("min-copies", 2)],
    ];
    assert_no_anomaly_but(&[AnomalyKind::TwoLeaders], "primary-backup", &designs);
}

/// Random runs also turn R and W.
#[test]
fn logical_versions_have_no_anomaly_while_quorums_overlap_and_never_resurrect_a_key() {
    let designs: [Design; 2] = [&[("versions", 1)], &[("versions", 2), ("clients", 3)]];
    for (report, findings) in designs.into_iter().flat_map(|design| random_runs("quorum", design)) {
        let violation = findings.property("fresh-read").unwrap().violated_assumption();
        let overlap_until = violation.map_or(u64::MAX, |(_, violation)| violation.step);
        let wrong = (findings.anomalies.iter()).find(|anomaly| {
            anomaly.first.step < overlap_until || anomaly.kind == AnomalyKind::ResurrectedKey
        });
        assert_eq!(wrong, None, "{}", report.recipe.to_link());
    }
}

#[test]
fn only_last_writer_wins_loses_writes_in_a_partition() {
    let designs: [Design; 5] = [
        &[("merge", 1)],
        &[("merge", 1), ("local-writes", 1)],
        &[("policy", 1)],
        &[("policy", 2)],
        &[("policy", 3)],
    ];
    assert_no_anomaly_but(&[AnomalyKind::TwoLeaders], "partition", &designs);
}

#[test]
fn purged_tombstones_and_sloppy_quorums_raise_no_false_alarm() {
    let designs: [Design; 3] = [
        &[("purge-ms", 200), ("stand-ins", 2)],
        &[("purge-ms", 200), ("versions", 1)],
        &[("purge-ms", 200), ("versions", 2)],
    ];
    let runs = designs.into_iter().flat_map(|design| random_runs("quorum", design));
    let purged = runs.filter(|(_, findings)| findings.property("never-older").unwrap().caveat().is_some());
    assert_ne!(purged.count(), 0, "no run purged a tombstone");
}

#[test]
fn the_first_scenario_of_primary_backup_loses_its_write_when_the_new_view_is_in_force() {
    let mut session = open_scenario("primary-backup", "ok-and-lost");
    session.seek(97);
    assert_eq!(session.findings().anomaly(AnomalyKind::LostWrite).unwrap().first.step, 62);
}

/// The scenario's ending says so.
#[test]
fn reads_of_turned_clients_are_stale_only_while_r_and_w_are_1() {
    let session = scenario_at_end("quorum", "turned");
    let turns: Vec<u64> = (session.recipe().commands.iter())
        .filter(|(_, command)| matches!(command, playground_core::action::Command::Operate { .. }))
        .map(|(step, _)| *step)
        .collect();
    let stale = session.findings().anomaly(AnomalyKind::StaleRead).unwrap().clone();
    assert!(turns[0] < stale.first.step && stale.latest.step < turns[3], "{turns:?} {stale:?}");
}

#[test]
fn a_read_that_misses_a_write_with_a_lower_w_is_marked() {
    let text = include_str!("../../protocols/replication/src/quorum/testdata/writers_w.txt");
    let mut session = open_text(text);
    let last = session.length();
    assert_eq!(session.steps(last..last + 1)[0].marks, [MarkKind::Lost]);
}
