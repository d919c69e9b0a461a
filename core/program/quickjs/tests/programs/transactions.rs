//! The workloads of transactions.

use super::*;
use expect_test::expect;
use playground_program::trace::Trace;

/// A transactional store kept on n1. A transaction reads from a snapshot, and aborts if a key in `checked` has changed since the snapshot.
const STORE: &str = "export default { workload: 'txn-list-append', isolation: 'strict-serializable', faults: [], state: { data: {} }, on: {
    txn: (node, request) => node.send('n1', { type: 'begin', request }),
    begin: (node, msg) => node.reply(msg, { request: msg.request, snapshot: node.state.data }),
    begin_ok: (node, { request, snapshot }) => node.send('n1', { type: 'commit', request, snapshot }),
    commit(node, { request, snapshot }) {
      const checked = request.txn, data = node.state.data, view = { ...snapshot };
      if (checked.some(([, key]) => `${data[key]}` !== `${snapshot[key]}`)) return node.reply(request, { type: 'error', code: 30 });
      const txn = request.txn.map(([action, key, value]) => {
        if (action === 'r') return [action, key, view[key] ?? null];
        data[key] = view[key] = action === 'w' ? value : [...(view[key] ?? []), value];
        return [action, key, value];
      });
      node.reply(request, { txn });
    } } }";

const PASSED: &str = "Passed 200 runs. Random runs are no proof.";

fn with_snapshot_isolation() -> String {
    edited(STORE, "checked = request.txn", "checked = request.txn.filter(([action]) => action !== 'r')")
}

#[test]
fn a_store_that_validates_its_reads_is_serializable() {
    assert_eq!(test(STORE).sentence, PASSED);
    assert_eq!(test(&edited(STORE, "txn-list-append", "txn-rw-register")).sentence, PASSED);
}

#[test]
fn write_skew_is_allowed_by_snapshot_isolation_but_is_not_serializable() {
    let source = with_snapshot_isolation();
    assert_eq!(test(&edited(&source, "strict-serializable", "snapshot-isolation")).sentence, PASSED);
    assert_eq!(test(&source).failure.unwrap().property, "valid-replies");
    let lines = "n2 txn r0 w1; n3 txn r1 w0; run 1 s; n1 reads; run 1 s";
    let session = play(&edited(&source, "strict-serializable", "serializable"), lines);
    let evidence =
        Trace::of(crate::catalogue(), &session.recipe(), session.present()).unwrap().evidence.unwrap();
    expect![[r#"
        valid-replies at 8: n1 gives a reply that serializable forbids (G2-item). T1 precedes T2, because T1 read key 0 as nil, and so missed that T2 appended 22 to key 0. T2 precedes T1, because T2 read key 1 as nil, and so missed that T1 appended 12 to key 1. So T1 would have to precede itself. T1 is at n2, T2 is at n3
        Transactions with the anomaly G2-item
        at n2, steps 1 to 8: T1: read key 0 as nil, append 12 to key 1
        at n3, steps 2 to 7: T2: read key 1 as nil, append 22 to key 0
        n1 has data = {0: [22], 1: [12]} (step 8, line 10)
        step 7: n1 receives commit from n3 with {request: {msg_id: 2, src: client, type: txn, txn: [[r, 1, null], [append, 0, 22]]}, snapshot: {}} (sent at step 5). Sets data = {0: [22]}
        step 8: n1 receives commit from n2 with {request: {msg_id: 1, src: client, type: txn, txn: [[r, 0, null], [append, 1, 12]]}, snapshot: {}} (sent at step 6). Sets data = {0: [22], 1: [12]}"#]].assert_eq(&format!(
        "{}\n{}\n{}",
        failure(&session),
        evidence.title,
        evidence.lines().join("\n")
    ));
}

#[test]
fn a_wrong_level_or_reply_is_named() {
    let errors = [("strict-serializable", "strong"), ("txn-list-append", "echo")];
    let errors = errors.map(|(old, new)| load(&edited(STORE, old, new)).err().unwrap().to_string());
    let reply = failure(&play(&edited(STORE, "view[key] ?? null", "7"), "n1 txn r0 w1; run 1 s"));
    expect![[r#"
        line 1: “isolation” needs one of read-uncommitted, read-committed, monotonic-atomic-view, repeatable-read, snapshot-isolation, serializable, strong-session-read-uncommitted, strong-session-read-committed, strong-session-snapshot-isolation, strong-session-serializable, strong-read-uncommitted, strong-read-co…
        line 1: “isolation” needs a workload of transactions
        valid-replies at 4: n1 answers “txn” without the type “txn_ok” and [["r",0,null],["append",1,12]] as “txn”, with the results of its reads: {"type":"txn_ok","txn":[["r",0,7],["append",1,12]],"in_reply_to":1}"#]].assert_eq(&format!("{}\n{reply}", errors.join("\n")));
}

/// Checks `transactions` against the level `isolation` in a program's property. Returns the failure message, or an empty string if it holds.
fn judged(isolation: &str, transactions: &str) -> String {
    let source = format!(
        "export default {{ always: {{ isolated: () => ({{ isolation: '{isolation}', transactions: [{transactions}] }}) }} }}"
    );
    crate::failure(&crate::play(&source, ""))
}

#[test]
fn the_history_that_a_property_returns_is_judged_by_its_level() {
    let skew = |outcome| {
        format!(
            "{{ name: 'A', outcome: 'committed', steps: [['r', 'x', null], ['w', 'y', 1]] }},
            {{ name: 'B', outcome: '{outcome}', steps: [['r', 'y', null], ['w', 'x', 2]] }}"
        )
    };
    assert_eq!(
        judged("serializable", &skew("committed")),
        "isolated at 0: the history has a cycle in which adjacent reads miss writes (G2-item): A → B → A"
    );
    assert_eq!(judged("snapshot-isolation", &skew("committed")), "");
    assert_eq!(judged("serializable", &skew("aborted")), "");
    assert_eq!(judged("serializable", &skew("unknown")), "");
}

#[test]
fn a_transaction_precedes_those_that_start_after_its_end() {
    let stale = |start| {
        let write = "{ name: 'W', outcome: 'committed', steps: [['w', 'x', 1]], start: 0, end: 5 }";
        let read =
            format!("{{ name: 'R', outcome: 'committed', steps: [['r', 'x', null]], start: {start} }}");
        judged("strict-serializable", &format!("{read}, {write}"))
    };
    assert_eq!(stale(5), "");
    assert!(stale(6).ends_with("(G-single-realtime): W → R → W"), "{}", stale(6));
}

#[test]
fn a_malformed_history_is_an_error_of_the_program() {
    let errors = [
        judged("strong", ""),
        judged("serializable", "{ outcome: 'committed', steps: [['r', 'x']] }"),
        judged("serializable", "{ outcome: 'done' }"),
        judged("serializable", "{ outcome: 'committed', start: 2, end: 1 }"),
    ];
    expect_test::expect![[r#"
        no-errors at 0: line 1: a property fails: “result.isolation” needs one of read-uncommitted, read-committed, monotonic-atomic-view, repeatable-read, snapshot-isolation, serializable, strong-session-read-uncommitted, strong-session-read-committed, strong-session-snapshot-isolation, strong-session-serializable, strong-read-uncommitted, strong-read-committed, strong-snapshot-isolation, strict-serializable
        no-errors at 0: line 1: a property fails: “result.transactions[0].steps[0]” needs an action, a key and a value
        no-errors at 0: line 1: a property fails: “result.transactions[0].outcome” needs one of committed, aborted, unknown
        no-errors at 0: line 1: a property fails: “result.transactions[0].end” needs a time that is not before “start”"#]].assert_eq(&errors.join("\n"));
}
