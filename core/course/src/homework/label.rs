//! Makes text from a list safe to show in a message or a table.

/// Maximum number of characters that `label` keeps from a spreadsheet cell.
const LABEL_CHARS_MAX: usize = 100;

/// Sanitises `cell` for display: collapses whitespace and control characters, strips bidirectional controls, and truncates it.
pub(super) fn label(cell: &str) -> String {
    let words = cell
        .split(|letter: char| letter.is_whitespace() || letter.is_control())
        .filter(|word| !word.is_empty());
    let letters = words.flat_map(|word| word.chars().chain([' ']));
    let letters = letters.filter(|letter| !is_directional(*letter));
    letters.take(LABEL_CHARS_MAX).collect::<String>().trim().into()
}

/// Returns whether `letter` is a Unicode bidirectional control for embedding, overriding or isolating text.
pub(super) fn is_directional(letter: char) -> bool {
    matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}
