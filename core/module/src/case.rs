//! A case: the nodes, operations and faults of one run, which can be edited and played again.

use crate::test::Run;
use crate::timing::{Timing, Unevenness};
use playground_maelstrom::harness::{Options, Script, ScriptedOperation, ServiceRules};
use playground_recording::text::{counted, list};
use playground_recording::{EndpointId, Fault, FaultKind, Workload};
use serde::{Deserialize, Serialize};

/// The version in which cases are written. Version 2 added `unevenness`, and version 3 added `service_rules`.
const VERSION: u32 = 3;

/// A replayable test case: a subset of the nodes, operations and faults that a seed generates.
///
/// It can be run against any program, but only with the options of the original test. Its JSON is saved in files, and must stay compatible.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Case {
    version: u32,
    workload: Workload,
    seed: u64,
    /// Each remaining node's index in the original test. It selects the node's random stream, which thus survives the removal of other nodes.
    pub(crate) nodes: Vec<u32>,
    pub(crate) time_limit_us: u64,
    pub(crate) script: Script,
    /// How nodes fall behind, or `None` if the timing is even. Never skipped, because the workers' binary format has no field names.
    #[serde(default)]
    unevenness: Option<Unevenness>,
    /// How stale the answers of `seq-kv` and `lww-kv` can be.
    #[serde(default)]
    service_rules: ServiceRules,
}

impl Case {
    /// Deserialises a test case from JSON, and converts it to the latest version.
    ///
    /// # Errors
    /// Returns the reason, as a sentence fragment, if `text` is malformed or has an unsupported version.
    pub fn from_json(text: &str) -> Result<Self, String> {
        let case: Self =
            serde_json::from_str(text.trim_start_matches('\u{feff}')).map_err(|error| error.to_string())?;
        let service_rules = match case.version {
            1 | 2 => ServiceRules::Stricter,
            VERSION => case.service_rules,
            version => return Err(format!("it has version {version}: wanted 1 to {VERSION}")),
        };
        match (case.version, case.unevenness) {
            (1 | 3.., None) => {}
            (2.., Some(unevenness)) if unevenness.is_possible() => {}
            _ => return Err("it has a timing that no test can have".into()),
        }
        Ok(Self { version: VERSION, service_rules, ..case })
    }

    /// Serialises the test case as JSON, with a trailing newline.
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("a case is plain data") + "\n"
    }

    /// Describes the case's size, such as `1 operation, 1 fault and 2 nodes`.
    pub fn size(&self) -> String {
        let Script { operations, faults } = &self.script;
        list([
            counted(operations.len(), "operation"),
            counted(faults.len(), "fault"),
            counted(self.nodes.len(), "node"),
        ])
    }

    /// Builds a test case with the timing and all nodes, operations and faults of a run. Returns `None` if it has no seed, or no operation began.
    pub(crate) fn of(Run { recording, options, timing, .. }: &Run) -> Option<Self> {
        Some(Self {
            version: VERSION,
            workload: recording.setup.workload,
            seed: recording.setup.seed?,
            nodes: timing.streams.clone(),
            time_limit_us: options.time_limit_us,
            script: Script::of(recording, options)?,
            unevenness: timing.unevenness,
            service_rules: options.service_rules,
        })
    }

    pub(crate) fn timing(&self) -> Timing {
        Timing { streams: self.nodes.clone(), unevenness: self.unevenness }
    }

    /// Removes the late wake-ups and slow periods.
    pub(crate) fn make_even(&mut self) {
        self.unevenness = None;
    }

    /// Derives the options for replaying this case from `whole`, the original test's options. Fails if the case is incompatible with them.
    pub(crate) fn options(&self, whole: &Options) -> Result<Options, String> {
        let misfit =
            |what: String| format!("the case has {what}: give the options of the test that found it");
        if self.workload != whole.setup.workload {
            return Err(misfit(format!("the workload {}", self.workload.name())));
        }
        if !(1..=whole.node_names.len()).contains(&self.nodes.len()) {
            return Err(misfit(counted(self.nodes.len(), "node")));
        }
        if self.time_limit_us > whole.time_limit_us {
            return Err(misfit("a longer time limit".into()));
        }
        let mut options =
            Options { time_limit_us: self.time_limit_us, service_rules: self.service_rules, ..whole.clone() };
        options.node_names.truncate(self.nodes.len());
        options.concurrency = whole.concurrency.div_ceil(whole.node_names.len()) * self.nodes.len();
        let setup = &mut options.setup;
        // Thresholds and fractions apply only to a whole test.
        (setup.seed, setup.challenge) = (Some(self.seed), None);
        setup.availability.take_if(|fraction| *fraction < 1.0);
        setup.nemeses.retain(|nemesis| self.script.faults.iter().any(|own| own.kind.nemesis() == *nemesis));
        self.script.check(&options).map_err(misfit)?;
        Ok(Options { script: Some(self.script.clone()), ..options })
    }

    /// Removes the node at `index` with its operations and faults, and decrements the ids of the nodes after it.
    pub(crate) fn remove_node(&mut self, index: usize) {
        self.nodes.remove(index);
        let renumber = |node: &mut EndpointId| {
            let stays = node.index() != index;
            node.0 -= u32::from(node.index() > index);
            stays
        };
        self.script.operations.retain_mut(|ScriptedOperation { node, .. }| renumber(node));
        self.script.faults.retain_mut(|Fault { kind, .. }| match kind {
            FaultKind::Partition(links) | FaultKind::OneWay(links) => {
                links.retain_mut(|(from, to)| renumber(from) && renumber(to));
                !links.is_empty()
            }
            FaultKind::Crash(node) | FaultKind::Pause(node) => renumber(node),
            FaultKind::Loss(_) | FaultKind::Duplicate(_) => true,
        });
    }

    /// Compresses the schedule, so that consecutive events (operations, fault starts and ends, the time limit) are at most `gap_max_us` apart.
    pub(crate) fn limit_gaps(&mut self, gap_max_us: u64) {
        let Script { operations, faults } = &mut self.script;
        let mut times = Vec::from_iter(operations.iter_mut().map(|own| &mut own.start_us));
        times.extend(faults.iter_mut().flat_map(|own| own.end_us.iter_mut().chain([&mut own.start_us])));
        times.push(&mut self.time_limit_us);
        times.sort();
        let (mut old_us, mut new_us) = (0, 0);
        for time_us in times {
            new_us += gap_max_us.min(*time_us - old_us);
            old_us = std::mem::replace(time_us, new_us);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_case_before_version_3_keeps_the_stricter_services_when_it_is_played_and_saved_again() {
        const START: &str = r#""workload":"g-counter","seed":1,"nodes":[0],"time_limit_us":400000,
            "script":{"operations":[{"number":0,"start_us":0,"node":0,"client":0}],"faults":[]}"#;
        for (version, rules) in [(1, ServiceRules::Stricter), (3, ServiceRules::Maelstrom)] {
            let case = Case::from_json(&format!(r#"{{"version":{version},{START}}}"#)).unwrap();
            assert_eq!(
                case.options(&Options::new(Workload::GCounter, Some(1))).unwrap().service_rules,
                rules
            );
            assert_eq!(Case::from_json(&case.to_json()), Ok(case));
        }
    }
}
