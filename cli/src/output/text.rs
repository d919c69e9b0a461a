//! Numbers and user text, formatted for a reader.

pub(crate) use playground_recording::text::shell_word;
pub(crate) use playground_service::text::{counted, grouped};

/// Whether a character could control a terminal, or reorder the text around it.
fn is_unsafe(letter: char) -> bool {
    letter.is_control() && letter != '\t'
        || matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// Returns one line of text with its control characters escaped, as in `\u{1b}`.
pub(crate) fn printable(text: &str) -> String {
    let mut safe = String::with_capacity(text.len());
    for letter in text.chars() {
        if is_unsafe(letter) {
            safe.extend(letter.escape_default());
        } else {
            safe.push(letter);
        }
    }
    safe
}

/// Returns equivalent JSON in which the control characters that JSON allows in a string are escaped too.
pub(crate) fn printable_json(json: String) -> String {
    let needs_escape = |letter: char| letter > '~' && is_unsafe(letter);
    if !json.contains(needs_escape) {
        return json;
    }
    let escaped =
        |letter| if needs_escape(letter) { format!("\\u{:04x}", letter as u32) } else { letter.into() };
    json.chars().map(escaped).collect()
}

/// Returns alternatives as `a, b or c`.
pub(crate) fn alternatives(words: &[String]) -> String {
    match words {
        [rest @ .., last] if !rest.is_empty() => format!("{} or {last}", rest.join(", ")),
        _ => words.concat(),
    }
}
