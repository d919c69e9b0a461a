//! A corrupted state breaks the clauses of properties that no twin breaks.

use playground_coordination::circuit_breaker::breaker::Phase;
use playground_coordination::circuit_breaker::{CircuitBreaker, Part};
use playground_engine::mutation::Mutant;

/// Plays until a call has failed, and then leaves the breaker of c1 half-open.
fn half_open_after(lines: &str) -> Vec<String> {
    let run = format!(
        "with n 1, think-ms 0, attempts 1, failures 1\ns1 fails 5\nc1 calls\nuntil c1 is open\n{lines}"
    );
    let stay_half_open = |part: &mut Part| {
        let Part::Client(client) = part else { panic!("c1 is a client") };
        client.breaker.phase = Phase::HalfOpen { running: 0, successes: 0, late: 0 };
        client.effects.change = None;
    };
    Mutant::<CircuitBreaker>::after(&run).mutate("c1", stay_half_open).broken()
}

#[test]
fn a_breaker_that_ignores_a_failed_trial_is_found() {
    assert_eq!(
        half_open_after("until c1 is half-open\nc1 calls\nuntil c1 is answered"),
        ["closes-by-trials: a trial call of c1 failed, and its breaker did not open again"]
    );
    assert_eq!(half_open_after(""), [""; 0], "the call that failed was no trial");
}
