//! Released items that have been superseded. Each is re-exported at its released path: see `docs/compatibility.md`.

/// Former name of [`Counterexample`](crate::chaos::Counterexample), kept for compatibility.
#[deprecated(note = "use `chaos::Counterexample`")]
pub type BadFuture = crate::chaos::Counterexample;

/// Former name of [`Search`](crate::chaos::Search), kept for compatibility.
#[deprecated(note = "use `chaos::Search`")]
pub type Hunt = crate::chaos::Search;

/// Former name of [`SearchProgress`](crate::chaos::SearchProgress), kept for compatibility.
#[deprecated(note = "use `chaos::SearchProgress`")]
pub type Far = crate::chaos::SearchProgress;

/// Former name of [`CHECK_STEPS_MAX`](crate::chaos::CHECK_STEPS_MAX), kept for compatibility.
#[deprecated(note = "use `chaos::CHECK_STEPS_MAX`")]
pub const JUDGE_STEPS_MAX: u64 = crate::chaos::CHECK_STEPS_MAX;
