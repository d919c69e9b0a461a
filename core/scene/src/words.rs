//! Formats numbers and words.

pub use playground_recording::text::grouped;

/// Returns a count with its noun: `1 step`, `2 steps`, `3 entries`.
pub fn counted(count: usize, noun: &str) -> String {
    match noun.strip_suffix('y') {
        _ if count == 1 => format!("1 {noun}"),
        Some(stem) => format!("{count} {stem}ies"),
        None => format!("{count} {noun}s"),
    }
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
}
