//! Released labels that the page now shows under a better name. Run texts may use either.

use super::suggest::folded;
use std::sync::LazyLock;

/// Each released name, with the current one. Parsing a condition looks up many labels.
static RENAMED: LazyLock<Vec<(&str, &str)>> = LazyLock::new(|| {
    let lines = include_str!("renamed_labels.txt").lines().filter(|line| !line.starts_with('#'));
    lines.filter_map(|line| line.split_once(" => ")).collect()
});

/// Returns the released names of the label `current`.
pub(crate) fn released_names(current: &str) -> impl Iterator<Item = &'static str> {
    RENAMED.iter().filter(move |(_, label)| *label == current).map(|(released, _)| *released)
}

/// Returns whether `typed` is a released name of the label `current`. Case, spaces and punctuation are ignored.
pub(crate) fn is_released_name(typed: &str, current: &str) -> bool {
    released_names(current).any(|released| folded(released) == folded(typed))
}
