//! The premises and verdicts on which answers to exam questions depend.

use crate::{play, play_system};
use all_systems::tell;
use playground_core::search::FaultKind;
use playground_service::Task;
use playground_service::find::{Bounds, Find, Report, Request, Verdict};

/// A program that reaches `wanted` only if a message overtakes another on the same link.
const TWO_LETTERS: &str = "export default { nodes: 2, state: { word: '' },
    start(node) { if (node.id === 'n2') node.setTimer('go', 5) },
    timers: { go(node) { for (const letter of 'on') node.send('n1', { type: 'add', letter }) } },
    on: { add({ state }, { letter }) { state.word += letter } },
    sometimes: { wanted: ([{ state }]) => state.word === 'no' } }";

fn search_ordered_links(bounds: Bounds) -> Report {
    let bounds = Bounds { runs: Some(64), states: Some(200), ..bounds };
    let start = play(TWO_LETTERS, "links keep order").recipe();
    let mut task = Find::start(crate::catalogue(), Request::within(start, "wanted", &bounds)).unwrap();
    task.advance_until(|_| false);
    task.report()
}

fn allowing(kind: FaultKind) -> Bounds {
    Bounds { kinds: Some(vec![kind]), ..Bounds::default() }
}

/// Returns the output of the last line of `text`, which has the form that [`play_system`] takes.
fn last_output(text: &str) -> String {
    let told = tell(&format!("protocol {}", text.replace("; ", "\n"))).unwrap();
    let mut lines = Vec::from_iter(told.lines().rev().map_while(|line| line.strip_prefix("> ")));
    lines.reverse();
    lines.join("\n")
}

#[test]
fn a_search_keeps_the_order_of_links_that_its_start_sets_up() {
    assert_eq!(search_ordered_links(allowing(FaultKind::Pause)).verdict, Verdict::NotFound);
    let kept = search_ordered_links(allowing(FaultKind::Delay).with_assumptions(true));
    assert_eq!(kept.verdict, Verdict::NotFound);
    assert!(kept.scope.unwrap().contains("links keep order. To search beyond"));
    let faultless = Bounds { faults: Some(0), ..Bounds::default() };
    assert_eq!(search_ordered_links(faultless).verdict, Verdict::Impossible);
}

#[test]
fn an_answer_that_reorders_such_links_begins_by_saying_so() {
    let report = search_ordered_links(allowing(FaultKind::Delay));
    assert_eq!(
        report.answer().split(':').next(),
        Some("This can happen in a run that violates the assumption “links keep order”")
    );
}

#[test]
fn a_new_profile_does_not_excuse_a_reordering() {
    let lines = "links keep order; links take 10 ms; step; delay n2 -> n1 add by 50 ms; run 100 ms";
    let session = play(TWO_LETTERS, lines);
    let step = |since| session.first_reordering(since).map(|(step, ..)| step);
    assert_eq!([0, 1, 2].map(step), [None, Some(5), None]);
}

#[test]
fn liveness_is_not_guaranteed_in_a_deadlock_of_typed_transactions() {
    let caveat = |wait_die: &str| {
        let session = play_system(&format!("transactions; with waitDie {wait_die}; r1(x) r2(y) w1(y) w2(x)"));
        session.findings().property("liveness").unwrap().caveat()
    };
    assert_eq!(caveat("on"), None);
    assert_eq!(
        caveat("off").unwrap(),
        "it assumes that no transactions deadlock, and no stored procedure waits for the user, but T1a waits for T2a \
         to release y, and T2a waits for T1a to release x (step 11)"
    );
}

#[test]
fn liveness_is_undecided_while_a_fault_keeps_a_request_open() {
    let blocked = "cache-leases; with mode memcache; crash m1; c1 reads; run 1 s";
    assert_eq!(
        last_output(&format!("{blocked}; show properties")),
        "liveness is undecided: a request at c1 is still open, and answers are due only after all faults have ended\n\
         unanswered: “read” at c1, since step 2 (1 s ago)\n\
         no property has failed"
    );
    let repaired = format!("{blocked}; restart m1; until c1 is answered; show properties");
    assert_eq!(last_output(&repaired), "all properties hold");
}

#[test]
fn a_job_without_workers_has_not_reached_its_goal() {
    assert_eq!(
        last_output("mapreduce; crash w1; crash w2; crash w3; run 10 s; show properties"),
        "liveness goal: undecided, because the run has not reached “the job finishes, if the master, the store and one worker run”\n\
         no property has failed"
    );
}

#[test]
fn a_request_with_only_a_provisional_reply_has_not_reached_its_goal() {
    for (waiting, release) in [
        ("transactions; r2(y) w1(x) w2(x) c2", "c1 commits"),
        ("hash-ring; run 1 s; pause d1; s1 leave", "resume d1"),
        ("hash-ring; run 1 s; pause d1; s4 join", "resume d1"),
        ("chord; n26 joins", "until n26 is member"),
    ] {
        let shown = last_output(&format!("{waiting}; show properties"));
        assert!(
            shown.starts_with("liveness goal: undecided") && shown.ends_with("\nno property has failed"),
            "{waiting}: {shown}"
        );
        let released = format!("{waiting}; {release}; run 3 s; show properties");
        assert_eq!(last_output(&released), "all properties hold", "{waiting}");
    }
}

#[test]
fn show_separates_columns_whose_cells_have_several_words() {
    let shown = last_output("spanner; show s1");
    assert!(shown.contains("(timestamp | value | writer): at first | Bob is a friend | none"), "{shown}");
}

#[test]
fn an_open_request_without_a_fault_is_a_goal_not_yet_reached() {
    assert_eq!(
        last_output("cache-leases; with mode memcache; c1 reads; show properties"),
        "liveness goal: not yet\nunanswered: “read” at c1, since step 1 (0 µs ago)\nno property has failed"
    );
}
