//! Tries the scenarios of a system as candidate runs. Random runs rarely hit an exact combination of operations.

use super::{FaultKind, FindVerdict, Finder};
use crate::replay::{Ties, by_time_on};
use crate::search::sampling::ROUND_RUNS;
use playground_engine::action::Command;
use playground_engine::kernel::LinkProfile;
use playground_engine::recipe::Recipe;
use playground_engine::scenario::Scenario;
use playground_engine::script::Predicate;
use playground_engine::session::Session;

/// Scenarios with more servers take too long for one slice of a search.
const SERVERS_MAX: u64 = 32;

/// A scenario that reaches the condition, but gave no run within the limits of the search.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
#[doc(hidden)]
pub struct ScenarioHint {
    /// The id of the scenario.
    pub id: &'static str,
    /// The scenario's parameters that differ from the search's, such as `mode snapshot`.
    pub params: Vec<String>,
    /// The kinds of fault that the scenario uses, if the search's kinds or assumptions exclude the scenario.
    pub kinds: Vec<FaultKind>,
    /// An assumption that the search keeps to and the scenario violates.
    pub assumption: Option<String>,
}

impl ScenarioHint {
    fn differences(&self) -> usize {
        self.params.len() + self.kinds.len().max(usize::from(self.assumption.is_some()))
    }
}

impl Finder {
    /// Makes the search try the system's scenarios, before or after the first round of random runs.
    /// Has an effect only in the first shard of a search that begins at step 0.
    #[doc(hidden)]
    pub fn include_scenarios(&mut self) {
        if self.start.length == 0 && self.options.shard == 0 {
            self.scenarios = 0..self.entry.scenarios.len();
        }
    }

    /// Returns the id of the scenario whose commands gave the run of a `Found` verdict, if a scenario did.
    #[doc(hidden)]
    pub fn found_in_scenario(&self) -> Option<&'static str> {
        self.origin.filter(|_| matches!(self.verdict, Some(FindVerdict::Found(_))))
    }

    /// Returns the closest scenario that reaches the condition outside the limits of the search.
    #[doc(hidden)]
    pub fn scenario_hint(&self) -> Option<&ScenarioHint> {
        self.hints.iter().min_by_key(|hint| hint.differences())
    }

    /// Returns whether a scenario comes next. Scenarios never split a round, so that the answer does not depend on the number of threads.
    pub(super) fn is_scenario_due(&self) -> bool {
        (self.begins_with_scenarios || self.runs >= ROUND_RUNS) && !self.scenarios.is_empty()
    }

    /// Repeats the commands of the next scenario under the search's parameters and seed.
    pub(super) fn try_scenario(&mut self) {
        let Some(index) = self.scenarios.next() else { return };
        let Scenario { id, params, .. } = self.entry.scenarios[index];
        if params.iter().any(|(name, size)| *name == "n" && *size > SERVERS_MAX) {
            return;
        }
        let Ok(opened) = self.entry.scenario(id) else { return };
        let mut original = opened.session;
        let last = original.recipe().length.min(self.query.steps);
        original.seek(last);
        let mut candidate =
            by_time_on(&mut original, self.open(&self.start), Ties::Kept, self.query.steps).session;
        if self.seek_condition(&mut candidate, &self.clusters[0].predicate)
            && self.is_within_bounds(&candidate)
        {
            self.claim_run(candidate.recipe_here(), 0, Some(id));
        } else if let Some(hint) = self.hint(id, &mut original) {
            self.hints.push(hint);
        }
    }

    /// Seeks to the first step at which `predicate` holds. Returns whether there is such a step, other than step 0.
    fn seek_condition(&self, session: &mut Session, predicate: &Predicate) -> bool {
        let last = session.recipe().length.min(self.query.steps);
        session.seek(0);
        predicate.first_step(session, 0, last).is_some_and(|step| step > 0)
    }

    fn is_within_bounds(&self, session: &Session) -> bool {
        let run = session.recipe_here();
        let allowed = session.search_operations(self.options.settings);
        let faults = run.commands.iter().filter(|(_, command)| command.injects_fault()).count();
        let operations = Vec::from_iter(run.commands.iter().filter_map(|(_, command)| match command {
            Command::Operate { operation, .. } => Some(*operation),
            _ => None,
        }));
        let widening = self.options.widening;
        (faults <= usize::from(self.query.faults) || widening.is_some_and(|own| own.faults))
            && (operations.len() <= usize::from(self.query.operations)
                || widening.is_some_and(|own| own.operations))
            && operations.iter().all(|operation| allowed.contains(operation))
            && fault_kinds(&run).iter().all(|kind| self.query.kinds.contains(kind))
    }

    /// Describes how `scenario` differs from the search; `None` if the scenario does not differ, or does not reach the condition.
    fn hint(&self, id: &'static str, scenario: &mut Session) -> Option<ScenarioHint> {
        scenario.seek(0);
        let predicate = Predicate::parse(&*scenario, &self.query.condition).ok()?;
        if !self.seek_condition(scenario, &predicate) {
            return None;
        }
        let run = scenario.recipe_here();
        // A scenario without the search's faulty variant shows another bug.
        let has =
            |recipe: &Recipe, id: &str| recipe.params.iter().any(|(own, value)| own == id && *value > 0);
        if self.entry.meta.twins.iter().any(|twin| has(&self.start, twin.id) && !has(&run, twin.id)) {
            return None;
        }
        let params = Vec::from_iter(self.entry.meta.params.iter().filter_map(|spec| {
            let value = |recipe: &Recipe| {
                let given = recipe.params.iter().find(|(name, _)| name == spec.id);
                given.map_or_else(|| spec.default_value(), |(_, value)| *value)
            };
            (value(&run) != value(&self.start)).then(|| format!("{} {}", spec.id, spec.show(value(&run))))
        }));
        let violated =
            predicate.within_assumptions(&*scenario).violated_assumption(&*scenario).map(|own| own.text);
        let assumption = violated.filter(|text| self.assumptions.contains(text)).map(String::from);
        let mut kinds = fault_kinds(&run);
        if assumption.is_none() && kinds.iter().all(|kind| self.query.kinds.contains(kind)) {
            kinds.clear();
        }
        Some(ScenarioHint { id, params, kinds, assumption }).filter(|hint| hint.differences() > 0)
    }
}

fn fault_kinds(run: &Recipe) -> Vec<FaultKind> {
    FaultKind::every().filter(|kind| run.commands.iter().any(|(_, command)| needs(command, *kind))).collect()
}

/// Returns whether a search must allow `kind` to give `command`.
fn needs(command: &Command, kind: FaultKind) -> bool {
    match command {
        Command::Crash(_) => kind == FaultKind::Crash,
        Command::Cut { .. } => kind == FaultKind::Cut,
        Command::Pause(_) => kind == FaultKind::Pause,
        Command::Drop(_) => kind == FaultKind::Drop,
        Command::Delay { .. } | Command::Deliver(_) | Command::Manual(true) => kind == FaultKind::Delay,
        Command::Duplicate(_) => kind == FaultKind::Copy,
        Command::Fire { .. }
        | Command::ClockJump { .. }
        | Command::ClockDrift { .. }
        | Command::ClockSpeed { .. } => kind == FaultKind::Clock,
        Command::Byzantine { .. } => kind == FaultKind::Byzantine,
        Command::Disk { .. } => kind == FaultKind::Disk,
        Command::Link { profile, .. } => match kind {
            FaultKind::Drop => profile.loss_permille > 0,
            FaultKind::Copy => profile.duplicate_permille > 0,
            FaultKind::Delay => {
                LinkProfile { loss_permille: 0, duplicate_permille: 0, ..profile.clone() }
                    != LinkProfile::default()
            }
            _ => false,
        },
        _ => false,
    }
}
