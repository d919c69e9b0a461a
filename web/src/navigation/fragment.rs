//! The fragment of the page's address. It never reaches a server.

use crate::protocols;
use playground_engine::entry::Systems as _;
use playground_engine::session::Session;
use playground_service::address::{Address, Target};

/// The fragment that opens the editor of programs.
pub const EDITOR: &str = "program";
/// The fragment that opens the import of histories from files.
pub const HISTORY_IMPORT: &str = "exercise/import";
/// The longest fragment that is read.
pub const FRAGMENT_BYTES_MAX: usize = 32 * 1024;
/// The longest name of a protocol or scenario. An error repeats an unknown name, so that must be short.
const NAME_BYTES_MAX: usize = 64;

/// Parses a URL fragment, or a whole URL, as an `Address`.
///
/// # Errors
/// Fails if `text` is too long or is not a valid address. The message is worded to fit inside a sentence.
pub fn parse(text: &str) -> Result<Address, String> {
    // The limit is that of a link, so the step does not count.
    let bytes = text.rsplit('#').next().and_then(|fragment| fragment.split('@').next()).map_or(0, str::len);
    if bytes > FRAGMENT_BYTES_MAX {
        return Err(format!("it is {bytes} bytes long, and at most {FRAGMENT_BYTES_MAX} are read"));
    }
    let address = Address::parse(text).map_err(|error| error.to_string())?;
    match &address.target {
        Target::Named { protocol, scenario }
            if scenario.iter().chain([protocol]).any(|name| name.len() > NAME_BYTES_MAX) =>
        {
            Err("it is neither a link nor the name of a scenario".into())
        }
        _ => Ok(address),
    }
}

/// Returns the slug of the system that a fragment names. The slug in a link may be unknown.
pub fn slug(text: &str) -> Option<String> {
    match parse(text).ok()?.target {
        Target::Link { recipe, .. } => Some(recipe.protocol),
        Target::Named { protocol, .. } => protocols::catalogue().slug_named(&protocol).map(Into::into),
    }
}

/// Returns the fragment of a run at a step: `v1.…@94`.
pub fn with_step(link: &str, step: u64) -> String {
    format!("{link}@{step}")
}

/// Returns the fragment of a session's current branch at a step, which may lie beyond the branch's end.
pub fn of_session(session: &Session, step: u64) -> String {
    let mut recipe = session.recipe();
    recipe.length = recipe.length.max(step);
    with_step(&recipe.to_link(), step)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fragment_carries_its_own_step() {
        assert_eq!(with_step("raft/figure-8", 94), "raft/figure-8@94");
        assert_eq!(parse(&with_step("#raft/figure-8", 94)).unwrap().step, Some(94));
    }

    #[test]
    fn a_fragment_that_is_too_long_is_not_read() {
        let error = parse(&format!("#{}@7", "a".repeat(FRAGMENT_BYTES_MAX + 1))).unwrap_err();
        assert_eq!(error, "it is 32769 bytes long, and at most 32768 are read");
        let error = parse(&format!("raft/{}", "a".repeat(NAME_BYTES_MAX + 1))).unwrap_err();
        assert_eq!(error, "it is neither a link nor the name of a scenario");
    }
}
