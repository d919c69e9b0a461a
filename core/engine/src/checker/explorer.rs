//! The model checker of one protocol: opens a search, which needs the protocol's type no further.

use super::bounds::Bounds;
use super::operations::{ExtraOperations, Invocations};
use super::parts::Parts;
use super::report::{Counterexample, Progress};
use super::search::{Job, Search, Start};
use super::symmetry::{NoSymmetry, Renamed};
use super::table::Table;
use super::typed::Typed;
use crate::protocol::Protocol;
use crate::protocol::declarations::{Declarations, declared};
use crate::run::any_world::AnyWorld;
use crate::world::World;
use std::marker::PhantomData;

/// An explicit-state model checker for the executions that start from a world.
///
#[doc = include_str!("about.md")]
pub struct Explorer<P: Protocol> {
    pub(super) search: Search,
    protocol: PhantomData<P>,
}

impl<P: Protocol> Explorer<P> {
    /// Starts a search from a world's current nodes, timers and messages in flight. Cut links stay cut and paused nodes stay
    /// paused.
    ///
    /// # Panics
    /// If the bounds ask for symmetry that the protocol cannot provide: see [`Explorer::open`].
    pub fn new(world: &World<P>, bounds: Bounds) -> Self {
        Self::open(world, bounds).unwrap_or_else(|error| panic!("{error}"))
    }

    /// Like [`Explorer::new`], but returns an error instead of panicking.
    ///
    /// # Errors
    /// The bounds ask for symmetry, and the protocol names no interchangeable nodes, or too many.
    pub fn open(world: &World<P>, bounds: Bounds) -> Result<Self, NoSymmetry> {
        let mut explorer = Self::with_operations(world, bounds, &ExtraOperations::default())?;
        let Declarations { properties, checks, .. } = declared(world.protocol());
        explorer.search.known.table.omissions.properties =
            properties.iter().any(|property| checks.unprovable.contains(&property.id));
        Ok(explorer)
    }

    pub(super) fn with_operations(
        world: &World<P>,
        bounds: Bounds,
        extra: &ExtraOperations,
    ) -> Result<Self, NoSymmetry> {
        let meta = AnyWorld::meta(world);
        let renamed = if bounds.symmetry {
            Renamed::of(
                meta.slug,
                (P::CHECKS.symmetric)(world.protocol()),
                world.kernel(),
                &world.nodes().byzantine,
            )?
        } else {
            Renamed::default()
        };
        let mut parts = Parts::new(renamed);
        let (model, locals, envelopes) = Typed::new(world, &mut parts);
        let table = Table::new(meta, Box::new(model), parts, Invocations::new(world, extra), bounds.commands);
        let (has_ghost, observes_actor_only) = (size_of::<P::Ghost>() > 0, P::CHECKS.observes_actor_only);
        let start = Start { table, locals, envelopes, has_ghost, observes_actor_only };
        let mut search = Search::new(world, start, bounds);
        search.known.table.omissions.choices |=
            world.protocol().program_hooks().is_some_and(|hooks| hooks.starts_randomly());
        Ok(Self { search, protocol: PhantomData })
    }

    /// Returns the number of renamings under which states are merged; 1 without symmetry.
    pub fn renamings(&self) -> usize {
        self.search.renamings()
    }

    /// Returns the progress so far.
    pub fn progress(&self) -> Progress {
        self.search.progress()
    }

    /// Returns the path to the first violation found, if any.
    pub fn counterexample(&self) -> Option<&Counterexample> {
        self.search.counterexample()
    }

    /// Returns the approximate memory per distinct state, in bytes: its fingerprint, its trail entry and its part of the largest
    /// frontier.
    pub fn bytes_per_state(&self) -> u64 {
        self.search.bytes_per_state()
    }

    /// Expands up to `states` states and returns the progress. Call it again until [`Progress::ended`] is set.
    pub fn run(&mut self, states: u64) -> Progress {
        self.search.run(states)
    }

    /// Discards the counterexample and resumes the search. Use this when a counterexample does not replay because it depends on
    /// time, which the search does not model. The violating state is not expanded.
    pub fn pass_over(&mut self) {
        self.search.pass_over();
    }

    /// Like [`Explorer::run`], on several workers. `each` must run the given jobs, in parallel if it can, and return when all are
    /// done. The result does not depend on the number of workers: successors are computed in parallel and merged in order. Only
    /// breadth-first search is parallel; other orders run on the calling thread.
    pub fn run_on(&mut self, states: u64, workers: usize, each: &dyn Fn(Vec<Job<'_>>)) -> Progress {
        self.search.run_on(states, workers, each)
    }
}
