//! No false alarm: with no twin on, a property fails only in a run that has violated one of its assumptions.
//!
//! `CHAOS_OF=lock,crdt` restricts these tests to some protocols, and `CHAOS_SEEDS=1000` sets the number of seeds.

use crate::support::{entries, seeds};
use all_systems::open;
use playground_core::chaos::{ExtraFaults, Plan, run_with};
use playground_core::param::{ParamGroup, ParamKind};
use playground_core::registry::Entry;
use playground_core::view::Standing;

/// The defaults, then each other value of each choice and flag that is not a twin.
fn designs(entry: &Entry) -> Vec<Vec<(&'static str, u64)>> {
    let specs = entry.meta.params.iter();
    let switches =
        specs.filter(|spec| spec.group != ParamGroup::Twin && !matches!(spec.kind, ParamKind::Number { .. }));
    let others = switches.flat_map(|spec| {
        let values = (0..=spec.bounds().1).filter(|value| *value != spec.default_value());
        values.map(|value| vec![(spec.id, value)])
    });
    std::iter::once(vec![]).chain(others).collect()
}

/// The first false alarm of a design, as a sentence with its link.
fn false_alarm(entry: &Entry, params: &[(&str, u64)], extra: ExtraFaults) -> Option<String> {
    let plan = Plan { commands: 60, byzantine_max: entry.meta.behaviours.len().min(2), ..Plan::default() };
    seeds(if params.is_empty() { 30 } else { 6 }).find_map(|seed| {
        let report = run_with(entry, params, seed, &plan, extra).unwrap();
        let (id, _) = report.broken?;
        let findings = open(&report.recipe).unwrap().findings();
        let property = findings.property(id).filter(|property| property.standing() == Standing::Broken)?;
        let (slug, failure, link) = (entry.meta.slug, property.failure.as_ref()?, report.recipe.to_link());
        Some(format!("{slug} {params:?} seed {seed}: {id}: {failure}\n  {link}"))
    })
}

fn assert_no_false_alarm(extra: ExtraFaults) {
    let alarms: Vec<String> = entries()
        .flat_map(|entry| {
            designs(entry).into_iter().filter_map(move |params| false_alarm(entry, &params, extra))
        })
        .collect();
    assert!(alarms.is_empty(), "{}", alarms.join("\n"));
}

#[test]
fn pauses_crashes_and_hanging_disks_raise_no_false_alarm() {
    assert_no_false_alarm(ExtraFaults::Stalls);
}

#[test]
fn early_timers_and_wrong_clocks_raise_no_false_alarm() {
    assert_no_false_alarm(ExtraFaults::Timing);
}

#[test]
fn disks_that_lose_data_raise_no_false_alarm() {
    assert_no_false_alarm(ExtraFaults::DataLoss);
}
