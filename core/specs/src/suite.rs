//! The whole check of one system: runs that must be accepted, and runs that must be rejected.

use crate::change;
use crate::replay::{OutOfScope, faulty_variants};
use crate::report::uses_table;
use crate::run::{self, Outcome, Run};
use crate::systems::System;
use crate::tlc::Tlc;
use crate::value::list;
use anyhow::Result;
use playground_core::recipe::Recipe;
use playground_core::registry;

/// The number of random runs of the correct system.
const SEEDS: u64 = 250;
/// Minimum number of those random runs that are in scope.
const IN_SCOPE_MIN: usize = 200;
/// The number of random runs of each faulty variant.
const FAULTY_SEEDS: u64 = 20;

/// Where a run comes from, which decides the verdict that it must get.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Scenario,
    Random,
    FaultyScenario {
        faulty_step: u64,
    },
    /// A random run of a faulty variant. If the run violates a property, TLC must reject that step or an earlier one.
    FaultyRandom {
        variant: &'static str,
        violated_at: Option<u64>,
    },
    /// A correct scenario with one wrong value at this step.
    Changed {
        step: u64,
    },
}

impl Kind {
    fn allows(self, rejected_step: Option<u64>) -> bool {
        match self {
            Self::Scenario | Self::Random => rejected_step.is_none(),
            Self::FaultyScenario { faulty_step } => rejected_step == Some(faulty_step),
            Self::FaultyRandom { violated_at, .. } => {
                violated_at.is_none_or(|latest| rejected_step.is_some_and(|step| step <= latest))
            }
            Self::Changed { step } => rejected_step == Some(step),
        }
    }
}

struct Case {
    name: String,
    kind: Kind,
    run: Run,
}

/// Checks a system, prints the report, and returns the failures.
pub(crate) fn check(tlc: &Tlc, system: &System) -> Result<Vec<String>> {
    println!("{}", system.slug);
    let cases = cases(system)?;
    let outcomes = run::check(tlc, system, &Vec::from_iter(cases.iter().map(|case| &case.run)))?;
    let results: Vec<_> = cases.iter().zip(&outcomes).collect();
    print_cases(system, &results)?;

    let (mut failures, mut uses) = (vec![], vec![]);
    for (Case { name, kind, run }, outcome) in &results {
        if !kind.allows(outcome.rejected_step()) {
            failures.push(format!(
                "{name} ({kind:?}) was {}\n      {}",
                run.describe(outcome)?,
                run.address(outcome)
            ));
        }
    }
    for (kind, title) in [(Kind::Scenario, "scenarios"), (Kind::Random, "random runs")] {
        let all = results.iter().filter(|(case, _)| case.kind == kind);
        let accepted: Vec<_> = all.clone().filter(|(_, outcome)| outcome.rejected_step().is_none()).collect();
        let steps: u64 = accepted.iter().map(|(case, _)| case.run.recipe.length).sum();
        let mapped: usize = accepted.iter().map(|(case, _)| case.run.mapped_steps()).sum();
        println!(
            "  {} of {} correct {title} accepted: {steps} steps, {mapped} of them mapped",
            accepted.len(),
            all.count()
        );
        uses.extend(accepted.iter().map(|(_, outcome)| &outcome.uses));
    }
    println!("{}", uses_table(system, &uses));

    if cases.iter().filter(|case| case.kind == Kind::Random).count() < IN_SCOPE_MIN {
        failures.push(format!("fewer than {IN_SCOPE_MIN} random runs are in scope"));
    }
    let unused = system.actions.iter().filter(|action| !uses.iter().any(|run| run.contains_key(**action)));
    failures.extend(unused.map(|action| format!("no run used {action}")));
    Ok(failures)
}

/// Returns the cases of a system, and prints those that are out of scope.
fn cases(system: &System) -> Result<Vec<Case>> {
    let (entry, mut cases) = (registry::find(system.slug)?, vec![]);
    let mut add = |name: String, kind: Kind, recipe: Recipe| -> Result<()> {
        match Run::new(system, recipe) {
            Ok(run) => cases.push(Case { name, kind, run }),
            Err(error) => println!("  {name}: not checked, {}", error.downcast::<OutOfScope>()?),
        }
        Ok(())
    };
    for scenario in entry.scenarios {
        let kind = system
            .faulty_step(scenario.id)
            .map_or(Kind::Scenario, |faulty_step| Kind::FaultyScenario { faulty_step });
        add(scenario.id.into(), kind, system.scenario(scenario.id)?)?;
    }
    for seed in 1..=SEEDS {
        add(format!("seed {seed}"), Kind::Random, system.random_run(seed, &[])?.recipe())?;
    }
    for (scenario, _) in system.faulty_steps {
        for twin in faulty_variants(&system.scenario(scenario)?)? {
            for seed in 1..=FAULTY_SEEDS {
                let played = system.random_run(seed, twin.params)?;
                let kind = Kind::FaultyRandom {
                    variant: twin.id,
                    violated_at: played.has_failed().then(|| played.present()),
                };
                add(format!("{}, seed {seed}", twin.id), kind, played.recipe())?;
            }
        }
    }
    let correct = Run::new(system, system.scenario(system.scenario_to_change)?)?;
    cases.extend(change::each_field(&correct.traces[0]).into_iter().map(|changed| Case {
        name: format!(
            "{}, where at step {} {}",
            system.scenario_to_change, changed.step, changed.description
        ),
        kind: Kind::Changed { step: changed.step },
        run: Run { recipe: correct.recipe.clone(), traces: vec![changed.trace] },
    }));
    Ok(cases)
}

/// Prints a verdict for each scenario and changed field, and a count for each faulty variant.
fn print_cases(system: &System, results: &[(&Case, &Outcome)]) -> Result<()> {
    for (Case { name, kind, run }, outcome) in results {
        match (kind, outcome.rejected_step()) {
            (Kind::Random | Kind::FaultyRandom { .. }, _) => {}
            (Kind::Changed { .. }, Some(step)) => println!("  {name}: rejected at step {step}"),
            _ => {
                let allowances =
                    list(outcome.uses.keys().filter(|name| !system.actions.contains(&name.as_str())));
                let with = if allowances.is_empty() { "" } else { "; with " };
                println!("  {name}: {}{with}{allowances}", run.describe(outcome)?);
            }
        }
    }
    let faulty = results.iter().filter_map(|(case, outcome)| match case.kind {
        Kind::FaultyRandom { variant, violated_at } => Some((variant, violated_at, outcome.rejected_step())),
        _ => None,
    });
    for runs in Vec::from_iter(faulty).chunk_by(|a, b| a.0 == b.0) {
        let violating = runs.iter().filter(|(_, violated_at, _)| violated_at.is_some()).count();
        let rejected = runs.iter().filter(|(.., rejected_step)| rejected_step.is_some()).count();
        println!(
            "  {}: {rejected} of {} random runs rejected; {violating} violate a property",
            runs[0].0,
            runs.len()
        );
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_kind_of_run_allows_only_its_verdicts() {
        let allowed = |kind: Kind| [None, Some(4), Some(5), Some(6)].map(|step| kind.allows(step));
        assert_eq!(allowed(Kind::Random), [true, false, false, false]);
        assert_eq!(allowed(Kind::FaultyScenario { faulty_step: 5 }), [false, false, true, false]);
        assert_eq!(
            allowed(Kind::FaultyRandom { variant: "", violated_at: Some(5) }),
            [false, true, true, false]
        );
        assert_eq!(allowed(Kind::Changed { step: 5 }), [false, false, true, false]);
    }
}
