//! The licence notices of the crates that are compiled into a program or a wasm module, and of the npm packages that come with it.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::fs;
use std::path::Path;
use std::process::Stdio;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use crate::command::{WASM_TARGET, cargo};
use crate::libraries::Libraries;

/// The name of the notices in an archive.
pub(crate) const FILE_NAME: &str = "THIRD-PARTY-NOTICES.txt";

/// How the names of licence files begin, in capitals.
const LICENCE_PREFIXES: [&str; 6] = ["LICENSE", "LICENCE", "UNLICENSE", "COPYING", "COPYRIGHT", "NOTICE"];

const INTRODUCTION: &str = "\
The code may contain parts of the Rust standard library (MIT OR Apache-2.0, https://www.rust-lang.org), of wasi-libc (MIT,
Apache-2.0 and others, https://github.com/WebAssembly/wasi-libc), of musl (MIT, https://musl.libc.org), and of the crates and npm
packages below. Their licence files follow the list.

The site's manual has scripts and style sheets of mdBook (MPL-2.0, https://github.com/rust-lang/mdBook). They include highlight.js
(BSD-3-Clause), elasticlunr, mark.js and clipboard.js (MIT), and icons of Font Awesome (CC BY 4.0), each with its notice.

";

/// Returns the notices for a package of the workspace, and for the npm packages whose names pass a test.
pub(crate) fn of(package: &str, is_shipped: fn(&str) -> bool) -> Result<String> {
    let metadata = metadata(WASM_TARGET)?;
    let (libraries, quickjs) = (libraries(is_shipped)?, quickjs(&metadata)?);
    let mut packages = linked_crates(&metadata, package)?;
    packages.extend(libraries.iter().chain([&quickjs]));
    write(&packages)
}

/// Returns the third-party licence notices for `quorum` on `target`, including those for the site that it embeds.
pub(crate) fn of_quorum(target: &str) -> Result<String> {
    let (native, wasm) = (metadata(target)?, metadata(WASM_TARGET)?);
    let (libraries, quickjs) = (libraries(|_| true)?, quickjs(&wasm)?);
    let mut packages =
        [linked_crates(&native, "quorum-cli")?, linked_crates(&wasm, crate::site::PACKAGE)?].concat();
    packages.sort_by_key(|package| (text(package, "name"), text(package, "version")));
    packages.dedup_by_key(|package| text(package, "id"));
    packages.extend(libraries.iter().chain([&quickjs]));
    write(&packages)
}

fn metadata(target: &str) -> Result<Value> {
    let mut command = cargo();
    command.args([
        "metadata",
        "--format-version=1",
        "--features=quorum-cli/wasmtime",
        "--filter-platform",
        target,
    ]);
    let output = command.stderr(Stdio::inherit()).output().context("cannot start cargo")?;
    ensure!(output.status.success(), "`cargo metadata` failed");
    Ok(serde_json::from_slice(&output.stdout)?)
}

/// Describes npm packages as `cargo metadata` does a crate.
fn libraries(is_shipped: fn(&str) -> bool) -> Result<Vec<Value>> {
    let Libraries { folder, packages, .. } = Libraries::install()?;
    let described = packages.iter().filter(|package| is_shipped(package.name())).map(|package| {
        json!({
            "name": package.name(),
            "version": package.version,
            "license": package.licence,
            "manifest_path": folder.join(&package.path).join("package.json"),
        })
    });
    Ok(described.collect())
}

/// Describes QuickJS in the format of `cargo metadata`. The npm package lacks the licence file, so `rquickjs-sys` supplies it.
fn quickjs(metadata: &Value) -> Result<Value> {
    let native = items(&metadata["packages"]).find(|own| own["name"] == "rquickjs-sys");
    let manifest = Path::new(text(native.context("no package rquickjs-sys")?, "manifest_path"));
    Ok(json!({
        "name": "QuickJS-ng",
        "version": "in quickjs-wasi",
        "license": "MIT",
        "repository": "https://github.com/quickjs-ng/quickjs",
        "manifest_path": manifest.with_file_name("quickjs").join("Makefile"),
    }))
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
        let notices = of("playground-npm", |name| name == "quickjs-wasi")?;
        let lists = |name: &str| notices.lines().any(|line| line.starts_with(&format!("{name} ")));
        assert!(lists("serde") && lists("curve25519-dalek"), "direct and indirect dependencies");
        assert!(lists("quickjs-wasi") && notices.contains("Fabrice Bellard"), "the interpreter");
        for name in ["playground-core", "serde_derive", "proptest", "yew", "@codemirror/view"] {
            assert!(!lists(name), "{name} is ours, a macro, for tests, or the page's");
        }
        assert!(
            notices.contains("Redistributions in binary form must reproduce"),
            "the BSD licence of the dalek crates"
        );
        Ok(())
    }
}
