//! The engine of Quorum Playground: protocol state machines in a simulated cluster, a model checker and a linearizability checker.
//!
//! The crate does no I/O and reads no clock. Equal inputs give equal results on every target, including WebAssembly.
//!
//! # Run a protocol
//!
//! A [`Recipe`](recipe::Recipe) describes a run: the protocol, its parameters, a seed, and the commands given at each step. Open one
//! through the [`registry`] to get a [`Session`](session::Session), which steps forward and back and returns each step as a
//! [`Frame`](view::Frame). The run language ([`script`]) is the short way to give commands.
//!
//! ```
//! use playground_core::recipe::Recipe;
//! use playground_core::view::{Lens, Rank, Status};
//! use playground_core::{registry, script};
//!
//! let mut run = registry::open(&Recipe { seed: 7, ..Recipe::new("raft") })?;
//! script::play_on(&mut run, "until election\ncrash leader\nrun 2 s")?;
//!
//! let frame = run.frame(&Lens::default());
//! let leaders = frame.nodes.iter().filter(|node| node.status == Status::Up && node.view.rank == Rank::Leads);
//! assert_eq!(leaders.count(), 1);
//!
//! // The recipe reproduces the run exactly.
//! assert_eq!(registry::open(&run.recipe())?.fingerprint(), run.fingerprint());
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Check a history
//!
//! [`history`] reads client histories, such as Jepsen's, and [`linearizability`] checks them against a model.
//!
//! ```
//! use playground_core::history;
//! use playground_core::linearizability::{Checker, ModelKind, Spec, Verdict};
//!
//! // Process 1 reads 1 after the write of 2 has completed.
//! let text = "
//!     0 :invoke :write 1
//!     0 :ok     :write 1
//!     0 :invoke :write 2
//!     0 :ok     :write 2
//!     1 :invoke :read  nil
//!     1 :ok     :read  1";
//! let history = history::read(text, history::guess(text))?;
//! let verdict = Checker::check(&history, &Spec::new(ModelKind::Register), u64::MAX)?;
//! assert!(matches!(verdict, Verdict::Unexplained(_)), "no order explains the read");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Model-check a protocol
//!
//! [`explore`] tries every order of messages, timers and faults within bounds. A counterexample is an ordinary run.
//!
//! ```
//! use playground_core::explore::{Bounds, Ending, explore};
//! use playground_core::recipe::Recipe;
//! use playground_core::registry;
//!
//! // Three Raft servers that forget their vote when they restart.
//! let params = vec![("n".into(), 3), ("clients".into(), 0), ("twin-forget-vote".into(), 1)];
//! let recipe = Recipe { params, ..Recipe::new("raft") };
//! let mut checker = explore(&recipe, Bounds { timers: Some(2), crashes: 1, ..Bounds::default() })?;
//! assert_eq!(checker.run(u64::MAX).ended, Some(Ending::Violation));
//!
//! let counterexample = checker.counterexample().expect("a violation has one");
//! assert_eq!(counterexample.property, "election-safety");
//! registry::open(&recipe)?.follow(counterexample)?;
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Write a protocol
//!
//! Implement [`Protocol`](protocol::Protocol): handlers for messages, timers and client operations, plus the properties to check.
//! Optional [`Checks`](protocol::Checks), [`Views`](protocol::Views) and [`Words`](protocol::Words) add goals, figures and terms for conditions.
//! [`guide`] has a complete protocol in one file, which it runs and model-checks. A protocol's type is all that is needed to run it:
//!
//! ```
//! use playground_core::protocols::ping_pong::PingPong;
//! use playground_core::recipe::Recipe;
//! use playground_core::session::Session;
//!
//! let mut run = Session::open::<PingPong>(&Recipe::new("ping-pong"))?;
//! assert_eq!(run.seek(10), 10);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

// This crate adds the catalogue. The rest is in `playground-engine`, `playground-analysis` and the crates of protocols.
pub mod guide;
pub mod protocols;
pub mod registry;
pub mod workload;

pub use playground_analysis::{chaos, replay, search, sweep};
pub use playground_engine::{
    action, ctx, fingerprint, history, id, kernel, lie, linearizability, measure, measures, messages, nodes,
    param, params, parts, prelude, properties, protocol, recipe, regions, rule, rules, scenario, scenarios,
    script, session, text, time, timers, toolkit, tour, tour_steps, trace, value, view, words, world,
};

/// The model checker: explores every execution of a run within bounds. [`Explorer`](explore::Explorer) says how.
pub mod explore {
    pub use playground_engine::explore::*;

    use crate::recipe::Recipe;
    use crate::registry::{OpenError, find};

    /// Creates a model checker that starts from a recipe's last step.
    ///
    /// # Errors
    /// The protocol is not in the catalogue, or [`Entry::explore`](crate::registry::Entry::explore) fails.
    pub fn explore(recipe: &Recipe, bounds: Bounds) -> Result<Box<dyn Exploration>, OpenError> {
        find(&recipe.protocol)?.explore(recipe, bounds)
    }
}
