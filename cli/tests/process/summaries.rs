//! The wording of the commands' summaries. `manual.rs` checks the summaries that the manual shows.

use crate::support::{json, output};
use playground_core::explore::Bounds;
use playground_core::registry;

#[test]
fn the_catalogue_describes_every_protocol() {
    let overview = output("catalogue --text", "");
    for entry in playground_quickjs::catalogue(registry::catalogue()).all() {
        assert!(overview.contains(&format!("\n  {} ", entry.meta.slug)), "{}", entry.meta.slug);
        let details = output(&format!("catalogue {} --summary", entry.meta.slug), "");
        let ids = entry
            .scenarios
            .iter()
            .map(|scenario| scenario.id)
            .chain(entry.meta.twins.iter().map(|twin| twin.id));
        for id in ids {
            assert!(details.contains(&format!("\n  {id} ")), "{id}");
        }
    }
}

#[test]
fn a_search_says_how_much_it_proves() {
    for (options, ending) in [
        ("", "No counterexample: every state within these bounds was checked.\n"),
        ("--timers 0", "this is no proof: no event can happen within these bounds.\n"),
        ("--max-states 10", "this is no proof: the search stopped at --max-states.\n"),
        ("--max-depth 2", "this is no proof: there are states beyond --max-depth.\n"),
    ] {
        let summary = output(&format!("explore paxos --timers 1 --text {options}"), "");
        assert!(summary.contains(ending), "{summary}");
    }
}

#[test]
fn a_search_reports_the_paths_that_it_discarded() {
    let line = "explore lock --twin twin-delete-any --crashes 1 --commands 1 --timers 2 --order mixed";
    let whole = json(line, "");
    assert_eq!(
        (&whole["against_time"], &whole["violations"][0]["property"]),
        (&1.into(), &"released-by-owner".into())
    );
    let before_the_violation = whole["distinct"].as_u64().unwrap() - 1;
    let summary = output(&format!("{line} --max-states {before_the_violation} --text"), "");
    assert!(summary.contains("\n  discarded  1 path ") && summary.contains("this is no proof"), "{summary}");
}

#[test]
fn the_default_bounds_are_those_of_the_library() {
    let Bounds { timers, drops, duplicates, crashes, commands, network, .. } = Bounds::default();
    assert_eq!((timers, drops), (None, Some(0)));
    let network = format!("{network:?}").to_lowercase();
    let bounds = format!(
        "timers all, drops 0, duplicates {duplicates}, crashes {crashes}, commands {commands}, network {network}\n"
    );
    assert!(output("explore raft --max-states 1 --text", "").contains(&bounds));
}

#[test]
fn the_link_in_a_summary_is_that_of_the_json() {
    let line = "explore raft --set n=3 --set clients=0 --twin twin-forget-vote --timers 2 --crashes 1";
    let link = json(line, "")["violations"][0]["link"].as_str().unwrap().to_owned();
    assert!(output(&format!("{line} --text"), "").contains(&format!("\n  {link}\n")));
    assert!(output(&format!("replay {link} --summary"), "").contains("\n  broken  election-safety\n"));
}

#[test]
fn a_replay_lists_notable_steps_or_all() {
    let rows = |options: &str| {
        let summary = output(&format!("replay raft/figure-8 {options}"), "");
        summary
            .lines()
            .filter(|line| line.split_whitespace().nth(2) == Some("ms") && line.starts_with(' '))
            .count()
    };
    let steps = output("replay raft/figure-8", "").lines().count() - 1;
    assert_eq!(rows("--all-steps"), steps);
    let listed = format!("Listed: {} notable steps. --all-steps lists all {steps} steps.", rows("--summary"));
    assert!(output("replay raft/figure-8 --summary", "").contains(&listed));
    assert_eq!(rows("--summary --past 41"), output("replay raft/figure-8 --past 41", "").lines().count() - 1);
}

#[test]
fn replay_text_is_the_run_language() {
    let text = output("replay raft/figure-8 --text", "");
    assert_eq!(output("replay -", &text), output("replay raft/figure-8", ""));
}

#[test]
fn a_replay_names_a_violated_assumption() {
    let summary = output(
        "replay - --summary",
        "protocol raft\nwith n 3\nuntil there is a leader\ncrash n1\ndisk of n1 is wiped\n",
    );
    assert!(
        summary.contains("\n  not guaranteed  election-safety\n") && summary.contains("→ it assumes that "),
        "{summary}"
    );
}

#[test]
fn a_histogram_counts_every_value_once() {
    for sweep in [
        "paxos --measure ballots",
        "paxos --measure messages-per-value",
        "gossip --measure rounds-until-all-know",
    ] {
        let line = format!("sweep {sweep} --seeds 0..20");
        let summary = output(&format!("{line} --text"), "");
        let rows = summary.rsplit("\n\n").next().unwrap().lines();
        let count =
            |row: &str| row.split_whitespace().rev().find_map(|word| word.parse::<u64>().ok()).unwrap();
        assert_eq!(json(&line, "")["count"], rows.map(count).sum::<u64>(), "{summary}");
    }
    assert!(
        output("sweep raft --seeds 0..1 --measure recovery --text", "")
            .ends_with("No run had anything to measure.\n")
    );
}

#[test]
fn control_characters_of_a_history_are_escaped() {
    let history = "{\"process\":\"\\u001b[2J\",\"type\":\"invoke\",\"f\":\"read\"}\n\
        {\"process\":\"\\u001b[2J\",\"type\":\"ok\",\"f\":\"read\",\"value\":\"\\u009b\\u0007\\u202e\"}";
    for format in ["--text", "--json"] {
        let out = output(&format!("linearizable - --model register {format}"), history);
        assert!(out.contains("202e") && !out.contains(['\u{1b}', '\u{9b}', '\u{7}', '\u{202e}']), "{out:?}");
    }
    assert_eq!(json("linearizable - --model register", history)["stuck"]["value"], "\u{9b}\u{7}\u{202e}");
}

#[test]
fn a_sweep_without_values_shows_the_theory() {
    let run = "protocol nakamoto\nwith q 10 %\na1 attacks\nrun 1 s\n";
    let summary = output("sweep - --seeds 0..1 --measure confirmations-needed --summary", run);
    assert!(summary.ends_with("0 with a value\nTheory: 5\n"), "{summary}");
}

#[test]
fn a_sweep_without_values_says_why_the_theory_is_missing() {
    let run = "protocol nakamoto\nwith z 25\na1 attacks\nrun 1 s\n";
    let summary = output("sweep - --seeds 0..1 --measure reversed-paper --summary", run);
    assert!(summary.contains("No run had anything to measure."), "{summary}");
    assert!(summary.contains("The formula “") && summary.contains("--theory-only"), "{summary}");
}
