//! `quorum find`, `quorum shorten`, `quorum likelihood` and `quorum compare`.

use crate::support::{json, output, run, run_line};
use serde_json::{Value, json};

/// Runs a subcommand that must succeed, and returns its JSON.
fn answer(subcommand: &str, words: &[&str]) -> Value {
    let (status, out, errors) = run(subcommand, words, b"");
    assert_eq!((status, errors.as_str()), (0, ""));
    serde_json::from_str(&out).unwrap()
}

fn has_lost_write(link: &Value) -> bool {
    run_line(&format!("replay {} --summary", link.as_str().unwrap()), "")
        .1
        .contains("lost acknowledged write")
}

#[test]
fn found_runs_differ_and_their_links_show_the_harm() {
    let found = answer(
        "find",
        &["primary-backup", "--set", "mode=async", "--until", "a write is lost", "--count", "2"],
    );
    assert_eq!((&found["verdict"], &found["link"]), (&json!("found"), &found["found"][0]["link"]));
    assert_ne!(found["found"][0]["link"], found["found"][1]["link"]);
    assert!(has_lost_write(&found["link"]) && has_lost_write(&found["found"][1]["link"]));
}

#[test]
fn a_proof_is_told_from_a_search_that_stopped() {
    let words = [
        "raft",
        "--set",
        "n=3",
        "--until",
        "two leaders",
        "--faults",
        "0",
        "--operations",
        "0",
        "--random-runs",
        "5",
        "--timers",
        "1",
    ];
    let proved = answer("find", &words);
    assert_eq!(
        (&proved["verdict"], &proved["link"], &proved["reason"]),
        (&json!("impossible"), &Value::Null, &Value::Null)
    );
    let sampled = answer("find", &[&words[..], &["--max-states", "0"]].concat());
    assert_eq!(
        (&sampled["verdict"], &sampled["reason"]),
        (&json!("not-found"), &json!("only random runs were tried"))
    );
    let stopped =
        answer("find", &[&words[..], &["--random-runs", "4000000000", "--time-limit", "50ms"]].concat());
    assert_eq!((&stopped["verdict"], &stopped["partial"]), (&json!("not-found"), &json!("time-limit")));
}

#[test]
fn a_shortened_run_is_a_link_and_a_text_that_agree() {
    let short = json("shorten primary-backup/ok-and-lost", "");
    assert_eq!(
        [&short["actions_before"], &short["actions"], &short["minimal"]],
        [&json!(4), &json!(2), &json!(true)]
    );
    assert!(has_lost_write(&short["link"]));
    let replayed = output(&format!("replay {} --summary", short["link"].as_str().unwrap()), "");
    assert_eq!(output("replay - --summary", short["text"].as_str().unwrap()), replayed);
}

#[test]
fn a_curve_does_not_depend_on_the_threads() {
    let curve = |threads: u32| {
        json(&format!("likelihood primary-backup/ok-and-lost --samples 500 --threads {threads}"), "")
    };
    let one = curve(1);
    assert_eq!(one, curve(3));
    assert_eq!((&one["samples"], &one["jump"]["step"]), (&json!(500), &json!(39)));
    let last = one["points"].as_array().unwrap().last().unwrap();
    assert_eq!((&last["exact"], &last["low"]), (&json!(true), &json!(1.0)));
    assert_eq!(one["points"][0]["exact"], json!(false));
    assert!(has_lost_write(&one["jump"]["bad"]) && !has_lost_write(&one["jump"]["good"]));
}

#[test]
fn a_condition_may_use_the_names_of_a_run_text() {
    let text = b"protocol raft\nwith n 3\nuntil there is a leader\ncall the leader old\nopen here\ncrash old\nrun 10 ms\n";
    for (command, option) in [("find", "--count"), ("shorten", "--time-limit"), ("likelihood", "--samples")] {
        let value = if command == "find" { "1" } else { "100" };
        let (status, out, errors) = run(command, &["-", "--until", "old is crashed", option, value], text);
        assert!(status == 0 && out.contains("v1."), "{command}: {errors}");
    }
}

#[test]
fn bad_input_gets_one_line() {
    for (words, message) in [
        (
            &["find", "raft", "--until", "n1 is follower"][..],
            "the condition is true already at step 0, where the search begins; add “again” for a later time",
        ),
        (
            &["find", "raft", "--until", "n9 is leader"],
            "--until, column 1: wanted somebody: n1 to n5, c1, or a role such as leader, not “n9”",
        ),
        (
            &["shorten", "raft/first-election"],
            "no property fails in this run, and it has no anomaly: give a condition with --until",
        ),
        (&["likelihood", "raft", "--until", "n1 is paused"], "the condition is true at no step of this run"),
    ] {
        assert_eq!(run(words[0], &words[1..], b""), (2, String::new(), format!("{message}\n")));
    }
}

#[test]
fn the_two_continuations_of_a_jump_first_differ_at_its_step() {
    let jump = &json("likelihood primary-backup/ok-and-lost --samples 500", "")["jump"];
    let [bad, good] = ["bad", "good"].map(|name| jump[name].as_str().unwrap());
    let difference = &json(&format!("compare {bad} {good}"), "")["difference"];
    assert_eq!((&difference["kind"], &difference["events"][0]["step"]), (&json!("content"), &json!(39)));
    assert_eq!(json(&format!("compare {bad} {bad}"), "")["difference"], Value::Null);
}

#[test]
fn a_listed_question_is_answered_in_a_sentence_with_its_reason() {
    let listed = &json("ask raft", "")["questions"][0];
    assert_eq!(listed["question"], "Can two servers lead at once?");
    let found = answer("ask", &["raft", listed["id"].as_str().unwrap()]);
    assert_eq!(found["answer"], "Yes: n2 leads term 1 while n4 leads term 2.");
    assert!(found["explanation"].as_str().unwrap().starts_with("That is safe"));
}

#[test]
fn a_question_is_not_answered_about_a_run_that_it_would_ignore() {
    let (status, _, errors) = run_line("ask raft/figure-8-twin committed-entry-lost", "");
    assert!(status == 2 && errors.contains("use quorum find"), "{errors}");
}

#[test]
fn write_skew_is_found_in_a_scenario_before_any_random_run() {
    let found =
        answer("find", &["transactions", "--set", "mode=snapshot", "--until", "write skew", "--steps", "80"]);
    assert_eq!(found["runs"], 0);
    assert_eq!(found["found"][0]["scenario"], "write-skew");
    assert_eq!(found["found"][0]["operations"], 2);
}

#[test]
fn outages_are_not_compared_with_a_side_that_has_no_client_to_retry() {
    let text = "protocol raft\ncompare with chain\nrun 1 s\ncrash leader\nc1 puts x 1\nrun 2 s\nc1 puts x 2\nrun 1 s";
    let told = output("compare - --summary", text);
    assert!(told.contains("outages are not compared") && !told.contains("service"), "{told}");
}
