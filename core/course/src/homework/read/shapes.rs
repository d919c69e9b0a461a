//! Tells what a cell or a column holds from its form, in any language.

use crate::homework::links::text_before_link;
use crate::homework::missing::is_missing;
use csv::StringRecord;

/// The number of rows from which the shape of a column is judged.
const SAMPLE_ROWS: usize = 200;
/// Minimum number of characters for a cell to be classified as a student id. Shorter numbers are assumed to be scores or counts.
const ID_CHARS_MIN: usize = 4;
/// Maximum length, in bytes, of a cell classified as an email address, id, timestamp or number. Longer cells count as text.
const VALUE_BYTES_MAX: usize = 120;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Shape {
    /// The cell has no letters or digits, or is a missing-value placeholder such as `N/A`.
    Empty,
    Link,
    Email,
    Time,
    /// One word with a digit, such as a student number or a user name.
    Id,
    Number,
    Text,
}

impl Shape {
    pub(super) fn of(cell: &str) -> Self {
        let cell = cell.trim();
        let numbers = || cell.split(|letter: char| !letter.is_numeric()).filter(|number| !number.is_empty());
        let has_year = || numbers().any(|number| number.chars().count() == 4);
        let has_letters = cell.contains(char::is_alphabetic);
        // `21-934-567` and `2021/0012` are ids, but `2021-10-05` is a date and `80/100` a score.
        let is_grouped_id = cell.chars().all(|letter| letter.is_alphanumeric() || "-/".contains(letter))
            && numbers().filter(|number| number.chars().count() >= 3).count() >= 2
            && cell.len() > "100/100".len();
        if !cell.contains(char::is_alphanumeric) || is_missing(cell) {
            Self::Empty
        } else if text_before_link(cell).len() < cell.len() {
            Self::Link
        } else if cell.len() > VALUE_BYTES_MAX {
            Self::Text
        } else if cell.contains('@') && !cell.contains(' ') {
            Self::Email
        } else if (is_grouped_id || cell.chars().all(char::is_alphanumeric))
            && cell.chars().count() >= ID_CHARS_MIN
            && numbers().count() > 0
        {
            Self::Id
        } else if numbers().count() >= 3 && (has_year() || cell.contains(':') || !has_letters) {
            Self::Time
        } else if has_letters {
            Self::Text
        } else {
            Self::Number
        }
    }

    /// Returns the commonest shape among the filled cells of a column.
    pub(super) fn of_column(rows: &[&StringRecord], column: usize) -> Self {
        let shapes: Vec<_> =
            cells(rows, column).take(SAMPLE_ROWS).map(Self::of).filter(|own| *own != Self::Empty).collect();
        let all = [Self::Text, Self::Number, Self::Id, Self::Time, Self::Email, Self::Link, Self::Empty];
        all.into_iter()
            .max_by_key(|shape| shapes.iter().filter(|own| *own == shape).count())
            .unwrap_or(Self::Empty)
    }
}

/// Returns the cell of each row in a column.
pub(super) fn cells<'a>(rows: &[&'a StringRecord], column: usize) -> impl Iterator<Item = &'a str> {
    rows.iter().map(move |row| row.get(column).unwrap_or_default().trim())
}

pub(super) fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}
