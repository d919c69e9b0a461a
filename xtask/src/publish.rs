//! `cargo xtask publish`: makes a GitHub release of a folder of archives, and publishes the npm package.

use std::fmt::Write;
use std::path::{self, Path, PathBuf};
use std::{env, fs};

use anyhow::{Context, Result, ensure};

use crate::command::{self, npm, output_of, program, root};
use crate::hash::sha256;
use crate::package::{self, VERSION};

const CHECKSUMS: &str = "SHA256SUMS";

/// The options of `publish`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Options {
    pub(crate) tag: String,
    /// The folder with the archives. Without one, only the tag is checked.
    pub(crate) folder: Option<PathBuf>,
    /// Whether to print the commands that publish, and not run them.
    pub(crate) is_dry_run: bool,
}

pub(crate) fn run(Options { tag, folder, is_dry_run }: &Options) -> Result<()> {
    let changelog = fs::read_to_string(root().join("CHANGELOG.md"))?;
    let notes = release_notes(tag, &changelog)?;
    let Some(folder) = folder.as_ref().map(path::absolute).transpose()? else { return Ok(()) };
    let files = add_checksums(&folder)?;

    let mut release = program("gh");
    // A run that failed at npm can be repeated.
    if !is_dry_run && output_of(program("gh").args(["release", "view", tag])).is_some() {
        release.args(["release", "upload", tag, "--clobber"]);
    } else {
        release.args(["release", "create", tag, "--verify-tag", "--title", VERSION, "--notes-file"]);
        release.arg(package::save("release-notes.md", notes.as_bytes())?);
    }
    release.args(files.iter().map(|name| folder.join(name)));
    let mut commands = vec![release];
    if env::var("NODE_AUTH_TOKEN").is_ok_and(|token| !token.is_empty()) {
        let mut publish = npm()?;
        publish.arg("publish").arg(folder.join(format!("quorum-playground-{VERSION}.tgz")));
        commands.push(publish);
    } else {
        println!("NODE_AUTH_TOKEN is not set, so the npm package is only a file of the release");
    }
    if *is_dry_run {
        commands.iter().for_each(|own| println!("would run {}", command::quoted(own)));
        return Ok(());
    }
    commands.iter_mut().try_for_each(command::run)
}

/// Returns the changelog's section for a tag, up to its first subheading.
fn release_notes<'a>(tag: &str, changelog: &'a str) -> Result<&'a str> {
    ensure!(
        tag.strip_prefix('v') == Some(VERSION),
        "the tag is {tag:?}, but Cargo.toml has version {VERSION}: wanted v{VERSION}"
    );
    let (_, rest) = changelog
        .split_once(&format!("\n## {VERSION}\n"))
        .with_context(|| format!("CHANGELOG.md has no heading `## {VERSION}`"))?;
    Ok(rest.split("\n##").next().unwrap_or_default().trim())
}

/// Writes the checksums of this version's archives in a folder. Returns the names of the archives and of that file.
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

    #[test]
    fn a_tag_needs_this_version_and_its_section_of_the_changelog() -> Result<()> {
        let (tag, changelog) =
            (format!("v{VERSION}"), format!("# Changelog\n## {VERSION}\n\nnew\n\n## 0.0.1\nold"));
        assert_eq!(release_notes(&tag, &changelog)?, "new");
        assert!(release_notes("v0.0.1", &changelog).is_err() && release_notes(&tag, "").is_err());
        assert_ne!(release_notes(&tag, &fs::read_to_string(root().join("CHANGELOG.md"))?)?, "");
        Ok(())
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
