//! The lines of an exercise that are not part of its data: settings such as `ask: vectors`, and notes.

/// Returns the value of a line such as `key: value`, without its note. A line with an arrow is a message with that label instead.
pub fn setting<'a>(line: &'a str, key: &str) -> Option<&'a str> {
    let (word, value) = without_note(line).split_once(':')?;
    let word = word.trim_start_matches('\u{feff}').trim();
    (word.eq_ignore_ascii_case(key) && !value.contains(['>', '→'])).then(|| value.trim())
}

/// Returns a line without the note that a word `#…` or `//…` begins.
pub fn without_note(line: &str) -> &str {
    let starts_word = |at: &usize| *at == 0 || line[..*at].ends_with(char::is_whitespace);
    let marks = line.match_indices('#').chain(line.match_indices("//")).map(|(at, _)| at);
    line[..marks.filter(starts_word).min().unwrap_or(line.len())].trim_end()
}
