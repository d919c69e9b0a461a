//! Programs that do not start, and nodes that misbehave.

use super::{TEST, recording, test, with_node, write_executable};
use crate::support::{Folder, finish, quorum};
use expect_test::expect;
use playground_recording::{Ending, EndpointId};
use serde_json::json;

/// Runs a test that must end with an error of its node, and be recorded. Returns the error.
fn error(folder: &Folder, options: &str) -> String {
    let (status, result) = test(folder, options);
    assert_eq!((status, &result["verdict"]), (255, &json!("error")), "{result}");
    let sentence = result["sentence"].as_str().unwrap();
    let ending = Ending::NodeError { node: EndpointId(0), sentence: sentence.into() };
    assert_eq!(recording(folder, &result).ending, ending);
    sentence.into()
}

/// Like [`error`], for a test that only the error can end.
fn error_of(name: &str, script: &str) -> String {
    error(&with_node(name, script), "--time-limit 1h")
}

#[test]
fn a_program_that_does_not_start_gets_the_reason() {
    let folder = with_node("start", "");
    folder.write("source/main.go", "package main\n");
    write_executable(&folder, "crlf", "#!/bin/sh\r\n");
    write_executable(&folder, "script", "#!/no/such/shell -e\n");
    write_executable(&folder, "a.js", "#!/no/node\n");
    for (program, reason) in [
        ("./missing", "there is no file “./missing”"),
        ("./source", "“./source” is a folder, not a program"),
        ("source/main.go", "“source/main.go” is not executable: compile it, or run “chmod +x” on a script"),
        ("crlf", "the #! line of “crlf” ends with CRLF: save it with Unix line ends"),
        ("script", "the #! line of “script” names “/no/such/shell -e”, which does not exist"),
        ("a.js", "the #! line of “a.js” names “/no/node”, which does not exist: try “--bin node a.js”"),
    ] {
        assert_eq!(error(&folder, &format!("--bin {program}")), format!("n0 did not start: {reason}."));
    }
}

#[test]
fn a_quoted_command_line_is_no_program() {
    let folder = with_node("quoted", "");
    let (status, out, _) =
        finish(quorum(["maelstrom", "test", "--bin", "sh node.sh"]).current_dir(folder.path(".")), b"");
    let result: serde_json::Value = serde_json::from_str(&out).unwrap();
    let sentence = "n1 did not start: there is no file “sh node.sh”: put any arguments outside the quotes.";
    assert_eq!((status, &result["sentence"]), (255, &json!(sentence)));
}

#[test]
fn exits_and_signals_are_named() {
    assert_eq!(error_of("exit", "init"), "n0 exited with status 0 before the test ended.");
    assert_eq!(error_of("wrapper", "sleep 600 & exit 4"), "n0 exited with status 4 before the test ended.");
    assert_eq!(error_of("signal", "init; kill -s KILL $$"), "n0 was ended by SIGKILL.");
}

#[test]
fn a_closed_output_is_an_error() {
    assert_eq!(error_of("closed", "init; exec sleep 600 >&-"), "n0 closed its standard output.");
}

#[test]
fn output_that_is_no_message_is_reported_before_the_exit() {
    expect!["n0 printed a line that is not a JSON object (logs belong on standard error): listening"]
        .assert_eq(&error_of("text", "echo listening"));
    assert_eq!(
        error_of("bytes", r"printf 'ab\377\n'"),
        "n0 printed a line to standard output that is not UTF-8 at byte 3."
    );
}

#[test]
fn an_endless_line_is_an_error() {
    assert_eq!(
        error_of("endless", "init; cat /dev/zero"),
        "n0 printed 16 MiB to standard output without a line end."
    );
}

#[test]
fn a_flood_of_messages_is_an_error() {
    // The messages stay in the network, so their size ends the test, however slowly they come.
    let script = r#"init; yes "$(printf '{"src":"n0","dest":"n0","body":{"type":"x","a":"%60000s"}}' a)""#;
    let sentence = error(&with_node("flood", script), "--time-limit 1h --latency 3600000");
    assert_eq!(sentence.split(':').next(), Some("n0 flooded the network"));
}

#[test]
fn a_flood_of_standard_error_is_an_error() {
    assert_eq!(
        error_of("log-flood", "init; yes >&2"),
        "n0 flooded its standard error: look for a print in an endless loop."
    );
}

#[test]
fn a_node_that_never_reads_is_told_so() {
    expect!["n0 did not answer “init” within 10 s. It must print “init_ok” with “in_reply_to”, end the line, and flush its output. It never read its standard input."].assert_eq(&error_of("never-reads", "sleep 600"));
}

#[test]
fn a_message_without_a_line_end_gets_a_hint() {
    assert_eq!(
        error_of("line-end", r#"receive; printf %s "$(reply)""#),
        "n0 exited with status 0 before the test ended. It printed text without a line end: end each message with one."
    );
}

#[test]
fn a_node_that_stops_reading_does_not_block_the_test() {
    // Its messages to itself are more than a pipe holds.
    let script =
        r#"receive; yes '{"src":"n0","dest":"n0","body":{"type":"x"}}' | head -n 3000; reply; sleep 600"#;
    assert_eq!(
        error(&with_node("stops-reading", script), "-w g-set --recovery-time 0"),
        "n0 stopped reading its standard input: look for a deadlock or an endless loop."
    );
}

#[test]
fn the_last_lines_of_standard_error_are_shown_without_control_codes() {
    let folder = with_node("last-lines", r"printf 'first\r\n\033[2J\377 last' >&2; exit 3");
    let (status, out, errors) = folder.run(&format!("{TEST} --text --log-stderr -o run.gz"));
    assert_eq!((status, errors.as_str()), (255, "n0: first\nn0: \\u{1b}[2J\u{fffd} last\n"));
    expect![[r#"
        Node error: unique-ids on 1 node
        n0 exited with status 3 before the test ended.

        The last lines of n0's standard error
          first
          \u{1b}[2J� last

        To step through the recording
          quorum maelstrom open run.gz
    "#]]
    .assert_eq(&out);
    let failed_node = json!({ "name": "n0", "stderr": ["first", "\u{1b}[2J\u{fffd} last"] });
    assert_eq!(test(&folder, "").1["failed_node"], failed_node);
}

#[test]
fn a_long_crash_is_shown_from_its_first_line() {
    let folder = with_node(
        "long-crash",
        "{ seq 50; echo 'fatal error: concurrent map writes'; seq 100; } >&2; exit 2",
    );
    assert_eq!(test(&folder, "").1["failed_node"]["stderr"][0], "fatal error: concurrent map writes");
}
