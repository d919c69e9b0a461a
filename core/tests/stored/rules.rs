//! A condition can quote the sentence of a rule, so each stored sentence of a Rust protocol must still be known.
//!
//! `ac39e536/rules.txt` lists the sentences of that release, up to their first colon, and is never rewritten.

use playground_core::registry::catalogue;

const REWORDED: &str = include_str!("../../engine/src/stored/reworded_rules.txt");

/// Returns the slugs, the rule's id, the summary and the explanation of each row.
fn rows(text: &str) -> impl Iterator<Item = [&str; 4]> {
    text.lines().map(|line| {
        let mut columns = line.split(" |").map(str::trim);
        std::array::from_fn(|_| columns.next().unwrap_or_default())
    })
}

#[test]
fn each_stored_sentence_of_a_rule_is_kept_or_listed_as_reworded() {
    for [slug, id, summary, explanation] in rows(include_str!("ac39e536/rules.txt")) {
        let entry = catalogue().iter().find(|entry| entry.meta.slug == slug).unwrap();
        let rule = entry.meta.rules.iter().copied().flatten().find(|rule| rule.id == id);
        let rule = rule.unwrap_or_else(|| panic!("{slug} has lost its rule {id}"));
        let listed = rows(REWORDED).filter(|row| row[1] == id && row[0].split(' ').any(|own| own == slug));
        let known = Vec::from_iter(listed.map(|row| [row[2], row[3]]).chain([[rule.summary, rule.text]]));
        for (column, stored) in [summary, explanation].into_iter().enumerate() {
            let is_known = known.iter().any(|own| own[column].starts_with(stored));
            assert!(is_known, "add “{stored}” of {slug}’s rule {id} to reworded_rules.txt");
        }
    }
}

#[test]
fn a_condition_holds_at_the_same_step_in_both_wordings() {
    let length = |phrase: &str| {
        let text = format!("protocol raft\nc1 puts x 1\nuntil c1 {phrase}");
        all_systems::parse(&text).unwrap().play().unwrap().session.length()
    };
    assert_eq!(length("learns that its command is done"), length("learns that its request is done"));
}
