use super::fressian::encoded;
use super::{LOG, error, file, history, open, open_with};
use crate::store::Overrides;
use playground_recording::{Ending, Nemesis, Outcome, Recording, Setup, Workload};

/// Three workers, of which the first goes on as process 3.
const THREE_WORKERS: &str = "1 0 invoke broadcast 1\n2 1 invoke read nil\n3 2 invoke read nil
                             4 0 info broadcast 1\n5 3 invoke read nil";

fn asked(recording: &Recording) -> Vec<&str> {
    recording.operations.iter().map(|operation| recording.name(operation.node)).collect()
}

fn block(kind: u8, values: &[&str]) -> Vec<u8> {
    let data: Vec<_> = [0; 14].into_iter().chain(values.iter().copied().flat_map(encoded)).collect();
    [&(data.len() as u64 + 14).to_be_bytes()[..], &[0, 0, 0, 0, 0, kind], &data].concat()
}

#[test]
fn the_log_gives_the_options() {
    let recording = open(&[file("jepsen.log", LOG.replace('\n', "\r\n")), history(THREE_WORKERS)]);
    let expected = Setup {
        command: "maelstrom test --nemesis partition".into(),
        availability: Some(1.0),
        nemeses: vec![Nemesis::Partition],
        ..Setup::new(Workload::Broadcast)
    };
    assert_eq!(recording.setup, expected);
    assert_eq!(asked(&recording), ["n1", "n2", "n1", "n1"]);
}

#[test]
fn the_test_file_gives_the_options_and_the_history() {
    let bytes = [
        b"JEPSEN\0\0\0\x01\0\0\0\0\0\0\0\0".into(),
        block(2, &["nil"]),
        block(2, &[r#"{:name "txn-rw-register" :nodes ["a"] :consistency-models [:read-committed]}"#]),
        block(
            4,
            &["[0 1000 :invoke 0 :txn [] nil]", r#"[1 2000 :fail 0 :txn [] {:error [:txn-conflict "no"]}]"#],
        ),
        // The test was interrupted before this block got its header.
        vec![0; 28],
        encoded("[2 3000 :invoke 0 :txn [] nil]"),
        vec![0xed],
    ];
    let recording = open(&[file("test.jepsen", bytes.concat())]);
    assert_eq!(recording.setup.consistency_models, ["read-committed"]);
    assert_eq!(asked(&recording), ["a", "a"]);
    assert_eq!(recording.operations[0].outcome, Outcome::Error { code: 30, text: "no".into() });
    assert_eq!(recording.ending, Ending::Interrupted);
}

#[test]
fn unknown_nodes_are_named_after_their_clients() {
    let files = [history(THREE_WORKERS)];
    assert_eq!(asked(&open(&files)), ["p0's node", "p1's node", "p2's node", "p0's node"]);
    let overrides = Overrides { node_count: Some(2), ..Overrides::default() };
    assert_eq!(asked(&open_with(&files, &overrides).unwrap().recording), ["n0", "n1", "n0", "n0"]);
}

#[test]
fn the_operations_reveal_the_workload() {
    let operations = [
        "echo 1",
        "generate nil",
        "broadcast 1",
        "add 1\n2 1 invoke read nil\n3 1 ok read []",
        "add 1",
        "add -1",
        "cas [0 [1 2]]",
        "poll [[:poll]]",
        "txn [[:append 1 2]]",
        "txn [[:w 1 2]]",
    ];
    assert_eq!(
        operations.map(|rest| open(&[history(&format!("1 0 invoke {rest}"))]).setup.workload),
        Workload::ALL
    );
    assert_eq!(
        error(&[history("1 0 invoke enqueue 1")]),
        "run: the run names none of Maelstrom's workloads: give one with `--workload`"
    );
}

#[test]
fn an_assumed_model_has_a_warning() {
    let files = [history("1 0 invoke txn [[:w 1 2]]")];
    let model = |recording: Recording| {
        (
            recording.setup.consistency_models.concat(),
            recording.warnings.concat().contains("model is unknown"),
        )
    };
    assert_eq!(model(open(&files)), ("strict-serializable".into(), true));
    let overrides =
        Overrides { consistency_models: Some(vec!["serializable".into()]), ..Overrides::default() };
    assert_eq!(model(open_with(&files, &overrides).unwrap().recording), ("serializable".into(), false));
}

#[test]
fn an_override_may_not_contradict_the_run() {
    let files = [history(THREE_WORKERS), file("jepsen.log", LOG)];
    let echo = Overrides { workload: Some(Workload::Echo), ..Overrides::default() };
    assert_eq!(open_with(&files, &echo).unwrap_err(), "run: the run's workload is broadcast, not echo");
    assert_eq!(
        open_with(&files[..1], &echo).unwrap_err(),
        "run: the workload echo has no operation :broadcast"
    );
    let five = Overrides { node_count: Some(5), ..Overrides::default() };
    assert_eq!(open_with(&files, &five).unwrap_err(), "run: the run's node count is 2, not 5");
}
