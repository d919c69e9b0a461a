//! Lists the transitions that the model checker takes, so that a caller can test a condition of its own after each.

use super::bounds::Bounds;
use super::explorer::Explorer;
use super::operations::ExtraOperations;
use super::report::{Ending, Omissions, Progress};
use super::search::Search;
use super::trail::{Move, Step};
use crate::language::Evaluator;
use crate::protocol::Protocol;
use crate::run::any_world::AnyWorld;
use crate::run::session::Session;
use crate::world::World;

/// What an [`Enumeration`] searches, beyond its [`Bounds`].
pub struct Question {
    /// The transitions to list.
    pub wanted: Wanted,
    /// Maximum number of crashes, drops and duplicates together on a path.
    pub faults: u8,
    /// Further operations to try.
    pub operations: ExtraOperations,
}

/// The transitions that an [`Enumeration`] lists.
pub enum Wanted {
    /// All transitions, including transitions to a state that is already known.
    All,
    /// One to each state in which a condition holds. It must read nothing but the nodes and the ghost.
    ToStatesWhere(Box<Evaluator>),
    /// One to each state that violates a property. Such a state is not expanded.
    ToViolations,
}

/// Some transitions from one state.
pub struct Transitions {
    /// The path from the initial state to that state.
    pub path: Vec<Move>,
    /// The transitions.
    pub moves: Vec<Move>,
}

/// A search with its protocol's type erased.
pub trait Enumeration {
    /// Expands the next state. Returns `None` if it has no wanted transition, or the search has ended.
    fn expand_next(&mut self) -> Option<Transitions>;
    /// Returns the progress so far.
    fn progress(&self) -> Progress;
    /// Returns what the search has left out so far.
    fn omissions(&self) -> Omissions;
}

/// A protocol-specific function that starts enumerating the state transitions reachable from a run's current step.
pub(crate) type Enumerate = fn(&Session, Bounds, Question) -> Box<dyn Enumeration>;

/// Starts an enumeration. It uses no symmetry, because a condition may name nodes.
pub(crate) fn enumerate_from<P: Protocol>(
    session: &Session,
    bounds: Bounds,
    question: Question,
) -> Box<dyn Enumeration> {
    let world = session.world::<P>().expect("a session holds the world it was opened with");
    let explorer =
        Explorer::with_operations(world, Bounds { symmetry: false, ..bounds }, &question.operations);
    Enumerator::start(
        explorer.expect("only symmetry is refused").search,
        question,
        world.protocol().program_hooks().and(Some(has_error::<P>)),
    )
}

fn has_error<P: Protocol>(world: &dyn AnyWorld) -> bool {
    let world = world.as_any().downcast_ref::<World<P>>();
    world.is_some_and(|world| {
        world.protocol().program_hooks().is_some_and(|hooks| hooks.has_error(world.ghost(), world.nodes()))
    })
}

type WorldTest = fn(&dyn AnyWorld) -> bool;

struct Enumerator {
    search: Search,
    wanted: Wanted,
    has_error: Option<WorldTest>,
}

impl Enumerator {
    fn start(
        mut search: Search,
        Question { wanted, faults, .. }: Question,
        has_error: Option<WorldTest>,
    ) -> Box<dyn Enumeration> {
        // A property may have failed before the search.
        search.pass_over();
        search.known.checks_properties = matches!(wanted, Wanted::ToViolations);
        search.known.faults_max = faults.into();
        search.scratch.transitions = matches!(wanted, Wanted::All).then(Vec::new);
        Box::new(Self { search, wanted, has_error })
    }
}

impl Enumeration for Enumerator {
    fn expand_next(&mut self) -> Option<Transitions> {
        let search = &mut self.search;
        if search.progress.ended.is_some() {
            return None;
        }
        let Some(state) = search.frontier.pop() else {
            search.end_of_frontier();
            return None;
        };
        let table = &mut search.known.table;
        table.omissions.errors |= self.has_error.is_some_and(|test| test(table.model.world_in(&state)));
        if !search.visit(&state) {
            search.frontier.put_back(state.clone());
        }
        let steps: Vec<Step> = match &mut self.wanted {
            Wanted::All => {
                let transitions = search.scratch.transitions.iter_mut().flat_map(std::mem::take);
                transitions.map(|(act, outcome)| Step { parent: state.trail, act, outcome }).collect()
            }
            Wanted::ToStatesWhere(condition) => {
                let holds = state.trail > 0 && condition.holds_in(search.known.table.model.world_in(&state));
                search.trail.get(state.trail as usize).copied().filter(|_| holds).into_iter().collect()
            }
            Wanted::ToViolations if search.progress.ended == Some(Ending::Violation) => {
                search.pass_over();
                search.trail.last().copied().into_iter().collect()
            }
            Wanted::ToViolations => vec![],
        };
        let path = search.moves_to(steps.first()?.parent);
        Some(Transitions { path, moves: steps.into_iter().map(|step| search.move_of(step)).collect() })
    }

    fn progress(&self) -> Progress {
        self.search.progress()
    }

    fn omissions(&self) -> Omissions {
        self.search.known.table.omissions
    }
}
