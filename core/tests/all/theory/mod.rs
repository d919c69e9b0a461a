//! A theory figure is shown only where its formula holds. Each measure that has a formula has a [`Case`] in the file of its protocol.
//! The case is played under many parameters and faults, and wherever the figure is shown, the measured mean must agree with it.

mod anti_entropy;
mod clock_sync;
mod failure_detector;
mod gossip;
mod leader_election;
mod multi_paxos;
mod paxos;
mod pbft;
mod primary_backup;
mod quorum;
mod raft;
mod two_phase_commit;

use crate::support::{entries, thousandths};
use playground_core::param::ParamKind;
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use playground_core::script::play_on;

/// How to measure one measure that has a formula.
struct Case {
    /// Id of the measure.
    measure: &'static str,
    /// Parameters under which the formula holds. The sweep varies one parameter at a time from here.
    base: &'static [(&'static str, u64)],
    /// Further variations of the base: extremes, and parameters that matter in combination.
    also: &'static [&'static [(&'static str, u64)]],
    /// The run, without its header. A variation in which it cannot be played is skipped.
    run: &'static str,
    /// The number of seeds to average over.
    seeds: u64,
    /// The largest deviation of the mean from theory, in per cent of the theory figure.
    tolerance_percent: u64,
    /// A deviation that is always allowed, in thousandths of the unit: for figures near zero.
    tolerance_milli: u64,
}

const CASES: [(&str, &[Case]); 12] = [
    ("anti-entropy", anti_entropy::CASES),
    ("clock-sync", clock_sync::CASES),
    ("failure-detector", failure_detector::CASES),
    ("gossip", gossip::CASES),
    ("leader-election", leader_election::CASES),
    ("multi-paxos", multi_paxos::CASES),
    ("paxos", paxos::CASES),
    ("pbft", pbft::CASES),
    ("primary-backup", primary_backup::CASES),
    ("quorum", quorum::CASES),
    ("raft", raft::CASES),
    ("two-phase-commit", two_phase_commit::CASES),
];

/// Lines that are played before the run of a case, each in a variation of its own.
const FAULTS: [&str; 5] = [
    "links take 5 ms",
    "links take 40 ms",
    "links lose 20 %",
    "links double 30 %",
    "clock of servers runs at 50 %",
];

type Values = Vec<(&'static str, u64)>;

/// The base, each other value of every choice and flag, half and twice every number, and the case's own variations.
fn variations(entry: &Entry, case: &Case) -> Vec<Values> {
    let one_at_a_time = entry.meta.params.iter().flat_map(|spec| {
        let base = case.base.iter().find(|(id, _)| *id == spec.id);
        let (base, (min, max)) = (base.map_or(spec.default_value(), |(_, value)| *value), spec.bounds());
        let values: Vec<u64> = match spec.kind {
            ParamKind::Number { .. } => vec![(base / 2).max(min), (base * 2).max(1).min(max)],
            _ => (min..=max).collect(),
        };
        values.into_iter().filter(move |value| *value != base).map(|value| vec![(spec.id, value)])
    });
    let changes =
        std::iter::once(vec![]).chain(one_at_a_time).chain(case.also.iter().map(|also| also.to_vec()));
    let over_base = |changed: Values| {
        let kept = case.base.iter().filter(|(id, _)| changed.iter().all(|(other, _)| other != id));
        kept.chain(&changed).copied().collect()
    };
    changes.map(over_base).collect()
}

/// The mean of a measure and of its theory figure over the seeds that show both. `None` if the first seed shows no figure.
fn means(entry: &Entry, case: &Case, params: &Values, fault: &str) -> Option<(u64, u64)> {
    let params: Vec<(String, u64)> = params.iter().map(|(id, value)| ((*id).into(), *value)).collect();
    let mut pairs = vec![];
    for seed in 1..=case.seeds {
        let recipe = Recipe { params: params.clone(), seed, ..Recipe::of(entry.meta) };
        let mut session = entry.open(&recipe).expect("the parameters are within their bounds");
        let is_played = play_on(&mut session, &format!("{fault}\n{}", case.run)).is_ok();
        let measured = session.measures().values.into_iter().find(|own| own.id == case.measure);
        let measured = measured.expect("the protocol has this measure");
        match (measured.value, measured.theory) {
            (Some(value), Some(theory)) if is_played => pairs.push((thousandths(value), thousandths(theory))),
            (_, theory) if seed == 1 && (theory.is_none() || !is_played) => return None,
            _ => {}
        }
    }
    let count = pairs.len() as u64;
    let (values, theories) = pairs.iter().fold((0, 0), |sums, pair| (sums.0 + pair.0, sums.1 + pair.1));
    Some((values.checked_div(count)?, theories / count))
}

/// A line for each variation of a case in which theory is shown and is wrong.
fn disagreements(entry: &Entry, case: &Case) -> Vec<String> {
    let name = format!("{} {}", entry.meta.slug, case.measure);
    let by_params = variations(entry, case).into_iter().map(|params| (params, ""));
    let by_faults = FAULTS.iter().map(|fault| (case.base.to_vec(), *fault));
    let disagreement = |(nth, (params, fault)): (usize, (Values, &str))| {
        let Some((value, theory)) = means(entry, case, &params, fault) else {
            return (nth == 0).then(|| format!("{name}: the base shows no value or no theory"));
        };
        let tolerance = (theory * case.tolerance_percent / 100).max(case.tolerance_milli);
        (value.abs_diff(theory) > tolerance)
            .then(|| format!("{name} {params:?} {fault}: measured {value}, theory {theory} (thousandths)"))
    };
    by_params.chain(by_faults).enumerate().filter_map(disagreement).collect()
}

fn cases_of(entry: &Entry) -> &'static [Case] {
    CASES.iter().find(|(slug, _)| *slug == entry.meta.slug).map_or(&[], |(_, cases)| cases)
}

#[test]
fn every_formula_has_a_case() {
    for entry in entries() {
        for measure in entry.meta.measures.iter().filter(|measure| measure.theory.is_some()) {
            let has_case = cases_of(entry).iter().any(|case| case.measure == measure.id);
            assert!(has_case, "{} {}", entry.meta.slug, measure.id);
        }
    }
}

#[test]
fn measurement_agrees_with_theory_wherever_theory_is_shown() {
    let wrong: Vec<String> = entries()
        .flat_map(|entry| cases_of(entry).iter().flat_map(|case| disagreements(entry, case)))
        .collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
