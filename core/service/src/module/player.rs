//! Plays the parts of a module's test.

use playground_maelstrom::harness::Options;
use playground_module::{Case, Engine, Prepared, Run, Shortened, Test};
use serde::{Deserialize, Serialize};

/// Executes test runs of a compiled WebAssembly module, with fixed options and arguments.
pub(super) struct Player<E> {
    pub module: Prepared,
    pub engine: E,
    pub options: Options,
    pub arguments: Vec<String>,
}

impl<E: Engine> Player<E> {
    pub(super) fn test<'a>(&'a self, is_cancelled: &'a dyn Fn() -> bool) -> Test<'a, E> {
        let Self { module, engine, options, arguments } = self;
        Test { module, engine, options, arguments, is_cancelled, log: &|_| {}, on_second: &|_| {} }
    }

    pub(super) async fn play(
        &self,
        Part { index, work }: Part,
        is_cancelled: &dyn Fn() -> bool,
        on_progress: &dyn Fn(Progress),
    ) -> PartResult {
        let test = self.test(is_cancelled);
        let played = match work {
            Work::Run { input, is_last } => {
                let on_second = &|second| on_progress(input.progress_at(second));
                match input.run(&Test { on_second, ..test }).await {
                    Ok(run) if run.is_valid() => Played::Valid(is_last.then_some((input, run))),
                    Ok(run) => Played::NotValid { input, run, was_cancelled: is_cancelled() },
                    Err(reason) => Played::Error(reason),
                }
            }
            Work::Shorten(run) => {
                on_progress(Progress::Shortening(None));
                match test.shorten(&run, &|case| on_progress(Progress::Shortening(Some(case.size())))).await {
                    Some(Shortened { case, run, sentence }) => Played::Shortened { case, run, sentence },
                    None => Played::NotShortened,
                }
            }
        };
        PartResult { index, played }
    }
}

/// The source of a run's client operations and faults: a random seed, or an explicit test case.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Input {
    /// Operations and faults are generated randomly from this seed.
    Seed(u64),
    /// Operations and faults are listed explicitly in this test case.
    Case(Case),
}

impl Input {
    pub(super) async fn run<E: Engine>(&self, test: &Test<'_, E>) -> Result<Run, String> {
        match self {
            Self::Seed(seed) => test.run_seed(*seed).await,
            Self::Case(case) => test.run_case(case).await,
        }
    }

    pub(super) fn progress_at(&self, second: u64) -> Progress {
        match *self {
            Self::Seed(seed) => Progress::Seed { seed, second },
            Self::Case(_) => Progress::Case,
        }
    }
}

/// The current activity of a WebAssembly module's test, for progress displays.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Progress {
    /// Executing a random run generated from a seed.
    Seed {
        /// The seed of the run in progress.
        seed: u64,
        /// The virtual time that has elapsed in the run, in whole seconds.
        second: u64,
    },
    /// Executing a test case, which is an explicit list of operations and faults.
    Case,
    /// Minimising a failing run. The string describes the size of the smallest failing test case so far, if one has been found.
    Shortening(Option<String>),
    /// The test has finished: no runs are left.
    Finished,
}

/// A unit of work for a worker: executing one run, or minimising a failed run.
#[derive(Serialize, Deserialize)]
pub struct Part {
    /// The index of the run among the test's planned runs.
    pub(super) index: usize,
    pub(super) work: Work,
}

#[derive(Serialize, Deserialize)]
pub(super) enum Work {
    Run { input: Input, is_last: bool },
    Shorten(Box<Run>),
}

/// The result of a [`Part`].
#[derive(Serialize, Deserialize)]
pub struct PartResult {
    pub(super) index: usize,
    pub(super) played: Played,
}

#[derive(Serialize, Deserialize)]
pub(super) enum Played {
    /// The run passed. Contains its input and recording only if it is the test's last planned run, because recordings are large.
    Valid(Option<(Input, Run)>),
    NotValid {
        input: Input,
        run: Run,
        was_cancelled: bool,
    },
    Shortened {
        case: Case,
        run: Run,
        sentence: String,
    },
    NotShortened,
    /// The run could not be executed. Contains the reason.
    Error(String),
}
