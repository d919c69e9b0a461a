//! Measures when a run's bad outcome became likely: rewinds it to many steps, and continues each under other seeds.
//!
//! A [`Sampler`] plays continuations, and an [`Estimator`] decides which continuations to play. They are separate so that several
//! workers can each have a sampler. The estimator plans a round only when the last round is complete, so the curve does not depend on
//! the workers.
//!
//! ```
//! use playground_core::registry;
//! use playground_core::search::{Estimator, Sampler};
//!
//! let entry = registry::find("primary-backup")?;
//! let run = entry.scenario("ok-and-lost")?.session.recipe();
//! let mut sampler = Sampler::new(entry, &run, None, None, None)?;
//! let mut estimator = Estimator::new(&sampler, 600)?;
//! while let Some(batch) = estimator.next_batch() {
//!     estimator.add(sampler.sample(batch));
//! }
//! let jump = estimator.curve().jump.expect("the crash makes the loss certain");
//! assert_eq!((jump.before.bad, jump.after.share()), (0, 1.0));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod curve;
mod estimator;
mod sampler;

pub use curve::{Curve, Jump, Point};
pub use estimator::{Estimator, SAMPLES_MAX};
pub use sampler::{Batch, Experiment, LaterActions, Sampler, Tally};
