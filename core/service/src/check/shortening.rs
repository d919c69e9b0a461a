//! The run that has failed a test, while it is being shortened. The shortest failure so far can be reported at any time.

use super::failure::{Failure, failure_sentence, witness_of};
use crate::Status;
use playground_analysis::search::Shortener;
use playground_engine::id::NodeId;
use playground_engine::protocol::Meta;
use playground_engine::session::Session;
use playground_program::Program;

/// The budget for shortening a failing run: the maximum total [cost](work_of) of all attempts.
const WORK_MAX: u64 = 60_000;
/// Estimated number of steps per command that miss the cache of handler results. Repetitive steps, such as heartbeats, hit the cache.
const NEW_STEPS_PER_COMMAND: u64 = 5;
/// A step that misses the cache of handler results costs one extra unit per this many bytes of node state and client requests.
const BYTES_PER_WEIGHT: usize = 600;
/// The usual size of a request with its reply, in bytes.
const REQUEST_BYTES: usize = 100;

pub(super) struct FailedRun {
    /// The shortest failing run found so far.
    pub(super) failure: Failure,
    shortening: Shortening,
}

enum Shortening {
    /// The run cannot be shortened, because it failed a lab stage's script or message limit rather than a property.
    Impossible,
    NotStarted,
    Running {
        shortener: Box<Shortener>,
        work: u64,
    },
    Ended,
}

impl FailedRun {
    /// Creates a `FailedRun` for a property violation. Such a run can be shortened.
    pub(super) const fn of_violation(failure: Failure) -> Self {
        Self { failure, shortening: Shortening::NotStarted }
    }

    /// Creates a `FailedRun` for a run that failed a lab stage's script or message limit. Such a run cannot be shortened.
    pub(super) const fn of_whole_run(failure: Failure) -> Self {
        Self { failure, shortening: Shortening::Impossible }
    }

    pub(super) fn sentence(&self, meta: &Meta) -> String {
        let Failure { property, witness, recipe } = &self.failure;
        match self.shortening {
            Shortening::Impossible => format!("Failed: {witness}."),
            _ => failure_sentence(meta, property, recipe.length, witness),
        }
    }

    /// Advances the search for a shorter failing run by at most one attempt. Call it repeatedly until it returns `Status::Finished`.
    pub(super) fn shorten(&mut self, program: &Program) -> Status {
        let Failure { property, witness, recipe } = &mut self.failure;
        match &mut self.shortening {
            Shortening::Impossible | Shortening::Ended => return Status::Finished,
            Shortening::NotStarted => {
                let session = program.entry.open(recipe).expect("the test has played this run");
                self.shortening = match Shortener::for_failure(session, 0, property) {
                    Some(shortener) => Shortening::Running { shortener: shortener.into(), work: 0 },
                    None => Shortening::Ended,
                };
            }
            Shortening::Running { shortener, work } => {
                let has_more = shortener.advance();
                let (attempt, best) = (shortener.last_attempt(), shortener.best().recipe);
                // An attempt that removes a quarter of the steps is free: all such attempts together cost at most three runs.
                if 4 * best.length > 3 * recipe.length {
                    *work += work_of(program, attempt);
                }
                if best != *recipe {
                    *witness = attempt.findings().property(property).and_then(witness_of).unwrap_or_default();
                    *recipe = best;
                }
                if !has_more || *work >= WORK_MAX {
                    self.shortening = Shortening::Ended;
                }
            }
        }
        Status::Running
    }
}

/// Returns a run's cost: its steps, weighted by the size of its state and requests. Unlike time, the cost is machine-independent.
fn work_of(program: &Program, session: &Session) -> u64 {
    let nodes = (0..session.members().len()).filter_map(|index| session.program_coverage(NodeId::at(index)));
    let requests = if program.properties_see_calls() { session.operations().len() } else { 0 };
    let bytes = nodes.map(|node| node.state_bytes).sum::<usize>() + REQUEST_BYTES * requests;
    let new_steps =
        session.present().min(NEW_STEPS_PER_COMMAND * session.recipe_here().commands.len() as u64);
    session.present() + new_steps * (bytes / BYTES_PER_WEIGHT) as u64
}
