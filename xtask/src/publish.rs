//! `cargo xtask publish`: checks a tag, and makes a GitHub release of a folder of archives.

use std::fmt::Write;
use std::fs;
use std::path::{self, Path, PathBuf};

use anyhow::{Context, Result, ensure};

use crate::command::{self, output_of, program, root};
use crate::hash::sha256;
use crate::package::{self, VERSION};

const CHECKSUMS: &str = "SHA256SUMS";

/// The options of `publish`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Options {
    pub(crate) tag: String,
    /// The folder that contains the release archives. If `None`, the tag is checked and nothing is published.
    pub(crate) folder: Option<PathBuf>,
    /// Whether to print the publishing command instead of running it.
    pub(crate) is_dry_run: bool,
}

pub(crate) fn run(Options { tag, folder, is_dry_run }: &Options) -> Result<()> {
    let changelog = fs::read_to_string(root().join("CHANGELOG.md"))?;
    let notes = release_notes(tag, &changelog)?;
    let Some(folder) = folder.as_ref().map(path::absolute).transpose()? else { return Ok(()) };
    let files = add_checksums(&folder)?;

    let mut release = program("gh");
    // The release exists if the workflow is repeated, or if the tag was made on GitHub's page for a new release.
    if !is_dry_run && output_of(program("gh").args(["release", "view", tag])).is_some() {
        release.args(["release", "upload", tag, "--clobber"]);
    } else {
        release.args(["release", "create", tag, "--verify-tag", "--title", VERSION, "--notes-file"]);
        release.arg(package::save("release-notes.md", notes.as_bytes())?);
    }
    release.args(files.iter().map(|name| folder.join(name)));
    if *is_dry_run {
        println!("would run {}", command::quoted(&release));
        return Ok(());
    }
    command::run(&mut release)
}

/// Returns the changelog's first section, up to its first subheading.
///
/// Fails unless `tag`, that section and the workspace have the same version, which prevents a release with outdated notes.
fn release_notes<'a>(tag: &str, changelog: &'a str) -> Result<&'a str> {
    ensure!(
        tag.strip_prefix('v') == Some(VERSION),
        "the tag is {tag:?}, but Cargo.toml has version {VERSION}: wanted v{VERSION}"
    );
    let section = changelog.split("\n## ").nth(1).context("CHANGELOG.md has no section")?;
    let (heading, text) = section.split_once('\n').unwrap_or((section, ""));
    ensure!(
        heading == VERSION,
        "CHANGELOG.md begins with `## {heading}`, but Cargo.toml has version {VERSION}: see docs/releasing.md"
    );
    let notes = text.split("### ").next().unwrap_or_default().trim();
    ensure!(!notes.is_empty(), "CHANGELOG.md has no summary below `## {VERSION}`");
    Ok(notes)
}

/// Writes a checksum file for this version's archives in `folder`. Returns the names of the archives, followed by that of the checksum file.
fn add_checksums(folder: &Path) -> Result<Vec<String>> {
    let entries = fs::read_dir(folder).with_context(|| format!("cannot read {}", folder.display()))?;
    let mut names: Vec<String> =
        entries.flatten().filter_map(|entry| entry.file_name().into_string().ok()).collect();
    let prefixes = [format!("quorum-{VERSION}-"), format!("quorum-playground-{VERSION}.")];
    names.retain(|name| prefixes.iter().any(|prefix| name.starts_with(prefix)));
    names.sort();
    ensure!(!names.is_empty(), "{} has no archive of version {VERSION}", folder.display());
    let mut sums = String::new();
    for name in &names {
        writeln!(sums, "{}  {name}", sha256(&fs::read(folder.join(name))?))?;
    }
    fs::write(folder.join(CHECKSUMS), sums)?;
    names.push(CHECKSUMS.into());
    Ok(names)
}

#[cfg(test)]
mod tests {
    use super::*;

    const TAG: &str = concat!("v", env!("CARGO_PKG_VERSION"));

    #[test]
    fn the_changelog_begins_with_the_version_of_the_workspace() -> Result<()> {
        release_notes(TAG, &fs::read_to_string(root().join("CHANGELOG.md"))?).map(drop)
    }

    #[test]
    fn the_notes_end_at_the_next_heading() -> Result<()> {
        for heading in ["## 0.0.1", "### Corrections"] {
            let changelog = format!("# Changelog\n## {VERSION}\n\nnew\n\n{heading}\nother");
            assert_eq!(release_notes(TAG, &changelog)?, "new");
        }
        Ok(())
    }

    #[test]
    fn a_tag_needs_this_version_and_a_summary_at_the_top_of_the_changelog() {
        for (tag, sections, reason) in [
            ("v0.0.1", format!("## {VERSION}\nnew"), "the tag is \"v0.0.1\""),
            (TAG, String::new(), "no section"),
            (TAG, "## 0.0.1\nold".into(), "begins with `## 0.0.1`"),
            (TAG, format!("## Unreleased\nnewer\n## {VERSION}\nnew"), "begins with `## Unreleased`"),
            (TAG, format!("## {VERSION}\n### Corrections\nnew"), "no summary"),
        ] {
            let error = release_notes(tag, &format!("# Changelog\n{sections}")).unwrap_err().to_string();
            assert!(error.contains(reason), "{error}");
        }
    }

    #[test]
    fn only_the_archives_of_this_version_get_checksums() -> Result<()> {
        let (folder, name) = (tempfile::tempdir()?, format!("quorum-{VERSION}-a.zip"));
        assert!(add_checksums(folder.path()).is_err());
        for name in [&name, "quorum-0.0.1-a.zip", "notes.txt"] {
            fs::write(folder.path().join(name), "abc")?;
        }
        assert_eq!(add_checksums(folder.path())?, [&name, CHECKSUMS]);
        let expected = format!("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad  {name}\n");
        assert_eq!(fs::read_to_string(folder.path().join(CHECKSUMS))?, expected);
        Ok(())
    }
}
