//! Reads the run that a user names.

use anyhow::{Context, Result, ensure};
use playground_core::recipe::Recipe;
use playground_core::registry;
use playground_core::script::TEXT_BYTES_MAX;
use playground_core::text::decode;
use playground_course::address::Address;
use playground_program::Catalogue;
use std::fs::File;
use std::io::Read;
use std::path::Path;

/// Returns the whole run of a file in the run language, a link, or a scenario such as `raft/figure-8`.
pub(crate) fn recipe(name: &str) -> Result<Recipe> {
    // No scenario has a dot in its name.
    let is_link = name.contains('#') || name.starts_with("v1.");
    if Path::new(name).is_file() || (name.contains('.') && !is_link) {
        return of_file(name).with_context(|| name.to_owned());
    }
    let catalogue = Catalogue::without_programs(registry::catalogue());
    let opened = Address::parse(name).and_then(|address| address.open(catalogue));
    let opened =
        opened.with_context(|| format!("“{name}” is not a file, and does not open as a link or scenario"))?;
    Ok(opened.session.recipe())
}

fn of_file(path: &str) -> Result<Recipe> {
    let mut bytes = vec![];
    File::open(path)?.take(TEXT_BYTES_MAX as u64 + 1).read_to_end(&mut bytes)?;
    ensure!(bytes.len() <= TEXT_BYTES_MAX, "a run may have at most {TEXT_BYTES_MAX} bytes");
    Ok(playground_core::script::RunText::parse(
        &playground_core::registry::catalogue(),
        &decode(&bytes)?,
        None,
    )?
    .play()?
    .session
    .recipe())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_a_scenario_a_link_or_a_file() -> Result<()> {
        let whole = recipe("raft/figure-8")?;
        let link = whole.to_link();
        for name in ["raft/figure-8@3", &link, &format!("https://example.org/#{link}@3")] {
            assert_eq!(recipe(name)?.to_link(), link, "{name}");
        }
        assert!(recipe("missing.txt").unwrap_err().is::<std::io::Error>());
        Ok(())
    }
}
