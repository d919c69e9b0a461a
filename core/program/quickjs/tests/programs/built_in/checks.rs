//! The conditions that the built-in programs list under their explanations.

use crate::catalogue;

/// Asserts that the first explanation of `step` in the scenario `run` lists exactly one condition.
#[track_caller]
fn assert_guard(run: &str, step: u64, text: &str, holds: bool) {
    assert_guards(run, step, &[(text, holds)]);
}

/// Asserts the conditions of the first explanation of `step` in the scenario `run`.
#[track_caller]
fn assert_guards(run: &str, step: u64, expected: &[(&str, bool)]) {
    let (slug, id) = run.split_once('/').unwrap();
    let mut session = catalogue().find(slug).unwrap().scenario(id).unwrap().session;
    session.seek(step);
    let steps = session.steps(step..step + 1);
    let guards: Vec<_> =
        steps[0].whys[0].guards.iter().map(|guard| (guard.text.as_str(), guard.holds)).collect();
    assert_eq!(guards, expected);
}

#[test]
fn a_step_lists_the_conditions_that_allow_it() {
    assert_guard("byzantine-generals/four-generals", 2, "the value for this path is still missing", true);
    assert_guard("chain/write-and-read", 9, "s3 is the tail of the chain that it knows", true);
    assert_guard("chord/lookup", 3, "key 54 is in (n, successor] = (51, 56]", true);
    assert_guard("hash-ring/join", 1, "view 1 is newer than its own", true);
    assert_guard("mapreduce/lost-map", 11, "it lists no completed attempt of M3", true);
    assert_guard("swim/refuted", 17, "“suspect” in incarnation 0 overrides “alive” in incarnation 0", true);
    assert_guards(
        "two-generals/last-message",
        5,
        &[("it knows of an order to attack", true), ("every message meant for it has arrived", true)],
    );
}

#[test]
fn a_step_lists_the_condition_that_has_failed() {
    assert_guards("broadcast/sequencer", 9, &[("n3.1 is new", true), ("number 2 is out of turn", false)]);
    assert_guard("cache-leases/token", 12, "token 1 is void", false);
    assert_guard("nakamoto/partition", 29, "the parent block is missing", false);
    assert_guard("spanner/commit-wait", 5, "200 may not have passed yet (TT.after)", false);
}

#[test]
fn an_ordinary_alternative_lists_its_own_reason() {
    assert_guard("snapshot/in-transit", 9, "it has already recorded its state", true);
    assert_guard("chord/lookup", 2, "key 54 is beyond (n, successor] = (42, 48]", true);
    assert_guard("swim/too-late", 14, "the probe of n4 is unanswered at the end of the period", true);
}

#[test]
fn a_faulty_variant_lists_the_condition_that_it_skips() {
    assert_guard("gfs/early-lease", 31, "it still lists a lease for s1; the node acts anyway", false);
}
