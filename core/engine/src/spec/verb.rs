//! English verbs, for the operations that programs name.

/// Puts the first word of `phrase`, a verb in its base form, in the third person: `looks up`, `echoes`, `copies`.
pub fn third_person(phrase: &str) -> String {
    let (verb, rest) = phrase.split_at(phrase.find(' ').unwrap_or(phrase.len()));
    let stem_before =
        |last: char| verb.strip_suffix(last).filter(|stem| !stem.ends_with(['a', 'e', 'i', 'o', 'u']));
    let is_sibilant = ["s", "x", "z", "ch", "sh"].iter().any(|ending| verb.ends_with(ending));
    match stem_before('y') {
        Some(stem) => format!("{stem}ies{rest}"),
        None if verb == "have" => format!("has{rest}"),
        None if is_sibilant || stem_before('o').is_some() => format!("{verb}es{rest}"),
        None => format!("{verb}s{rest}"),
    }
}

#[cfg(test)]
mod tests {
    use super::third_person;

    #[test]
    fn the_third_person_follows_english_spelling() {
        assert_eq!(
            ["look up", "echo", "copy", "pay", "push", "pass", "go off call", "have"].map(third_person),
            ["looks up", "echoes", "copies", "pays", "pushes", "passes", "goes off call", "has"]
        );
    }
}
