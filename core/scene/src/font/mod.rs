//! Measures and wraps text in the site's typeface. It has no kerning, so a width is the sum of the characters' widths.

mod widths;

/// The size and weight of a text.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Font {
    /// The size.
    pub size: f64,
    /// Whether the weight is 600, and not 400.
    pub is_bold: bool,
}

impl Font {
    /// The smallest font of any picture.
    pub const SMALL: Self = Self::new(12.0);

    /// Returns the regular font of a size.
    pub const fn new(size: f64) -> Self {
        Self { size, is_bold: false }
    }

    /// Returns the bold font of this size.
    #[must_use]
    pub const fn bold(self) -> Self {
        self.bold_if(true)
    }

    /// Returns the bold or the regular font of this size.
    #[must_use]
    pub const fn bold_if(self, is_bold: bool) -> Self {
        Self { is_bold, ..self }
    }

    /// Returns the distance between two lines.
    pub fn line_height(self) -> f64 {
        (self.size * 1.3).round()
    }

    /// Returns the width of a text.
    pub fn width(self, text: &str) -> f64 {
        text.chars().map(|character| f64::from(self.advance(character))).sum::<f64>() * self.size / 1000.0
    }

    /// Returns the largest font, from [`Font::SMALL`] up to this one, in which a text fits into `width`.
    #[must_use]
    pub fn fitted(self, text: &str, width: f64) -> Self {
        Self {
            size: (self.size * width / self.width(text)).min(self.size).floor().max(Self::SMALL.size),
            ..self
        }
    }

    /// Returns the text, cut short with an ellipsis if it is wider than `width`.
    pub fn shorten(self, text: &str, width: f64) -> String {
        if self.width(text) <= width {
            return text.to_owned();
        }
        format!("{}…", text[..self.fitting_bytes(text, width - self.width("…"))].trim_end())
    }

    /// Breaks a text into lines at spaces, and inside a word that is wider than a line.
    pub fn wrap(self, text: &str, width: f64) -> Vec<String> {
        let mut lines = vec![];
        let mut rest = text.trim();
        while let Some(first) = rest.chars().next() {
            let mut end = self.fitting_bytes(rest, width).max(first.len_utf8());
            if end < rest.len() && !rest[end..].starts_with(' ') {
                end = rest[..end].rfind(' ').unwrap_or(end);
            }
            lines.push(rest[..end].trim_end().to_owned());
            rest = rest[end..].trim_start();
        }
        lines
    }

    /// Returns the length of the longest prefix that fits into `width`.
    fn fitting_bytes(self, text: &str, width: f64) -> usize {
        // Half a unit, so that rounding cannot keep a text out of its own width.
        let mut room = width * 1000.0 / self.size + 0.5;
        let first_outside = text.find(|character| {
            room -= f64::from(self.advance(character));
            room < 0.0
        });
        first_outside.unwrap_or(text.len())
    }

    /// A character that is not listed is estimated: a letter of an alphabet as a digit, and anything else as a square.
    fn advance(self, character: char) -> u16 {
        let ascii = if self.is_bold { &widths::BOLD } else { &widths::REGULAR };
        match character {
            ' '..='~' => ascii[character as usize - 32],
            '\u{a0}' | '\u{202f}' => ascii[0],
            // The site's font lacks these narrow symbols. The widths are those of the exports' font.
            '⌈'..='⌋' | '⟨' | '⟩' => 390,
            '∣'..='∥' => 500,
            _ => match widths::SYMBOLS.chars().position(|symbol| symbol == character) {
                Some(index) => widths::SYMBOL_WIDTHS[index],
                None if character < '\u{2100}' => self.advance('0'),
                None => 1000,
            },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_break_at_spaces_and_inside_a_word_that_is_too_long() {
        let width = Font::SMALL.width("12 34");
        assert_eq!(Font::SMALL.wrap("12 34 56 1234567", width), ["12 34", "56", "1234", "567"]);
        assert_eq!(Font::SMALL.wrap("法定", 0.0), ["法", "定"]);
    }

    #[test]
    fn only_a_text_that_is_too_wide_is_shortened() {
        let width = Font::SMALL.width("12345");
        assert_eq!(["12345", "123456"].map(|text| Font::SMALL.shorten(text, width)), ["12345", "123…"]);
    }
}
