//! Writes the given state of a run text, with the exercise's names where the run language allows them.

use super::distinct;
use playground_engine::protocol::given::Row;
use playground_engine::recipe::ROW_CHARS_MAX;

/// The letters with which the original names of the nodes of Raft and Paxos begin.
const PREFIXES: [&str; 5] = ["n", "c", "p", "a", "l"];

/// Returns the line `given` and a line for each of `rows`, or `None` if a row is too long for a run.
/// `prefix` is that of the rows' nodes in the run, and `names` are their names in the exercise.
pub(super) fn given_lines(prefix: &str, names: &[String], rows: &[String]) -> Option<String> {
    let originals = Vec::from_iter((1..=names.len()).map(|number| format!("{prefix}{number}")));
    let has_original_names = names.iter().zip(&originals).all(|(name, own)| name.eq_ignore_ascii_case(own));
    let own = Vec::from_iter(
        names.iter().zip(&originals).map(|(name, own)| story_name(name).unwrap_or(own.clone())),
    );
    let has_duplicates = distinct(own.iter().map(|name| name.to_lowercase())).len() < own.len();
    let names = if has_original_names || has_duplicates { originals } else { own };
    let lines = String::from_iter(names.iter().zip(rows).map(|(name, row)| format!("{name}: {row}\n")));
    rows.iter().all(|row| row.len() <= ROW_CHARS_MAX).then(|| format!("given\n{lines}"))
}

/// Returns a name that no word of the run language and no other node can have: a letter, or letters and a number.
fn story_name(name: &str) -> Option<String> {
    let (letters, number) = name.split_at(name.trim_end_matches(|own: char| own.is_ascii_digit()).len());
    if !Row::is_name(name) || !letters.bytes().all(|own| own.is_ascii_alphabetic()) {
        None
    } else if number.is_empty() {
        (letters.len() == 1).then(|| name.into())
    } else if letters.is_empty() || PREFIXES.contains(&letters.to_lowercase().as_str()) {
        Some(format!("S{number}")).filter(|name| Row::is_name(name))
    } else {
        Some(name.into())
    }
}
