use super::*;
use crate::check::{SlicedCheck, key_value};
use expect_test::expect;

#[test]
fn a_running_node_must_echo_every_request() {
    let mut run = Run::new(Workload::Echo, 1);
    run.ask(1_000, 0, r#"echo "a""#, ok(r#"{"echo": "\u0061"}"#));
    run.fault(2_000, 3_000, FaultKind::Pause(EndpointId(0)));
    run.ask(2_500, 0, r#"echo "b""#, Outcome::NoReply);
    expect!["Valid: Every reply repeats its request (1 request)."].assert_eq(&run.text());
    run.ask(4_000, 0, r#"echo "c""#, Outcome::NoReply);
    run.ask(5_000, 0, r#"echo "d""#, ok(r#"{"echo":"c"}"#));
    expect![[r#"
        Invalid: The run failed 2 checks: wrong-echo and missing-echo.
        wrong-echo (1): n0 answered “echo "d"” at 5 s with {"echo":"c"}.
        missing-echo (1): n0 did not answer “echo "c"”, sent at 4 s, in time."#]]
    .assert_eq(&run.text());
}

#[test]
fn ids_are_compared_as_values_with_all_their_digits() {
    let mut run = Run::new(Workload::UniqueIds, 2);
    let ids =
        ["100000000000000000000000001", "100000000000000000000000002", "1", r#""1""#, r#"{"a":1,"b":2}"#];
    for (time_ms, id) in (1_000..).zip(ids) {
        run.ask(time_ms, 0, "generate", ok(id));
    }
    expect!["Valid: No id was given out twice (5 ids)."].assert_eq(&run.text());
    run.ask(5_000, 1, "generate", ok(r#"{"b":2, "a":1}"#));
    expect![[r#"
        Invalid: The run failed 1 check: duplicate-id.
        duplicate-id (1): n0 gave out the id {"b":2, "a":1} at 1.004 s; n1 gave it out again at 5 s."#]]
    .assert_eq(&run.text());
    run.fault(2_000, 3_000, FaultKind::Crash(EndpointId(0)));
    run.ask(4_000, 0, "generate", ok("1"));
    expect![[r#"
        Invalid: The run failed 1 check: duplicate-id.
        duplicate-id (2): n0 gave out the id 1 at 1.002 s; n0 gave it out again at 4 s, after its crash at 2 s."#]].assert_eq(&run.text());
}

fn store() -> Run {
    let mut run = Run::new(Workload::LinKv, 2);
    run.ask(500, 1, "read [0,null]", error(20));
    run.ask(1_000, 0, "write [0,1]", Outcome::NoReply);
    run.update(1_500, 0, "write [1,4]");
    run.update(2_000, 0, "cas [0,[1,2]]");
    for time_ms in [3_000, 4_000, 5_000] {
        run.ask(time_ms, 0, "read [0,null]", ok("[0,2]"));
    }
    run
}

#[test]
fn results_and_errors_of_a_store_must_be_linearizable() {
    expect!["Valid: The history is linearizable (2 keys)."].assert_eq(&store().text());
    let cases = [
        ("read [0,null]", ok("[0,1]")),
        ("read [1,null]", error(20)),
        ("cas [1,[4,0]]", error(22)),
        ("read [2,null]", ok("[2,3]")),
    ];
    let sentences = cases.map(|(request, outcome)| {
        let mut run = store();
        run.ask(6_000, 1, request, outcome);
        run.sentence()
    });
    expect![[r#"
        On key 0, n1 read 1 at 6 s, which no order of the requests explains. Before it was asked, n0 swapped 1 for 2 at 2 s, n0 read 2 at 4 s and n0 read 2 at 5 s.
        On key 1, n1 read no value at 6 s, which no order of the requests explains. Before it was asked, n0 wrote 4 at 1.5 s.
        On key 1, n1 did not find 4 for a swap at 6 s, which no order of the requests explains. Before it was asked, n0 wrote 4 at 1.5 s.
        On key 2, n1 read 3 at 6 s, which no order of the requests explains. Before it was asked, no operation on the key had succeeded."#]].assert_eq(&sentences.join("\n"));
}

#[test]
fn a_search_that_gives_up_decides_nothing() {
    let recording = store().0;
    let mut check = key_value::Check::new(&recording).unwrap();
    check.steps_max = 1;
    expect!["The search for a linearization gave up, with 0 of 2 keys explained."]
        .assert_eq(&check.advance(&recording).unwrap().undecided.unwrap());
}

#[test]
fn swaps_that_rightly_fail_do_not_make_a_store_invalid() {
    let mut run = Run::new(Workload::LinKv, 1);
    run.update(1_000, 0, "write [0,1]");
    run.ask(2_000, 0, "cas [0,[3,2]]", error(22));
    expect!["Unknown: No “cas” succeeded in 1 attempt. In a short run, that can happen to a correct store."]
        .assert_eq(&run.text());
}

#[test]
fn transactions_are_judged_by_the_model_and_tied_to_their_nodes() {
    let mut run = Run::new(Workload::TxnListAppend, 2);
    run.ask(500, 0, r#"txn [["append",9,7]]"#, error(30));
    run.update(1_000, 0, r#"txn [["append",9,1]]"#);
    run.ask(2_000, 1, r#"txn [["r",9,null]]"#, ok(r#"[["r",9,null]]"#));
    run.ask(3_000, 1, r#"txn [["r",9,null]]"#, ok(r#"[["r",9,[1]]]"#));
    expect![[r#"
        Invalid: The run failed 1 check: G-single-realtime.
        G-single-realtime (1): T1 precedes T2, because T1 ended before T2 began. T2 precedes T1, because T2 read key 9 as nil, and so missed that T1 appended 1 to key 9. So T1 would have to precede itself. T1 began on n0 at 1 s and T2 began on n1 at 2 s."#]].assert_eq(&run.text());
    let finding = run.report().findings.remove(0);
    let cycle = Vec::from_iter(finding.cycle.unwrap().steps.iter().map(|step| step.operation));
    assert_eq!([cycle, finding.evidence.unwrap().operations], [[1, 2], [1, 2]]);
    run.0.setup.consistency_models = vec!["serializable".into()];
    expect!["Valid: No anomaly found that serializable forbids. Allowed here, but forbidden by other models: G-single-realtime (a cycle in which one read misses a write)."].assert_eq(&run.text());
    run.0.setup.consistency_models = vec!["perfect".into()];
    expect!["Unknown: The consistency model “perfect” is not supported."].assert_eq(&run.text());
}

#[test]
fn registers_whose_writes_reach_nobody_get_a_warning() {
    let warnings = |node_count, reader, value| {
        let mut run = Run::new(Workload::TxnRwRegister, node_count);
        run.0.setup.consistency_models = vec!["read-committed".into()];
        run.update(1_000, 0, r#"txn [["w",9,1]]"#);
        run.ask(2_000, reader, r#"txn [["r",9,null]]"#, ok(&format!(r#"[["r",9,{value}]]"#)));
        run.report().warnings.join("\n")
    };
    expect!["No read returned a value that was written, so the run does not show that writes are stored."]
        .assert_eq(&warnings(1, 0, "null"));
    expect!["No read returned a value that was written on another node, so the run does not show that writes are replicated."].assert_eq(&warnings(2, 0, "1"));
    assert_eq!([warnings(1, 0, "1"), warnings(2, 1, "1")], ["", ""]);
}

#[test]
fn a_history_of_another_workload_gets_no_verdict() {
    let reports = [
        (Workload::TxnRwRegister, r#"txn [["append",9,1],["r",9,[1]]]"#),
        (Workload::TxnRwRegister, r#"txn [["r",9,[]]]"#),
        (Workload::TxnListAppend, r#"txn [["w",9,1],["r",9,1]]"#),
        (Workload::UniqueIds, "add 1"),
        (Workload::Echo, "add 1"),
    ]
    .map(|(workload, request)| {
        let mut run = Run::new(workload, 1);
        run.update(1_000, 0, request);
        run.text()
    });
    expect![[r#"
        Unknown: The operation “txn [["append",9,1],["r",9,[1]]] → ok” at 1 s does not fit the workload txn-rw-register.
        Unknown: The operation “txn [["r",9,[]]] → ok” at 1 s does not fit the workload txn-rw-register.
        Unknown: The operation “txn [["w",9,1],["r",9,1]] → ok” at 1 s does not fit the workload txn-list-append.
        Unknown: The operation “add 1 → ok” at 1 s does not fit the workload unique-ids.
        Unknown: The operation “add 1 → ok” at 1 s does not fit the workload echo."#]].assert_eq(&reports.join("\n"));
}

#[test]
fn nodes_whose_reads_return_nothing_may_not_even_store_their_writes() {
    let mut run = Run::new(Workload::TxnRwRegister, 2);
    run.0.setup.consistency_models = vec!["read-committed".into()];
    run.update(1_000, 0, r#"txn [["w",1,1]]"#);
    run.update(2_000, 0, r#"txn [["r",1,null]]"#);
    assert!(run.report().warnings[0].ends_with("does not show that writes are stored."));
}
