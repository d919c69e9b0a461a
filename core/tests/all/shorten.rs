//! Shortening a run.

use crate::support::{entries, is_small, recipe_of};
use all_systems::{find, open};
use playground_core::script::{self, Predicate};
use playground_core::search::{Outcome, SearchError, Shortener};

fn is_action(line: &str) -> bool {
    !["protocol", "with", "seed", "until", "wait"].iter().any(|word| line.starts_with(word))
}

/// Returns whether a text plays, and reaches a condition at some step.
fn reaches(text: &str, condition: &str) -> bool {
    let Ok(mut opened) = all_systems::parse(text).and_then(|script| script.play()) else { return false };
    let session = &mut opened.session;
    let end = session.length();
    Predicate::parse(session, condition).unwrap().first_step(session, 0, end).is_some()
}

#[test]
fn a_hundred_actions_shrink_to_the_two_that_lose_a_write() {
    let noise = "pause n3\nrun 3 ms\nresume n3\nrun 4 ms\ncut n2 | n3\nrun 2 ms\nheal\nrun 5 ms\n".repeat(12);
    let text = format!(
        "protocol primary-backup\nwith mode async, ship-ms 900\n{noise}c1 puts x 7\nuntil c1 is answered\n{noise}crash n1\nrun 2 s\nrestart n1\nheal"
    );
    let entry = find("primary-backup").unwrap();
    let short = Shortener::new(entry, &recipe_of(&text), None).unwrap().finish();
    let text = script::write(entry, &short.recipe, 0).unwrap();
    assert_eq!(text.lines().filter(|line| is_action(line)).collect::<Vec<_>>(), ["c1 puts x 7", "crash n1"]);
    assert_eq!(
        (short.progress.actions_before, short.outcome.condition.as_str()),
        (100, "an acknowledged write is lost")
    );
}

#[test]
fn every_bad_scenario_keeps_its_outcome_and_needs_each_remaining_line() {
    let mut count = 0;
    for entry in entries() {
        // Three of each system keep the test short.
        let runs = entry
            .scenarios
            .iter()
            .filter(|own| is_small(own))
            .map(|own| (own.id, entry.scenario(own.id).unwrap().session.recipe()));
        for (id, mut shortener) in
            runs.filter_map(|(id, run)| Some((id, Shortener::new(entry, &run, None).ok()?))).take(3)
        {
            let short = shortener.finish();
            let (text, condition) =
                (script::write(entry, &short.recipe, 0).unwrap(), &short.outcome.condition);
            assert!(reaches(&text, condition), "{id}: {text}");
            let lines: Vec<&str> = text.lines().collect();
            // A line that names a step would mean another moment once an earlier line is gone.
            let end = lines.iter().rposition(|line| is_action(line)).unwrap_or(0);
            let first = lines[..end].iter().rposition(|line| line.starts_with("until step")).unwrap_or(0);
            for removed in (first..lines.len()).filter(|at| is_action(lines[*at])) {
                let without = [&lines[..removed], &lines[removed + 1..]].concat().join("\n");
                assert!(!reaches(&without, condition), "{id} does not need “{}”:\n{text}", lines[removed]);
            }
            count += 1;
        }
    }
    assert!(count >= 40, "{count}");
}

#[test]
fn a_condition_at_the_end_keeps_what_it_needs_until_then() {
    let recipe =
        recipe_of("protocol raft\ncrash n1\nrun 1 s\nrestart n1\ncrash n2\nrun 1 s\ncrash n1\nrun 1 s");
    let shorten = |at_end| {
        let outcome = Outcome { condition: "n1 is crashed".into(), at_end };
        let short = Shortener::new(find("raft").unwrap(), &recipe, Some(outcome)).unwrap().finish();
        (short.progress.actions, open(&short.recipe).unwrap().now().us() > 2_000_000)
    };
    assert_eq!([false, true].map(shorten), [(1, false), (1, true)]);
}

#[test]
fn a_run_without_the_outcome_is_refused() {
    let recipe = recipe_of("protocol raft\nrun 1 s");
    let error = |condition: Option<&str>| {
        Shortener::new(find("raft").unwrap(), &recipe, condition.map(Outcome::ever)).err().unwrap()
    };
    assert_eq!(error(None), SearchError::NothingBad);
    assert_eq!(error(Some("n1 is crashed")), SearchError::NotReached { at_end: false });
    assert_eq!(error(Some("n1 is follower")), SearchError::AlreadyTrue(0));
    assert!(matches!(error(Some("trem of n1 is 1")), SearchError::Condition(_)));
}
