//! The listed questions of all systems. They are tested here because some systems need the interpreter.

use crate::catalogue;
use all_systems::find;
use playground_core::recipe::Recipe;
use playground_service::Task;
use playground_service::find::{Bounds, Find, Report, Request, Verdict};
use playground_service::questions::{Matches, list, named};
use std::fmt::Write;

fn slugs() -> impl Iterator<Item = &'static str> {
    catalogue().all().map(|entry| entry.meta.slug)
}

fn answer(request: Request) -> Report {
    let mut task = Find::start(catalogue(), request).unwrap();
    task.advance_until(|_| false);
    task.report()
}

/// Filters the questions of the system `slug` by the query `typed`.
/// Returns the matching ids, and whether the user is told that no question matches all the words.
fn filtered(slug: &str, typed: &str) -> (Vec<String>, bool) {
    let all = list(find(slug).unwrap()).unwrap();
    let matches = Matches::of(&all, typed);
    (matches.indices.iter().map(|index| all[*index].id.clone()).collect(), matches.notice.is_some())
}

#[test]
fn every_question_gets_the_answer_that_its_reason_explains() {
    let (mut answers, mut unexplained) = (String::new(), vec![]);
    for slug in slugs() {
        let (entry, questions) = (find(slug).unwrap(), list(find(slug).unwrap()).unwrap());
        assert!(questions.len() >= 6, "{slug}");
        for question in questions {
            assert_ne!(question.yes.is_some(), question.no.is_some(), "{slug} {}", question.id);
            let report = question.request(entry).map(answer);
            let sentence = report.as_ref().map_or_else(ToString::to_string, Report::answer);
            if !report.is_ok_and(|own| own.explanation().is_some()) {
                unexplained.push(format!("{slug} {}: {sentence}", question.id));
            }
            writeln!(answers, "{slug}: {}\n    {sentence}", question.question).unwrap();
        }
    }
    expect_test::expect_file!["answers.txt"].assert_eq(&answers);
    assert!(unexplained.is_empty(), "{unexplained:#?}");
}

#[test]
fn a_reason_is_given_only_for_the_search_that_it_was_written_for() {
    let (raft, question) =
        (find("raft").unwrap(), named(find("raft").unwrap(), "can two servers lead at once").unwrap());
    let bounds = Bounds { faults: Some(3), ..question.bounds.clone().into() };
    let report = answer(question.request_within(raft, &bounds).unwrap());
    assert_eq!((report.verdict, report.explanation()), (Verdict::Found, None));

    let request = named(find("raft").unwrap(), "committed-entry-lost").unwrap().request(raft).unwrap();
    assert_eq!(Find::start(catalogue(), request).unwrap().report().explanation(), None, "it has not ended");
}

#[test]
fn a_similar_question_is_not_answered() {
    let error = named(find("raft").unwrap(), "Can an entry be lost?").unwrap_err().to_string();
    assert!(error.starts_with("there is no question “Can an entry be lost?”: wanted one of "), "{error}");
}

#[test]
fn the_filter_knows_synonyms_and_unfinished_words() {
    for (typed, id) in [
        ("a committed entry gets overwritten", "committed-entry-lost"),
        ("can committed entries vanish?", "committed-entry-lost"),
        ("two masters simultaneously", "two-leaders"),
        ("a node with an outdated log becomes leader", "outdated-leader"),
        ("what if the vote is tied and nobody wins", "split-vote"),
        ("Can a node with an old log become leader?", "outdated-leader"),
        ("What happens if the vote is split?", "split-vote"),
        ("split bra", "two-leaders"),
    ] {
        let (ids, has_notice) = filtered("raft", typed);
        assert_eq!((&ids[0][..], has_notice), (id, false), "{typed}");
    }
}

#[test]
fn a_digit_and_its_word_are_the_same_to_the_filter() {
    assert_eq!(filtered("pbft", "Can two traitors make honest replicas disagree?").0[0], "two-traitors");
    assert_eq!(filtered("raft", "2 leaders"), filtered("raft", "two leaders"));
}

#[test]
fn the_filter_says_when_no_question_has_every_word() {
    let (all, has_notice) = filtered("raft", "");
    assert!(!has_notice && filtered("raft", "two purple leaders").1);
    assert_eq!(filtered("raft", "xylophone"), (all, true));
}

#[test]
fn the_text_of_an_answer_is_about_the_finding_that_was_asked_for() {
    let mut question = list(find("anti-entropy").unwrap())
        .unwrap()
        .into_iter()
        .find(|own| own.condition == "a deleted key comes back" && own.yes.is_some())
        .unwrap();
    question.outcome = None;
    let entry = find("anti-entropy").unwrap();
    let found = answer(question.request(entry).unwrap()).found.remove(0);
    let anomalies = entry.open(&found.recipe).unwrap().findings().anomalies;
    let asked = anomalies.iter().find(|own| own.spec.condition() == question.condition).unwrap();
    assert_eq!((anomalies.len(), found.answer()), (2, format!("Yes: {}.", asked.latest.text)));
}

#[test]
fn the_answer_to_a_built_condition_names_the_condition() {
    let request = named(find("raft").unwrap(), "split-vote").unwrap().request(find("raft").unwrap()).unwrap();
    let answer = answer(Request { question: None, ..request }).answer();
    assert!(answer.starts_with("This can happen: “there is a split vote” becomes true at step "), "{answer}");
}

#[test]
fn a_question_without_a_run_says_which_runs_it_tried() {
    let report =
        answer(named(find("quorum").unwrap(), "two-down").unwrap().request(find("quorum").unwrap()).unwrap());
    let scope =
        "The runs begin with “crash n2, n3; c1 puts x 20”, and add no faults and no extra operations.";
    assert_eq!(report.scope.unwrap(), scope);

    let request =
        named(find("raft").unwrap(), "outdated-leader").unwrap().request(find("raft").unwrap()).unwrap();
    let scope = Find::start(catalogue(), request).unwrap().report().scope.unwrap();
    assert!(scope.contains("crash") && !scope.contains("byzantine"), "{scope}");
}

#[test]
fn parts_that_may_be_about_different_transactions_get_no_yes() {
    let condition = "Can the coordinator commit after a participant votes no?";
    let answer =
        answer(Request::within(Recipe::new("two-phase-commit"), condition, &Bounds::default())).answer();
    assert!(answer.starts_with('“') && answer.contains("different transactions"), "{answer}");
}

#[test]
fn every_theorem_answers_a_listed_question_before_the_search() {
    for line in include_str!("../../../../service/questions/theorems.txt").lines() {
        let mut names = line.split_once(": ").unwrap().0.split(' ');
        let entry = find(names.next().unwrap()).unwrap();
        for id in names {
            assert!(named(entry, id).unwrap().request(entry).unwrap().theorem().is_some(), "{id} in {line}");
        }
    }
}

#[test]
fn a_theorem_yields_to_other_bounds_an_edited_program_and_a_counterexample() {
    let raft = find("raft").unwrap();
    let question = named(raft, "two-leaders-one-term").unwrap();
    let bounds = Bounds { faults: Some(3), ..question.bounds.clone().into() };
    assert_eq!(question.request_within(raft, &bounds).unwrap().theorem(), None);

    let edited = Request { start: Recipe::new("js-0123456789abcdef"), ..question.request(raft).unwrap() };
    assert_eq!(edited.theorem(), None);

    let refuted =
        Request { question: Some(question), ..named(raft, "two-leaders").unwrap().request(raft).unwrap() };
    assert!(refuted.theorem().is_some());
    let report = answer(refuted);
    assert_eq!((report.verdict, report.theorem), (Verdict::Found, None));
}
