//! `catalogue`, `replay` and `explore` as a script runs them: their JSON is stable, and their errors are one line.

use crate::support::{WHOLE_CATALOGUE, run};
use playground_core::recipe::Recipe;
use playground_core::registry::{catalogue, open};
use playground_core::script::TEXT_BYTES_MAX;
use serde_json::Value;

/// The answer of a command, each line as JSON.
fn answer(command: &str, args: &[&str]) -> Vec<Value> {
    let (status, out, error) = run(command, args, b"");
    assert_eq!((status, error.as_str()), (0, ""), "{command} {args:?}");
    serde_json::Deserializer::from_str(&out).into_iter().map(|value| value.expect("it is JSON")).collect()
}

/// Returns the one line with which a command refuses its arguments.
fn refusal(command: &str, args: &[&str]) -> String {
    let (status, out, error) = run(command, args, b"");
    assert_eq!((status, out.as_str()), (2, ""), "{command} {args:?}");
    assert_eq!(error.lines().count(), 1, "{error}");
    error.trim_end().to_owned()
}

fn keys(value: &Value) -> Vec<&str> {
    value.as_object().expect("an object").keys().map(String::as_str).collect()
}

#[test]
fn the_catalogue_names_everything_a_script_needs() {
    let (status, out, error) = &*WHOLE_CATALOGUE;
    assert_eq!((*status, error.as_str()), (0, ""));
    let entries: Vec<Value> = serde_json::from_str(out).unwrap();
    assert_eq!(entries.len(), catalogue().len() + playground_program::catalogue::PROGRAM_NAMES.len());
    let expected = [
        "anomalies",
        "group",
        "measures",
        "operations",
        "params",
        "properties",
        "scenarios",
        "simplifications",
        "situations",
        "slug",
        "sources",
        "title",
        "twins",
        "values",
    ];
    for entry in &entries {
        assert_eq!(keys(entry), expected);
        for scenario in entry["scenarios"].as_array().unwrap() {
            let recipe = Recipe::from_link(scenario["link"].as_str().unwrap()).unwrap();
            assert_eq!(recipe.protocol, entry["slug"]);
        }
    }
    assert_eq!(keys(&entries[0]["params"][0]), ["choices", "default", "id", "kind", "max", "min", "title"]);
    assert_eq!(entries[0]["slug"], "raft");
    let twins: Vec<_> = entries[0]["twins"].as_array().unwrap().iter().map(|twin| &twin["breaks"]).collect();
    let properties: Vec<_> =
        entries[0]["properties"].as_array().unwrap().iter().map(|property| &property["id"]).collect();
    assert!(twins.iter().all(|breaks| properties.contains(breaks)), "{twins:?} of {properties:?}");
    let operations = entries[0]["operations"].as_array().unwrap();
    let kind = |id: &str| operations.iter().find(|spec| spec["id"] == id).unwrap()["kind"].clone();
    assert_eq!(
        ["put", "get", "cas", "turn", "transfer"].map(kind),
        ["write", "read", "write", "steer", "steer"]
    );
}

#[test]
fn a_replay_ends_where_the_run_ends() {
    let recipe = Recipe { length: 40, seed: 7, ..Recipe::new("ping-pong") };
    let link = recipe.to_link();
    let lines = answer("replay", &[&format!("https://example.org/?step=3#{link}")]);
    let (end, steps) = lines.split_last().unwrap();
    assert_eq!(steps.len(), 40);
    assert_eq!(
        keys(&steps[0]),
        ["cause", "events", "kind", "marks", "message", "node", "sent", "step", "text", "time_us", "why"]
    );
    assert_eq!(keys(end), ["anomalies", "fingerprint", "steps", "time_us", "unanswered", "verdicts"]);
    let session = open(&recipe).unwrap();
    assert_eq!(end["fingerprint"], format!("{:016x}", session.fingerprint()));
    assert_eq!(end["time_us"], session.now().us());
}

/// p1 tells p2, which tells p3; what p3 did before it heard of that, and what p1 did later, is apart.
#[test]
fn the_past_of_a_step_is_what_could_have_caused_it() {
    let text = "protocol clocks\nwith whim-ms 0\np3 works\np1 tells to p2\nrun at most 60 ms\np1 works\np2 tells to p3\nrun at most 60 ms\np3 works";
    let past = |option: &str| {
        let (status, lines, _) = run("replay", &["-", option], text.as_bytes());
        assert_eq!(status, 0, "{lines}");
        let steps = lines.lines().map(|line| serde_json::from_str::<Value>(line).unwrap()["step"].as_u64());
        steps.flatten().collect::<Vec<_>>()
    };
    assert_eq!(past("--past=3"), [2, 3], "p2 hears p1");
    assert_eq!(past("--past=6"), [1, 2, 3, 5, 6], "p3 hears p2");
    assert_eq!(past("--past=4"), [2, 4]);
    assert!(
        refusal("replay", &["#clocks/wall-clock", "--past=900"])
            .contains("nothing happened at a node in step 900")
    );
    assert!(refusal("replay", &["#clocks/wall-clock", "--past=x"]).contains("wants the number of a step"));
}

#[test]
fn an_exploration_finds_a_twin_and_its_link_shows_it() {
    let args = [
        "raft",
        "--set",
        "n=3",
        "--set",
        "clients=0",
        "--timers",
        "2",
        "--crashes",
        "1",
        "--twin",
        "twin-forget-vote",
    ];
    let found = &answer("explore", &args)[0];
    let expected = [
        "against_time",
        "bytes_per_state",
        "complete",
        "depth",
        "distinct",
        "futures",
        "proof",
        "seconds",
        "slug",
        "summary",
        "transitions",
        "violations",
    ];
    assert_eq!(keys(found), expected);
    assert_eq!((&found["complete"], &found["distinct"]), (&Value::Bool(false), &Value::from(8_812)));
    let violation = &found["violations"][0];
    assert_eq!((&violation["property"], &violation["steps"]), (&"election-safety".into(), &Value::from(8)));
    let recipe = Recipe::from_link(violation["link"].as_str().unwrap()).unwrap();
    let verdicts = open(&recipe).unwrap().frame(&playground_core::view::Lens::default()).verdicts;
    let verdict = verdicts.iter().find(|verdict| verdict.id == "election-safety").unwrap();
    assert_eq!((verdict.holds, verdict.broken_at), (false, Some(recipe.length)));
}

#[test]
fn an_exploration_by_symmetry_says_how_many_renamings_are_one() {
    let small = ["paxos", "--set", "proposers=1", "--set", "learners=0", "--timers", "1", "--symmetry"];
    let found = &answer("explore", &small)[0];
    assert_eq!((&found["complete"], &found["renamings"]), (&Value::Bool(true), &Value::from(6)));
    let error = refusal("explore", &["raft", "--symmetry"]);
    assert!(error.contains("“raft” names no interchangeable nodes"), "{error}");
}

#[test]
fn unusable_input_gets_one_line_that_says_what_was_wanted() {
    assert!(refusal("catalogue", &["all"]).contains("there is no protocol “all”"));
    assert!(refusal("catalogue", &["raft", "all"]).contains("takes at most one protocol"));
    assert!(refusal("replay", &[]).contains("takes one link"));
    assert!(refusal("replay", &["v1.AAAA"]).contains("checksum"));
    assert!(refusal("explore", &[]).contains("wants the slug"));
    assert!(refusal("explore", &["raft2"]).contains("there is no protocol “raft2”: wanted one of raft"));
    assert!(refusal("explore", &["raft", "--set", "n=99"]).contains("a whole number from 1 to 15"));
    assert!(refusal("explore", &["raft", "--set", "n"]).contains("--set wants k=v"));
    assert!(refusal("explore", &["raft", "--twin", "x"]).contains("wanted one of twin-commit-old-term"));
    assert!(
        refusal("explore", &["raft", "--max-states", "many"]).contains("wants a whole number, not “many”")
    );
    assert!(refusal("explore", &["raft", "--scenario", "x"]).contains("there is no scenario “x”"));
    assert!(refusal("explore", &["raft", "--colour", "x"]).contains("there is no option “--colour”"));
    assert!(refusal("explore", &["raft", "--crashes"]).contains("--crashes wants a value"));
}

/// A name that can only be that of a file is reported as one, whichever command is given it.
#[test]
fn a_file_that_is_missing_or_too_long_is_reported_as_a_file() {
    for file in ["my-run.txt", "runs/my-run.txt", "raft/my-run.txt", "/tmp/no/such/file"] {
        for (command, args) in [
            ("replay", &[file][..]),
            ("explore", &[file][..]),
            ("sweep", &[file, "--seeds", "0..9", "--measure", "recovery"][..]),
        ] {
            assert_eq!(refusal(command, args), format!("there is no file “{file}”"), "{command}");
        }
    }
    // The last character that is read is cut in two.
    let long = "é".repeat(TEXT_BYTES_MAX);
    let (status, _, error) = run("replay", &["-"], long.as_bytes());
    let wanted = "“-” has more than 1048576 bytes, the most that a run may have\n";
    assert_eq!((status, error.as_str()), (2, wanted));
}
