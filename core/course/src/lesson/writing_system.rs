//! Text direction and word spacing in different writing systems.

/// The languages that are usually written from right to left, and the scripts that are.
const RIGHT_TO_LEFT_SUBTAGS: [&str; 12] =
    ["ar", "ckb", "dv", "fa", "he", "ps", "sd", "ug", "ur", "yi", "arab", "hebr"];

/// Returns whether a paragraph runs from right to left, in a lesson with the given BCP 47 tag.
///
/// HTML's `dir="auto"` goes by the first letter, which is wrong for a Hebrew sentence that begins with `Raft` or `n1`. Here one
/// right-to-left word is enough in such a language, and otherwise a third of the words.
pub fn is_right_to_left(text: &str, language: Option<&str>) -> bool {
    let is_own =
        |letter| matches!(letter, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{fefc}');
    let words = text.split_whitespace().filter(|word| word.contains(char::is_alphabetic));
    let count = words.clone().filter(|word| word.contains(is_own)).count();
    // A later subtag of two letters is a region: `es-AR`.
    let mut subtags = language
        .unwrap_or_default()
        .split('-')
        .enumerate()
        .filter(|(index, subtag)| *index == 0 || subtag.len() == 4);
    let is_declared =
        subtags.any(|(_, subtag)| RIGHT_TO_LEFT_SUBTAGS.iter().any(|own| own.eq_ignore_ascii_case(subtag)));
    count > 0 && (is_declared || 3 * count >= words.count())
}

/// Returns whether a character is Chinese, Japanese or Korean, or their punctuation.
pub(crate) fn is_wide(letter: char) -> bool {
    is_chinese_or_japanese(letter)
        || matches!(letter, '\u{1100}'..='\u{11ff}' | '\u{3130}'..='\u{318f}' | '\u{ac00}'..='\u{d7af}')
}

/// Returns whether a line end between two characters stands for no space. Korean has spaces between its words.
pub(super) fn is_unspaced(sides: [char; 2]) -> bool {
    let fits = |letter| is_chinese_or_japanese(letter) || "“”‘’…—".contains(letter);
    // Full-width punctuation brings its own space.
    sides
        .into_iter()
        .any(|side| is_chinese_or_japanese(side) && (!side.is_alphanumeric() || sides.into_iter().all(fits)))
}

fn is_chinese_or_japanese(letter: char) -> bool {
    matches!(u32::from(letter), 0x2e80..=0x312f | 0x3190..=0x9fff | 0xf900..=0xfaff | 0xfe30..=0xfe6f | 0xff00..=0xff9f | 0x20000..=0x3ffff)
}
