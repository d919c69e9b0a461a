//! Each workload, from its requests to the verdict.

use super::cluster::{options, run, verdict};
use super::nodes::{
    answering, apply_to_counter, apply_to_versioned_counter, apply_transaction, local, proxy,
    relaying_counter, set, silent, stored_in, timestamp_ids,
};
use crate::challenge::Challenge;
use crate::check::check;
use crate::harness::{Options, S, ServiceRules};
use expect_test::expect;
use playground_recording::{Nemesis, Outcome, Workload};
use serde_json::{Value, json};

#[test]
fn an_echo_must_repeat_its_request() {
    let echoing = |field| {
        run(options(Workload::Echo, 1, &[]), answering(move |_, body| json!({ "echo": body[field] })))
    };
    expect!["Valid: Every reply repeats its request (213 requests)."].assert_eq(&verdict(&echoing("echo")));
    expect![[r#"Invalid: n0 answered “echo "Please echo 104"” at 0 s with {"echo":"echo","in_reply_to":1,"type":"echo_ok"}."#]].assert_eq(&verdict(&echoing("type")));
}

#[test]
fn a_counter_in_memory_repeats_ids_after_a_crash_and_the_oracle_does_not() {
    let with = |nemesis| options(Workload::UniqueIds, 3, &[nemesis]);
    let mut numbers = 0..;
    let counting = answering(move |node, _| json!({ "id": [node.name, numbers.next()] }));
    expect!["Valid: No id was given out twice (213 ids)."]
        .assert_eq(&verdict(&run(with(Nemesis::Partition), counting.clone())));
    expect![[r#"Invalid: n1 gave out the id ["n1",0] at 0.651 s; n1 gave it out again at 8.845 s, after its crash at 1.77 s."#]].assert_eq(&verdict(&run(with(Nemesis::Crash), counting)));
    expect!["Valid: No id was given out twice (213 ids)."]
        .assert_eq(&verdict(&run(with(Nemesis::Crash), timestamp_ids())));
}

#[test]
fn a_set_needs_gossip_in_a_partition() {
    let options = options(Workload::GSet, 3, &[Nemesis::Partition]);
    expect!["Valid: Every acknowledged value reached every node, and none was invented or duplicated (117 values, 3 nodes)."].assert_eq(&verdict(&run(options.clone(), set("value", true))));
    expect!["Invalid: n2 acknowledged 15 at 1.661 s; n1 never got it; the only message to n1 was lost in the partition."].assert_eq(&verdict(&run(options, set("value", false))));
}

/// Returns the verdicts that are not `Valid` among 20 seeds of challenge 4, shortened and without partitions, for a counter in `seq-kv`.
fn failures_of_counter(
    service_rules: ServiceRules,
    confirms_reads: bool,
    apply: fn(&mut Value, &Value) -> Value,
) -> Vec<String> {
    let verdict_under = |seed| {
        let mut options =
            Options { time_limit_us: S, service_rules, ..Challenge::named("4").unwrap().test() };
        options.setup.seed = Some(seed);
        (options.setup.challenge, options.setup.nemeses) = (None, vec![]);
        verdict(&run(options, stored_in("seq-kv", confirms_reads, apply)))
    };
    (0..20).map(verdict_under).filter(|verdict| !verdict.starts_with("Valid")).collect()
}

#[test]
fn a_counter_in_the_sequential_store_must_change_a_value_to_confirm_a_read() {
    assert_eq!(failures_of_counter(ServiceRules::Maelstrom, true, apply_to_versioned_counter), [""; 0]);
    let unconfirmed = failures_of_counter(ServiceRules::Maelstrom, false, apply_to_counter);
    expect!["12"].assert_eq(&unconfirmed.len().to_string());
}

#[test]
fn a_swap_to_the_same_value_does_not_confirm_a_read() {
    let failures = failures_of_counter(ServiceRules::Maelstrom, true, apply_to_counter);
    expect![[r#"7 failures. Invalid: n1 returned 60 in its final read at 11 s, but the acknowledged adds sum to 64; seq-kv gave n1 a stale answer at 11 s: it accepted a compare-and-swap of "state" from 60, although n0 had stored 64 at 0.991 s. Sequential consistency allows this, so another run may pass by chance. The count is right on n0 and n2."#]].assert_eq(&format!("{} failures. {}", failures.len(), failures[0]));
    for failure in failures {
        assert!(
            failure.contains("a stale answer at") && failure.contains("it accepted a compare"),
            "{failure}"
        );
    }
    assert_eq!(failures_of_counter(ServiceRules::Stricter, true, apply_to_counter), [""; 0]);
}

#[test]
fn the_stricter_services_give_the_answers_that_stored_cases_need() {
    let options = Options { service_rules: ServiceRules::Stricter, ..options(Workload::LinKv, 3, &[]) };
    let through = |service| verdict(&run(options.clone(), proxy(service)));
    assert_eq!(
        through("seq-kv"),
        "Invalid: On key 0, n0 read 3 at 1.311 s, which no order of the requests explains. Before it was asked, n1 read 3 at 1.014 s, n1 read 3 at 1.089 s and n2 wrote 0 at 1.259 s."
    );
    assert_eq!(
        through("lww-kv"),
        "Invalid: On key 0, n1 read 0 at 2.072 s, which no order of the requests explains. Before it was asked, n2 wrote 2 at 1.796 s, n0 wrote 2 at 1.823 s and n1 wrote 3 at 2.008 s."
    );
}

#[test]
fn requests_to_a_service_count_among_the_commonest_messages() {
    let recording = run(options(Workload::GCounter, 1, &[]), stored_in("lin-kv", true, apply_to_counter));
    expect![[r#"[("cas", 207), ("cas_ok", 207), ("read", 207)]"#]]
        .assert_eq(&format!("{:?}", check(&recording).statistics.commonest_messages));
}

#[test]
fn relayed_deltas_count_twice_when_messages_are_duplicated() {
    let under = |nemeses| verdict(&run(options(Workload::PnCounter, 3, nemeses), relaying_counter()));
    expect!["Valid: Every node's final read is right: the acknowledged adds sum to -85."]
        .assert_eq(&under(&[]));
    expect!["Invalid: n0 returned -81 in its final read at 12 s, but the acknowledged adds sum to -85."]
        .assert_eq(&under(&[Nemesis::Duplicate]));
}

#[test]
fn only_the_linearizable_store_is_linearizable() {
    let through = |service| verdict(&run(options(Workload::LinKv, 3, &[]), proxy(service)));
    expect!["Valid: The history is linearizable (4 keys)."].assert_eq(&through("lin-kv"));
    expect!["Invalid: On key 0, n0 read no value at 1.311 s, which no order of the requests explains. Before it was asked, n1 read 3 at 1.014 s, n1 read 3 at 1.089 s and n2 wrote 0 at 1.259 s."].assert_eq(&through("seq-kv"));
    expect!["Invalid: On key 0, n0 swapped 0 for 0 at 1.921 s, which no order of the requests explains. Before it was asked, n1 wrote 4 at 1.732 s, n2 wrote 2 at 1.796 s and n0 wrote 2 at 1.823 s."].assert_eq(&through("lww-kv"));
}

#[test]
fn transactions_on_lists_need_one_state() {
    let options = options(Workload::TxnListAppend, 2, &[]);
    expect!["Valid: No anomaly found that strict-serializable forbids."]
        .assert_eq(&verdict(&run(options.clone(), stored_in("lin-kv", false, apply_transaction))));
    expect!["Invalid: T1 read key 7 as [5], and T2 read key 7 as [1 2 3 4 6 7 11 12 13 14 16]. The lists differ at position 1 (5 and 1), so neither grew from the other. T1 began on n0 at 1.691 s and T2 began on n1 at 5.136 s."].assert_eq(&verdict(&run(options, local(apply_transaction))));
}

#[test]
fn transactions_on_registers_need_one_state() {
    let options = options(Workload::TxnRwRegister, 2, &[]);
    expect!["Valid: No anomaly found that strict-serializable forbids. That is no proof: registers hide much of the order of their writes."].assert_eq(&verdict(&run(options.clone(), stored_in("lin-kv", false, apply_transaction))));
    expect!["Invalid: T1 and T2 both read key 7 as nil, and then both changed that key and committed. T1 began on n1 at 0 s and T2 began on n0 at 1.159 s."].assert_eq(&verdict(&run(options, local(apply_transaction))));
}

/// Returns the first complaint about a node that answers in this way.
fn complaint(workload: Workload, answer: impl Fn(&Value) -> Value + Clone) -> String {
    let options = Options { time_limit_us: S, ..options(workload, 1, &[]) };
    let recording = run(options, answering(move |_, body| answer(body)));
    let mut complaints = recording.operations.into_iter().filter_map(|operation| match operation.outcome {
        Outcome::Malformed(text) => Some(text),
        _ => None,
    });
    complaints.next().unwrap()
}

#[test]
fn a_reply_needs_its_type_and_its_result() {
    let complaints = [
        complaint(Workload::Echo, |_| json!({ "type": "echo" })),
        complaint(Workload::UniqueIds, |_| json!({})),
        complaint(Workload::Broadcast, |_| json!({ "messages": {} })),
        complaint(Workload::GCounter, |_| json!({ "value": 1.5 })),
        complaint(Workload::LinKv, |_| json!({})),
        complaint(Workload::TxnRwRegister, |_| json!({})),
        complaint(Workload::TxnRwRegister, |_| json!({ "txn": [] })),
    ];
    expect![[r#"
        answered “echo” without the type “echo_ok”: {"in_reply_to":1,"type":"echo"}
        answered “generate” without an “id”: {"in_reply_to":1,"type":"generate_ok"}
        answered “read” without an array as “messages”: {"in_reply_to":1,"messages":{},"type":"read_ok"}
        answered “read” without a whole number as “value”: {"in_reply_to":1,"type":"read_ok","value":1.5}
        answered “read” without a “value”: {"in_reply_to":3,"type":"read_ok"}
        answered “txn” without an array as “txn”: {"in_reply_to":1,"type":"txn_ok"}
        answered “txn” without one result for each step of [["r",7,null],["w",9,1],["r",9,null],["w",7,1]]: {"in_reply_to":1,"txn":[],"type":"txn_ok"}"#]].assert_eq(&complaints.join("\n"));
}

#[test]
fn a_reply_may_not_alter_its_transaction() {
    let complaints = [("append", 2), ("r", 1), ("r", 2)].map(|(function, position)| {
        complaint(Workload::TxnListAppend, move |body| {
            let mut steps = body["txn"].as_array().unwrap().clone();
            steps.iter_mut().filter(|step| step[0] == function).for_each(|step| step[position] = json!(99));
            json!({ "txn": steps })
        })
    });
    expect![[r#"
        answered “txn” without ["append",9,1] as step 2: {"in_reply_to":1,"txn":[["r",7,null],["append",9,99],["r",9,null],["append",7,99…
        answered “txn” without a read of key 7 as step 1: {"in_reply_to":1,"txn":[["r",99,null],["append",9,1],["r",99,null],["append",7,1…
        answered “txn” without a read of an array or null as step 1: {"in_reply_to":1,"txn":[["r",7,99],["append",9,1],["r",9,99],["append",7,1]],"ty…"#]].assert_eq(&complaints.join("\n"));
}

#[test]
fn null_is_an_empty_set_and_an_extra_field_only_warns() {
    let recording = run(options(Workload::Broadcast, 1, &[]), answering(|_, _| json!({ "messages": null })));
    assert_eq!(recording.operations.last().unwrap().outcome, Outcome::Ok("[]".into()));
    expect![[r#"Maelstrom would reject n0's reply to “broadcast” for its field “messages”, which was ignored here: {"in_reply_to":2,"messages":null,"type":"broadcast_ok"}"#]].assert_eq(&recording.warnings.join("\n"));
}

#[test]
fn only_an_unknown_outcome_replaces_a_process() {
    for (code, processes) in [(json!(11), [0, 0, 0]), (json!(1000), [0, 1, 2]), (Value::Null, [0, 1, 2])] {
        let refusing = answering(move |_, _| json!({ "type": "error", "code": code }));
        let recording = run(options(Workload::UniqueIds, 1, &[]), refusing);
        assert_eq!([0, 1, 2].map(|index| recording.operations[index].process), processes);
    }
}

#[test]
fn a_client_gives_up_after_the_workloads_timeout() {
    for (workload, timeout_us) in [(Workload::Echo, 5 * S), (Workload::LinKv, S)] {
        let first = &run(options(workload, 1, &[]), silent).operations[0];
        assert_eq!(first.outcome, Outcome::NoReply);
        assert_eq!(first.completed_us, Some(first.invoked_us + timeout_us + 1));
    }
}

#[test]
fn every_node_gets_final_reads_until_one_succeeds() {
    let options = Options { rate: 0.0, concurrency: 1, ..options(Workload::GSet, 2, &[]) };
    let mut replies = [json!({ "type": "error", "code": 11 }), json!({ "value": [] })].into_iter();
    let recording = run(options, answering(move |_, _| replies.next().unwrap()));
    let reads = recording.operations.iter().map(|read| (read.node.0, read.invoked_us / S, read.is_final));
    assert_eq!(Vec::from_iter(reads), [(0, 12, true), (1, 12, true), (0, 13, true), (1, 13, true)]);
}
