//! The systems that have a specification. Each module maps a system's state and messages to the specification's variables.

mod paxos;
mod raft;
mod two_phase;

use crate::trace::Trace;
use crate::value::list;
use anyhow::{Context, Result};
use playground_core::action::Command;
use playground_core::chaos::{self, Plan};
use playground_core::recipe::Recipe;
use playground_core::registry;
use playground_core::session::Session;
use std::collections::BTreeMap;

pub(crate) const ALL: [&System; 3] = [&two_phase::SYSTEM, &paxos::SYSTEM, &raft::SYSTEM];

type Setting = (&'static str, u64);

/// A system, and how its runs are checked.
pub(crate) struct System {
    pub(crate) slug: &'static str,
    /// The module in `tla/` that extends the specification.
    pub(crate) module: &'static str,
    /// The names under which the module counts the specification's actions. Any other name is an allowance for a difference.
    pub(crate) actions: &'static [&'static str],
    /// Maps a run to traces, or fails with [`OutOfScope`](crate::replay::OutOfScope).
    pub(crate) traces: fn(&Recipe) -> Result<Vec<Trace>>,
    /// The scenarios of faulty variants, each with the number of its faulty step.
    pub(crate) faulty_steps: &'static [(&'static str, u64)],
    /// The scenario in whose trace each field is changed.
    pub(crate) scenario_to_change: &'static str,
    /// Returns the parameters of the random run with a given seed.
    random_params: fn(u64) -> Vec<Setting>,
    /// The operations that a random run may invoke.
    operations: &'static [&'static str],
    /// The number of faults and operations in a random run.
    commands: u32,
    /// Maximum time between two faults or operations.
    gap_max_us: u64,
}

impl System {
    /// Plays a run with crashes, pauses, partitions, and lost, late and duplicated messages. `variant` has further parameters.
    ///
    /// The run repeats the commands of a chaos run, without the operations that are out of scope. It ends when a property fails.
    pub(crate) fn random_run(&self, seed: u64, variant: &[Setting]) -> Result<Session> {
        let params = [&(self.random_params)(seed), variant].concat();
        let down_max = seed.is_multiple_of(2).then_some(usize::MAX);
        let plan = Plan { commands: self.commands, gap_max_us: self.gap_max_us, down_max, ..Plan::default() };
        let entry = registry::find(self.slug)?;
        let planned = chaos::run(entry, &params, seed, &plan)?.recipe;
        let mut commands = BTreeMap::from_iter(planned.commands);
        commands.retain(|_, command| match command {
            Command::Operate { operation, .. } => {
                self.operations.contains(&entry.meta.operations[usize::from(*operation)].id)
            }
            _ => true,
        });
        let mut run = entry.open(&Recipe { commands: vec![], length: 0, ..planned })?;
        for step in 0..planned.length {
            // Once an operation has been left out, a command may name a message that does not exist.
            if commands.remove(&step).is_none_or(|command| run.command(command).is_err()) {
                run.step();
            }
            if run.has_failed() {
                break;
            }
        }
        Ok(run)
    }

    pub(crate) fn scenario(&self, id: &str) -> Result<Recipe> {
        Ok(registry::find(self.slug)?.scenario(id)?.session.recipe())
    }

    pub(crate) fn faulty_step(&self, scenario: &str) -> Option<u64> {
        self.faulty_steps.iter().find(|(id, _)| *id == scenario).map(|(_, step)| *step)
    }
}

pub(crate) fn find(slug: &str) -> Result<&'static System> {
    let system = ALL.into_iter().find(|system| system.slug == slug);
    system.with_context(|| {
        format!("“{slug}” is not covered: wanted a run of {}", list(ALL.map(|system| system.slug)))
    })
}

/// Returns the cluster size of a random run: 1 to 5, and most often 3 or 5.
fn cluster_size(seed: u64) -> u64 {
    [3, 5, 3, 4, 3, 2, 5, 3, 1, 5, 3][seed as usize % 11]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::replay::{OutOfScope, faulty_variants};
    use crate::report::describe_step;

    #[test]
    fn a_run_that_is_too_large_for_tlc_is_refused() -> Result<()> {
        for (text, reason) in [
            ("protocol paxos\nwith n 12", "at most 11 acceptors"),
            ("protocol raft\nwith clients 5, client-load-ms 10\nrun 5000 steps", "the logs are too long"),
        ] {
            let recipe =
                playground_core::script::RunText::parse(&playground_core::registry::catalogue(), text, None)?
                    .play()?
                    .session
                    .recipe();
            let error = (find(&recipe.protocol)?.traces)(&recipe).err().context(text)?;
            assert!(error.to_string().starts_with(reason), "{error}");
        }
        Ok(())
    }

    #[test]
    fn the_scope_and_the_faulty_steps_are_as_recorded() -> Result<()> {
        let mut listing = String::new();
        for system in ALL {
            let entry = registry::find(system.slug)?;
            for scenario in entry.scenarios {
                let (recipe, faulty_step) = (system.scenario(scenario.id)?, system.faulty_step(scenario.id));
                let is_faulty = !faulty_variants(&recipe)?.is_empty();
                let line = match ((system.traces)(&recipe), faulty_step) {
                    (Err(error), _) => error.downcast::<OutOfScope>()?.to_string(),
                    (Ok(traces), Some(step)) => describe_step(&recipe, &traces[0], step)?,
                    (Ok(_), None) if is_faulty => panic!("name the faulty step of {}", scenario.id),
                    (Ok(_), None) => "in scope".into(),
                };
                listing += &format!("{}/{}: {line}\n", system.slug, scenario.id);
            }
        }
        expect_test::expect_file![concat!(env!("CARGO_MANIFEST_DIR"), "/../specs/scenarios.txt")]
            .assert_eq(&listing);
        Ok(())
    }
}
