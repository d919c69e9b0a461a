//! Splits the page's module of a release into a base and parts, at the functions of `web/site/src/split_points.rs`.
//!
//! The splitter writes one *chunk* for each set of parts that share some code, which makes a thousand small modules.
//! [`crate::packing`] puts them into few files.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Result, anyhow};
use wasm_encoder::{CustomSection, Module};
use wasm_split_cli_support::{Options, transform};

use crate::command::{WASM_TARGET, program, root, run, target_folder};
use crate::folder::read;
use crate::packing;
use crate::tools::{Tool, Toolbox};

/// The script from which the base imports a function for each part.
const LINK_SCRIPT: &str = "./link.js";

/// A page whose chunks are still separate files, so that they can be optimised.
pub(crate) struct SplitPage {
    folder: PathBuf,
    /// The names of each part's chunks, by the name of its split point.
    parts: BTreeMap<String, Vec<String>>,
}

impl SplitPage {
    /// Splits the module that cargo has built, and writes `base.js`, `base_bg.wasm` and the chunks into `folder`.
    ///
    /// Trunk's copy of the module cannot be used, because wasm-bindgen must run after the splitter.
    pub(crate) fn write(folder: &Path) -> Result<Self> {
        let whole = read(&target_folder().join(WASM_TARGET).join("wasm/playground-web.wasm"))?;
        let chunks = folder.join("chunks");
        let base = chunks.join("base.wasm");
        let mut options = Options::new(&whole);
        options.output_dir = &chunks;
        options.main_out_path = &base;
        options.link_name = LINK_SCRIPT;
        let split = transform(options).map_err(|error| anyhow!("cannot split the page: {error:#}"))?;
        let page = Self { folder: folder.into(), parts: split.prefetch_map.into_iter().collect() };
        page.bind(&base)?;
        fs::remove_file(base)?;
        Ok(page)
    }

    /// Replaces the chunks by [files](crate::packing), such as `multi-paxos.wasm`. Returns the files' names without that ending.
    ///
    /// A file is a wasm module with only custom sections, so hosts compress it like any module. The section `contents` is a
    /// [`PartFile`](crate::packing::PartFile) in JSON, and each other section holds a chunk. `static/part-file.js` reads the file.
    pub(crate) fn pack(self) -> Result<Vec<String>> {
        let read_chunk = |chunk: &String| read(&self.folder.join(format!("chunks/{chunk}.wasm")));
        let mut chunks = BTreeMap::new();
        for chunk in BTreeSet::from_iter(self.parts.values().flatten()) {
            chunks.insert(chunk.as_str(), read_chunk(chunk)?);
        }
        let parts = self.parts.iter().map(|(split_point, chunks)| (part_name(split_point), chunks.clone()));
        let files = packing::files(&parts.collect(), |chunk| chunks[chunk].len());
        for (name, contents) in &files {
            let mut file = Module::new();
            let listed =
                serde_json::json!({ "chunks": contents.chunks, "needs": contents.needs }).to_string();
            file.section(&CustomSection { name: "contents".into(), data: listed.as_bytes().into() });
            for chunk in &contents.chunks {
                file.section(&CustomSection { name: chunk.into(), data: (&chunks[chunk.as_str()]).into() });
            }
            fs::write(self.folder.join(format!("{name}.wasm")), file.finish())?;
        }
        fs::remove_dir_all(self.folder.join("chunks"))?;
        Ok(files.into_keys().collect())
    }

    /// Runs wasm-bindgen on the base, and bundles its script with the code that loads parts.
    fn bind(&self, base: &Path) -> Result<()> {
        let output = bindings_folder();
        let mut bindgen = program("wasm-bindgen");
        // The chunks import the linker's exports, such as the table of functions.
        bindgen
            .args(["--target=web", "--no-typescript", "--keep-lld-exports", "--out-dir"])
            .arg(&output)
            .arg(base);
        run(Toolbox::gather_all(&[Tool::WasmBindgen])?.equip(&mut bindgen))?;
        fs::copy(output.join("base_bg.wasm"), self.folder.join("base_bg.wasm"))?;

        // The splitter's own script would request each chunk by itself, and from an address that a saved HTML file lacks.
        let mut script =
            String::from("import { initSync } from './base.js';\nimport { partLoader } from './parts.js';\n");
        for split_point in self.parts.keys() {
            let name = part_name(split_point);
            writeln!(
                script,
                "export const __wasm_split_load_{split_point} = partLoader('{name}', initSync);"
            )?;
        }
        fs::write(output.join(LINK_SCRIPT), script)?;
        for name in ["parts.js", "part-file.js"] {
            fs::copy(root().join("static").join(name), output.join(name))?;
        }
        crate::bundle::write_bindings(&output.join("base.js"), &self.folder)
    }
}

/// Returns the folder of wasm-bindgen's output for the last release. Its `base_bg.wasm` still has the names of the functions.
pub(crate) fn bindings_folder() -> PathBuf {
    target_folder().join("page-bindings")
}

/// Returns the name of a split point's part. For a protocol, that is its slug.
fn part_name(split_point: &str) -> String {
    split_point.replace('_', "-")
}
