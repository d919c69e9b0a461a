//! Concurrency control: typed schedules, their anomalies, and their answers.

use crate::{failure, inspected, play_system};
use playground_core::id::NodeId;
use playground_core::script::play_on;
use playground_core::session::Session;
use playground_core::view::figure::FigureBody;
use playground_program::meter::Gauge;
use std::sync::Arc;

const READ_COMMITTED: &str = "mode read committed";
const TWO_UPDATES: &str = "r1(x) r2(x) w1(x) w2(x) c1 c2";

/// Plays a schedule in the textbooks' notation. Transaction 1 writes 10, and transaction 2 writes 20.
fn play_schedule(params: &str, schedule: &str) -> Session {
    play_system(&format!("transactions; with {params}; {schedule}"))
}

fn anomalies(session: &Session) -> String {
    let all = session.findings().anomalies;
    Vec::from_iter(all.iter().map(|own| format!("{}: {}", own.spec.id(), own.first.text))).join("\n")
}

#[test]
fn each_anomaly_is_reported_under_its_own_name_only() {
    for (params, schedule, expected) in [
        (
            READ_COMMITTED,
            TWO_UPDATES,
            "lost-update: T2a read x = 1, missed that T1a wrote 10, and overwrote that with 20",
        ),
        (
            READ_COMMITTED,
            "r1(x) w2(x) w2(z) c2 r1(z) c1",
            "read-skew: T1a read x = 1 from before T2a, but z = 20 from after it",
        ),
        (
            READ_COMMITTED,
            "r1(x) w2(x) c2 r1(x) c1",
            "non-repeatable-read: T1a read x = 1, and then x = 20 after a write of T2a",
        ),
        (
            "mode snapshot",
            "r1(y) r2(z) w1(z) w2(y) c1 c2",
            "write-skew: T1a missed that T2a wrote y, and T2a missed that T1a wrote z",
        ),
        (
            "mode none",
            "w1(x) w2(x) w2(y) w1(y) c1 c2",
            "other-cycle: each of T1a → T2a → T1a must precede the next",
        ),
        ("mode none", "w1(x) r2(x) c2 a1", "aborted-read: T2a read x = 10 from T1a, which did not commit"),
        (
            "waitDie off",
            TWO_UPDATES,
            "deadlock: T1a waits for T2a to release x, and T2a waits for T1a to release x",
        ),
    ] {
        let session = play_schedule(params, schedule);
        assert_eq!(anomalies(&session), expected);
        assert_eq!(failure(&session), "", "{schedule}");
    }
}

#[test]
fn a_near_miss_has_a_serial_order_and_no_anomaly() {
    for (params, schedule, order) in [
        ("mode locking", TWO_UPDATES, "T1a"),
        ("mode optimistic", TWO_UPDATES, "T1a"),
        ("mode snapshot", TWO_UPDATES, "T1a"),
        (READ_COMMITTED, "r1(x) w2(x) r1(x) c2 c1", "T1a, T2a"),
        ("mode optimistic", "w1(x) w2(x) c2 c1", "T2a, T1a"),
        ("mode snapshot", "r1(x) w2(x) w2(z) c2 r1(z) c1", "T1a, T2a"),
        ("mode snapshot", "r2(z) w1(z) w2(y) c1 c2", "T2a, T1a"),
        ("mode none", "w1(x) r2(x) c2 c1", "T1a, T2a"),
    ] {
        let mut session = play_schedule(params, schedule);
        assert_eq!(anomalies(&session), "", "{params}: {schedule}");
        assert_eq!(failure(&session), "", "{params}: {schedule}");
        assert_eq!(
            session.figures()[1].conclusion,
            format!("No cycle. What has committed is equivalent to the serial order {order}.")
        );
    }
}

#[test]
fn a_schedule_of_four_transactions_is_judged_without_its_commits() {
    assert_eq!(
        play_schedule("mode none, n 4", "w4(x) r3(x) w3(y) w2(y) r2(z) w1(z)").figures()[1].conclusion,
        "No cycle. If all commit, the schedule is equivalent to the serial order T4a, T3a, T2a, T1a."
    );
}

#[test]
fn an_abort_ends_a_deadlock() {
    assert_eq!(
        play_schedule(READ_COMMITTED, "w1(y) w2(z) w1(z) w2(y) a2 c1").figures()[0].conclusion,
        "T1a has committed. T2a has aborted."
    );
}

#[test]
fn concurrent_blind_writes_break_snapshot_isolation() {
    let session = play_schedule("mode snapshot, noWriteCheck on", "w1(x) w2(x) c1 c2");
    assert_eq!(failure(&session), "snapshot-isolation at 18: the concurrent T1a and T2a both wrote x");
}

#[test]
fn each_request_is_answered_in_words() {
    for (lines, answer) in [
        (
            "with x 100; c1 reads x; c1 adds 10 to x; c1 multiplies x by 2; c1 subtracts 300 from x; c1 reads x",
            "x = -80",
        ),
        ("c1 adds 1 to x", "T1a must read x first"),
        ("c1 begins; c1 begins", "T1a must commit or abort first"),
        ("c1 begins; c2 writes x 5; settle; c1 reads x", "was queued behind a lock of T2a"),
        ("c2 writes x 5; settle; c1 reads x", "T1a has aborted: an older transaction has the lock"),
        ("c2 writes x 5; settle; c1 reads x; c1 commits", "T1a has aborted, so begin again"),
        ("c2 writes x 5; settle; c1 reads x; settle; c1 commits; c1 begins", "T1b has begun"),
        ("c1 signs off Alice", "T1 has committed: Alice is off call"),
        ("with y 50; c1 audits", "T1 has committed: the total is 51"),
    ] {
        let session = play_system(&format!("transactions; {lines}; run 1 s"));
        assert_eq!(session.last_answer(NodeId(3)).unwrap().1, answer);
    }
}

#[test]
fn write_skew_is_a_failure_of_serializability_in_the_words_of_the_story() {
    for condition in ["write skew", "serializability has failed", "the schedule is not serializable"] {
        let text = format!("transactions; with mode snapshot; c1 leaves x; c2 leaves y; until {condition}");
        assert_eq!(
            play_system(&text).figures()[0].conclusion,
            "At step 23, write skew: Alice and Bob each saw the other on call, and both chose to leave."
        );
    }
}

#[test]
fn the_textbooks_terms_are_conditions() {
    for name in [
        "an update is lost",
        "there is a deadlock",
        "dirty read",
        "fuzzy read",
        "inconsistent analysis",
        "both doctors are off call",
    ] {
        assert_eq!(
            play_system(&format!("transactions; c1 audits; until {name} or c1 commits")).present(),
            9,
            "{name}"
        );
    }
}

#[test]
fn the_doctors_anomaly_is_in_their_words_even_after_an_audit() {
    let run = "transactions; with mode snapshot; c1 audits; run 1 s; c1 leaves x; c2 leaves y; run 1 s";
    assert_eq!(
        anomalies(&play_system(run)),
        "write-skew: Alice and Bob each saw the other on call, and both chose to leave"
    );
}

#[test]
fn the_notation_is_shorthand_for_settled_statements() {
    let typed = play_schedule(
        "mode none",
        "c1 reads x; settle; c2 writes x 20; settle; c2 aborts; settle; c1 commits",
    );
    for schedule in [
        "r1(x) w2(x) a2 c1",
        "schedule R1[X], W2[X, 20], A2, C1",
        "r1(x);w2(x,20)a2 c1",
        "r1(x) w2(x); a2 c1",
        "S1: r₁(x) → w₂(x) → a₂ → c₁",
        "Schedule S' = <r_1 (x), w_2 (x), a_2, c_1>.",
        "T1:R(X), T2: W(X), T2:Abort, T1:Commit",
        "read1(x)write2(x)a2c1",
    ] {
        assert_eq!(play_schedule("mode none", schedule).recipe(), typed.recipe(), "{schedule}");
    }
}

#[test]
fn a_named_schedule_may_follow_the_header() {
    let plain = play_schedule("mode none", "r1(x) w2(x) c1 c2").recipe();
    for name in ["S =", "S1:", "H =", "S'=", "Schedule ="] {
        assert_eq!(
            play_schedule("mode none", &format!("{name} r1(x) w2(x) c1 c2")).recipe(),
            plain,
            "{name}"
        );
    }
}

#[test]
fn a_text_with_more_operations_than_the_help_states_is_refused_before_it_is_played() {
    let mut session = play_system("transactions");
    let parse = |lines: &str| all_systems::parse(&format!("protocol transactions\n{lines}")).err();
    assert_eq!(parse(&"r1(x) ".repeat(200)), None);
    assert_eq!(parse(&"r1(x)\n".repeat(201)).unwrap().line, 202);
    let error = play_on(&mut session, &"r1(x) ".repeat(100_000)).unwrap_err();
    assert_eq!(
        error.to_string(),
        "line 1, column 1201: a schedule has at most 200 operations, and this is operation 201"
    );
    assert!(session.meta().params.iter().any(|spec| spec.help.contains("at most 200 operations")));
}

#[test]
fn the_counted_work_of_a_schedule_full_of_conflicts_stays_within_its_budget() {
    let gauge = Arc::new(Gauge::default());
    gauge.clone().attach();
    // This run loads the program, which is no part of the budget.
    play_schedule("n 4, mode none", "r3(z)");
    let before = gauge.work();
    play_schedule("n 4, mode none", &"r1(x) r2(y) r3(x) w1(y) w2(x) w3(y) r1(y) c1 c2 c3 ".repeat(10));
    // These 100 operations take about 300 million units.
    let millions = (gauge.work() - before) / 1_000_000;
    assert!((1..=330).contains(&millions), "{millions} million units");
}

#[test]
fn the_anomalies_of_long_transactions_are_found_within_the_limits_of_a_call() {
    let schedule = format!("{} c1 c2", "r1(x) r2(x) w1(x) w2(x) ".repeat(20));
    let findings = play_schedule("mode none", &schedule).findings();
    expect_test::expect![[r#"
        T2a read x = 1, missed that T1a wrote 10, and overwrote that with 20
        T1a read x = 1, and then x = 20 after a write of T2a"#]]
    .assert_eq(&Vec::from_iter(findings.anomalies.iter().map(|own| &*own.first.text)).join("\n"));
}

#[test]
fn a_bad_schedule_is_refused_at_its_mistake() {
    let mut session = play_system("transactions");
    for (line, column, text) in [
        ("r1(x) w3(x)", 7, "“with n 3”"),
        ("c3 reads x", 1, "this run has no node “c3”"),
        ("r₁(x) r₁(acct)", 10, "wanted key: x, y, z, A, B, C"),
        ("r1(x) w5(x)", 7, "there is no T5: number the transactions from 1 to 4"),
        ("r1(x) u1(x)", 7, "wanted an operation such as r1(x), w2(x, 5), c1 or a2, not “u1(x)”"),
        ("r1(x", 1, "never closed"),
        ("r1()", 4, "wanted a key in brackets"),
        ("schedule", 9, "wanted an operation"),
    ] {
        let error = play_on(&mut session, line).unwrap_err();
        assert!(error.column == column && error.text.contains(text), "{line}: {error}");
    }
}

#[test]
fn a_schedule_is_classified_by_how_it_copes_with_aborts() {
    for (schedule, classes) in [
        ("w1(x) r1(x) a1 r2(x) w2(x) c2", "recoverable, cascadeless, strict"),
        ("w1(x) w2(x) c1 c2; until the schedule is not strict", "recoverable, cascadeless, not strict"),
        (
            "w1(x) r2(x) c1 c2; until the schedule is not cascadeless",
            "recoverable, not cascadeless, not strict",
        ),
        (
            "w1(x) r2(x) c2 c1; until the schedule is not recoverable",
            "not recoverable, not cascadeless, not strict",
        ),
    ] {
        let conclusion = play_schedule("mode none", schedule).figures().remove(0).conclusion;
        assert!(conclusion.ends_with(&format!("So far: {classes}.")), "{schedule}: {conclusion}");
    }
}

#[test]
fn show_figure_prints_the_cycle_of_a_schedule() {
    let text = "protocol transactions\nwith mode none\nr1(x) r2(x) w1(x) w2(x)\nshow figure";
    let told = all_systems::tell(text).unwrap();
    assert!(told.contains("> Precedence graph: who must come first\n"), "{told}");
    assert!(
        told.ends_with(">   Not conflict serializable if these all commit: T1a → T2a → T1a is a cycle.\n"),
        "{told}"
    );
}

#[test]
fn the_doctors_messages_are_labelled_with_their_names() {
    let mut session = play_system("transactions; c1 leaves x; step");
    let mut frame = session.frame(&playground_core::view::Lens::BARE);
    session.illustrate(&mut frame);
    assert_eq!(
        Vec::from_iter(frame.flights.iter().filter_map(|flight| flight.label.as_deref())),
        ["Alice on call"]
    );
}

#[test]
fn both_procedures_show_their_plans_from_the_same_column() {
    let figure = play_system("transactions; c1 increments x; c2 audits").figures().remove(0);
    let FigureBody::Graph(graph) = figure.body else { panic!("no graph") };
    assert_eq!(
        Vec::from_iter(graph.nodes.iter().map(|node| (node.column, node.cell.text.as_str()))),
        [(0, "read x"), (1, "write x"), (2, "commit"), (0, "read x"), (1, "read y"), (2, "commit")]
    );
}

#[test]
fn a_read_in_flight_has_its_arrow_and_its_version_on_the_card() {
    let mut session = play_system(
        "transactions; with mode snapshot; links take 15 ms; c1 increments x; run 70 ms; c2 increments x; until step 17",
    );
    let mut frame = session.frame(&playground_core::view::Lens::BARE);
    let figures = session.illustrate(&mut frame);
    let FigureBody::Graph(graph) = &figures[0].body else { panic!("no graph") };
    assert_eq!(Vec::from_iter(graph.edges.iter().map(|edge| edge.cell.text.as_str())), ["rw"]);
    assert_eq!(frame.nodes[1].card().role, "older x = 1");
}

#[test]
fn only_a_cycle_that_the_mode_permits_is_called_allowed() {
    for (lines, ending) in [
        ("mode snapshot; c1 leaves x; c2 leaves y", "is a cycle. This mode allows it."),
        ("earlyUnlock on; c1 leaves x; c2 leaves y", "is a cycle."),
    ] {
        let conclusion =
            play_system(&format!("transactions; with {lines}; run 1 s")).figures().remove(1).conclusion;
        assert!(conclusion.ends_with(ending), "{conclusion}");
    }
}

#[test]
fn any_letter_is_a_key_and_keeps_its_name() {
    assert_eq!(
        anomalies(&play_schedule("mode snapshot", "R1(A) R2(C) W1(C) W2(A) C1 C2")),
        "write-skew: T1a missed that T2a wrote A, and T2a missed that T1a wrote C"
    );
    let told = all_systems::tell("protocol transactions\nW1(X)").unwrap();
    assert!(told.contains("> note: keys ignore case, so X is shown as x\n"), "{told}");
    assert!(told.contains("s1->c1 DONE"), "{told}");
    let told = all_systems::tell("protocol transactions\nr1(x) c1 w1(x)").unwrap();
    assert!(told.contains("> note: T1 has already ended, so"), "{told}");
}

#[test]
fn the_shards_name_the_doctors_except_in_a_typed_transaction() {
    let text = "protocol transactions\nwith doctors on\nc1 leaves x\nsettle\nr2(x)";
    let told = all_systems::tell(text).unwrap();
    assert!(told.contains("s1 stores Alice off call for T1, and releases Alice's status"), "{told}");
    assert!(told.contains("s1 lets T2a read x = 0 under a shared lock"), "{told}");
}

#[test]
fn the_inspector_lists_accesses_versions_and_locks() {
    let text = "transactions; r1(x) r2(x) w1(x)";
    assert_eq!(
        Vec::from_iter(inspected(text, "c1").lines()),
        [
            "client",
            "Transaction",
            "name: T1a",
            "outcome: not decided",
            "Reads and writes",
            "access | value",
            "read x | 1"
        ]
    );
    assert_eq!(
        Vec::from_iter(inspected(text, "s1").lines()),
        [
            "shard",
            "Versions",
            "key | value | writer | committed",
            "x | 1 | none | yes",
            "Locks",
            "key | transaction | status",
            "x | T1a | shared",
            "x | T2a | shared",
            "x | T1a | waiting",
            "Simplified storage",
            "in a database: committed and prepared writes are on disk",
            "here: a crash loses them"
        ]
    );
}

#[test]
fn the_schedule_shows_locks_being_taken_and_released() {
    assert_eq!(
        play_schedule("mode locking", "r1(x) r2(x) w1(x) c2 c1").figures()[0].body.describe()[0],
        "T1a: read x (= 1), S lock; wait (for a lock); write x (← 10), X lock; commit, unlock"
    );
}

#[test]
fn a_condition_can_quote_the_earlier_sentence_of_a_write_conflict() {
    let session = play_system(
        "transactions; with mode snapshot; links take 15 ms; c1 increments x; until 60 ms; wait 10 ms; c2 increments x; \
         until s1 votes no on T2: T1 has written x since its snapshot",
    );
    assert_eq!(session.present(), 19);
}

#[test]
fn the_banks_anomalies_name_the_accounts() {
    for (lines, expected) in [
        (
            "with mode read committed, accounts on; r1(checking) r2(x) w1(x) w2(checking) c1 c2",
            "lost-update: T2a read checking = 1, missed that T1a wrote 10, and overwrote that with 20",
        ),
        (
            "with mode read committed; links from c1 to s2 take 300 ms; c1 audits; c2 transfers checking; run 1 s",
            "read-skew: T1 read checking = 1 from before T2, but savings = 2 from after it",
        ),
    ] {
        assert_eq!(anomalies(&play_system(&format!("transactions; {lines}"))), expected);
    }
}

#[test]
fn the_picture_of_an_audit_names_the_accounts_with_or_without_the_parameter() {
    for (switch, role) in [("on", "shard"), ("off", "shard: x = 1")] {
        let mut session = play_system(&format!("transactions; with accounts {switch}; c1 audits; step"));
        let mut frame = session.frame(&playground_core::view::Lens::BARE);
        let figures = session.illustrate(&mut frame);
        let FigureBody::Graph(graph) = &figures[0].body else { panic!("no graph") };
        assert_eq!(
            Vec::from_iter(graph.nodes.iter().map(|node| node.cell.text.as_str())),
            ["read checking", "read savings", "commit"]
        );
        assert_eq!(
            Vec::from_iter(frame.flights.iter().filter_map(|flight| flight.label.as_deref())),
            ["checking = 1"]
        );
        assert_eq!(frame.nodes[1].card().value, "checking = 1");
        assert_eq!(frame.nodes[1].card().role, role);
    }
}

#[test]
fn a_condition_can_name_an_account_or_its_key() {
    for key in ["savings", "y"] {
        let text = format!("transactions; with accounts on; c1 audits; until s2 lets T1 read {key}");
        assert_eq!(play_system(&text).present(), 4, "{key}");
    }
}

#[test]
fn a_skipped_check_is_not_called_valid() {
    assert_eq!(
        play_schedule("mode snapshot, noWriteCheck on", "w1(x) w2(x) c1 c2").figures()[0].body.describe()[1],
        "T2a: snapshot (at 2); write x (← 20); check x (skipped); commit"
    );
}

#[test]
fn the_figures_do_not_deny_a_transaction_that_a_crash_has_erased() {
    for figure in play_system("transactions; c1 leaves x; run 45 ms; crash c1; run 1 s").figures() {
        assert_eq!(figure.conclusion, "Transactions that a client has forgotten in a crash are not shown.");
    }
}

#[test]
fn a_key_has_one_name_if_both_doctors_and_accounts_are_on() {
    for request in ["audits", "leaves x"] {
        let mut session =
            play_system(&format!("transactions; with doctors on, accounts on; c1 {request}; step"));
        let mut frame = session.frame(&playground_core::view::Lens::BARE);
        session.illustrate(&mut frame);
        assert_eq!(
            Vec::from_iter(frame.flights.iter().filter_map(|flight| flight.label.as_deref())),
            ["checking = 1"],
            "{request}"
        );
        assert_eq!(frame.nodes[1].card().value, "checking = 1", "{request}");
    }
}
