//! The command line.

use super::{TEST, recording, run, test, with_node};
use crate::support::output;
use expect_test::expect;
use playground_maelstrom::challenge::Challenge;
use playground_recording::Nemesis;
use serde_json::json;

#[test]
fn a_mistake_is_one_line_and_status_254_before_any_node_starts() {
    let folder = with_node("mistakes", "echo started >&2");
    let options = [
        "-w brodcast",
        "--rate -1",
        "--rate NaN",
        "--time-limit 0",
        "--node-count 0",
        "--concurrency n",
        "--concurrency 9000n",
        "--availability 2",
        "--nemesis partition,kill",
        "--nodes a,b -n a",
        "--nodes c1",
        "--nodes ,",
        "--latencyy 5",
        "--challenge 7",
        "--output node.sh",
        "--output node.sh/a/b",
    ];
    let tests = options.map(|options| format!("test --bin node.sh --log-stderr {options}"));
    let mut lines = String::new();
    for line in
        ["", "tset", "serve -p 80", "test", "check"].into_iter().chain(tests.iter().map(String::as_str))
    {
        let (status, out, errors) = folder.run(&format!("maelstrom {line}"));
        assert_eq!((status, out.as_str(), errors.lines().count()), (254, "", 1), "{line}: {errors}");
        lines += &errors;
    }
    expect![[r#"
        maelstrom wants a command: test, check or open
        there is no command “tset”: wanted test, check or open (did you mean “test”?)
        there is no command “serve”: “quorum maelstrom open store” shows the newest run
        maelstrom test wants --bin
        maelstrom check wants a recording, or a folder such as store
        --workload wants echo, unique-ids, broadcast, g-set, g-counter, pn-counter, lin-kv, kafka, txn-list-append or txn-rw-register, not “brodcast” (did you mean “broadcast”?)
        --rate wants a number from 0 to 1000000, not “-1”
        --rate wants a number from 0 to 1000000, not “NaN”
        --time-limit wants a time from 1ms to 24h, such as 20 (seconds) or 500ms, not “0”
        --node-count wants a number from 1 to 1000, not 0
        --concurrency wants 1 to 10000 clients, such as 10, or 2n for two at each node, not “n”
        --concurrency wants at most 10000 clients in all, not 45000
        --availability wants total or a fraction from 0 to 1, not “2”
        --nemesis wants partition, one-way, crash, pause, loss or duplicate, not “kill”
        two nodes are named “a”
        a node can't be named “c1”, like a client or a service
        a test wants 1 to 1000 nodes, not 0
        there is no option “--latencyy” (did you mean “--latency”?): “quorum maelstrom test --help” lists them
        --challenge wants 1, 2, 3a, 3b, 3c, 3d, 3e, 4, 5a, 5b, 5c, 6a, 6b or 6c, not “7”
        “node.sh” is the program, and would be overwritten
        the recording can't be written to “node.sh/a/b”: Not a directory (os error 20); choose another --output
    "#]].assert_eq(&lines);
    assert_eq!(folder.run(&format!("{TEST} --open --site missing")).0, 254);
    assert!(!folder.path("store").exists());
}

#[test]
fn each_subcommand_has_its_help_and_its_options_are_in_the_manual() {
    let manual = include_str!("../../../../docs/options.md");
    for subcommand in ["test", "check", "open"] {
        let help = output(&format!("maelstrom {subcommand} --no-such-option --help"), "");
        assert!(help.contains(&format!("Usage: quorum maelstrom {subcommand} ")), "{help}");
        for option in help.split_whitespace().filter(|word| word.starts_with("--")) {
            assert!(manual.contains(&format!("`{}", option.trim_end_matches(']'))), "{option}");
        }
    }
}

#[test]
fn nodes_are_named_as_in_maelstrom() {
    let folder = with_node("names", "");
    folder.write("names", "a\r\n\r\nb\r\n");
    let nodes =
        |options| run(&folder, &format!("maelstrom test --bin ./missing {options}")).1["nodes"].take();
    assert_eq!(nodes(""), json!(["n1", "n2", "n3", "n4", "n5"]));
    assert_eq!(nodes("-n f --nodes d,e --node g --nodes-file names"), json!(["a", "b", "d", "e", "f", "g"]));
    assert_eq!(nodes("--node-count 9 --node-count=2 --nodes a"), json!(["n0", "n1"]));
}

#[test]
fn other_words_are_the_programs_arguments() {
    let folder = with_node("arguments", r#"printf '%s\n' "$@" >&2"#);
    let (_, result) = test(&folder, "--bin sh node.sh fast --rate 1 -- --help --challenge 1");
    assert_eq!(result["failed_node"]["stderr"], json!(["fast", "--help", "--challenge", "1"]));
}

#[test]
fn a_typographic_dash_is_warned_of_before_and_after_the_test() {
    let warning = "“–-nemesis” begins with a typographic dash, so it is an argument of the program and has no effect on \
                   the test. Type “--nemesis”.";
    let (status, out, errors) = with_node("dash", "serve").run(&format!("{TEST} –-nemesis partition"));
    assert_eq!((status, errors, out.matches(warning).count()), (0, format!("note: {warning}\n"), 1));
}

#[test]
fn jepsens_other_options_are_accepted_and_a_password_is_not_recorded() {
    let folder = with_node("jepsen", "serve");
    let (status, result) = test(&folder, "--no-ssh --password a --logging-json --password=b");
    let command = recording(&folder, &result).setup.command;
    assert_eq!((status, command), (0, format!("quorum {TEST} --no-ssh --logging-json")));
}

#[test]
fn a_challenge_is_judged_only_with_its_own_options() {
    let folder = with_node("challenge", "");
    let setup = |options: &str| {
        recording(&folder, &run(&folder, &format!("maelstrom test --bin ./missing {options}")).1).setup
    };
    for Challenge { id, .. } in Challenge::ALL {
        assert_eq!(setup(&format!("--challenge {id}")).challenge.as_deref(), Some(id));
    }
    let last = setup("--challenge 6c");
    assert_eq!(
        (last.nemeses, last.availability, last.consistency_models),
        (vec![Nemesis::Partition], Some(1.0), vec!["read-committed".into()])
    );
    assert_eq!(setup("--challenge 3e --rate 100 --topology tree4 --seed 3").challenge.as_deref(), Some("3e"));
    for options in ["--latency 0", "--node-count 5", "--time-limit 1", "--recovery-time 60", "-w echo"] {
        assert_eq!(setup(&format!("{options} --challenge 3e")).challenge, None, "{options}");
    }
}
