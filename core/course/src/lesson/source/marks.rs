//! Marks that correct the parser in two places: prices, and emphasis in Chinese, Japanese and Korean.
//!
//! The marks are Unicode noncharacters, which the parser takes for letters. Whatever it returns must be [`unmarked`].

use super::scan::{Edit, literal_bytes};
use crate::lesson::writing_system::is_wide;

/// Replaces a dollar sign that delimits no formula.
const DOLLAR: &str = "\u{fdd0}";
/// Stands between asterisks and punctuation. CommonMark would want a space on their other side: `**（quorum）**的`.
const LETTER: &str = "\u{fdd1}";
/// The characters that a file itself must not have.
pub(super) const ALL: [char; 2] = ['\u{fdd0}', '\u{fdd1}'];

/// Returns a text as it was before it was marked.
pub(in crate::lesson) fn unmarked(text: &str) -> String {
    text.replace(DOLLAR, "$").replace(LETTER, "")
}

/// Returns the edits that mark a text.
pub(super) fn edits(text: &str) -> Vec<Edit> {
    let (is_literal, mut edits, mut done) = (literal_bytes(text), vec![], 0);
    for (start, sign) in text.match_indices(['$', '*']) {
        if start < done || is_literal[start] {
            continue;
        }
        done = text.len() - text[start..].trim_start_matches(sign).len();
        if sign == "*" {
            edits.extend(letter_offset(text, start, done).map(|offset| (offset..offset, LETTER)));
        } else if done == start + 1 {
            match formula_end(text, start, &is_literal) {
                Some(end) => done = end,
                None => edits.push((start..done, DOLLAR)),
            }
        }
    }
    edits
}

/// Returns where to insert a [`LETTER`] placeholder so that the asterisks at `text[start..end]` parse as emphasis in CJK text:
/// at `start`, at `end`, or `None` if none is needed.
fn letter_offset(text: &str, start: usize, end: usize) -> Option<usize> {
    let sides = [text[..start].chars().next_back()?, text[end..].chars().next()?];
    if !sides.into_iter().any(is_wide) || sides.into_iter().any(|side| side.is_whitespace() || side == '_') {
        return None;
    }
    match sides.map(char::is_alphanumeric) {
        [false, true] => Some(start),
        [true, false] => Some(end),
        _ => None,
    }
}

/// Returns the end of the formula that a single dollar sign opens. The rules are pandoc's, with more kinds of price.
fn formula_end(text: &str, start: usize, is_literal: &[bool]) -> Option<usize> {
    let closing =
        (start + 1..text.len()).find(|offset| text.as_bytes()[*offset] == b'$' && !is_literal[*offset])?;
    let (before, tex, after) = (&text[..start], &text[start + 1..closing], &text[closing + 1..]);
    let is_digit = |letter: char| letter.is_ascii_digit();
    let is_tight = tex.trim() == tex && !tex.contains("\n\n") && !tex.ends_with(['/', '(']);
    let has_code = tex.trim_matches('`').contains('`');
    // `5$/6$` has prices, but `10$^3$` and `5$\mu$s` have formulas.
    let ends_price = before.ends_with(is_digit) && !tex.starts_with(['^', '_', '\\']);
    let begins_price = tex.starts_with(is_digit) && tex.contains(is_wide) && !tex.contains('\\');
    let is_price = ends_price || begins_price || after.starts_with(is_digit) && !tex.starts_with('\\');
    (is_tight && !has_code && !is_price).then_some(closing + 1)
}
