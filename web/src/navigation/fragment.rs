//! The fragment of an address: a link or a scenario's name, then optionally `@STEP`, then optionally `!` for a tour.
//!
//! A fragment never reaches a server.

use playground_core::recipe::Recipe;
use playground_core::session::Session;

/// The last character of a fragment whose run is shown with its tour.
pub const TOUR_SUFFIX: char = '!';
/// The longest fragment that is read.
pub const FRAGMENT_BYTES_MAX: usize = 32 * 1024;

/// What a fragment names.
pub enum Target {
    /// Nothing: the fragment is empty.
    Nothing,
    /// A run, by its link.
    Run(Box<Recipe>),
    /// A protocol and perhaps one of its scenarios: `raft/figure-8`.
    Named {
        /// The protocol's slug.
        slug: String,
        /// The scenario's id; `None` means the first.
        scenario: Option<String>,
    },
    /// Something that cannot be read.
    Invalid {
        /// The text, for a bug report.
        link: String,
        /// What is wrong with it.
        reason: String,
    },
}

/// Returns the fragment of a run at a step: `v1.…@94`.
pub fn with_step(link: &str, step: u64) -> String {
    format!("{link}@{step}")
}

/// Returns the fragment of a session's current branch at a step, which may lie beyond the branch's end.
pub fn of_session(session: &dyn Session, step: u64) -> String {
    let mut recipe = session.recipe();
    recipe.length = recipe.length.max(step);
    with_step(&recipe.to_link(), step)
}

/// Splits a fragment into its target and its step. A leading `#` and the tour suffix are ignored.
pub fn split_step(fragment: &str) -> (&str, Option<u64>) {
    let fragment = fragment.trim_start_matches('#').trim_end_matches(TOUR_SUFFIX);
    let split = fragment.rsplit_once('@').and_then(|(target, step)| Some((target, Some(parse_step(step)?))));
    split.unwrap_or((fragment, None))
}

/// Parses a step number. One that is too large for `u64` is beyond the end of every run, and no error.
pub(super) fn parse_step(text: &str) -> Option<u64> {
    let is_number = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    is_number.then(|| text.parse().unwrap_or(u64::MAX))
}

/// Parses the target of a fragment, as [`split_step`] returns it.
pub fn parse_target(text: &str) -> Target {
    let link = text.trim_start_matches('#');
    if link.is_empty() {
        return Target::Nothing;
    }
    let invalid =
        |reason| Target::Invalid { link: link.chars().take(2 * FRAGMENT_BYTES_MAX).collect(), reason };
    if link.len() > FRAGMENT_BYTES_MAX {
        return invalid(format!(
            "it is {} bytes long, and at most {FRAGMENT_BYTES_MAX} are read",
            link.len()
        ));
    }
    let (slug, scenario) = link.split_once('/').map_or((link, None), |(slug, id)| (slug, Some(id)));
    if is_name(slug) && scenario.is_none_or(is_name) {
        return Target::Named { slug: slug.into(), scenario: scenario.map(Into::into) };
    }
    match Recipe::from_link(link) {
        Ok(recipe) => Target::Run(Box::new(recipe)),
        Err(error) => invalid(error.to_string()),
    }
}

/// Returns whether a word could be a protocol's slug or a scenario's id. A link cannot, since it contains a dot.
fn is_name(word: &str) -> bool {
    (1..=64).contains(&word.len())
        && word.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fragment_carries_its_own_step() {
        assert_eq!(with_step("v1.abc", 94), "v1.abc@94");
        assert_eq!(split_step("#v1.abc@94"), ("v1.abc", Some(94)));
        assert_eq!(split_step("#v1.abc@94!"), ("v1.abc", Some(94)));
        assert_eq!(split_step("#raft/figure-8@0"), ("raft/figure-8", Some(0)));
        assert_eq!(split_step("raft@99999999999999999999"), ("raft", Some(u64::MAX)));
        for without in ["raft/figure-8", "v1.abc", "v1.abc@", "v1.abc@-1", "v1.abc@9x", ""] {
            assert_eq!(split_step(without), (without, None));
        }
    }
}
