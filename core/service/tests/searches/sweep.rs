//! Sweeps.

use crate::catalogue;
use crate::{finish, scenario, start};
use playground_core::recipe::Recipe;
use playground_core::registry;
use playground_service::Task;
use playground_service::sweep::{Grid, Measure, Plan, Report, Request, Source, Sweep, Tally, Verdict};
use std::ops::Range;

fn sweep(run: Recipe, overrides: &[(&str, u64)], seeds: Range<u64>) -> Sweep {
    let overrides = overrides.iter().map(|(id, value)| ((*id).into(), *value)).collect();
    start(Request { run, overrides, seeds })
}

fn measure<'a>(report: &'a Report, id: &str) -> &'a Measure {
    report.measures.iter().find(|measure| measure.id == id).unwrap()
}

#[test]
fn a_scenario_waits_for_what_it_needs_under_every_seed_and_value() {
    let report = finish(&mut sweep(scenario("lock", "late-writer"), &[], 0..20));
    assert_eq!(measure(&report, "late-writes").tally.values, [1_000.0; 20]);
    let report = finish(&mut sweep(scenario("leader-election", "crash"), &[("lease-ms", 2_000)], 0..20));
    assert_eq!(measure(&report, "takeover").tally.values.len(), 20);
}

#[test]
fn a_stopped_sweep_has_played_its_first_seeds() {
    let mut task = sweep(scenario("raft", "leader-crash"), &[("election-timeout-min-ms", 250)], 5..50);
    task.advance_until(|task| task.progress() == 3);
    let report = task.report();
    assert_eq!((report.verdict(), &*report.sentence()), (Verdict::Unfinished, "Played 3 of 45 runs."));
    let Measure { tally, seeds, .. } = measure(&report, "recovery");
    assert_eq!((&seeds[..], tally.caveat()), (&[5, 6, 7][..], None), "whoever leads can crash");
    // With the scenario's own timeouts, recovery takes 194 to 236 ms under these seeds.
    let mut recovery_ms: Vec<_> = tally.values.iter().map(|value| *value as u64 / 1_000_000).collect();
    recovery_ms.sort_unstable();
    assert_eq!(recovery_ms, [288, 304, 573]);
}

#[test]
fn the_reports_of_two_ranges_merge_into_that_of_the_whole() {
    let report = |seeds| finish(&mut sweep(Recipe::new("paxos"), &[("proposers", 1)], seeds));
    let mut merged = report(0..3);
    merged.merge(report(3..8));
    assert_eq!((merged.verdict(), measure(&merged, "time-until-known").seeds.len()), (Verdict::Complete, 8));
    assert_eq!(merged, report(0..8));
}

#[test]
fn a_failure_is_that_of_the_least_seed_in_any_order_of_merging() {
    let source = Source::text(catalogue(), "protocol raft\nrestart n1".into(), "run.txt".into());
    let plan =
        Plan::new(registry::find("raft").unwrap(), Recipe::new("raft"), source, Some("recovery")).unwrap();
    for seeds in [[4, 9], [9, 4]] {
        let mut merged = plan.empty_report(0);
        for seed in seeds {
            let mut part = plan.empty_report(1);
            plan.play(seed, &mut part);
            merged.merge(part);
        }
        assert_eq!(merged.verdict(), Verdict::Failed);
        assert!(merged.failure().unwrap().starts_with("run.txt, seed 4, line 2"), "{merged:?}");
    }
}

#[test]
fn statistics_and_histograms_keep_small_values() {
    let statistics = |thousandths: &[f64]| {
        let mut tally = Tally::default();
        tally.values.extend(thousandths);
        tally.statistics()
    };
    let mut rare = vec![0.0; 3_000];
    rare[0] = 1_000.0;
    assert_eq!(statistics(&rare).mean(), Some(0.000_333_3));
    let tiny = statistics(&[3e-6, 1e-6]);
    assert_eq!([tiny.min(), tiny.mean(), tiny.max()], [1e-9, 2e-9, 3e-9].map(Some));
    assert_eq!(tiny.on_grid(Grid::covering(1e-9, 3e-9)).values(), [100, 300]);
}
