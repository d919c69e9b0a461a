//! Bundles the scripts of `static/programs/` with the [libraries](crate::libraries) that they import.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::Result;
use walkdir::WalkDir;

use crate::command::{program, root, run};
use crate::libraries::Libraries;

/// Writes `editor.js`, `interpreter.js`, `systems.js` and `quickjs.wasm` into a folder.
pub(crate) fn write(folder: &Path) -> Result<()> {
    let libraries = Libraries::install()?;
    let mut esbuild = program(libraries.esbuild());
    esbuild.args(["editor.js", "interpreter.js"].map(|name| root().join("static/programs").join(name)));
    esbuild.args(["--bundle", "--minify", "--format=esm", "--target=es2022", "--loader:.d.ts=text"]);
    esbuild.arg("--log-level=warning").arg(format!("--outdir={}", std::path::absolute(folder)?.display()));
    // An alias is resolved in the working folder. The workspace's own `node_modules` may be absent or outdated.
    esbuild.args(libraries.packages.iter().map(|package| format!("--alias:{0}={0}", package.name())));
    run(esbuild.current_dir(&libraries.folder))?;
    fs::write(folder.join("systems.js"), systems()?)?;
    Ok(fs::write(folder.join("quickjs.wasm"), fs::read(libraries.quickjs_wasm())?)?)
}

/// Returns a module that exports the sources of the built-in programs as strings, by slug.
pub(crate) fn systems() -> Result<String> {
    let mut sources = BTreeMap::new();
    for file in WalkDir::new(root().join("core/program/systems")).into_iter().flatten() {
        if let Some(slug) = file.file_name().to_string_lossy().strip_suffix(".js") {
            sources.insert(slug.to_owned(), fs::read_to_string(file.path())?);
        }
    }
    Ok(format!("export default {};\n", serde_json::to_string_pretty(&sources)?))
}
