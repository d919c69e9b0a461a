//! Makes text from a list safe to show in a message or a table.

/// Maximum length of a label, in characters.
const LABEL_CHARS_MAX: usize = 100;

/// Returns a cell as one short line, without characters that change the text direction.
pub(super) fn label(cell: &str) -> String {
    let words = cell
        .split(|letter: char| letter.is_whitespace() || letter.is_control())
        .filter(|word| !word.is_empty());
    let letters = words.flat_map(|word| word.chars().chain([' ']));
    let letters = letters.filter(|letter| !is_directional(*letter));
    letters.take(LABEL_CHARS_MAX).collect::<String>().trim().into()
}

/// Returns whether a character changes the direction of the text after it.
pub(super) fn is_directional(letter: char) -> bool {
    matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}
