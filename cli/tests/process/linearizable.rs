//! The command `linearizable`, as a script runs it.

use crate::support::{self, Answer};
use playground_core::linearizability::ModelKind;
use serde_json::{Value, json};

/// Where the files of these tests are: arguments name them and errors repeat them without their folder.
const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/process/data/");

/// Exit status, standard output without the time, standard error.
fn run(args: &[&str], input: &str) -> Answer {
    let is_file = |word: &str| word.ends_with(".edn") || word.ends_with(".jsonl");
    let word = |word: &&str| if is_file(word) { format!("{FOLDER}{word}") } else { (*word).to_owned() };
    let words: Vec<String> = args.iter().map(word).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    let (status, mut answer, error) = support::run("linearizable", &words, input.as_bytes());
    if let (Some(start), Some(end)) = (answer.find("\"seconds\":"), answer.find(",\"stuck\"")) {
        let seconds: f64 = answer[start + 10..end].parse().expect("seconds are a number");
        assert!(seconds >= 0.0);
        answer.replace_range(start + 10..end, "S");
    }
    (status, answer, error.replace(FOLDER, ""))
}

#[test]
fn verdicts_are_one_object_and_status_0() {
    let (status, answer, error) = run(&["stale_read.edn", "--model", "register"], "");
    assert_eq!((status, error.as_str()), (0, ""));
    let guarantees = ["read-your-writes", "monotonic-reads", "monotonic-writes", "writes-follow-reads"]
        .map(|id| format!(r#"{{"id":"{id}","holds":true,"text":"Sequential consistency implies it."}}"#));
    assert_eq!(
        answer,
        "{\"linearizable\":false,\"operations\":3,\"ok\":3,\"failed\":0,\"open\":0,\"seconds\":S,\
         \"stuck\":{\"operation\":3,\"line\":7,\"process\":1,\
         \"f\":\"read\",\"value\":1,\"text\":\"read → 1\",\"key\":null,\"state\":\"2\",\"placed\":2,\
         \"hint\":null,\"stale_read\":true},\"skipped_lines\":0,\"reordered_events\":0,\"ignored_nil_reads\":0,\"notes\":[\
         {\"id\":\"nemesis-events\",\"count\":1,\"line\":4,\"text\":\"Nemesis events left out: 1, at line 4.\"}],\
         \"weaker_models\":[{\"id\":\"sequential\",\"holds\":true,\"text\":\"This order keeps each client’s own order and \
         explains every result, although it ignores real time: “write 1” (process 0), “read → 1” (process 1), \
         “write 2” (process 0).\"},"
            .to_owned()
            + &guarantees.join(",")
            + "],\"order\":[1,3,2]}\n"
    );
    let yes = "{\"linearizable\":true,\"operations\":2,\"ok\":1,\"failed\":0,\"open\":1,\"seconds\":S,\"stuck\":null,\
               \"skipped_lines\":0,\"reordered_events\":0,\"ignored_nil_reads\":0,\"notes\":[],\"weaker_models\":[\
               {\"id\":\"sequential\",\"holds\":true,\"text\":\"Linearizability implies it.\"}],\"order\":[1,2]}\n";
    assert_eq!(run(&["--model", "queue", "queue.jsonl"], ""), (0, yes.into(), String::new()));
}

#[test]
fn standard_input_initial_values_and_formats_are_understood() {
    let edn = "{:process 0 :type :invoke :f :read}{:process 0 :type :ok :f :read :value 5}";
    let json =
        "[{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"},{\"process\":0,\"type\":\"ok\",\"value\":5}]";
    for (text, format) in [(edn, "edn"), (json, "jsonl")] {
        for (initial, expected) in [("5", true), ("4", false)] {
            let prefix = format!("{{\"linearizable\":{expected},\"operations\":1,");
            let args = ["-", "--model", "cas-register", "--init", initial];
            let (status, answer, _) = run(&args, text);
            assert!(status == 0 && answer.starts_with(&prefix), "{answer}");
            let (status, answer, _) = run(&[&args[..], &["--format", format]].concat(), text);
            assert!(status == 0 && answer.starts_with(&prefix), "{answer}");
        }
    }
}

#[test]
fn unusable_input_is_one_line_and_status_2() {
    let models = "register, cas-register, kv, mutex, semaphore, queue, counter, set or consensus";
    let empty = "wanted an operation, such as {:process 0, :type :invoke, :f :read, :value nil}, found";
    let cases: [(&[&str], &str, &str); 15] = [
        (&["-", "--nil-reads", "no"], "", "--nil-reads wants auto, unknown or value, not “no”"),
        (&["-", "--order", "index"], "", "--order wants time or lines, not “index” (did you mean “lines”?)"),
        (&[], "", "linearizable wants a file, or - for standard input"),
        (&["stale_read.edn"], "", &format!("linearizable wants --model: {models}")),
        (&["stale_read.edn", "--model", "stack"], "", &format!("--model wants {models}, not “stack”")),
        (&["--fast"], "", "there is no option “--fast”: “quorum linearizable --help” lists them"),
        (&["a", "b"], "", "linearizable takes one file; “b” is one too many"),
        (&["-", "--format", "xml"], "", "--format wants edn or jsonl, not “xml”"),
        (
            &["-", "--model", "kv", "--init", "[1"],
            "",
            "--init wants a value in EDN: line 1, column 3: wanted a closing ] for line 1, found the end",
        ),
        (
            &["-", "--model", "kv"],
            "\n{:process 0",
            "-: line 2, column 12: wanted a closing } for line 2, found the end",
        ),
        (
            &["stale_read.edn", "--model", "mutex"],
            "",
            "stale_read.edn: line 2: wanted acquire or release, found write",
        ),
        (
            &["stale_read.edn", "--model", "counter", "--init", "x"],
            "",
            "stale_read.edn: wanted a whole number as initial value, found x",
        ),
        (&["-", "--model", "kv"], "", &format!("-: line 1, column 1: {empty} nothing")),
        (
            &["-", "--model", "kv"],
            "INFO nothing here\n",
            &format!("-: line 1, column 1: {empty} only 1 line that is none"),
        ),
        (
            &["-", "--model", "set"],
            "{:process 0 :type :invoke :f :add :value 1}{:process 0 :type :ok :f :add :value 1}",
            "-: wanted an answer that could be wrong, such as what a read saw; found none (operations: 1; 1 ended \
             well, 0 failed, 0 open)",
        ),
    ];
    for (args, input, expected) in cases {
        assert_eq!(run(args, input), (2, String::new(), format!("{expected}\n")), "{args:?}");
    }
    let (status, _, error) = run(&["nowhere.edn", "--model", "kv"], "");
    assert!(status == 2 && error.starts_with("nowhere.edn: wanted a readable file, found: "), "{error}");
    assert_eq!(error.lines().count(), 1);
}

#[test]
fn a_refuted_history_gets_a_hint_if_something_else_may_be_behind_it() {
    let read = "{:process 0 :type :invoke :f :read}{:process 0 :type :ok :f :read :value 0}";
    let (status, answer, _) = run(&["-", "--model", "register"], read);
    let hint = "\"hint\":\"Nobody wrote 0: was it there at first? If so, say what it held with --init.\",";
    assert!(status == 0 && answer.contains("\"linearizable\":false") && answer.contains(hint), "{answer}");
}

fn answer(options: &str, input: &str) -> Value {
    support::json(&format!("linearizable - {options}"), input)
}

const VANISHED: &str = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read 1\n1 :invoke :read nil\n1 :ok :read nil\n";

#[test]
fn reads_of_nil_have_their_own_option_and_are_counted() {
    for (options, is_linearizable, ignored) in [
        ("--model register", Some(false), 0),
        ("--model register --init 0", None, 1),
        ("--model register --nil-reads unknown", Some(true), 1),
        ("--model register --init 0 --nil-reads value", Some(false), 0),
    ] {
        let answer = answer(options, VANISHED);
        assert_eq!(
            (&answer["linearizable"], &answer["ignored_nil_reads"]),
            (&json!(is_linearizable), &json!(ignored))
        );
    }
    assert_eq!(
        answer("--model register --init 0", VANISHED)["notes"],
        json!([{"id": "nil-reads", "count": 1, "line": 5, "text": "Reads of nil ignored: 1, at line 5."}])
    );
    let keyed = VANISHED.replace(" 1\n", " [7 1]\n").replace(" nil\n", " [7 nil]\n");
    assert_eq!(answer("--model kv --init 0", &keyed)["linearizable"], false);
    assert_eq!(answer("--model kv --nil-reads unknown", &keyed)["ignored_nil_reads"], 1);
}

#[test]
fn a_hint_never_leads_to_a_hidden_read() {
    let hint = |options, input: &str| answer(options, input)["stuck"]["hint"].clone();
    assert_eq!(
        hint("--model register", VANISHED),
        "The read returned nil although the register held a value: the value was lost or the read is stale, unless this \
         client records nil for a read that got no answer. Only in that case, ignore such reads with --nil-reads unknown."
    );
    assert_eq!(hint("--model register --nil-reads value", VANISHED), Value::Null);
    assert_eq!(
        hint("--model register", &format!("2 :invoke :read nil\n2 :ok :read 0\n{VANISHED}")),
        "Nobody wrote 0: was it there at first? If so, say what it held with --init."
    );
    let overwritten = VANISHED.replace(":ok :read nil", ":ok :read 0");
    assert_eq!(hint("--model register", &overwritten), Value::Null, "no initial value would explain it");
}

#[test]
fn the_verdict_counts_skipped_lines_and_reordered_events() {
    let log = "INFO Running test:\n{:argv\n (\"test\")}\n\
        2024-05-01 10:00:00,100 jepsen.util: 0 :invoke :write 1\n2024-05-01 10:00:00,200 jepsen.util: 0 :ok :write 1\n\
        2024-05-01 10:00:00,010 jepsen.util: 1 :invoke :read nil\n2024-05-01 10:00:00,020 jepsen.util: 1 :ok :read nil";
    let fields = |options| {
        let answer = answer(options, log);
        json!([
            answer["linearizable"],
            answer["skipped_lines"],
            answer["reordered_events"],
            answer["notes"][1]["id"]
        ])
    };
    assert_eq!(fields("--model register"), json!([true, 3, 2, "reordered-events"]));
    assert_eq!(fields("--model register --order lines"), json!([false, 3, 0, "ignored-times"]));
}

#[test]
fn the_help_explains_every_model_and_option() {
    let (status, help, error) = run(&["--help"], "");
    assert_eq!((status, error.as_str()), (0, ""));
    for option in ["--init", "--nil-reads", "--order", "--format"] {
        assert!(help.contains(&format!("\n      {option} <")), "{option}");
    }
    for model in ModelKind::ALL.map(ModelKind::id) {
        assert!(help.contains(&format!(" - {model}: ")), "{model}");
    }
}
