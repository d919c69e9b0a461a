//! Each command prints exactly the JSON fields that its help lists. The source of that list is `src/args/json_fields.txt`.

use crate::limits::hard_history;
use crate::stored::copy_inputs;
use crate::support::output;
use serde_json::Value;
use std::collections::BTreeSet;

/// For each subcommand, command lines that together print every field. They run in a copy of the stored inputs.
const EXAMPLES: [(&str, &[&str]); 16] = [
    ("catalogue", &["chord"]),
    ("replay", &["primary-backup/ok-and-lost", "pbft/too-many-traitors", "two-phase-commit/worst-moment"]),
    (
        "explore",
        &[
            "raft --set n=3 --set clients=0 --twin twin-forget-vote --timers 2 --crashes 1",
            "paxos --symmetry --time-limit 1ns",
        ],
    ),
    ("ask", &["raft"]),
    ("find", &["raft --until election --shard 1/2"]),
    ("shorten", &["primary-backup/ok-and-lost"]),
    ("likelihood", &["primary-backup/ok-and-lost --samples 100"]),
    ("compare", &["raft/figure-8 raft/figure-8-twin"]),
    (
        "sweep",
        &[
            "raft/leader-crash --seeds 0..1000000000000 --measure recovery --shard 1/2 --time-limit 1ns",
            "chord --measure hops --theory-only --set bits=160 --vary n=1024",
            "raft/leader-crash --seeds 0..2 --measure recovery",
            "raft/leader-crash --seeds 0..2",
        ],
    ),
    (
        "linearizable",
        &[
            "stale-read.edn --model register",
            "nil-read.edn --model register --init 0",
            "hard.edn --model counter --time-limit 1ns",
            "holds.txt",
        ],
    ),
    ("diagram", &["diagram.txt"]),
    (
        "transactions",
        &[
            "write-skew.edn",
            "write-skew.edn --time-limit 1ns",
            "initial.edn --consistency-models read-committed --init {:x,5,:y,7}",
        ],
    ),
    ("check", &["unique-ids.js --faults crash", "bid-silent.js --lab lab.md --stage 1"]),
    (
        "lesson check",
        &[
            "constructs.md warning.md sheet.md",
            "variants.md --students students.txt",
            "challenge-clocks.md --protections",
            "lab-keys.md --mutants",
        ],
    ),
    (
        "grade",
        &[
            "lost-write.md answers.csv --time-limit 1ns",
            "sheet-homework.txt sheet.csv",
            "lab.md submissions.zip --seed 7 --shard 1/2",
        ],
    ),
    (
        "maelstrom check",
        &[
            "lost.jsonl",
            "write-skew.edn --node-count 2 --consistency-models serializable",
            "idle.jsonl",
            "failed.jsonl",
        ],
    ),
];
/// A question that a theorem settles. `ask` answers it with the fields of `find`.
const THEOREM: &str = "ask clocks lamport-goes-back";

#[test]
fn each_command_prints_exactly_the_fields_in_its_help() {
    let folder = copy_inputs("json-fields");
    folder.write("hard.edn", hard_history());
    folder.write("holds.txt", "A: W(x)1\nB:       R(x)1\n");
    folder.write("diagram.txt", "P: a\nQ: b\na -> b\nb ? a\ncut: 1, 0\n");
    let recording = |end: &str| {
        let start = r#"{"format":"quorum-recording","version":1}
{"test":{"workload":"echo","nodes":["n0"],"duration_us":900,"nemeses":["partition"]}}"#;
        format!("{start}\n{{\"end\":{end}}}\n")
    };
    folder.write("idle.jsonl", recording(r#"{"reason":"completed"}"#));
    folder.write(
        "failed.jsonl",
        recording(r#"{"reason":"node-error","node":"n0","sentence":"n0 has exited."}"#),
    );
    let mut problems = vec![];
    for (command, examples) in EXAMPLES {
        let listed = listed_fields(&output(&format!("{command} --help"), ""));
        let mut printed = BTreeSet::new();
        let lines = examples.iter().map(|words| format!("{command} {words}"));
        for line in lines.chain((command == "find").then(|| THEOREM.into())) {
            let (_, out, errors) = folder.run_verbatim(line.split(' '), b"");
            assert!(!out.is_empty(), "{line}: {errors}");
            for value in serde_json::Deserializer::from_str(&out).into_iter() {
                collect_fields(&value.unwrap(), "", &listed, &mut printed);
            }
        }
        problems.extend(printed.difference(&listed).map(|path| format!("{command}: {path} is not listed")));
        problems.extend(listed.difference(&printed).map(|path| format!("{command}: {path} is not printed")));
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// Returns the path, such as `.why.rule`, of each field that a help text lists.
fn listed_fields(help: &str) -> BTreeSet<String> {
    let mut fields = BTreeSet::new();
    for paragraph in help.split("\n\n").filter(|paragraph| paragraph.starts_with("JSON fields")) {
        // The paths of the latest line at each level of indentation.
        let mut parents = vec![vec![String::new()]];
        for line in paragraph.lines().skip(1) {
            let (names, _) = line.trim_start().split_once("  ").unwrap_or_else(|| panic!("too long: {line}"));
            parents.truncate((line.len() - line.trim_start().len()) / 2);
            let mut paths = vec![];
            for parent in parents.last().unwrap() {
                paths.extend(
                    names.split(", ").map(|name| format!("{parent}.{}", name.trim_end_matches("[]"))),
                );
            }
            fields.extend(paths.clone());
            parents.push(paths);
        }
    }
    fields
}

/// Adds the path of each field within `value` to `printed`. The keys of a map that is `listed` as such count as `ID`.
fn collect_fields(value: &Value, path: &str, listed: &BTreeSet<String>, printed: &mut BTreeSet<String>) {
    match value {
        Value::Array(items) => items.iter().for_each(|item| collect_fields(item, path, listed, printed)),
        // A shard's record is internal.
        Value::Object(members) if !path.ends_with("shard") => {
            let is_map = listed.contains(&format!("{path}.ID"));
            for (name, member) in members {
                let path = format!("{path}.{}", if is_map { "ID" } else { name });
                collect_fields(member, &path, listed, printed);
                printed.insert(path);
            }
        }
        _ => {}
    }
}
