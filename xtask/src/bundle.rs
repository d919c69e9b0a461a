//! Bundles the scripts of the page, of its workers, of the element, of the search, of the vote page and of `static/programs/` with the [libraries](crate::libraries) that they import.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::{Result, ensure};
use walkdir::WalkDir;

use crate::command::{program, root, run};
use crate::libraries::Libraries;

/// The options of esbuild for every script.
const OPTIONS: [&str; 4] = ["--minify", "--format=esm", "--target=es2022", "--log-level=warning"];

/// Writes `editor.js`, `interpreter.js`, `systems.js` and `quickjs.wasm` into a folder.
pub(crate) fn write(folder: &Path) -> Result<()> {
    let libraries = Libraries::install()?;
    bundle(&libraries, &["programs/editor.js"], folder)?;
    fs::write(folder.join("interpreter.js"), interpreter()?)?;
    fs::write(folder.join("systems.js"), systems()?)?;
    Ok(fs::write(folder.join("quickjs.wasm"), fs::read(libraries.quickjs_wasm())?)?)
}

/// Bundles the scripts `loader.js` and `service-worker.js` into `folder`.
pub(crate) fn write_for_page(folder: &Path) -> Result<()> {
    bundle(&Libraries::install()?, &["loader.js", "service-worker.js"], folder)
}

/// Bundles the script `start-worker.js` into `folder`.
pub(crate) fn write_for_worker(folder: &Path) -> Result<()> {
    bundle(&Libraries::install()?, &["start-worker.js"], folder)
}

/// Bundles the script of the element as `quorum-playground.js` into `folder`.
pub(crate) fn write_for_element(folder: &Path) -> Result<()> {
    let libraries = Libraries::install()?;
    let mut esbuild = program(libraries.esbuild());
    esbuild
        .arg(root().join("static/element-script/main.js"))
        .args(OPTIONS)
        .args(["--bundle", "--format=iife"]);
    run(esbuild
        .arg(format!("--outfile={}", std::path::absolute(folder)?.join("quorum-playground.js").display())))
}

/// Bundles the script `search.js` into `folder`.
pub(crate) fn write_for_search(folder: &Path) -> Result<()> {
    bundle(&Libraries::install()?, &["search/search.js"], folder)
}

/// Bundles the script and the style sheet of the vote page into `folder`.
pub(crate) fn write_for_vote(folder: &Path) -> Result<()> {
    bundle(&Libraries::install()?, &["vote/vote.js", "vote/vote.css"], folder)
}

/// Bundles wasm-bindgen's script at the absolute path `bindings` into `folder`, with the scripts that it imports.
pub(crate) fn write_bindings(bindings: &Path, folder: &Path) -> Result<()> {
    bundle(&Libraries::install()?, &[bindings], folder)
}

/// Compiles `web/example-module` to `example.wasm` in `folder`.
pub(crate) fn write_example_module(folder: &Path) -> Result<()> {
    fs::create_dir_all(folder)?;
    let path = std::path::absolute(folder)?.join("example.wasm");
    run(program("rustc").current_dir(root()).args(["@web/example-module/rustc-arguments", "-o"]).arg(path))
}

fn bundle(libraries: &Libraries, scripts: &[impl AsRef<Path>], folder: &Path) -> Result<()> {
    let mut esbuild = program(libraries.esbuild());
    esbuild.args(scripts.iter().map(|path| root().join("static").join(path)));
    esbuild.args(OPTIONS).args(["--bundle", "--loader:.d.ts=text"]);
    // wasm-bindgen repeats the name of a script for each function that a module imports from it.
    esbuild.arg("--log-override:duplicate-object-key=silent");
    esbuild.arg(format!("--outdir={}", std::path::absolute(folder)?.display()));
    // An alias is resolved in the working folder. The workspace's own `node_modules` may be absent or outdated.
    esbuild.args(libraries.packages.iter().map(|package| format!("--alias:{0}={0}", package.name())));
    run(esbuild.current_dir(&libraries.folder))
}

/// Returns `interpreter.js` with the JavaScript runtime for programs inlined, so that no wasm module has to embed the runtime.
pub(crate) fn interpreter() -> Result<String> {
    const IMPORT: &str = r#"import RUNTIME from "./runtime.js";"#;
    let script = fs::read_to_string(root().join("static/programs/interpreter.js"))?;
    ensure!(script.contains(IMPORT), "interpreter.js does not import the runtime");
    let parts = String::from_iter(scripts("runtime")?.into_values());
    let runtime = serde_json::to_string(&format!("(() => {{ 'use strict';{parts}return start; }})()"))?;
    Ok(script.replacen(IMPORT, &format!("const RUNTIME = {runtime};"), 1))
}

/// Returns a module that exports the sources of the built-in programs as strings, by slug.
pub(crate) fn systems() -> Result<String> {
    Ok(format!("export default {};\n", serde_json::to_string_pretty(&scripts("systems")?)?))
}

/// Reads the `.js` files under `core/program/<folder>`, and returns their contents keyed by file stem.
fn scripts(folder: &str) -> Result<BTreeMap<String, String>> {
    let mut sources = BTreeMap::new();
    for file in WalkDir::new(root().join("core/program").join(folder)).into_iter().flatten() {
        if let Some(name) = file.file_name().to_string_lossy().strip_suffix(".js") {
            sources.insert(name.to_owned(), fs::read_to_string(file.path())?);
        }
    }
    Ok(sources)
}
