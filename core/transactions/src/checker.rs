//! Runs the check in slices, and decides the verdict.

use crate::findings::Findings;
use crate::graph::Graph;
use crate::infer::{Key, ReadsFrom, Views, time};
use crate::orders::Orders;
use crate::search::Search;
use crate::transaction::{Access, Step, Transactions};
use crate::{Anomaly, Kind, Model, Order, Report, Verdict, Workload};
use playground_engine::history::{History, Value};
use playground_engine::linearizability::Misfit;
use serde::{Deserialize, Serialize};

/// A slice takes whole keys until it has this many micro-operations.
const SLICE_ACCESSES: usize = 10_000;

/// The check of one history.
pub struct Checker {
    options: Options,
    transactions: Transactions,
    keys: Vec<Vec<Access>>,
    keys_done: usize,
    findings: Findings,
    reads_from: ReadsFrom,
    views: Views,
    graph: Graph,
    /// Begins when the graph is complete.
    search: Option<Search>,
    /// The search over the possible orders of writes; `None` until the search for cycles has finished.
    orders: Option<Orders>,
}

/// What a history is checked against.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Options {
    /// The models that must all hold. If there is none, strict serializability.
    pub models: Vec<Model>,
    /// Whether to assume, as Maelstrom does, that if a transaction reads a register and then writes it, the write is the newer version.
    /// Read committed implies this. Under read uncommitted, write cycles (G0) on registers cannot be found without this assumption.
    pub writes_follow_reads: bool,
    /// What the keys held before the history began, in EDN or JSON: one value for every key, or a map from keys to values.
    pub initial: Option<String>,
}

/// How far a check has come, in parts of unequal duration.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Progress {
    /// The parts that are done.
    pub done: u64,
    /// All parts.
    pub total: u64,
}

impl Checker {
    /// Creates a checker for `history`.
    ///
    /// # Errors
    /// Fails if an operation is not a transaction, the history has both appends and writes, or the initial values are invalid.
    pub fn new(history: &History, options: Options) -> Result<Self, Misfit> {
        Self::with_known_order(history, options, Order::RealTime)
    }

    /// Like [`Self::new`], for a history that may lack real-time or per-client order. `known_order` is the strongest order it records.
    ///
    /// # Errors
    /// Fails in the same cases as [`Self::new`], and if a model needs a stronger order than `known_order`.
    pub fn with_known_order(
        history: &History,
        mut options: Options,
        known_order: Order,
    ) -> Result<Self, Misfit> {
        options.models = Model::ALL.into_iter().filter(|model| options.models.contains(model)).collect();
        if options.models.is_empty() {
            options.models.push(Model::default());
        }
        let mut findings = Findings::default();
        let transactions =
            Transactions::read(history, options.initial.as_deref(), known_order, &mut findings)?;
        if let Some(&model) = options.models.iter().find(|model| model.order() > known_order) {
            return Err(missing_order(model));
        }
        let (keys, graph) = (transactions.accesses_by_key(), Graph::new(&transactions));
        Ok(Self {
            options,
            transactions,
            keys,
            keys_done: 0,
            findings,
            reads_from: ReadsFrom::default(),
            views: Views::default(),
            graph,
            search: None,
            orders: None,
        })
    }

    /// Returns the index of the first operation that does not fit `workload`, such as an append in a register workload.
    pub fn first_misfit(&self, workload: Workload) -> Option<usize> {
        if workload == self.transactions.workload {
            return None;
        }
        let first =
            |test: fn(&Step) -> bool| self.transactions.all.iter().position(|own| own.steps.iter().any(test));
        first(Step::is_write).or_else(|| first(|step| matches!(step.value, Value::List(_))))
    }

    /// Does a slice of the work, at most about one pass over the history. Returns whether the check is finished.
    pub fn advance(&mut self) -> bool {
        if let Some(orders) = &mut self.orders {
            orders.advance(&self.transactions, &self.reads_from, &mut self.findings);
        } else if let Some(search) = &mut self.search {
            search.advance(&self.graph);
        } else if self.keys_done < self.keys.len() {
            let mut work = 0;
            while let Some(accesses) = self.keys.get(self.keys_done).filter(|_| work < SLICE_ACCESSES) {
                Key::new(&self.transactions, accesses).infer(
                    &self.options,
                    &mut self.reads_from,
                    &mut self.views,
                    &mut self.graph,
                    &mut self.findings,
                );
                work += accesses.len();
                self.keys_done += 1;
            }
        } else {
            self.reads_from.infer(&mut self.graph);
            time::infer(&self.transactions, &mut self.graph);
            self.search = Some(Search::new(&self.graph));
        }
        if self.orders.is_none() && self.search.as_ref().is_some_and(Search::is_finished) {
            let ruled_out = self.report().ruled_out;
            self.orders = Some(Orders::new(&self.transactions, &self.reads_from, &ruled_out));
            self.check_views(&ruled_out);
        }
        self.is_finished()
    }

    /// Returns the progress of the check. Analysing the keys counts as the first half, and searching for anomalies as the second.
    pub fn progress(&self) -> Progress {
        let half = Search::class_count();
        let done = match &self.search {
            Some(search) => half + search.classes_done.min(half - usize::from(!self.is_finished())),
            None => half * self.keys_done / self.keys.len().max(1),
        };
        Progress { done: done as u64, total: 2 * half as u64 }
    }

    /// Returns the result. Until the check is finished it has the anomalies so far, and is never valid.
    pub fn report(&self) -> Report {
        let cycles = self.search.iter().flat_map(|search| search.anomalies(&self.transactions));
        let mut found: Vec<Anomaly> = self.findings.anomalies(&self.transactions).chain(cycles).collect();
        found.sort_by_key(|anomaly| Model::ALL.iter().position(|model| model.forbids(anomaly.kind)));
        let ruled_out: Vec<Model> = Model::ALL
            .into_iter()
            .filter(|model| found.iter().any(|anomaly| model.forbids(anomaly.kind)))
            .collect();
        let models = self.options.models.clone();
        // An OTV is a special case of the anomalies that stronger models forbid. One fault is not reported twice.
        let is_otv = |anomaly: &Anomaly| anomaly.kind == Kind::VanishedTransaction;
        let has_wider = found.iter().any(|own| !is_otv(own) && Model::SnapshotIsolation.forbids(own.kind));
        if has_wider && !models.contains(&Model::MonotonicAtomicView) {
            found.retain(|anomaly| !is_otv(anomaly));
        }
        let (anomalies, allowed): (Vec<_>, Vec<_>) =
            found.into_iter().partition(|anomaly| models.iter().any(|model| model.forbids(anomaly.kind)));
        let (verdict, sentence) = if anomalies.is_empty() {
            self.verdict_without_anomalies()
        } else {
            let violated =
                listed(models.iter().filter(|own| ruled_out.contains(own)).map(|own| own.name()), "and");
            let kinds = listed(anomalies.iter().map(|anomaly| anomaly.kind), "and");
            (Verdict::Invalid, format!("The history violates {violated}: it shows {kinds}."))
        };
        Report {
            verdict,
            sentence,
            workload: self.transactions.workload,
            models,
            anomalies,
            allowed,
            ruled_out,
        }
    }

    /// Checks the history for violations of monotonic atomic view, unless the result follows from `ruled_out`, the models known to be violated.
    fn check_views(&mut self, ruled_out: &[Model]) {
        let views = std::mem::take(&mut self.views);
        // With lists, every OTV also shows as an anomaly that snapshot isolation forbids.
        let may_vanish = self.transactions.workload == Workload::RwRegister
            || ruled_out.contains(&Model::SnapshotIsolation);
        if may_vanish && !ruled_out.contains(&Model::ReadCommitted) {
            views.check(&self.transactions, &mut self.findings);
        }
    }

    fn is_finished(&self) -> bool {
        self.orders.as_ref().is_some_and(Orders::is_finished)
    }

    fn verdict_without_anomalies(&self) -> (Verdict, String) {
        if !self.transactions.has_reads() {
            return (
                Verdict::NothingToCheck,
                "Nothing was checked: no committed transaction read anything.".into(),
            );
        }
        if !self.is_finished() {
            return (Verdict::Unknown, "No verdict: the check is unfinished.".into());
        }
        if let Some(clause) = &self.findings.ambiguity {
            return (
                Verdict::Unknown,
                format!("No verdict: {clause}, so its reads cannot be traced to one write."),
            );
        }
        let models = listed(self.options.models.iter().map(|model| model.name()), "or");
        let limit = match self.transactions.workload {
            Workload::ListAppend => "",
            Workload::RwRegister => " That is no proof: registers hide much of the order of their writes.",
        };
        let zero = if self.findings.has_initial_zero {
            " A 0 that nobody wrote was taken as the initial value."
        } else {
            ""
        };
        (Verdict::Valid, format!("No anomaly found that {models} forbids.{limit}{zero}"))
    }
}

/// Checks a history against all of `models` at once.
///
/// # Errors
/// Fails in the same cases as [`Checker::new`].
pub fn check(history: &History, models: &[Model]) -> Result<Report, Misfit> {
    let mut checker = Checker::new(history, Options { models: models.to_vec(), ..Options::default() })?;
    while !checker.advance() {}
    Ok(checker.report())
}

/// Returns the error for a model that needs real-time or per-client order when the history does not record that order.
fn missing_order(model: Model) -> Misfit {
    let need = match model.order() {
        Order::RealTime => "real-time order, but the history has no invocations",
        _ => "each client's order, but a transaction has no process",
    };
    let wanted =
        format!("{} needs {need}: choose another consistency model, such as serializable", model.name());
    Misfit { operation: None, source: 0, wanted }
}

/// Returns `a, b and c`.
fn listed(items: impl Iterator<Item = impl ToString>, conjunction: &str) -> String {
    let mut items: Vec<String> = items.map(|item| item.to_string()).collect();
    let last = items.pop().unwrap_or_default();
    if items.is_empty() { last } else { format!("{} {conjunction} {last}", items.join(", ")) }
}
