//! The licence notices of the crates that are compiled into a wasm module.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::fs;
use std::path::Path;
use std::process::Stdio;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::command::{WASM_TARGET, cargo};

/// The name of the notices in an archive.
pub(crate) const FILE_NAME: &str = "THIRD-PARTY-NOTICES.txt";

/// How the names of licence files begin, in capitals.
const LICENCE_PREFIXES: [&str; 6] = ["LICENSE", "LICENCE", "UNLICENSE", "COPYING", "COPYRIGHT", "NOTICE"];

const INTRODUCTION: &str = "\
The WebAssembly code may contain parts of the Rust standard library (MIT OR Apache-2.0, https://www.rust-lang.org) and of the
crates below. Their licence files follow the list.

";

/// Returns the notices for a package of the workspace.
pub(crate) fn of(package: &str) -> Result<String> {
    let mut command = cargo();
    command.args(["metadata", "--format-version=1", "--filter-platform", WASM_TARGET]);
    let output = command.stderr(Stdio::inherit()).output().context("cannot start cargo")?;
    ensure!(output.status.success(), "`cargo metadata` failed");
    write(&linked_crates(&serde_json::from_slice(&output.stdout)?, package)?)
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn text<'v>(object: &'v Value, key: &str) -> &'v str {
    object[key].as_str().unwrap_or_default()
}

/// Returns the third-party crates that a package depends on, by name. Macros and build and test dependencies are not linked.
fn linked_crates<'m>(metadata: &'m Value, root: &str) -> Result<Vec<&'m Value>> {
    let by_id =
        |list: &'m Value| -> BTreeMap<_, _> { items(list).map(|own| (text(own, "id"), own)).collect() };
    let (packages, nodes) = (by_id(&metadata["packages"]), by_id(&metadata["resolve"]["nodes"]));
    let first =
        packages.values().find(|own| own["name"] == root).with_context(|| format!("no package {root}"))?;
    let (mut pending, mut seen, mut crates) = (vec![text(first, "id")], BTreeSet::new(), vec![]);
    while let Some(id) = pending.pop() {
        let (package, node) =
            packages.get(id).zip(nodes.get(id)).with_context(|| format!("no package {id}"))?;
        let is_macro = items(&package["targets"]).any(|target| target["kind"][0] == "proc-macro");
        if is_macro || !seen.insert(id) {
            continue;
        }
        if !package["source"].is_null() {
            crates.push(*package);
        }
        let is_normal =
            |dependency: &&Value| items(&dependency["dep_kinds"]).any(|own| own["kind"].is_null());
        pending.extend(items(&node["deps"]).filter(is_normal).map(|dependency| text(dependency, "pkg")));
    }
    crates.sort_by_key(|package| (text(package, "name"), text(package, "version")));
    Ok(crates)
}

/// Lists the crates, and then each distinct licence text with the crates that have it.
fn write(crates: &[&Value]) -> Result<String> {
    let mut notices = INTRODUCTION.to_owned();
    let mut owners: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
    for package in crates {
        let [name, version, licence, repository] =
            ["name", "version", "license", "repository"].map(|key| text(package, key));
        let texts = licence_texts(&Path::new(text(package, "manifest_path")).with_file_name(""))?;
        ensure!(!licence.is_empty() || !texts.is_empty(), "{name} {version} states no licence");
        writeln!(notices, "{name} {version} ({licence}) {repository}")?;
        if texts.is_empty() {
            let authors: Vec<_> = items(&package["authors"]).filter_map(Value::as_str).collect();
            let by = if authors.is_empty() {
                String::new()
            } else {
                format!(" Its authors: {}.", authors.join(", "))
            };
            writeln!(notices, "    The crate has no licence file.{by}")?;
        }
        for licence_text in texts {
            owners.entry(licence_text).or_default().insert(name);
        }
    }
    let mut sections: Vec<_> =
        owners.into_iter().map(|(licence, names)| (Vec::from_iter(names), licence)).collect();
    sections.sort();
    for (names, licence) in sections {
        write!(notices, "\n{}\n{}\n\n{licence}\n", "=".repeat(80), names.join(", "))?;
    }
    Ok(notices)
}

/// Returns the contents of the licence files in a crate's folder.
fn licence_texts(folder: &Path) -> Result<Vec<String>> {
    let mut texts = vec![];
    for entry in fs::read_dir(folder).with_context(|| format!("cannot read {}", folder.display()))? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().to_uppercase();
        if entry.path().is_file() && LICENCE_PREFIXES.iter().any(|prefix| name.starts_with(prefix)) {
            texts.push(
                String::from_utf8_lossy(&fs::read(entry.path())?).replace("\r\n", "\n").trim_end().to_owned(),
            );
        }
    }
    Ok(texts)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_notices_name_the_linked_crates_with_their_licence_texts() -> Result<()> {
        let notices = of("playground-npm")?;
        let lists = |name: &str| notices.lines().any(|line| line.starts_with(&format!("{name} ")));
        assert!(lists("serde") && lists("curve25519-dalek"), "direct and indirect dependencies");
        for name in ["playground-core", "serde_derive", "proptest", "yew"] {
            assert!(!lists(name), "{name} is ours, a macro, for tests, or the page's");
        }
        assert!(
            notices.contains("Redistributions in binary form must reproduce"),
            "the BSD licence of the dalek crates"
        );
        Ok(())
    }
}
