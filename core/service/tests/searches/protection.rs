//! The check of a challenge's protecting rule.

use crate::catalogue;
use playground_course::lesson::check;
use playground_service::protection::question;

fn asked(markdown: &str) -> String {
    let lesson = check(catalogue(), markdown, &mut |_| ()).lesson.unwrap();
    lesson.tasks().find_map(|task| question(catalogue(), task)).unwrap()
}

#[test]
fn the_question_names_no_id() {
    assert_eq!(
        asked(include_str!("../../../../static/course/challenge-paxos.md")),
        "Can this challenge also be won against the correct protocol?"
    );
    assert_eq!(
        asked(include_str!("../../../../static/course/challenge-retry.md")),
        "Can this challenge also be won with “Retry budget” set to “on”?"
    );
}
