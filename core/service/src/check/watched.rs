//! A whole test under a [`Watchdog`].

use super::{Check, Progress, Report, Request, Verdict};
use crate::watchdog::{Abandoned, Watchdog};
use crate::{Status, Task};
use playground_program::Catalogue;
use playground_program::meter;
use std::sync::mpsc::{Sender, channel};

impl Check {
    /// Runs a test until it finishes, the caller stops it, or `watchdog` abandons it. Returns the latest report, and whether the test finished.
    ///
    /// # Errors
    /// The test cannot be started.
    pub fn run_watched(
        catalogue: Catalogue,
        request: Request,
        watchdog: &Watchdog,
        on_progress: impl Fn(Progress),
    ) -> Result<(Report, bool), String> {
        let ((sender, reports), should_stop) = (channel(), watchdog.should_stop.clone());
        let test = move || {
            let mut check = Self::start(catalogue, request)?;
            let has_ended = meter::watch(move |_| should_stop(), || check.run_reporting(&sender)).is_some();
            Ok((check.report(), has_ended))
        };
        let mut last = Report::abandoned(Abandoned::Stopped);
        let ended = watchdog.run(test, || {
            reports.try_iter().for_each(|report| last = report);
            on_progress(last.progress);
        });
        ended.unwrap_or_else(|why| {
            let last = reports.try_iter().last().unwrap_or(last);
            if why == Abandoned::Stopped || last.failure.is_some() {
                return Ok((last, false));
            }
            Ok((Report { faults: last.faults, progress: last.progress, ..Report::abandoned(why) }, false))
        })
    }

    /// Runs the test to completion, sending an interim report to `reports` before each call to `advance`.
    fn run_reporting(&mut self, reports: &Sender<Report>) {
        loop {
            _ = reports.send(self.report());
            if self.advance() == Status::Finished {
                return;
            }
        }
    }
}

impl Report {
    /// Returns the report of a test that was abandoned before its first run.
    pub fn abandoned(why: Abandoned) -> Self {
        let clause = match why {
            Abandoned::Stopped => "no run fails, but the test was stopped after 0 runs",
            _ => why.clause(),
        };
        Self {
            verdict: Verdict::Inconclusive,
            sentence: format!("Inconclusive: {clause}."),
            faults: vec![],
            progress: Progress::default(),
            failure: None,
        }
    }
}
