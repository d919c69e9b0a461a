//! Node numbers that the user chooses, as in `with nodes 3, 19, 35, 51`.
//!
//! A protocol opts in by giving its size parameter `n` the unit [`UNIT`]. Then `n` takes either a count or a list. The sorted list is
//! `Recipe::node_numbers`.
//!
//! A parameter of the kind [`EXTRA`] names one more node, as in `with spare 45`.

use super::{ParamError, ParamGroup, ParamKind, ParamSpec};
use crate::base::digits::reject_thousands_separators;

/// The id of the size parameter.
pub const SIZE: &str = "n";
/// The name of the list in run texts and on command lines.
pub const NAME: &str = "nodes";
/// Other names for the list of node numbers. `nodes 5` means five nodes, but `ids 5` is refused.
pub const SYNONYMS: [&str; 2] = ["identifiers", "ids"];
/// The unit of a size parameter that also takes a list.
pub const UNIT: &str = "nodes";

/// The largest number of a node.
pub const NUMBER_MAX: u64 = 65_535;
/// The value of an [`EXTRA`] parameter that names no node.
pub const NONE: u64 = NUMBER_MAX + 1;
/// The kind of a parameter that holds a node's number or [`NONE`]. No program can declare this unit, because it has a space.
pub const EXTRA: ParamKind = ParamKind::Number { min: 0, max: NONE, default: NONE, unit: "node number" };

/// Maximum length of the list.
const COUNT_MAX: usize = 32;
/// Stands for the list in errors.
pub(super) static LIST: ParamSpec = ParamSpec {
    id: NAME,
    title: "Node numbers",
    help: "",
    kind: ParamKind::Number { min: 0, max: NUMBER_MAX, default: 0, unit: "" },
    group: ParamGroup::Cluster,
    bound: None,
};

/// Returns whether `spec` is a size parameter that also takes a list.
pub fn is_taken_by(spec: &ParamSpec) -> bool {
    spec.id == SIZE && matches!(spec.kind, ParamKind::Number { unit: UNIT, .. })
}

/// Formats a list, as in `3, 19, 35`. Returns `None` if it is empty.
pub fn text_of(numbers: &[u64]) -> Option<String> {
    (!numbers.is_empty()).then(|| text(numbers))
}

/// Parses a list such as `3, 19, 35` or `{N3, N19 and N35}`, and returns its numbers in rising order.
///
/// # Errors
/// A number is repeated, is out of range or has a thousands separator, or the list is too short or too long.
pub fn parse(text: &str) -> Result<Vec<u64>, ParamError> {
    let mut numbers = vec![];
    reject_thousands_separators(text).map_err(|_| error(text))?;
    // One more number than a list can hold is enough to refuse the list.
    for word in words(text).take(COUNT_MAX + 1) {
        let number: u64 = without_prefix(word).parse().map_err(|_| error(text))?;
        numbers.insert(numbers.partition_point(|other| *other < number), number);
    }
    if !is_valid(&numbers) {
        return Err(error(text));
    }
    Ok(numbers)
}

/// Parses the value of an [`EXTRA`] parameter, without checking its range.
pub(super) fn parse_extra(text: &str) -> Option<u64> {
    if text.eq_ignore_ascii_case("none") { Some(NONE) } else { without_prefix(text).parse().ok() }
}

/// Removes the letter from a name such as `n8` or `N8`.
pub(crate) fn without_prefix(word: &str) -> &str {
    word.strip_prefix(['n', 'N']).unwrap_or(word)
}

/// Checks a list that was not parsed, such as that of a link. An empty list stands for no list.
///
/// # Errors
/// The list is not one that [`parse`] returns.
pub fn check(numbers: &[u64]) -> Result<(), ParamError> {
    if numbers.is_empty() || is_valid(numbers) { Ok(()) } else { Err(error(&text(numbers))) }
}

/// Returns whether `text` is meant as a list rather than as a count.
pub(super) fn is_list(text: &str) -> bool {
    words(text).nth(1).is_some_and(|word| !word.eq_ignore_ascii_case(UNIT))
}

/// Describes a valid list, and names a number that `given` repeats or writes with a thousands separator.
pub fn wanted(given: &str) -> String {
    let listed = || words(given).take(COUNT_MAX);
    let repeated = listed().find(|word| listed().filter(|other| other == word).count() > 1);
    let fault =
        reject_thousands_separators(given).err().or_else(|| Some(format!("{} is repeated", repeated?)));
    let remark = fault.map(|fault| format!(", but {fault}")).unwrap_or_default();
    format!("2 to {COUNT_MAX} different whole numbers from 0 to {NUMBER_MAX}{remark}")
}

fn is_valid(numbers: &[u64]) -> bool {
    (2..=COUNT_MAX).contains(&numbers.len())
        && numbers.windows(2).all(|pair| pair[0] < pair[1] && pair[1] <= NUMBER_MAX)
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| letter.is_whitespace() || ",;[]{}".contains(letter))
        .filter(|word| !["", "and"].contains(word))
}

fn text(numbers: &[u64]) -> String {
    Vec::from_iter(numbers.iter().map(u64::to_string)).join(", ")
}

fn error(given: &str) -> ParamError {
    ParamError::Value { spec: &LIST, given: given.chars().take(256).collect() }
}
