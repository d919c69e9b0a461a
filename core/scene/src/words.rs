//! Formats numbers and words.

/// Returns a count with its noun: `1 step`, `2 steps`, `3 entries`.
pub fn counted(count: usize, noun: &str) -> String {
    match noun.strip_suffix('y') {
        _ if count == 1 => format!("1 {noun}"),
        Some(stem) => format!("{count} {stem}ies"),
        None => format!("{count} {noun}s"),
    }
}

/// Returns a number with thousands separators: `41,210`.
pub fn grouped(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

/// Returns a text with its first letter in upper case.
pub fn capitalised(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map(|first| first.to_uppercase().chain(letters).collect()).unwrap_or_default()
}

/// Estimates the width of a text in a 13 px font, in pixels.
pub fn estimated_width(text: &str) -> f64 {
    text.chars().count() as f64 * 7.0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nouns_agree_with_their_number() {
        let counts = [0, 1, 2].map(|count| [counted(count, "step"), counted(count, "log entry")].join(", "));
        assert_eq!(counts, ["0 steps, 0 log entries", "1 step, 1 log entry", "2 steps, 2 log entries"]);
    }

    #[test]
    fn thousands_are_separated_by_commas() {
        assert_eq!(
            [0, 999, 1_000, 41_210, 1_234_567].map(grouped),
            ["0", "999", "1,000", "41,210", "1,234,567"]
        );
    }
}
