//! Tests of what a search claims.

use super::*;
use crate::address::Address;
use crate::catalogue;
use playground_analysis::search;

const RAFT: &str = "protocol raft\nwith n 3, clients 0";
const FORGETFUL_RAFT: &str = "protocol raft\nwith n 3, clients 0, twin-forget-vote on";
const BULLY: &str = "protocol leader-election\nwith algorithm bully";

fn timers(count: u8) -> Bounds {
    Bounds { timers: Some(count), ..Bounds::default() }
}

fn request(text: &str, bounds: Bounds) -> Request {
    let start = crate::catalogue().parse_script(text).unwrap().play().unwrap().session.recipe();
    Request { start, bounds, is_symmetry_optional: false }
}

fn start(text: &str, bounds: Bounds) -> Explore {
    Explore::start(catalogue(), request(text, bounds)).unwrap()
}

fn finish(mut task: Explore) -> Report {
    task.advance_until(|_| false);
    let report = task.report();
    assert_eq!((task.advance(), &task.report()), (Status::Finished, &report));
    assert_eq!(postcard::from_bytes(&postcard::to_vec(&report).unwrap()).as_ref(), Ok(&report));
    report
}

#[test]
fn a_complete_search_is_a_proof() {
    let report = finish(start(RAFT, timers(1)));
    assert_eq!((report.verdict, report.is_complete, report.progress.states), (Verdict::Proved, true, 475));
}

#[test]
fn a_search_that_left_anything_out_is_no_proof() {
    for (text, bounds, gap) in [
        (RAFT, timers(0), NoProof::NoEvents),
        (RAFT, Bounds { states_max: 10, ..timers(1) }, NoProof::States),
        (RAFT, Bounds { depth_max: 2, ..timers(1) }, NoProof::Depth),
        (&format!("{BULLY}, n 2"), timers(2), NoProof::DiscardedPaths),
        (&format!("{BULLY}, n 5"), timers(2), NoProof::TooManyDiscardedPaths),
        (&format!("{RAFT}\npause n1"), timers(1), NoProof::Omitted(search::NoProof::Repairs)),
        // A node picks 4 of 7 others, in one of 840 ways.
        ("protocol gossip\nwith n 8, fanout 4", timers(1), NoProof::Omitted(search::NoProof::SkippedChoices)),
        (&format!("{RAFT}\ndisk of n1 hangs"), timers(1), NoProof::Omitted(search::NoProof::Disks)),
    ] {
        let report = finish(start(text, bounds));
        let is_complete = matches!(
            gap,
            NoProof::NoEvents
                | NoProof::DiscardedPaths
                | NoProof::Omitted(search::NoProof::Disks | search::NoProof::Repairs)
        );
        assert_eq!((report.verdict, report.is_complete), (Verdict::NoProof(gap), is_complete), "{text}");
        assert!(report.sentence.contains("this is no proof"), "{}", report.sentence);
    }
}

#[test]
fn there_is_no_proof_one_step_before_a_scenario_fails() {
    let verdict = |address: &str, commands| {
        let mut session = Address::parse(address).unwrap().open(catalogue()).unwrap().session;
        let (start, bounds) = (session.recipe_here(), Bounds { commands, ..timers(1) });
        session.step();
        assert!(session.findings().properties.iter().any(|own| own.failure.is_some()), "{address}");
        let task = Explore::start(catalogue(), Request { start, bounds, is_symmetry_optional: false });
        finish(task.unwrap()).verdict
    };
    let late = verdict("failure-detector/twin-never-longer@122", 0);
    assert_eq!(late, Verdict::NoProof(NoProof::Omitted(search::NoProof::Clocks)));
    // The step is a removal, which is not the system's first kind of write.
    assert_eq!(verdict("crdt/twin-plain-remove@8", 1).counterexample().map(|found| found.steps), Some(1));
}

#[test]
fn a_property_that_needs_the_past_is_not_blamed_on_clocks() {
    let quorum = "protocol quorum\nwith load-ms 0, versions version-vectors\nc1 gets x\nopen here";
    let verdict = finish(start(quorum, timers(0))).verdict;
    assert_eq!(verdict, Verdict::NoProof(NoProof::Omitted(search::NoProof::Properties)));
}

#[test]
fn a_command_counts_without_clients_because_servers_accept_some() {
    let verdict = |commands| {
        finish(start("protocol raft\nwith n 1, clients 0", Bounds { commands, ..timers(1) })).verdict
    };
    assert_eq!(verdict(0), Verdict::Proved);
    assert_eq!(verdict(1), Verdict::NoProof(NoProof::Omitted(search::NoProof::Arguments)));
}

#[test]
fn a_search_without_properties_is_no_proof() {
    let mut task = start(RAFT, timers(1));
    task.findings.properties.clear();
    assert_eq!(finish(task).verdict, Verdict::NoProof(NoProof::NoProperties));
}

#[test]
fn an_unfinished_search_is_no_proof() {
    let mut task = start(RAFT, timers(2));
    assert_eq!(task.advance(), Status::Running);
    assert_eq!(task.report().verdict, Verdict::NoProof(NoProof::Unfinished));
}

#[test]
fn a_counterexample_does_not_depend_on_slices_or_workers() {
    let bounds = Bounds { crashes: 1, ..timers(2) };
    let report = finish(start(FORGETFUL_RAFT, bounds.clone()));
    assert_eq!(report.sentence, "Counterexample: “election safety” is broken after 8 steps.");
    assert!(report.twin_scenario.is_some_and(|scenario| scenario.address.starts_with("raft/")));
    let mut task = start(FORGETFUL_RAFT, bounds);
    // The slice in which the model checker ends also gives the result.
    assert_eq!(
        task.advance_on(u64::MAX, 3, &|jobs| jobs.into_iter().for_each(|job| job())),
        Status::Finished
    );
    assert_eq!(task.report().verdict, report.verdict);
}

#[test]
fn a_failure_after_a_violated_assumption_is_not_guaranteed() {
    let text = format!("{FORGETFUL_RAFT}\ncrash n1\ndisk of n1 is wiped\nrestart n1");
    let report = finish(start(&text, Bounds { crashes: 1, ..timers(2) }));
    assert!(matches!(report.verdict, Verdict::NotGuaranteed { .. }), "{}", report.sentence);
}

#[test]
fn a_failing_random_run_is_not_called_nothing_while_it_is_shortened() {
    let bounds = Bounds { states_max: 1, random_runs: 500, ..timers(1) };
    let mut task = start("protocol lock\nwith twin-no-fencing on", bounds);
    assert_eq!(task.advance_until(Task::is_finishing), Status::Running);
    assert_eq!(task.report().verdict, Verdict::NoProof(NoProof::Shortening));
    assert!(matches!(finish(task).verdict, Verdict::Counterexample(_)));
}

#[test]
fn a_missing_symmetry_is_an_error_unless_it_is_optional() {
    let request = request(RAFT, Bounds { symmetry: true, ..timers(1) });
    assert!(Explore::start(catalogue(), request.clone()).is_err());
    let task = Explore::start(catalogue(), Request { is_symmetry_optional: true, ..request }).unwrap();
    assert!(!task.report().bounds.symmetry);
}
