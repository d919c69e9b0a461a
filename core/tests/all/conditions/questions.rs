//! Questions in plain English, of the kinds that exercises and forums ask. This checks which of them parse, not what they mean.
//!
//! Each file has 100 questions, and records which are refused. One model wrote both files and the samples that guided the design, and
//! some of its questions recur. Expect more refusals for a person's questions.

use all_systems::open;
use playground_core::recipe::Recipe;
use playground_core::script::{Aliases, Predicate};

/// Returns the `SYSTEM: QUESTION` lines of `file`, adding a `refused:` line after each question that does not parse.
/// The added line gives the parser's first suggestion and, in brackets, the words that the suggestion omits.
fn annotated(file: &str) -> String {
    let mut found = String::new();
    for line in file.lines().filter(|line| !line.starts_with(' ')) {
        let (slug, question) = line.split_once(": ").unwrap();
        let session = open(&Recipe::new(slug)).unwrap();
        found += &format!("{line}\n");
        if let Err(error) = Predicate::read(&session, question, &Aliases::default()) {
            let first = error
                .suggestions
                .first()
                .map(|own| format!("{} [{}]", own.condition, own.left_out.join(" ")));
            found += &format!("  refused: {}\n", first.as_deref().unwrap_or("no suggestion"));
        }
    }
    found
}

/// These questions were known when the condition language was designed, unlike those in `unseen_questions.txt`.
#[test]
fn questions_parse_or_get_these_suggestions() {
    expect_test::expect_file!["questions.txt"].assert_eq(&annotated(include_str!("questions.txt")));
}

/// A held-out test set, written by a language model that did not know the condition language.
/// Do not add names or grammar rules to suit these questions: that would spoil the measurement.
#[test]
fn unseen_questions_parse_or_get_these_suggestions() {
    expect_test::expect_file!["unseen_questions.txt"]
        .assert_eq(&annotated(include_str!("unseen_questions.txt")));
}
