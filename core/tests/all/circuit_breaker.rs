//! What the page is given of the circuit breaker.

use crate::support::open_with;
use playground_coordination::circuit_breaker::breaker::{Breaker, Change, Limits};
use playground_core::view::Lens;

/// The page shows three tracks and counts the rest.
#[test]
fn every_breaker_has_a_phase_track() {
    let session = open_with("circuit-breaker", &[("n", 200)]);
    assert_eq!(session.frame(&Lens::default()).phases.len(), 200);
}

const LIMITS: Limits =
    Limits { window: 4, failures: 2, successes: 2, trials: 1, forgets: true, counts_late: false };

/// Passes one call through `breaker` per element of `outcomes` (`true` is success). Returns the state change caused by the last call, if any.
fn calls(breaker: &mut Breaker, outcomes: &[bool]) -> Option<Change> {
    let mut call = |is_ok: &bool| {
        let term = breaker.pass();
        breaker.note(term, *is_ok, &LIMITS)
    };
    outcomes.iter().map(&mut call).last().flatten()
}

#[test]
fn it_opens_tries_and_closes() {
    let mut breaker = Breaker::default();
    assert_eq!(
        calls(&mut breaker, &[false, true, true, true, false]),
        None,
        "the first failure is forgotten"
    );
    assert_eq!(calls(&mut breaker, &[false]), Some(Change::Opens { failures: 2 }));
    assert!(!breaker.lets_pass(&LIMITS));
    breaker.try_again();
    assert!(breaker.lets_pass(&LIMITS));
    let trial = breaker.pass();
    assert!(!breaker.lets_pass(&LIMITS), "one trial at a time");
    assert_eq!(breaker.note(trial, false, &LIMITS), Some(Change::OpensAgain));
    breaker.try_again();
    assert_eq!(calls(&mut breaker, &[true]), None);
    assert_eq!(calls(&mut breaker, &[true]), Some(Change::Closes { successes: 2, late: 0 }));
}

#[test]
fn a_call_of_another_phase_says_nothing() {
    let mut breaker = Breaker::default();
    let old = breaker.pass();
    calls(&mut breaker, &[false, false]);
    breaker.try_again();
    assert_eq!([true, true, false].map(|is_ok| breaker.note(old, is_ok, &LIMITS)), [None; 3]);
    let counts = Limits { counts_late: true, ..LIMITS };
    breaker.note(old, true, &counts);
    assert_eq!(breaker.note(old, true, &counts), Some(Change::Closes { successes: 2, late: 2 }));
}
