//! The engine as an npm tarball: the files of `web/npm/package/`, wasm-bindgen's output, the interpreter, and the licences.
//!
//! It needs no Node.js. The tarball is reproducible: entries are sorted by name, and have fixed permissions, owner and time.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};

use crate::archive::{self, Files};
use crate::command::{WASM_TARGET, cargo, program, root, target_folder};
use crate::folder::{read, read_folder};
use crate::libraries::{Libraries, QUICKJS};
use crate::notices;
use crate::package::licences;
use crate::tools::{Tool, Toolbox};

/// The tools that build the tarball.
pub(crate) const TOOLS: [Tool; 2] = [Tool::WasmTarget, Tool::WasmBindgen];

/// The cargo profile of a release of the site.
pub(crate) const RELEASE_PROFILE: &str = "wasm";
/// The cargo profile of `cargo xtask serve`.
pub(crate) const DEBUG_PROFILE: &str = "serve";

/// The folder of wasm-bindgen's output in the package. `web/npm/package/loader.js` says why it has this name.
const BINDINGS_FOLDER: &str = "quorum-playground";
/// The first declaration of wasm-bindgen's own loader, which the package does not export.
const LOADER_DECLARATIONS: &str = "export type InitInput";
/// The functions that only the package's own scripts call.
const INTERNAL_FUNCTIONS: [&str; 2] = ["connectInterpreter", "defineProgram"];

/// Builds the tarball in cargo's build folder, and returns its path. `run` runs each command.
pub(crate) fn build(
    toolbox: &Toolbox,
    profile: &str,
    run: impl Fn(&mut Command) -> Result<()>,
) -> Result<PathBuf> {
    let path = target_folder().join(concat!("quorum-playground-", env!("CARGO_PKG_VERSION"), ".tgz"));
    // An earlier tarball must not stand in for one that did not build.
    if path.exists() {
        fs::remove_file(&path)?;
    }
    // Selecting the page too gives the core's dependencies the features that they have in the site, so its core is reused.
    let packages = ["--package", "playground-npm", "--package", crate::site::PACKAGE, "--lib"];
    run(cargo().args(["build", "--locked", "--profile", profile, "--target", WASM_TARGET]).args(packages))?;

    let bindings = target_folder().join("engine-bindings");
    let mut bindgen = program("wasm-bindgen");
    bindgen.args([
        "--target",
        "web",
        "--out-name",
        "engine",
        "--omit-default-module-path",
        "--remove-name-section",
    ]);
    bindgen.arg(target_folder().join(WASM_TARGET).join(profile).join("playground_npm.wasm"));
    run(toolbox.equip(bindgen.arg("--out-dir").arg(&bindings)))?;

    fs::write(&path, tarball(&files(&bindings)?)?)
        .with_context(|| format!("cannot write {}", path.display()))?;
    Ok(path)
}

/// Returns the files of the package. `bindings` is wasm-bindgen's output folder.
fn files(bindings: &Path) -> Result<Files> {
    let source = root().join("web").join("npm").join("package");
    let mut files = read_folder(&source)?;
    files.extend(licences(&notices::of("playground-npm", |name| name == QUICKJS)?)?);
    // The module holds the font of its exports.
    files.insert("LICENSE-Inter.txt".into(), read(&root().join("static/fonts/LICENSE-Inter.txt"))?);
    for name in ["engine.js", "engine.d.ts", "engine_bg.wasm"] {
        files.insert(format!("{BINDINGS_FOLDER}/{name}"), read(&bindings.join(name))?);
    }
    files.insert(format!("{BINDINGS_FOLDER}/quickjs.wasm"), read(&Libraries::install()?.quickjs_wasm())?);
    files.insert(format!("{BINDINGS_FOLDER}/interpreter.js"), crate::bundle::interpreter()?.into());
    files.insert(format!("{BINDINGS_FOLDER}/systems.js"), crate::bundle::systems()?.into());
    files.insert("program.d.ts".into(), read(&root().join("core/program/program.d.ts"))?);
    let declarations = String::from_utf8(read(&bindings.join("engine.d.ts"))?)?;
    files.insert("index.d.ts".into(), public_declarations(&declarations)?.into());

    // Edited as text, because `serde_json` would sort the conditions of `exports`, whose order matters.
    let manifest = String::from_utf8(read(&source.join("package.json"))?)?;
    let version = concat!("{\n  \"version\": \"", env!("CARGO_PKG_VERSION"), "\",");
    files.insert("package.json".into(), manifest.replacen('{', version, 1).into());
    Ok(files)
}

/// Returns wasm-bindgen's TypeScript declarations without those of its loader and of internal functions.
fn public_declarations(generated: &str) -> Result<String> {
    let (public, _) = generated.split_once(LOADER_DECLARATIONS).context("wasm-bindgen declared no loader")?;
    let is_internal = |line: &str| {
        INTERNAL_FUNCTIONS.iter().any(|name| line.starts_with(&format!("export function {name}(")))
    };
    let public = String::from_iter(public.split_inclusive('\n').filter(|line| !is_internal(line)));
    // `Run` has a method `[Symbol.dispose]`, which older targets of TypeScript do not know.
    Ok(format!("/// <reference lib=\"esnext.disposable\" />\n{public}"))
}

/// Returns a gzipped tar archive with the files in the folder `package`, where npm expects them.
pub(crate) fn tarball(files: &Files) -> Result<Vec<u8>> {
    archive::tar_gz(
        &files.iter().map(|(name, bytes)| (format!("package/{name}"), bytes.clone())).collect(),
        None,
    )
}

#[cfg(test)]
mod tests {
    use std::io::read_to_string;

    use flate2::read::GzDecoder;

    use super::*;

    #[test]
    fn internal_functions_and_the_loader_are_not_declared() -> Result<()> {
        let generated = "export function defineProgram(source: string): string;\n\
                         export function open(): Run;\n\
                         export type InitInput = URL;\n";
        let public = public_declarations(generated)?;
        assert_eq!(Vec::from_iter(public.lines().skip(1)), ["export function open(): Run;"]);
        Ok(())
    }

    #[test]
    fn the_tarball_has_sorted_entries_and_nothing_of_the_machine_or_the_clock() -> Result<()> {
        let bytes = tarball(&[("b/c.js".into(), b"c()".into()), ("a.md".into(), b"# A".into())].into())?;
        assert_eq!(GzDecoder::new(&bytes[..]).header().map(|header| header.mtime()), Some(0));
        let mut listing = vec![];
        for entry in tar::Archive::new(GzDecoder::new(&bytes[..])).entries()? {
            let entry = entry?;
            let header = entry.header().clone();
            assert_eq!((header.mode()?, header.uid()?, header.mtime()?), (0o644, 0, archive::MODIFIED));
            listing.push(format!("{}: {}", header.path()?.display(), read_to_string(entry)?));
        }
        assert_eq!(listing, ["package/a.md: # A", "package/b/c.js: c()"]);
        Ok(())
    }
}
