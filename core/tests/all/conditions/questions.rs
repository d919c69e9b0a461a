//! Questions in plain English, of the kinds that exercises and forums ask. This checks which of them parse, not what they mean.
//!
//! Each file has 100 questions, and records which are refused. One model wrote both files and the samples that guided the design, and
//! some of its questions recur. Expect more refusals for a person's questions.

use playground_core::recipe::Recipe;
use playground_core::registry::open;
use playground_core::script::{Aliases, Predicate};

/// The file has a line `SYSTEM: QUESTION` for each question. A refused question is followed by the first suggestion, with
/// the words that the suggestion leaves out in brackets.
fn annotated(file: &str) -> String {
    let mut found = String::new();
    for line in file.lines().filter(|line| !line.starts_with(' ')) {
        let (slug, question) = line.split_once(": ").unwrap();
        let session = open(&Recipe::new(slug)).unwrap();
        found += &format!("{line}\n");
        if let Err(error) = Predicate::read(&*session, question, &Aliases::default()) {
            let first = error
                .suggestions
                .first()
                .map(|own| format!("{} [{}]", own.condition, own.left_out.join(" ")));
            found += &format!("  refused: {}\n", first.as_deref().unwrap_or("no suggestion"));
        }
    }
    found
}

/// The grammar and the names of situations were designed with these questions at hand.
#[test]
fn questions_parse_or_get_these_suggestions() {
    expect_test::expect_file!["questions.txt"].assert_eq(&annotated(include_str!("questions.txt")));
}

/// A model wrote these questions without knowing the language. Adding a name or rule to suit them would spoil the measurement.
#[test]
fn unseen_questions_parse_or_get_these_suggestions() {
    expect_test::expect_file!["unseen_questions.txt"]
        .assert_eq(&annotated(include_str!("unseen_questions.txt")));
}
