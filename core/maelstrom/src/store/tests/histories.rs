use super::{error, file, history, open};
use playground_recording::{Ending, EndpointId, Fault, FaultKind, Outcome, Recording};

fn outcome(completion: &str) -> Outcome {
    open(&[history(&format!("1 0 invoke generate nil\n2 0 {completion}"))]).operations.remove(0).outcome
}

fn finals(recording: &Recording) -> Vec<bool> {
    recording.operations.iter().map(|operation| operation.is_final).collect()
}

#[test]
fn values_become_json_with_all_their_digits() {
    let expected = Outcome::Ok(r#"{"a":[18446744073709551617,"r","1/3"]}"#.into());
    assert_eq!(outcome("ok generate {:a [18446744073709551617N :r 1/3]}"), expected);
}

#[test]
fn errors_get_their_codes_back() {
    let refused = |code| Outcome::Error { code, text: "no".into() };
    assert_eq!(outcome("fail generate nil :error :net-timeout"), Outcome::NoReply);
    assert_eq!(outcome(r#"fail generate nil :error [:txn-conflict "no"]"#), refused(30));
    assert_eq!(outcome(r#"info generate nil :error [:unknown "no"]"#), refused(1000));
    assert_eq!(outcome("fail generate nil :error :no"), refused(14));
    let thrown = r#"info generate nil :error "indeterminate: throw+: {:code 22, :body {:text \"no\"}}""#;
    assert_eq!(outcome(thrown), refused(22));
}

#[test]
fn a_malformed_reply_keeps_its_reason() {
    let complaint = r"Malformed RPC response.\nThis is malformed because:\n\n{:id\n missing}\n\nSee doc";
    let expected =
        Outcome::Malformed("sent a reply that Maelstrom refused as malformed: {:id missing}".into());
    assert_eq!(outcome(&format!("info generate nil :error \"{complaint}\"")), expected);
}

#[test]
fn the_order_of_the_lines_wins_over_their_times() {
    let recording = open(&[history("5 0 invoke add 1\n5 0 ok add 1\n4 1 invoke read nil")]);
    let times: Vec<_> = recording.operations.iter().map(|own| (own.invoked_us, own.completed_us)).collect();
    assert_eq!(times, [(5_000, Some(5_001)), (5_002, None)]);
    assert_eq!(recording.ending, Ending::Interrupted);
}

#[test]
fn the_results_reveal_a_truncated_history() {
    let results = file("results.edn", "{:stats {:count 3},\n :valid? true}");
    let recording = open(&[history("1 0 invoke generate nil\n2 0 ok generate 1"), results]);
    assert_eq!(recording.ending, Ending::Interrupted);
    assert_eq!(recording.warnings[2], "The history lacks 2 operations that results.edn counts.");
}

#[test]
fn a_poll_without_its_result_is_restored_from_the_text_form() {
    let text = "0\t:invoke\t:poll\t[[:poll]]\n0\t:ok\t:poll\t[[:poll {\"9\" [[0 1]]}]]";
    let files = [history("1 0 invoke poll [[:poll]]\n2 0 ok poll [[:poll]]"), file("history.txt", text)];
    assert_eq!(open(&files).operations[0].outcome, Outcome::Ok(r#"[["poll",{"9":[[0,1]]}]]"#.into()));
    assert_eq!(
        open(&files[..1]).warnings[2],
        "Maelstrom left the final polls' results out of history.edn. Add test.jepsen or history.txt."
    );
}

#[test]
fn unmarked_reads_are_final_after_the_wait_for_recovery() {
    let start = "1 0 invoke add 1\n2 0 ok add 1\n3 0 invoke read nil\n4 0 ok read [1]";
    assert_eq!(finals(&open(&[history(start)])), [false, false]);
    let whole = format!("{start}\n10004 0 invoke read nil\n10005 0 ok read [1]");
    assert_eq!(finals(&open(&[history(&whole)])), [false, false, true]);
}

#[test]
fn a_partition_may_cut_some_links_one_way() {
    let recording = open(&[history(
        r#"1 0 invoke generate nil
           2 :nemesis info start-partition :majorities-ring
           3 :nemesis info start-partition [:isolated {"n0" #{"n1" "n2"}, "n1" #{"n0"}}]
           7 :nemesis info stop-partition nil
           8 :nemesis info stop-partition :network-healed"#,
    )]);
    let [n0, n1, n2] = [0, 1, 2].map(EndpointId);
    let kinds = [FaultKind::Partition(vec![(n0, n1)]), FaultKind::OneWay(vec![(n2, n0)])];
    assert_eq!(recording.faults, kinds.map(|kind| Fault { kind, start_us: 2_000, end_us: Some(8_000) }));
}

#[test]
fn the_text_form_gives_an_order_without_times() {
    let text = "0\t:invoke\t:add\t1\r\n0\t:fail\t:add\t1\t[:abort too busy\r\nat line 3]\r\n\
                0\t:invoke\t:read\tnil\r\n0\t:ok\t:read\t0\r\n";
    let recording = open(&[file("history.txt", text)]);
    assert_eq!(recording.operations[0].outcome, Outcome::Error { code: 14, text: "too busy".into() });
    assert_eq!(finals(&recording), [false, true]);
    assert_eq!(recording.warnings[2].split('.').next(), Some("The history has no times"));
}

#[test]
fn a_wrong_event_is_refused_with_its_line() {
    for (line, wanted) in [
        ("2 1 ok add 1", "an earlier invocation of :add by process 1"),
        ("2 0 invoke add 1", "the completion of the previous operation of process 0"),
        ("2 0 done add 1", ":invoke, :ok, :fail or :info as :type"),
        ("-2 0 ok add 1", "nanoseconds since the test began as :time"),
        ("2 :a ok add 1", "a number or :nemesis as :process"),
    ] {
        let files = [history(&format!("1 0 invoke add 1\n{line}"))];
        assert_eq!(error(&files), format!("run/history.edn: line 2, column 1: wanted {wanted}"));
    }
    assert_eq!(error(&[history("")]), "run: found no operations: expected Maelstrom's history.edn");
}
