//! Time limits and threads. The work under a limit would take years, so the limit always ends it.

use crate::support::{ENDLESS_SEARCH, ENDLESS_SWEEP, json, output, run_line};
use serde_json::{Value, json};

/// Returns a history of 60 timed-out additions of even numbers and a read of an odd one. Refuting it takes 2^60 steps.
pub(crate) fn hard_history() -> String {
    let add = |at: u64| {
        format!("{at} :invoke :add {0}\n{at} :info :add {0}\n", 2 * (at + 1) * (at + 1_000_003) * (at + 7))
    };
    (0..60).map(add).collect::<String>() + "99 :invoke :read nil\n99 :ok :read 5000000001\n"
}

#[test]
fn a_search_at_its_time_limit_claims_no_proof() {
    let result = json(&format!("{ENDLESS_SEARCH} --time-limit 1ms"), "");
    assert_eq!(
        [&result["partial"], &result["complete"], &result["violations"]],
        [&json!("time-limit"), &json!(false), &json!([])]
    );
    let summary = output(&format!("{ENDLESS_SEARCH} --time-limit 0.001 --text"), "");
    let ending = "Partial result: the time limit was reached.\nNo counterexample found, but this is no proof: the search did not finish.\n";
    assert!(summary.ends_with(ending), "{summary}");
}

#[test]
fn random_runs_stop_at_the_time_limit() {
    let result =
        json("explore raft --max-states 1 --random-runs 4000000000 --time-limit 1ns --threads 1", "");
    assert_eq!(
        [&result["partial"], &result["futures"], &result["complete"]],
        [&json!("time-limit"), &json!(1), &json!(false)]
    );
}

#[test]
fn a_result_that_is_reached_in_the_last_slice_is_not_partial() {
    let proof = json("explore paxos --timers 1 --symmetry --time-limit 1ns", "");
    assert_eq!((&proof["complete"], proof.get("partial")), (&json!(true), None));
    let history = "0 :invoke :read nil\n0 :ok :read nil\n";
    let verdict = json("linearizable - --model register --time-limit 1ns", history);
    assert_eq!((&verdict["linearizable"], verdict.get("partial")), (&json!(true), None));
}

#[test]
fn a_check_at_its_time_limit_has_no_verdict() {
    let line = "linearizable - --model counter --time-limit 1ns";
    let result = json(line, &hard_history());
    assert_eq!(
        [&result["partial"], &result["linearizable"], &result["stuck"]],
        [&json!("time-limit"), &Value::Null, &Value::Null]
    );
    let summary = output(&format!("{line} --text"), &hard_history());
    assert!(
        summary.ends_with("Partial result: the time limit was reached. There is no verdict.\n"),
        "{summary}"
    );
}

#[test]
fn a_sweep_at_its_time_limit_counts_its_runs() {
    let result = json(&format!("{ENDLESS_SWEEP} --time-limit 1ns"), "");
    assert_eq!(
        [&result["partial"], &result["runs"], &result["mean"]],
        [&json!("time-limit"), &json!(0), &Value::Null]
    );
    let summary = output(&format!("{ENDLESS_SWEEP} --time-limit 1ns --text"), "");
    assert!(
        summary.contains("the time limit was reached. It covers 0 of 1,000,000,000,000 runs."),
        "{summary}"
    );
}

#[test]
fn the_number_of_threads_changes_no_search() {
    let search = |threads: usize| {
        let mut result =
            json(&format!("explore raft --set n=3 --timers 2 --max-states 30000 --threads {threads}"), "");
        // These two measure the process.
        result["seconds"].take();
        result["bytes_per_state"].take();
        result
    };
    let alone = search(1);
    assert_eq!(alone["distinct"], 30_000);
    assert_eq!([search(2), search(5)], [alone.clone(), alone]);
}

#[test]
fn the_number_of_threads_changes_no_sweep_note_or_error() {
    let notes =
        "protocol raft\nwith n 3\nuntil there is a leader\ncrash leader\nheal\nuntil there is a leader\n";
    // This fails under each seed that elects n1.
    let fails = "protocol raft\nwith n 3\nuntil there is a leader\ncrash n1\ncrash leader\n";
    for (text, status) in [(notes, 0), (fails, 2)] {
        let sweep = |threads: usize| {
            run_line(&format!("sweep - --seeds 0..40 --measure takeover --threads {threads}"), text)
        };
        let alone = sweep(1);
        assert_eq!((alone.0, alone.2.lines().count()), (status, 1), "{alone:?}");
        assert_eq!(sweep(7), alone);
    }
}
