//! Runs wasm-opt on the modules of a release. Trunk could, but its build would then fail wherever wasm-opt cannot be had.

use std::path::Path;
use std::thread;

use anyhow::Result;
use walkdir::WalkDir;

use crate::command::{program, run};
use crate::tools::{Tool, Toolbox, is_ci};

/// The functions keep their names, by which [`crate::function_order`] sorts them.
const OPTIONS: [&str; 4] = ["-O1", "--debuginfo", "--shrink-level=1", "--duplicate-function-elimination"];

/// Optimises the modules in a folder, all at the same time.
pub(crate) fn optimise_modules(site: &Path) -> Result<()> {
    let toolbox = match Toolbox::gather_all(&[Tool::WasmOpt]) {
        Err(error) if !is_ci() => {
            eprintln!("xtask: the site will work, but be larger: {error:#}");
            return Ok(());
        }
        toolbox => toolbox?,
    };
    let wasm_opt = toolbox.path_of("wasm-opt")?;
    let paths = WalkDir::new(site).into_iter().flatten().map(walkdir::DirEntry::into_path);
    thread::scope(|scope| {
        let start = |module| {
            let mut command = program(&wasm_opt);
            command.arg(&module).args(OPTIONS).arg("--output").arg(module);
            scope.spawn(move || run(&mut command))
        };
        let jobs: Vec<_> =
            paths.filter(|path| path.extension() == Some("wasm".as_ref())).map(start).collect();
        jobs.into_iter().try_for_each(|job| job.join().expect("running a command does not panic"))
    })
}
