//! A hundred questions in plain English, of the kinds that exercises and forums ask. This checks which of them parse,
//! not what they mean.

use playground_core::recipe::Recipe;
use playground_core::registry::open;
use playground_core::script::Predicate;

/// The file has a line `SYSTEM: QUESTION` for each. A question that is refused is followed by the first suggestion.
#[test]
fn questions_parse_or_get_these_suggestions() {
    let mut found = String::new();
    for line in include_str!("questions.txt").lines().filter(|line| !line.starts_with(' ')) {
        let (slug, question) = line.split_once(": ").unwrap();
        let session = open(&Recipe::new(slug)).unwrap();
        found += &format!("{line}\n");
        if let Err(error) = Predicate::parse(&*session, question) {
            let suggestion =
                error.text.split_once("did you mean “").and_then(|(_, rest)| rest.split('”').next());
            found += &format!("  refused: {}\n", suggestion.unwrap_or("no suggestion"));
        }
    }
    expect_test::expect_file!["questions.txt"].assert_eq(&found);
}
