//! Minifies the page's loader and bindings, whose syntax Trunk's own minifier does not know.
//!
//! The bindings give the module hundreds of functions. Each name has a hash, which does not compress, so both sides get short names.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::Result;
use wasm_encoder::reencode::{Reencode, RoundtripReencoder};
use wasm_encoder::{ImportSection, Module, RawSection};
use wasmparser::{Parser, Payload};

use crate::command::{program, run};
use crate::libraries::Libraries;

/// The file in which esbuild lists the new names.
const NAMES_FILE: &str = "short-names.json";

/// Rewrites the page's scripts and its module in a site's folder.
pub(crate) fn page(site: &Path) -> Result<()> {
    let mut esbuild = program(Libraries::install()?.esbuild());
    esbuild.args(["loader-*.js", "playground-web-*.js", "--outdir=.", "--allow-overwrite"]);
    esbuild.args(["--minify", "--format=esm", "--target=es2022", "--log-level=warning"]);
    esbuild.args(["--mangle-props=^__wbg_.*_[0-9a-f]{16}$", &format!("--mangle-cache={NAMES_FILE}")]);
    run(esbuild.current_dir(site))?;
    let names = serde_json::from_slice(&fs::read(site.join(NAMES_FILE))?)?;
    fs::remove_file(site.join(NAMES_FILE))?;
    for entry in fs::read_dir(site)? {
        let path = entry?.path();
        if path.extension() == Some("wasm".as_ref()) {
            fs::write(&path, rename_imports(&fs::read(&path)?, &names)?)?;
        }
    }
    Ok(())
}

fn rename_imports(wasm: &[u8], names: &BTreeMap<String, String>) -> Result<Vec<u8>> {
    let mut module = Module::new();
    for payload in Parser::new(0).parse_all(wasm) {
        let payload = payload?;
        if let Payload::ImportSection(imports) = payload {
            let mut section = ImportSection::new();
            for import in imports.into_imports() {
                let import = import?;
                let name = names.get(import.name).map_or(import.name, String::as_str);
                section.import(import.module, name, RoundtripReencoder.entity_type(import.ty)?);
            }
            module.section(&section);
        } else if let Some((id, range)) = payload.as_section() {
            module.section(&RawSection { id, data: &wasm[range.start as usize..range.end as usize] });
        }
    }
    Ok(module.finish())
}
