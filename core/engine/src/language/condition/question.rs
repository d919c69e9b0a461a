//! Turns a question into the condition that it asks about: `Can n2 be leader?` into `n2 is leader`.

use crate::language::words::is_among;

/// What can stand before a condition, in lower case. A longer opening comes before one that it begins with.
const OPENINGS: [&str; 19] = [
    "is it possible that",
    "is it possible for",
    "is it ever possible that",
    "is it ever possible for",
    "can it happen that",
    "could it happen that",
    "is there a run in which",
    "is there a run where",
    "find a run in which",
    "find a run where",
    "what happens if",
    "what happens when",
    "what if",
    "can",
    "could",
    "might",
    "will",
    "does",
    "do",
];
/// Maximum number of words in the grammatical subject of a condition that is phrased as a question.
const SUBJECT_WORDS_MAX: usize = 6;

/// Returns the statements that a question may stand for; none if the text is no question.
///
/// Words are replaced by as many spaces, so that an error keeps its column.
pub(super) fn statements(text: &str) -> Vec<String> {
    let text = text.trim_end();
    let indent = text.len() - text.trim_start().len();
    let begins_with = |opening: &&str| {
        text.get(indent..=indent + opening.len())
            .is_some_and(|own| own.eq_ignore_ascii_case(&format!("{opening} ")))
    };
    let Some(opening) = OPENINGS.into_iter().chain(["is", "are"]).find(begins_with) else { return vec![] };
    let mut words: Vec<&str> = text[indent + opening.len() + 1..].split(' ').collect();
    let mut lacks_to = !opening.ends_with(" for");
    for word in &mut words {
        *word = match *word {
            "to" if !std::mem::replace(&mut lacks_to, true) => "  ",
            "be" => "is",
            "ever" => "    ",
            other => other,
        };
    }
    if !is_among(opening, &["is", "are"]) {
        return vec![" ".repeat(indent + opening.len() + 1) + &words.join(" ")];
    }
    // The verb goes after the subject, whose length is not known.
    let lengths = 1..words.len().min(SUBJECT_WORDS_MAX + 1);
    lengths.map(|length| [&words[..length], &[opening], &words[length..]].concat().join(" ")).collect()
}
