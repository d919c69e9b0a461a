use super::*;

const READ: &str = r#""type":"read""#;
const MISSING: &str = r#""type":"error","code":20"#;
const MISMATCH: &str = r#""type":"error","code":22"#;

fn with_service(workload: Workload, service: &str) -> Run {
    let mut run = Run::new(workload, 2);
    run.endpoint(service, EndpointKind::Service);
    run
}

/// Adds an operation that takes 10 ms.
fn serve(run: &mut Run, time_ms: u64, node: u32, request: &str, outcome: Outcome) {
    run.ask(time_ms, node, request, outcome).completed_us = Some((time_ms + 10) * 1_000);
}

/// Adds a request about the key `"k"`, which the service answers at `time_ms`.
fn call(run: &mut Run, time_ms: u64, node: u32, request: &str, reply: &str) {
    run.send(time_ms - 1, node, 2, &format!(r#"{{{request},"key":"k","msg_id":{time_ms}}}"#));
    run.send(time_ms, 2, node, &format!(r#"{{{reply},"in_reply_to":{time_ms}}}"#));
}

fn write(run: &mut Run, time_ms: u64, node: u32, value: &str) {
    call(run, time_ms, node, &format!(r#""type":"write","value":{value}"#), r#""type":"write_ok""#);
}

/// Checks a part of the first finding's sentence, and its messages.
#[track_caller]
fn assert_explains(run: &mut Run, part: &str, messages: &[u32]) {
    let finding = run.report().findings.remove(0);
    assert!(finding.sentence.contains(part), "{}", finding.sentence);
    assert_eq!(finding.evidence.unwrap().messages, messages);
}

/// Returns a run in which n0 serves `request` by storing `value`.
fn stored(workload: Workload, service: &str, request: &str, value: &str) -> Run {
    let mut run = with_service(workload, service);
    serve(&mut run, 1_000, 0, request, ok(request.split_once(' ').unwrap().1));
    write(&mut run, 1_002, 0, value);
    run
}

#[test]
fn a_cached_answer_that_a_key_is_missing_explains_a_count_unless_the_node_crashed_since() {
    let mut run = stored(Workload::GCounter, "seq-kv", "add 3", "3");
    call(&mut run, 20_000, 1, READ, MISSING);
    let part = r#"sum to 3; seq-kv gave n1 a stale answer at 20 s: it said that the key "k" does not exist, although n0 had stored 3 at 1.002 s."#;
    assert_explains(run.finish(&["3", "0"]), part, &[0, 3]);
    run.fault(21_000, 22_000, FaultKind::Crash(EndpointId(1)));
    assert!(!run.sentence().contains("stale"));
}

#[test]
fn an_add_that_ignores_a_failed_swap_is_named_with_its_stale_read() {
    let mut run = stored(Workload::GCounter, "seq-kv", "add 3", "3");
    serve(&mut run, 2_000, 1, "add 2", ok("2"));
    call(&mut run, 2_002, 1, READ, MISSING);
    call(&mut run, 2_005, 1, r#""type":"cas","from":0,"to":2"#, MISMATCH);
    assert_explains(run.finish(&["3", "3"]), "had failed. seq-kv gave n1 a stale answer", &[0, 3, 4, 5]);
}

#[test]
fn a_swap_to_the_same_old_value_is_a_stale_answer_and_overwrites_nothing() {
    let mut run = stored(Workload::GCounter, "seq-kv", "add 3", "3");
    serve(&mut run, 2_000, 0, "add 2", ok("2"));
    write(&mut run, 2_002, 0, "5");
    for time_ms in [20_000, 21_000] {
        call(&mut run, time_ms, 1, r#""type":"cas","from":3,"to":3"#, r#""type":"cas_ok""#);
    }
    let part =
        r#"at 21 s: it accepted a compare-and-swap of "k" from 3, although n0 had stored 5 at 2.002 s."#;
    assert_explains(run.finish(&["5", "3"]), part, &[2, 7]);
}

#[test]
fn a_swap_that_fails_on_an_old_state_is_named() {
    let mut run = stored(Workload::LinKv, "lww-kv", "write [0,3]", "3");
    serve(&mut run, 2_000, 1, "cas [0,[3,4]]", error(22));
    call(&mut run, 2_002, 1, r#""type":"cas","from":3,"to":4"#, MISMATCH);
    assert_explains(&mut run, r#"it refused a compare-and-swap of "k" from 3"#, &[0, 3]);
}

#[test]
fn a_stale_answer_is_not_blamed_if_the_node_returned_something_else_or_got_a_newer_answer() {
    let reading = |outcome| {
        let mut run = stored(Workload::LinKv, "seq-kv", "write [0,3]", "3");
        serve(&mut run, 2_000, 1, "read [0,null]", outcome);
        call(&mut run, 2_002, 1, READ, MISSING);
        run
    };
    assert_explains(&mut reading(ok("[0,9]")), "n1 read 9", &[]);
    let mut run = reading(error(20));
    assert_explains(&mut run, "stale answer", &[0, 3]);
    call(&mut run, 2_005, 1, READ, r#""type":"read_ok","value":3"#);
    assert_explains(&mut run, "n1 read no value", &[]);
}

#[test]
fn a_stale_answer_explains_a_transaction_and_a_lost_element() {
    let mut run = stored(Workload::TxnListAppend, "seq-kv", r#"txn [["append",9,1]]"#, "[1]");
    run.0.setup.consistency_models = vec!["strict-serializable".into()];
    serve(&mut run, 2_000, 1, r#"txn [["r",9,null]]"#, ok(r#"[["r",9,[]]]"#));
    serve(&mut run, 3_000, 0, r#"txn [["r",9,null]]"#, ok(r#"[["r",9,[1]]]"#));
    call(&mut run, 2_002, 1, READ, MISSING);
    assert_explains(&mut run, "stale answer", &[0, 3]);

    let mut run = stored(Workload::GSet, "seq-kv", "add 17", "[17]");
    call(&mut run, 20_000, 1, READ, MISSING);
    assert_explains(run.finish(&["[17]", "[]"]), "although n0 had stored [17]", &[0, 3]);
}

#[test]
fn a_cut_is_named_only_if_it_dropped_a_message() {
    let mut run = stored(Workload::LinKv, "lin-kv", "write [0,3]", "3");
    run.isolate(1_500, 3_000, 1);
    serve(&mut run, 2_000, 1, "read [0,null]", error(20));
    assert_explains(&mut run, "n1 read no value", &[]);
    run.lose(2_001, 1, 0, "{}", LossCause::Partition);
    assert_explains(&mut run, "n1 was cut off from n0; the cut began at 1.5 s.", &[2]);
}

#[test]
fn a_skipped_message_shows_the_read_that_came_before_its_write() {
    let mut run = with_service(Workload::Kafka, "lin-kv");
    for (time_ms, offset) in [(1_000, 0), (2_000, 1), (2_001, 2)] {
        let sent = ok(&format!(r#"[["send","k",[{offset},{offset}]]]"#));
        serve(&mut run, time_ms, 0, &format!(r#"send [["send","k",{offset}]]"#), sent);
    }
    serve(&mut run, 2_002, 1, r#"poll [["poll"]]"#, ok(r#"[["poll",{"k":[[0,0],[2,2]]}]]"#));
    serve(&mut run, 3_000, 0, r#"poll [["poll"]]"#, ok(r#"[["poll",{"k":[[0,0],[1,1],[2,2]]}]]"#));
    call(&mut run, 500, 1, READ, MISSING);
    call(&mut run, 2_004, 1, READ, MISSING);
    write(&mut run, 2_007, 0, "1");
    assert_explains(&mut run, "That skips a message", &[2, 3, 4, 5]);
}
