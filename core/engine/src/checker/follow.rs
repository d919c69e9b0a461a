//! The type-erased model checker, and the replay of a counterexample as an ordinary run that can be stepped and shared.

use super::bounds::Bounds;
use super::explorer::Explorer;
use super::report::{Counterexample, Omissions, Progress};
use super::search::{Job, Search};
use super::trail::{Move, MoveKind};
use crate::base::action::Command;
use crate::base::id::{MessageId, NodeId};
use crate::protocol::Protocol;
use crate::run::any_world::Next;
use crate::run::open::OpenError;
use crate::run::recipe::Recipe;
use crate::run::refusal::Refusal;
use crate::run::session::Session;
use crate::view::Lens;

/// A model-checking search with its protocol's type erased.
pub trait Exploration {
    /// Expands up to `states` more states and returns the progress.
    fn run(&mut self, states: u64) -> Progress;
    /// Like `run`, on several workers; see [`Explorer::run_on`].
    fn run_on(&mut self, states: u64, workers: usize, each: &dyn Fn(Vec<Job<'_>>)) -> Progress;
    /// Discards the counterexample and resumes the search; see [`Explorer::pass_over`].
    fn pass_over(&mut self);
    /// Returns the progress so far.
    fn progress(&self) -> Progress;
    /// Returns the path to the first violation found, if any.
    fn counterexample(&self) -> Option<&Counterexample>;
    /// Returns the approximate memory per distinct state, in bytes.
    fn bytes_per_state(&self) -> u64;
    /// Returns the number of renamings under which states are merged; 1 without symmetry.
    fn renamings(&self) -> usize;
    /// Returns what the search has left out so far. An implementation that does not say is taken to have left out everything.
    fn omissions(&self) -> Omissions {
        Omissions {
            choices: true,
            clocks: true,
            properties: true,
            operations: true,
            disks: true,
            duplicates: true,
            repairs: true,
            errors: true,
        }
    }
}

/// A function that starts a search from the last step of a recipe, for one protocol.
pub type Explore = fn(&Recipe, Bounds) -> Result<Box<dyn Exploration>, OpenError>;

/// Starts a search from the last step of a recipe. `P` need not be in the catalogue.
///
/// # Errors
/// The recipe cannot be opened, or the bounds ask for symmetry that the protocol cannot provide.
pub fn explore_recipe<P: Protocol>(
    recipe: &Recipe,
    bounds: Bounds,
) -> Result<Box<dyn Exploration>, OpenError> {
    explore_from::<P>(&Session::open::<P>(recipe)?, bounds)
}

pub(crate) fn explore_from<P: Protocol>(
    session: &Session,
    bounds: Bounds,
) -> Result<Box<dyn Exploration>, OpenError> {
    let world = session.world::<P>().expect("a session holds the world it was opened with");
    let explorer = Explorer::open(world, bounds);
    let explorer = explorer.map_err(|error| OpenError::Unexplorable { why: error.to_string() })?;
    Ok(Box::new(explorer.search))
}

impl Exploration for Search {
    fn run(&mut self, states: u64) -> Progress {
        Self::run(self, states)
    }

    fn run_on(&mut self, states: u64, workers: usize, each: &dyn Fn(Vec<Job<'_>>)) -> Progress {
        Self::run_on(self, states, workers, each)
    }

    fn pass_over(&mut self) {
        Self::pass_over(self);
    }

    fn progress(&self) -> Progress {
        Self::progress(self)
    }

    fn counterexample(&self) -> Option<&Counterexample> {
        Self::counterexample(self)
    }

    fn bytes_per_state(&self) -> u64 {
        Self::bytes_per_state(self)
    }

    fn renamings(&self) -> usize {
        Self::renamings(self)
    }

    fn omissions(&self) -> Omissions {
        self.known.table.omissions
    }
}

impl<P: Protocol> Exploration for Explorer<P> {
    fn run(&mut self, states: u64) -> Progress {
        self.search.run(states)
    }

    fn run_on(&mut self, states: u64, workers: usize, each: &dyn Fn(Vec<Job<'_>>)) -> Progress {
        self.search.run_on(states, workers, each)
    }

    fn pass_over(&mut self) {
        self.search.pass_over();
    }

    fn progress(&self) -> Progress {
        self.search.progress()
    }

    fn counterexample(&self) -> Option<&Counterexample> {
        self.search.counterexample()
    }

    fn bytes_per_state(&self) -> u64 {
        self.search.bytes_per_state()
    }

    fn renamings(&self) -> usize {
        self.search.renamings()
    }

    fn omissions(&self) -> Omissions {
        self.search.omissions()
    }
}

impl Session {
    /// Applies the moves in order from the current step and returns the step reached. A move that is the next event anyway is
    /// taken as an ordinary step; any other becomes a command.
    ///
    /// # Errors
    /// A move is not possible, because the moves were found from another state.
    pub fn follow_moves(&mut self, moves: &[Move]) -> Result<u64, Refusal> {
        for Move { kind, answers } in moves {
            self.make_move(kind, answers, true)?;
        }
        Ok(self.any_world().step())
    }

    /// Like [`Session::follow`], but every move becomes a command. So no time passes, as in the model checker.
    #[doc(hidden)]
    pub fn follow_without_time(&mut self, moves: &[Move]) -> Result<(), Refusal> {
        moves.iter().try_for_each(|Move { kind, answers }| self.make_move(kind, answers, false))
    }

    fn make_move(&mut self, kind: &MoveKind, answers: &[u32], time_passes: bool) -> Result<(), Refusal> {
        let answer = |session: &mut Self, node: NodeId| {
            if answers.is_empty() {
                return Ok(());
            }
            session.command(Command::Answer { node, answers: answers.to_vec() })
        };
        match *kind {
            MoveKind::Deliver { from, to, message, kept } => {
                let gone = Refusal::NoMessage(MessageId(0));
                let id = self.any_world().message_like(from, to, message).ok_or(gone)?;
                if kept {
                    self.command(Command::Duplicate(id))?;
                }
                answer(self, to)?;
                self.event_or(time_passes.then_some(Next::Message(id)), Command::Deliver(id))
            }
            MoveKind::Drop { from, to, message } => {
                let gone = Refusal::NoMessage(MessageId(0));
                let id = self.any_world().message_like(from, to, message).ok_or(gone)?;
                self.command(Command::Drop(id))
            }
            MoveKind::Fire { node, timer } => {
                let position = self.any_world().timer_like(node, timer).ok_or(Refusal::NoTimer(node))?;
                answer(self, node)?;
                self.event_or(
                    time_passes.then_some(Next::Timer(node, position)),
                    Command::Fire { node, timer: position },
                )
            }
            MoveKind::Crash(node) => self.command(Command::Crash(node)),
            MoveKind::Restart(node) => {
                answer(self, node)?;
                self.command(Command::Restart(node))
            }
            MoveKind::Ask { node, operation, ref args } => {
                answer(self, node)?;
                self.command(Command::Operate { node, operation, args: args.clone() })
            }
        }
    }

    /// Takes an ordinary step if `wanted` is the next event and no later steps are recorded. Otherwise applies `command`.
    fn event_or(&mut self, wanted: Option<Next>, command: Command) -> Result<(), Refusal> {
        let is_new = self.any_world().step() >= self.head();
        if is_new && wanted.is_some() && self.any_world().next() == wanted && self.step() {
            return Ok(());
        }
        self.command(command)
    }

    /// Replays a counterexample as one branch, from the step at which its search started. Returns the step reached.
    ///
    /// # Errors
    /// The counterexample was found from another state, or the property is not violated once time passes as in a real run.
    pub fn follow(&mut self, found: &Counterexample) -> Result<u64, Refusal> {
        let end = self.follow_moves(&found.moves)?;
        let verdicts = self.frame(&Lens::default()).verdicts;
        let is_broken = verdicts.iter().any(|verdict| verdict.id == found.property && !verdict.holds);
        if is_broken { Ok(end) } else { Err(Refusal::Elsewhere) }
    }
}
