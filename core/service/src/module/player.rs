//! Plays the parts of a module's test.

use playground_maelstrom::harness::Options;
use playground_module::{Case, Engine, Prepared, Run, Shortened, Test};
use serde::{Deserialize, Serialize};

/// A compiled module with the options of its test.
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

/// What decides the operations and faults of a run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Input {
    /// A seed, from which they are drawn.
    Seed(u64),
    /// A case, which lists them.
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

/// What a module's test is doing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Progress {
    /// Running a seed.
    Seed {
        /// The seed.
        seed: u64,
        /// The virtual second that the run has reached.
        second: u64,
    },
    /// Playing a case.
    Case,
    /// Shortening a failure. The text is the size of the smallest case, once one has been found.
    Shortening(Option<String>),
    /// Nothing: no run is left.
    Finished,
}

/// One run, or the shortening of a failed run.
#[derive(Serialize, Deserialize)]
pub struct Part {
    /// The run's position in the plan.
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
    /// Recordings are large, so a valid run is included only if it is the last of the plan.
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
    /// The run could not be played.
    Error(String),
}
