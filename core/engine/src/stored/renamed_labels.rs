//! Earlier labels that the page now shows under a better name. Run texts may use either.

use crate::base::suggest::folded;
use std::sync::LazyLock;

/// Each earlier name, with the current one. Parsing a condition looks up many labels.
static RENAMED: LazyLock<Vec<(&str, &str)>> = LazyLock::new(|| {
    let lines = include_str!("renamed_labels.txt").lines().filter(|line| !line.starts_with('#'));
    lines.filter_map(|line| line.split_once(" => ")).collect()
});

/// Returns the earlier names of the label `current`.
pub(crate) fn earlier_names(current: &str) -> impl Iterator<Item = &'static str> {
    RENAMED.iter().filter(move |(_, label)| *label == current).map(|(earlier, _)| *earlier)
}

/// Returns whether `typed` is an earlier name of the label `current`. Case, spaces and punctuation are ignored.
pub(crate) fn is_earlier_name(typed: &str, current: &str) -> bool {
    earlier_names(current).any(|earlier| folded(earlier) == folded(typed))
}
