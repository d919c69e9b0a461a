//! Runs wasm-opt on the modules of a release. Trunk could, but its build would then fail wherever wasm-opt cannot be had.

use std::fs;
use std::path::Path;

use anyhow::{Result, ensure};

use crate::command::program;
use crate::folder::for_each_module;
use crate::tools::{Tool, Toolbox, is_ci};
use crate::unused_types;

/// The options for `wasm-opt`. `--debuginfo` preserves the function names, which [`crate::function_order`] sorts by.
/// `-O2` and `-Os` take several times as long as `-O1`. `-O2` gives no faster code, and the output of `-Os` compresses worse.
const OPTIONS: [&str; 4] = ["-O1", "--debuginfo", "--shrink-level=1", "--duplicate-function-elimination"];
/// Smaller modules only lose their unused types. The page has a thousand tiny chunks, and npm's `wasm-opt` is slow to start.
const MODULE_BYTES_MIN: u64 = 8_000;

/// Runs `wasm-opt` on the wasm modules under `site`, in parallel. Outside CI, only prints a warning if `wasm-opt` is unavailable.
pub(crate) fn optimise_modules(site: &Path) -> Result<()> {
    let toolbox = match Toolbox::gather_all(&[Tool::WasmOpt]) {
        Err(error) if !is_ci() => {
            eprintln!("xtask: the site will work, but be larger: {error:#}");
            return Ok(());
        }
        toolbox => toolbox?,
    };
    let wasm_opt = toolbox.path_of("wasm-opt")?;
    for_each_module(site, |module| {
        if module.metadata()?.len() >= MODULE_BYTES_MIN {
            // The output is shown only after a failure, because it has a harmless warning about the names in each chunk.
            let output = program(&wasm_opt).arg(module).args(OPTIONS).arg("--output").arg(module).output()?;
            let errors = String::from_utf8_lossy(&output.stderr);
            ensure!(output.status.success(), "wasm-opt failed on {}: {errors}", module.display());
        } else {
            fs::write(module, unused_types::remove(&fs::read(module)?)?)?;
        }
        Ok(())
    })
}
