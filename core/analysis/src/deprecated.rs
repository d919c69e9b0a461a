//! Released items that have been superseded. Each is re-exported at its released path: see `docs/compatibility.md`.

/// The released name of [`Counterexample`](crate::chaos::Counterexample).
#[deprecated(note = "use `chaos::Counterexample`")]
pub type BadFuture = crate::chaos::Counterexample;

/// The released name of [`Search`](crate::chaos::Search).
#[deprecated(note = "use `chaos::Search`")]
pub type Hunt = crate::chaos::Search;

/// The released name of [`SearchProgress`](crate::chaos::SearchProgress).
#[deprecated(note = "use `chaos::SearchProgress`")]
pub type Far = crate::chaos::SearchProgress;

/// The released name of [`CHECK_STEPS_MAX`](crate::chaos::CHECK_STEPS_MAX).
#[deprecated(note = "use `chaos::CHECK_STEPS_MAX`")]
pub const JUDGE_STEPS_MAX: u64 = crate::chaos::CHECK_STEPS_MAX;
