//! Records violated assumptions and anomalies along a branch, and reports them with the verdicts on properties.
//!
//! None of this is part of a world, so it changes no fingerprint.

use super::Session;
use crate::base::action::{Action, Command};
use crate::run::any_world::{AnyWorld, AssumptionSpec};
use crate::run::given;
use crate::view::{
    AnomalyKind, AnomalySpec, AnomalyView, AssumptionView, Example, ExampleSource, Findings, GoalView,
    Occurrence, PropertyView,
};
use std::sync::Arc;

/// Maximum number of occurrences kept of each anomaly. Beyond it, each new one replaces the last one kept.
const OCCURRENCES_MAX: usize = 10_000;

/// The violated assumptions and the anomalies of one branch, up to its head.
#[derive(Debug, Clone)]
pub(super) struct Monitor {
    /// For each assumption of the protocol, its first violation.
    violations: Vec<Option<Occurrence>>,
    /// For each anomaly detector of the protocol, its occurrences in the order of steps.
    anomalies: Vec<Vec<Episode>>,
}

/// An occurrence of an anomaly, which may last for several steps.
#[derive(Debug, Clone)]
struct Episode {
    start: Occurrence,
    last_step: u64,
}

impl Monitor {
    /// Creates a monitor and runs the detectors on a world's initial state.
    pub(super) fn new(world: &dyn AnyWorld) -> Self {
        self_check!(
            (world.assumptions().iter().flat_map(|assumption| assumption.properties))
                .all(|id| world.properties().iter().any(|(known, _)| known == id)),
            "an assumption of {} names an unknown property",
            world.meta().slug
        );
        let mut monitor = Self {
            violations: vec![None; world.assumptions().len()],
            anomalies: vec![vec![]; world.anomalies().len()],
        };
        monitor.observe(world, None);
        monitor
    }

    /// Runs the detectors on the step that a world has just taken.
    pub(super) fn observe(&mut self, world: &dyn AnyWorld, command: Option<&Command>) {
        let step = world.step();
        for (index, violation) in self.violations.iter_mut().enumerate() {
            if violation.is_none() {
                *violation = world.check_assumption(index, command).map(|text| Occurrence {
                    step,
                    text,
                    details: None,
                });
            }
        }
        for (index, episodes) in self.anomalies.iter_mut().enumerate() {
            let Some(text) = world.detect_anomaly(index, command) else { continue };
            match episodes.last_mut() {
                Some(last) if last.last_step + 1 == step && last.start.text == text => last.last_step = step,
                _ => {
                    episodes.truncate(OCCURRENCES_MAX - 1);
                    let details = world.example(ExampleSource::Anomaly(index), command).map(Arc::new);
                    episodes.push(Episode { start: Occurrence { step, text, details }, last_step: step });
                }
            }
        }
    }

    /// Returns a copy with only the findings up to `step`.
    pub(super) fn up_to(&self, step: u64) -> Self {
        let cut = |episode: &Episode| Episode { last_step: episode.last_step.min(step), ..episode.clone() };
        Self {
            violations: self.violations.iter().map(|violation| by_step(violation.as_ref(), step)).collect(),
            anomalies: self
                .anomalies
                .iter()
                .map(|all| begun_by(all, step).iter().map(cut).collect())
                .collect(),
        }
    }
}

fn by_step(occurrence: Option<&Occurrence>, step: u64) -> Option<Occurrence> {
    occurrence.filter(|occurrence| occurrence.step <= step).cloned()
}

fn begun_by(episodes: &[Episode], step: u64) -> &[Episode] {
    &episodes[..episodes.partition_point(|episode| episode.start.step <= step)]
}

impl Session {
    /// Returns the verdict on each property and the anomalies, up to the current step.
    pub fn findings(&self) -> Findings {
        self.names.with_story_names(self.findings_with_original_names())
    }

    /// Returns the findings as the protocol wrote them, without story names.
    pub(super) fn findings_with_original_names(&self) -> Findings {
        let mut findings =
            Findings { properties: self.property_views(), anomalies: self.anomaly_views(), example: None };
        findings.example = Example::choose(&findings, self.world.step(), self.world.roster());
        findings
    }

    /// Forgets the current branch's anomalies and stops detecting them. This speeds up a trial run whose anomalies nobody reads.
    #[doc(hidden)]
    pub fn ignore_anomalies(&mut self) {
        self.current_branch_mut().monitor.anomalies.clear();
    }

    /// Returns the step at which a property failed, if it has by the current one.
    pub(crate) fn failure_step(&self, property: &str) -> Option<u64> {
        let mut all = self.properties.iter().zip(&self.current_branch().broken);
        let step = all.find_map(|((id, _), broken)| broken.as_ref().filter(|_| *id == property))?.step;
        (step <= self.world.step()).then_some(step)
    }

    /// Returns whether any assumption of `property` was violated at or before the current step.
    pub(crate) fn has_violated_assumption(&self, property: &str) -> bool {
        let violations = self.current_branch().monitor.violations.iter().enumerate();
        let mut violated =
            violations.filter(|(_, own)| own.as_ref().is_some_and(|own| own.step <= self.world.step()));
        violated.any(|(index, _)| self.world.assumptions()[index].properties.contains(&property))
    }

    /// Returns the assumptions that were violated after a fault injected at or after step `since`.
    /// A manual delivery counts as a fault, because it may reorder messages. Violations before the first such fault are ignored,
    /// because they result from the run up to `since`.
    pub(crate) fn assumptions_violated_by_faults(&self, since: u64) -> Vec<AssumptionSpec> {
        let branch = self.current_branch();
        let follows_fault = |violation: &Occurrence| {
            let mut commands = branch.commands.iter().filter(|(at, _)| (since..violation.step).contains(at));
            violation.step <= self.world.step()
                && commands.any(|(_, own)| own.injects_fault() || matches!(own, Command::Deliver(_)))
        };
        (branch.monitor.violations.iter().enumerate())
            .filter(|(_, violation)| violation.as_ref().is_some_and(follows_fault))
            .map(|(index, _)| self.world.assumptions().swap_remove(index))
            .filter(|assumption| !assumption.is_of_settings)
            .collect()
    }

    /// Returns the text of an assumption that holds now, and that `commands` would violate at once. The run does not change.
    pub fn assumption_violated_by(&self, commands: &[Command]) -> Option<&'static str> {
        let assumptions = self.world.assumptions().into_iter().zip(&self.current_branch().monitor.violations);
        let mut intact = Vec::from_iter(assumptions.enumerate());
        intact.retain(|(_, (own, violation))| {
            own.is_needed && by_step(violation.as_ref(), self.world.step()).is_none()
        });
        let mut world = self.world.snapshot();
        world.set_recording(true);
        commands.iter().find_map(|command| {
            world.apply(&Action::Command(command.clone()), 0).ok()?;
            let mut violated =
                intact.iter().filter(|(index, _)| world.check_assumption(*index, Some(command)).is_some());
            violated.next().map(|(_, (assumption, _))| assumption.text)
        })
    }

    /// Returns the latest step up to the current one at which an anomaly began: of this kind, or else of any.
    pub(crate) fn latest_anomaly(&self, kind: Option<AnomalySpec>) -> Option<u64> {
        let all = self.current_branch().monitor.anomalies.iter().enumerate();
        let latest =
            all.filter_map(|(index, episodes)| Some((index, begun_by(episodes, self.world.step()).last()?)));
        let wanted =
            latest.filter(|(index, _)| kind.is_none_or(|kind| self.world.anomalies()[*index].0 == kind));
        wanted.map(|(_, episode)| episode.start.step).max()
    }

    fn property_views(&self) -> Vec<PropertyView> {
        let (branch, step) = (self.current_branch(), self.world.step());
        let assumptions = self.world.assumptions();
        let caveat = if self.given.is_empty() { "" } else { given::CAVEAT };
        let assumptions_of = |property: &&'static str| {
            let all = assumptions.iter().zip(&branch.monitor.violations);
            all.filter(|(assumption, _)| assumption.properties.contains(property))
                .map(|(assumption, violation)| AssumptionView {
                    id: assumption.id,
                    text: assumption.text,
                    violation: by_step(violation.as_ref(), step),
                })
                .collect()
        };
        (self.properties.iter().zip(&branch.broken))
            .map(|((id, text), broken)| PropertyView {
                id,
                text,
                assumptions: assumptions_of(id),
                failure: (broken.as_ref().filter(|broken| broken.step <= step)).map(|broken| Occurrence {
                    step: broken.step,
                    text: [&broken.witness, caveat].concat(),
                    details: broken.details.clone(),
                }),
            })
            .collect()
    }

    /// Returns the anomalies up to the current step, in the order of their first occurrence.
    fn anomaly_views(&self) -> Vec<AnomalyView> {
        let recorded = self.world.anomalies().into_iter().zip(&self.current_branch().monitor.anomalies);
        let view = |((spec, note), episodes): ((AnomalySpec, &'static str), &Vec<Episode>)| {
            let episodes = begun_by(episodes, self.world.step());
            let (first, latest) = (episodes.first()?.start.clone(), episodes.last()?.start.clone());
            let is_detected_now = episodes.last()?.last_step >= self.world.step();
            Some(AnomalyView { kind: spec.kind(), spec, note, first, latest, is_detected_now })
        };
        let mut views: Vec<AnomalyView> = recorded.filter_map(view).collect();
        views.sort_by_key(|view| view.first.step);
        views
    }

    /// Returns the goals, which must be reached once faults have ended, and whether each is met at the current step.
    pub fn goals(&self) -> Vec<GoalView> {
        self.world.goals()
    }

    /// Returns the built-in kinds of anomaly that this protocol detects. `anomaly_specs` includes custom anomalies.
    pub fn anomaly_kinds(&self) -> Vec<AnomalyKind> {
        self.anomaly_specs().into_iter().filter(|spec| !spec.is_custom()).map(AnomalySpec::kind).collect()
    }

    /// Returns the anomalies that this protocol detects with the run's parameters.
    pub fn anomaly_specs(&self) -> Vec<AnomalySpec> {
        self.any_world().anomalies().into_iter().map(|(spec, _)| spec).collect()
    }
}
