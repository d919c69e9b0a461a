//! Finds a run's options, and infers what it can if they are missing.

use super::edn::{field, integer, printed_field, word, words};
use super::folder::{Folder, LOG, TEST};
use super::history::History;
use super::journal::Journal;
use super::{Overrides, operations, test_file};
use playground_engine::history::Value;
use playground_recording::file::NODES_MAX;
use playground_recording::{Nemesis, Operation, Outcome, Recording, Setup, Workload};
use std::collections::BTreeSet;

const DEFAULT_MODEL: &str = "strict-serializable";
/// The warning of a run that names no model.
pub(super) const ASSUMED_MODEL: &str = "The consistency model is unknown, so Maelstrom's default is assumed: strict-serializable. \
                                        `--consistency-models` chooses another.";
/// The end of the error for a run that needs [`Overrides::workload`].
pub const NO_WORKLOAD: &str = "the run names none of Maelstrom's workloads: give one with `--workload`";

/// Everything that can tell what was tested.
pub(super) struct Sources<'a> {
    /// Jepsen's map of the test's options, or nil.
    options: Value,
    path: &'a str,
    history: &'a History,
    journal: &'a Journal,
    overrides: &'a Overrides,
}

impl<'a> Sources<'a> {
    pub(super) fn new(
        folder: &Folder<'a>,
        history: &'a History,
        journal: &'a Journal,
        overrides: &'a Overrides,
    ) -> Self {
        let stored = folder.file(TEST).and_then(|file| test_file::options(&file.bytes));
        let options = stored.or_else(|| logged_options(&folder.text(LOG))).unwrap_or_default();
        Self { options, path: folder.path, history, journal, overrides }
    }

    /// Returns a recording without events, with a warning for each assumption.
    pub(super) fn empty_recording(&self) -> Result<Recording, String> {
        let mut warnings = vec![];
        let workload = self.workload()?;
        if self.options == Value::Nil {
            let availability =
                if self.overrides.availability.is_none() { ", with no required availability" } else { "" };
            warnings.push(format!(
                "The run's options are missing ({TEST} or {LOG}). It is checked as {}{availability}.",
                workload.name()
            ));
        }
        let arguments: Vec<_> = words(field(&self.options, "argv")).collect();
        let has_partitions = !self.history.partitions.is_empty()
            || arguments.iter().any(|argument| matches!(*argument, "--nemesis" | "--nemesis=partition"));
        let setup = Setup {
            command: if arguments.is_empty() {
                String::new()
            } else {
                format!("maelstrom {}", arguments.join(" "))
            },
            availability: self.availability(),
            consistency_models: self.consistency_models(workload, &mut warnings),
            nemeses: has_partitions.then_some(Nemesis::Partition).into_iter().collect(),
            ..Setup::new(workload)
        };
        let nodes = self.nodes(&mut warnings)?;
        let distinct: BTreeSet<_> = nodes.iter().filter(|name| !name.is_empty()).collect();
        if distinct.len() != nodes.len() || !(1..=NODES_MAX).contains(&nodes.len()) {
            return Err(format!("expected 1 to {NODES_MAX} nodes with different names"));
        }
        Ok(Recording { warnings, ..Recording::new(setup, nodes) })
    }

    /// Returns the number of clients that ran at once.
    pub(super) fn worker_count(&self) -> Result<usize, String> {
        let stated = integer(field(&self.options, "concurrency")).filter(|count| *count > 0);
        let count = stated.or_else(|| operations::worker_count(self.history));
        count.ok_or_else(|| "the history's process numbers are not those of a Maelstrom test".into())
    }

    fn workload(&self) -> Result<Workload, String> {
        let operations = &self.history.operations;
        if operations.is_empty() && self.options == Value::Nil {
            return Err("found no operations: expected Maelstrom's history.edn".into());
        }
        let workload = match word(field(&self.options, "name")) {
            Some(name) => Workload::named(name).or(self.overrides.workload),
            None => self
                .overrides
                .workload
                .or_else(|| inferred_workload(operations))
                .or_else(|| self.path.rsplit('/').find_map(Workload::named)),
        };
        let workload = workload.ok_or(NO_WORKLOAD)?;
        match operations.iter().find(|operation| !workload.functions().contains(&&*operation.function)) {
            Some(other) => {
                Err(format!("the workload {} has no operation :{}", workload.name(), other.function))
            }
            None => Ok(workload),
        }
    }

    fn availability(&self) -> Option<f64> {
        let value = field(&self.options, "availability");
        let fraction = if word(value) == Some("total") { 1.0 } else { value.to_json().parse().ok()? };
        (0.0..=1.0).contains(&fraction).then_some(fraction)
    }

    fn consistency_models(&self, workload: Workload, warnings: &mut Vec<String>) -> Vec<String> {
        if !matches!(workload, Workload::TxnListAppend | Workload::TxnRwRegister) {
            return vec![];
        }
        let stated = words(field(&self.options, "consistency-models")).flat_map(|list| list.split(','));
        let mut models: Vec<String> = stated.map(Into::into).collect();
        if models.is_empty() {
            models.push(DEFAULT_MODEL.into());
            warnings.push(ASSUMED_MODEL.into());
        }
        models
    }

    fn nodes(&self, warnings: &mut Vec<String>) -> Result<Vec<String>, String> {
        // One name too many is enough for the caller to refuse the count.
        let numbered = |count: u32| (0..count).take(NODES_MAX + 1).map(|index| format!("n{index}")).collect();
        let listed = |list: &Value| words(list).map(String::from).collect::<Vec<_>>();
        let candidates = [
            integer(field(&self.options, "node-count")).map_or(vec![], numbered),
            listed(field(&self.options, "nodes")),
            listed(&self.journal.node_ids),
            partitioned_nodes(self.history),
            self.overrides.node_count.map_or(vec![], numbered),
        ];
        if let Some(nodes) = candidates.into_iter().find(|nodes| !nodes.is_empty()) {
            return Ok(nodes);
        }
        warnings.push(
            "The nodes are unknown. “p0's node” is the one that process 0 asked, and two such names may mean the same \
             node. `--node-count` gives the real names."
                .into(),
        );
        Ok((0..self.worker_count()?).take(NODES_MAX + 1).map(|worker| format!("p{worker}'s node")).collect())
    }
}

/// Returns the options that are printed at the start of `jepsen.log`.
fn logged_options(log: &str) -> Option<Value> {
    let lines = log.split_once("Running test:")?.1.lines().skip(1);
    let map = lines.take_while(|line| line.starts_with(['{', ' '])).collect::<Vec<_>>().join("\n");
    let names = ["argv", "availability", "concurrency", "consistency-models", "name", "node-count", "nodes"];
    (!map.is_empty())
        .then(|| Value::Map(names.map(|name| (Value::text(name), printed_field(&map, name))).into()))
}

/// Returns the nodes that partitions name, in the order of their numbers. Each of Maelstrom's partitions involves all.
fn partitioned_nodes(history: &History) -> Vec<String> {
    let names = history.partitions.iter().flat_map(|own| &own.links).flat_map(|(from, to)| [from, to]);
    let ordered: BTreeSet<_> = names.map(|name| (name.len(), name)).collect();
    ordered.into_iter().map(|(_, name)| name.clone()).collect()
}

fn inferred_workload(operations: &[Operation]) -> Option<Workload> {
    let has_input = |part| operations.iter().any(|operation| operation.input.contains(part));
    let has_lists =
        operations.iter().any(|own| matches!(&own.outcome, Outcome::Ok(value) if value.starts_with('[')));
    match operations.iter().map(|operation| &*operation.function).find(|function| *function != "read")? {
        "add" if has_lists => Some(Workload::GSet),
        "add" if has_input("-") => Some(Workload::PnCounter),
        "add" => Some(Workload::GCounter),
        "txn" if has_input("\"w\"") => Some(Workload::TxnRwRegister),
        function => Workload::ALL.into_iter().find(|workload| workload.functions().contains(&function)),
    }
}
