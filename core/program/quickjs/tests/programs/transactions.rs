//! The workloads of transactions.

use super::*;
use expect_test::expect;
use playground_program::trace::Trace;

/// n1 stores the data. A node runs a transaction on a snapshot, and commits unless a key in `checked` has changed since.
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
    let evidence = Trace::of(&session.recipe(), session.present()).unwrap().evidence.unwrap();
    expect![""].assert_eq(&format!(
        "{}\n{}\n{}",
        failure(&*session),
        evidence.title,
        evidence.lines().join("\n")
    ));
}

#[test]
fn a_wrong_level_or_reply_is_named() {
    let errors = [("strict-serializable", "strong"), ("txn-list-append", "echo")];
    let errors = errors.map(|(old, new)| load(&edited(STORE, old, new)).err().unwrap().to_string());
    let reply = failure(&*play(&edited(STORE, "view[key] ?? null", "7"), "n1 txn r0 w1; run 1 s"));
    expect![""].assert_eq(&format!("{}\n{reply}", errors.join("\n")));
}
