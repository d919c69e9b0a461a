//! Runs and judges a module's test.

use crate::case::Case;
use crate::cluster;
use crate::engine::Engine;
use crate::prepare::Prepared;
use playground_maelstrom::check::{Checker, Report, Verdict};
use playground_maelstrom::harness::Options;
use playground_recording::Recording;
use serde::{Deserialize, Serialize};

/// How many seeds are tested, unless the user says otherwise.
pub const DEFAULT_SEED_COUNT: u64 = 100;
/// The warning in each recording of a module.
pub const NOTICE: &str = "This test ran in virtual time, where goroutines are never preempted and computing takes no time. \
    It cannot find data races or slow code: for those, also test the native program.";
const NODES_MAX: usize = 100;
/// The maximum memory of one node, and of all nodes together.
const NODE_BYTES_MAX: u64 = 256 << 20;
const CLUSTER_BYTES_MAX: u64 = 2 << 30;

/// A module with the options of its test.
pub struct Test<'a, E> {
    /// The module.
    pub module: &'a Prepared,
    /// The compiled module.
    pub engine: &'a E,
    /// The options. Their seed is ignored.
    pub options: &'a Options,
    /// The program's arguments.
    pub arguments: &'a [String],
    /// Whether to interrupt the current run.
    pub is_cancelled: &'a dyn Fn() -> bool,
    /// Called with the lines that the options ask to be logged.
    pub log: &'a dyn Fn(&str),
    /// Called with each virtual second that a run reaches.
    pub on_second: &'a dyn Fn(u64),
}

/// One run, judged.
#[derive(Clone, Serialize, Deserialize)]
pub struct Run {
    /// What happened.
    pub recording: Recording,
    /// The verdict.
    pub report: Report,
    /// The units of work that all nodes have done.
    pub(crate) work: u64,
}

impl Run {
    /// Returns whether the verdict is valid. A test of many seeds stops at any other verdict.
    pub fn is_valid(&self) -> bool {
        self.report.verdict == Verdict::Valid
    }
}

impl<E: Engine> Test<'_, E> {
    /// Runs the test with a seed.
    ///
    /// # Errors
    /// Why the test cannot be run, as a clause.
    pub async fn run_seed(&self, seed: u64) -> Result<Run, String> {
        let mut options = self.options.clone();
        options.setup.seed = Some(seed);
        self.run(options, &Vec::from_iter(0..self.options.node_names.len() as u32), None).await
    }

    /// Plays a case of this test.
    ///
    /// # Errors
    /// As for [`Self::run_seed`], or the case belongs to another test.
    pub async fn run_case(&self, case: &Case) -> Result<Run, String> {
        let notice = format!("This is a shortened case with {}, and not the whole test.", case.size());
        let mut run = self.run(case.options(self.options)?, &case.nodes, Some(notice)).await?;
        if run.report.verdict == Verdict::Unknown {
            run.report.sentence += " No check has failed, and a shortened case may show too little to pass. Test all seeds again.";
        }
        Ok(run)
    }

    pub(crate) fn memory_bytes_max(&self) -> u64 {
        NODE_BYTES_MAX.min(CLUSTER_BYTES_MAX / self.options.node_names.len() as u64)
    }

    async fn run(&self, options: Options, streams: &[u32], notice: Option<String>) -> Result<Run, String> {
        if streams.len() > NODES_MAX {
            return Err(format!("a module runs on at most {NODES_MAX} nodes"));
        }
        if self.module.pages > self.memory_bytes_max() >> 16 {
            return Err(format!(
                "it starts with more memory than a node's {} MiB",
                self.memory_bytes_max() >> 20
            ));
        }
        let (mut recording, work) = cluster::run(self, options, streams).await?;
        recording.warnings.extend(notice.into_iter().chain([NOTICE.into()]));
        let mut checker = Checker::new(&recording);
        while !checker.advance(&recording) && !(self.is_cancelled)() {}
        Ok(Run { report: checker.report(), recording, work })
    }
}
