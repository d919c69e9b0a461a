//! Verdicts, exit statuses and recordings.

use super::{TEST, recording, run, test, with_node};
use crate::support::{finish, quorum};
use expect_test::expect;
use serde_json::{Value, json};

#[test]
fn the_status_is_the_verdict_and_the_recording_gives_the_same_result() {
    let folder = with_node("verdicts", "serve");
    for (options, status, verdict) in
        [("", 0, "valid"), ("-w echo", 1, "invalid"), ("--rate 0", 2, "unknown")]
    {
        let tested = test(&folder, &format!("{options} --output new/run.gz"));
        assert_eq!((tested.0, &tested.1["verdict"]), (status, &json!(verdict)));
        assert_eq!(run(&folder, "maelstrom check new/run.gz"), tested);
    }
}

#[test]
fn the_summary_has_the_verdict_the_evidence_the_figures_and_the_next_command() {
    let folder = with_node("summary", "serve");
    let mut recorded = recording(&folder, &test(&folder, "-w echo").1);
    // Times and warnings depend on the machine.
    (recorded.operations[0].invoked_us, recorded.operations[0].completed_us) = (100_000, Some(102_000));
    recorded.duration_us += 102_000;
    recorded.warnings = vec!["A warning.".into()];
    playground_recording::file::write(&recorded, std::fs::File::create(folder.path("a;b")).unwrap()).unwrap();
    expect![[r#"
        Invalid: echo on 1 node
        The run failed 1 check: wrong-echo.

        wrong-echo (1 case)
          n0 answered “echo "Please echo 51"” at 0.102 s with {"type":"echo_ok","in_reply_to":1,"echo":"something
          else"}.

        A warning.

          Operations              1 ok, 0 failed, 0 unknown
          Server messages         0
          Messages per operation  0.00
          Reply latency           median 2 ms, 95% 2 ms, 99% 2 ms, maximum 2 ms
          Seed                    1 (--seed repeats the plan, not the run)

        To step through the recording
          quorum maelstrom open 'a;b' --availability 1
    "#]].assert_eq(&folder.run("maelstrom check a;b --availability total --text").1);
}

#[test]
fn a_closed_pipe_does_not_turn_a_failure_into_a_pass() {
    let folder = with_node("closed-pipe", "serve");
    for format in ["--json", "--text"] {
        let (_, writer) = std::io::pipe().unwrap();
        let mut command = quorum(TEST.split(' ').chain(["-w", "echo", format]));
        assert_eq!(
            finish(command.current_dir(folder.path("")).stdout(writer), b""),
            (1, "".into(), "".into())
        );
    }
}

#[cfg(target_os = "linux")]
#[test]
fn a_full_disk_costs_the_recording_but_not_the_verdict() {
    let (status, result) = test(&with_node("full", "serve"), "--output /dev/full");
    assert_eq!((status, &result["verdict"], &result["recording"]), (255, &json!("valid"), &Value::Null));
}

#[test]
fn repeated_tests_have_their_own_seeds_directories_and_files_and_stop_at_a_failure() {
    let folder = with_node("repeated", "if [ -f state ]; then exit; fi; : > state; serve");
    let seeds = |options| {
        let (status, out, _) = folder.run(&format!("{TEST} --test-count 3 {options}"));
        let seed = |line| recording(&folder, &serde_json::from_str(line).unwrap()).setup.seed.unwrap();
        (status, Vec::from_iter(out.lines().map(seed)))
    };
    assert_eq!(seeds(""), (0, vec![1, 2, 3]));
    assert_eq!(std::fs::read_dir(folder.path("store/unique-ids")).unwrap().count(), 3);
    assert_eq!(seeds("-w echo"), (1, vec![1]));
}

#[test]
fn the_manuals_node_spreads_a_value_unless_its_messages_do_not_arrive() {
    let folder = with_node("manual", "");
    folder.write("node.mjs", include_str!("../../../../docs/examples/broadcast-node.mjs"));
    // With the seed of `TEST`, the one operation is a broadcast. The node sends it on before it replies, so no recovery is needed.
    let options = "--bin node.mjs retry -w broadcast --node-count 2 --recovery-time 0";
    assert_eq!(test(&folder, options).0, 0);
    let (status, result) = test(&folder, &format!("{options} --latency 3600000"));
    assert_eq!((status, &result["findings"][0]["kind"]), (1, &json!("lost-value")));
}
