//! Calls of WASI that Go relies on, and the example does not make.

use crate::{module, run};

/// Returns the whole seconds after which a node has computed a number, and that number.
fn evaluate(code: &str) -> (u64, u32) {
    let run = run(&module("", &format!("{code} (call $exit)"))).unwrap();
    let (_, status) = run.report.sentence.split_once("exited with status ").expect(&run.report.sentence);
    (run.recording.duration_us / 1_000_000, status.trim_end_matches('.').parse().unwrap())
}

#[test]
fn a_loop_that_watches_the_clock_ends() {
    let code = "(loop (drop (call $clock (i32.const 1) (i64.const 0) (i32.const 0)))
        (br_if 0 (i64.lt_u (i64.load (i32.const 0)) (i64.const 3_100_000_000)))) (i32.const 0)";
    assert_eq!(evaluate(code), (3, 0));
}

#[test]
fn a_sleep_counts_from_its_start_and_ignores_input() {
    let code = "(i64.store (i32.const 24) (i64.const 2_000_000_000))
        (call $poll (i32.const 0) (i32.const 48) (i32.const 1) (i32.const 80))";
    assert_eq!(evaluate(code), (2, 0));
}

#[test]
fn reading_empty_input_waits_unless_it_is_non_blocking() {
    let read = "(call $read (i32.const 0) (call $buffer (i32.const 1000)))";
    let again = 6;
    assert_eq!(
        evaluate(&format!("(drop (call $set_flags (i32.const 0) (i32.const 4))) (drop {read}) {read}")),
        (0, again)
    );
    let blocked = run(&module("", &format!("(drop {read}) (drop {read})"))).unwrap();
    assert!(blocked.report.sentence.starts_with("n0 did not answer “init”"));
}

#[test]
fn a_wrong_address_or_descriptor_is_an_error_of_the_call() {
    let (fault, bad_descriptor) = (21, 8);
    assert_eq!(evaluate("(call $write (i32.const 1) (call $buffer (i32.const -1)))").1, fault);
    assert_eq!(evaluate("(call $clock (i32.const 1) (i64.const 0) (i32.const -4))").1, fault);
    assert_eq!(evaluate("(call $write (i32.const 9) (call $buffer (i32.const 1)))").1, bad_descriptor);
}
