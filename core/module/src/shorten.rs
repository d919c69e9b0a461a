//! Shortens a failure by delta debugging: it removes a part of the case, and keeps the rest if that fails in the same way.
//!
//! The recovery keeps its length, so a slow but correct program is not made to fail.

use crate::case::Case;
use crate::engine::Engine;
use crate::test::{Run, Test};
use playground_analysis::search::DeltaDebugging;
use playground_engine::time::{MS, S};
use playground_maelstrom::check::{Finding, Verdict};
use playground_maelstrom::harness::Script;

/// Maximum number of test runs spent on minimising one failing case.
const RUNS_MAX: u32 = 400;
/// Maximum total computation spent on minimising one failing case, in the work units that `metering` counts.
const WORK_MAX: u64 = 1 << 32;
/// The values to try, in order, as the maximum gap between consecutive events when compressing a failing case's schedule.
const GAPS_US: [u64; 3] = [100 * MS, S, 6 * S];

/// The result of minimising a failed run: a smaller test case that fails in the same way.
pub struct Shortened {
    /// The nodes, operations and faults that remain.
    pub case: Case,
    /// The failing run of `case`.
    pub run: Run,
    /// A sentence that says how much was removed.
    pub sentence: String,
}

impl<E: Engine> Test<'_, E> {
    /// Minimises the `failed` run, calling `on_progress` with each smaller case that still fails. Returns `None` if it finds none.
    ///
    /// If the test is cancelled, returns the smallest failing case found so far.
    pub async fn shorten(&self, failed: &Run, on_progress: &dyn Fn(&Case)) -> Option<Shortened> {
        let finding = match failed.report.verdict {
            Verdict::Error => None,
            _ => Some(failed.report.findings.iter().find(|own| !own.is_threshold())?),
        };
        let whole = Case::of(&failed.recording, self.options)?;
        let mut search =
            Search { test: self, finding, on_progress, case: whole.clone(), run: None, runs: 0, work: 0 };
        search.try_evidence().await;
        let mut before = None;
        while before.as_ref() != Some(&search.case) {
            before = Some(search.case.clone());
            search.try_all().await;
        }
        let caveat =
            if search.is_over() { " The search was stopped, so a shorter case may exist." } else { "" };
        let sentence = format!("Its {} were shortened to {}.{caveat}", whole.size(), search.case.size());
        Some(Shortened {
            run: search.run.filter(|_| search.case.size() != whole.size())?,
            case: search.case,
            sentence,
        })
    }
}

struct Search<'a, E> {
    test: &'a Test<'a, E>,
    /// The violation that a smaller case must reproduce, or `None` if the original run ended with a node error.
    finding: Option<&'a Finding>,
    on_progress: &'a dyn Fn(&Case),
    /// The smallest failing test case found so far.
    case: Case,
    /// The run of `case`; `None` until a smaller case has failed.
    run: Option<Run>,
    runs: u32,
    work: u64,
}

impl<E: Engine> Search<'_, E> {
    /// Tries two quick reductions: keeping only the operations cited as evidence of the failure, and dropping those after the last cited one.
    async fn try_evidence(&mut self) {
        let Some(evidence) = self.finding.and_then(|own| own.evidence.as_ref()) else { return };
        let named = &evidence.operations;
        self.try_edit(|case| case.script.operations.retain(|own| named.contains(&own.number))).await;
        self.try_edit(|case| case.script.operations.retain(|own| Some(&own.number) <= named.iter().max()))
            .await;
    }

    async fn try_all(&mut self) {
        self.remove_items(|script| &mut script.operations).await;
        // A program that expects its test's nodes can have another error on fewer, and errors cannot be told apart.
        let removable = if self.finding.is_some() { self.case.nodes.len() } else { 0 };
        for index in (0..removable).rev() {
            self.try_edit(|case| case.remove_node(index)).await;
        }
        self.remove_items(|script| &mut script.faults).await;
        for gap_us in GAPS_US {
            self.try_edit(|case| case.limit_gaps(gap_us)).await;
        }
    }

    /// Uses delta debugging to remove the items that are not needed to reproduce the failure. `list` selects the operations or the faults.
    async fn remove_items<T>(&mut self, list: fn(&mut Script) -> &mut Vec<T>) {
        let mut removals = DeltaDebugging::new(list(&mut self.case.script).len());
        while let Some(range) = removals.proposal() {
            // The indices count from the end of the list, so that the earliest occurrence of the failure is kept.
            let len = list(&mut self.case.script).len();
            self.try_edit(|case| drop(list(&mut case.script).drain(len - range.end..len - range.start)))
                .await;
            let new_len = list(&mut self.case.script).len();
            removals.advance((new_len < len).then_some(new_len));
        }
    }

    async fn try_edit(&mut self, edit: impl FnOnce(&mut Case)) {
        if self.is_over() {
            return;
        }
        let mut case = self.case.clone();
        edit(&mut case);
        // Without an operation, a repaired program could not pass.
        if case == self.case || case.script.operations.is_empty() {
            return;
        }
        self.runs += 1;
        let Ok(run) = self.test.run_case(&case).await else { return };
        self.work += run.work;
        if self.fails_alike(&run) && !(self.test.is_cancelled)() {
            (self.on_progress)(&case);
            (self.case, self.run) = (case, Some(run));
        }
    }

    fn fails_alike(&self, Run { report, .. }: &Run) -> bool {
        match self.finding {
            Some(finding) => {
                report.verdict == Verdict::Invalid
                    && report.findings.iter().any(|own| own.kind == finding.kind)
            }
            None => report.verdict == Verdict::Error,
        }
    }

    fn is_over(&self) -> bool {
        self.runs >= RUNS_MAX || self.work >= WORK_MAX || (self.test.is_cancelled)()
    }
}
