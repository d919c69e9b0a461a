//! A fault of the host is never cached or scored as a mistake of the program.

use crate::ECHO;
use playground_core::recipe::Recipe;
use playground_program::interpreter::{CallError, HostFault};
use playground_program::{Catalogue, Programs};
use playground_service::Task;
use playground_service::check::{self, Check, Verdict};
use playground_service::lab::{self, TestLab, Tester, Undecided};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::{AtomicI64, Ordering::Relaxed};

#[test]
fn a_fault_in_any_call_gives_no_verdict_and_the_next_test_passes() {
    static PROGRAMS: Programs = Programs::new();
    static CALLS_BEFORE_FAULT: AtomicI64 = AtomicI64::new(-1);
    PROGRAMS.set_interpreter(|input| match CALLS_BEFORE_FAULT.fetch_sub(1, Relaxed) {
        0 => Err(CallError::Host(HostFault::Stopped("no room".into()))),
        _ => playground_quickjs::call(input),
    });
    let catalogue = Catalogue::new(&[], &PROGRAMS);
    for calls in 0..8 {
        // The comment makes the source unique, so no result is cached.
        let source = format!("{ECHO}// The host fails after {calls} calls.");
        let test = || {
            let start = Recipe::new(catalogue.load(&source).unwrap().entry.meta.slug);
            let mut check =
                Check::start(catalogue, check::Request { start, runs: Some(4), faults: None }).unwrap();
            check.advance_until(|_| false);
            check.report().verdict
        };
        CALLS_BEFORE_FAULT.store(calls, Relaxed);
        let panic = catch_unwind(AssertUnwindSafe(test)).unwrap_err();
        assert_eq!(
            panic.downcast_ref::<String>().unwrap(),
            "the JavaScript interpreter has stopped: no room"
        );
        assert_eq!(test(), Verdict::Passed);
    }

    let markdown = include_str!("../../../../../docs/examples/lab-maximum.md");
    let lab = playground_course::lesson::check(catalogue, markdown, &mut |_| ()).lesson.unwrap().lab.unwrap();
    CALLS_BEFORE_FAULT.store(0, Relaxed);
    assert_eq!(Tester::new(catalogue).test(ECHO, &lab.stages[0]), Err(Undecided::Broken));
}

#[test]
fn work_notes_the_interpreter_and_the_protocols_that_it_lacks() {
    static PROGRAMS: Programs = Programs::new();
    let catalogue = Catalogue::new(&playground_core::registry::catalogue()[..1], &PROGRAMS)
        .listing(&[("raft", "Raft"), ("pbft", "PBFT")]);
    let (error, missing) = PROGRAMS.noting_missing(|| {
        TestLab::start(catalogue, lab::Request { source: ECHO.into(), stages: vec![], seed: 1 }).err()
    });
    assert_eq!((error, missing.has_programs), (Some(HostFault::NoInterpreter), true));

    let own_program = PROGRAMS.add_user_source(ECHO).unwrap().slug();
    for (slug, has_programs, protocols) in [
        ("chord", true, vec![]),
        (own_program, true, vec![]),
        ("pbft", false, vec!["pbft"]),
        ("raft", false, vec![]),
        ("rafter", false, vec![]),
    ] {
        let (_, missing) = PROGRAMS.noting_missing(|| catalogue.find(slug));
        assert_eq!(
            (missing.has_programs, Vec::from_iter(missing.protocols)),
            (has_programs, protocols),
            "{slug}"
        );
    }
}
