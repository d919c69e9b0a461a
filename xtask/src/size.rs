//! Prints the compressed sizes of the files that load after the page, and fails if they exceed `tests/budget.toml`.
//!
//! The page itself has ceilings on journeys, which `tests/tests/e2e/journeys.rs` measures in a browser.

use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::command::{output_of, program, root};
use crate::folder::files_under;
use crate::manual;
use crate::tools::{Tool, Toolbox};

/// Node.js compresses, because it has an optimised brotli. Compiling one would take longer than measuring.
pub(crate) const TOOLS: [Tool; 1] = [Tool::Node];

/// A Node.js script whose arguments are a Brotli quality level and file paths. It prints the files' total size uncompressed,
/// with gzip at level 6 (which web servers use on the fly), and with Brotli.
const SCRIPT: &str = "
    const [quality, ...paths] = process.argv.slice(1);
    const files = paths.map((path) => fs.readFileSync(path));
    const total = (compress) => files.reduce((sum, file) => sum + compress(file).length, 0);
    const brotli = (file) => zlib.brotliCompressSync(file, { params: { [zlib.constants.BROTLI_PARAM_QUALITY]: Number(quality) } });
    console.log([(file) => file, zlib.gzipSync, brotli].map(total).join(' '));";

/// A Brotli compression level.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Quality {
    /// The level used to check the size budget, because `Best` takes minutes.
    Fast = 5,
    /// The level that web hosts use for precompressed files.
    Best = 11,
}

/// Prints the download sizes of the built `site` at both Brotli levels, and fails if they exceed the size budget.
pub(crate) fn print(site: &Path) -> Result<()> {
    let toolbox = Toolbox::gather_all(&TOOLS)?;
    let sizes = Sizes::of(&toolbox, site, Quality::Fast)?;
    println!("{}", sizes.table()?);
    println!("{}", Sizes::of(&toolbox, site, Quality::Best)?.table()?);
    sizes.check().map(drop)
}

/// The total size of some files, each compressed by itself.
#[derive(Clone, Copy, Debug)]
struct Size {
    raw_bytes: u64,
    gzip_bytes: u64,
    brotli_bytes: u64,
}

/// The sizes of a site.
#[derive(Debug)]
pub(crate) struct Sizes {
    /// The base and all parts of the module.
    page: Size,
    /// The interpreter and the editor.
    programs: Size,
    /// The size of the example WASI module.
    modules: Size,
    manual: Size,
    /// The site's search with its texts.
    search: Size,
    /// The size of the precomputed check results of the built-in lessons.
    lessons: Size,
    /// What else the service worker stores.
    rest: Size,
    quality: Quality,
    budget: toml::Table,
}

impl Sizes {
    /// Measures the site in a folder.
    pub(crate) fn of(toolbox: &Toolbox, site: &Path, quality: Quality) -> Result<Self> {
        let folder_with = |name: &str| {
            let folder = entries(site)?.into_iter().find(|path| path.join(name).is_file());
            folder.with_context(|| format!("the site has no {name}"))
        };
        let programs_folder = folder_with("quickjs.wasm")?;
        let (lessons_folder, modules_folder) = (folder_with("raft.bin")?, folder_with("example.wasm")?);
        let search_folder = folder_with("texts.json")?;
        let manual_folder = site.join(manual::FOLDER);
        let service_worker = site.join("service-worker.js");
        let page_folder = folder_with("base_bg.wasm")?;
        let mut other_files = vec![service_worker];
        // The service worker does not store `hosts/`, and the link previews have a test of their size.
        let is_stored = |path: &&PathBuf| {
            path.is_dir()
                && ![
                    &page_folder,
                    &programs_folder,
                    &modules_folder,
                    &manual_folder,
                    &lessons_folder,
                    &search_folder,
                ]
                .contains(path)
                && !path.ends_with("hosts")
                && !path.ends_with(crate::previews::FOLDER)
        };
        for folder in entries(site)?.iter().filter(is_stored) {
            other_files.extend(files(folder)?);
        }
        let measure = |paths: &[PathBuf]| measure(toolbox.equip(&mut program("node")), quality, paths);
        let page = measure(&files(&page_folder)?)?;
        let budget = fs::read_to_string(root().join("tests/budget.toml"))?.parse()?;
        let programs = measure(&files(&programs_folder)?)?;
        let modules = measure(&files(&modules_folder)?)?;
        let search = measure(&files(&search_folder)?)?;
        let manual = measure(&files_under(&manual_folder)?)?;
        let (lessons, rest) = (measure(&files(&lessons_folder)?)?, measure(&other_files)?);
        Ok(Self { page, programs, modules, manual, search, lessons, rest, quality, budget })
    }

    /// Returns each part with its size and its ceiling in bytes.
    fn parts(&self) -> Result<Vec<(&'static str, Size, u64)>> {
        let with_ceiling = |(name, size)| {
            let key = format!("{name}_brotli_bytes_max");
            let bytes_max = self.budget.get(&key).and_then(toml::Value::as_integer);
            Ok((name, size, bytes_max.with_context(|| format!("tests/budget.toml lacks {key}"))?.try_into()?))
        };
        [
            ("page", self.page),
            ("programs", self.programs),
            ("modules", self.modules),
            ("manual", self.manual),
            ("search", self.search),
            ("lessons", self.lessons),
            ("rest", self.rest),
        ]
        .into_iter()
        .map(with_ceiling)
        .collect()
    }

    /// Formats the sizes as a table, in kilobytes (1,000 bytes). At `Quality::Fast`, adds a column with the size budget.
    pub(crate) fn table(&self) -> Result<String> {
        let budget_cell =
            |text: String| if self.quality == Quality::Fast { format!("{text:>10}") } else { String::new() };
        let brotli = format!("brotli {}", self.quality as u8);
        let mut table =
            format!("{:<8}{:>10}{:>10}{brotli:>12}{}\n", "KB", "raw", "gzip", budget_cell("budget".into()));
        for (name, size, bytes_max) in self.parts()? {
            let [raw, gzip, brotli, limit] =
                [size.raw_bytes, size.gzip_bytes, size.brotli_bytes, bytes_max].map(kilobytes);
            writeln!(table, "{name:<8}{raw:>10}{gzip:>10}{brotli:>12}{}", budget_cell(limit.to_string()))?;
        }
        Ok(table)
    }

    /// Fails if a part exceeds its ceiling. Otherwise returns a summary in one line.
    pub(crate) fn check(&self) -> Result<String> {
        let parts = self.parts()?.into_iter();
        let over: Vec<_> =
            parts.filter(|(_, size, max)| size.brotli_bytes > *max).map(|(name, ..)| name).collect();
        ensure!(over.is_empty(), "larger than tests/budget.toml allows: {}", over.join(" and "));
        Ok(format!("page {} KB (brotli {})", kilobytes(self.page.brotli_bytes), self.quality as u8))
    }
}

fn measure(node: &mut Command, quality: Quality, paths: &[PathBuf]) -> Result<Size> {
    let quality = (quality as u8).to_string();
    let output =
        output_of(node.args(["--input-type=commonjs", "--eval", SCRIPT, "--", &quality]).args(paths));
    let output = output.context("node could not compress the site's files")?;
    let sizes: Vec<u64> = output.split(' ').map(str::parse).collect::<Result<_, _>>()?;
    let [raw_bytes, gzip_bytes, brotli_bytes] =
        sizes.try_into().ok().context("node printed no three sizes")?;
    Ok(Size { raw_bytes, gzip_bytes, brotli_bytes })
}

/// Returns the files directly in a folder.
fn files(folder: &Path) -> Result<Vec<PathBuf>> {
    Ok(entries(folder)?.into_iter().filter(|path| path.is_file()).collect())
}

fn entries(folder: &Path) -> Result<Vec<PathBuf>> {
    let entries = fs::read_dir(folder)
        .with_context(|| format!("cannot read {}: build the site first", folder.display()))?;
    entries.map(|entry| Ok(entry?.path())).collect()
}

/// Converts to thousands of bytes, rounding up.
fn kilobytes(bytes: u64) -> u64 {
    bytes.div_ceil(1000)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_part_may_reach_its_ceiling_but_not_exceed_it() {
        let check = |page, programs| {
            let size = |brotli_bytes| Size { raw_bytes: 0, gzip_bytes: 0, brotli_bytes };
            let budget = "page_brotli_bytes_max = 1500\n\
                          programs_brotli_bytes_max = 300\nsearch_brotli_bytes_max = 1\nmanual_brotli_bytes_max = 1\n\
                          lessons_brotli_bytes_max = 1\nrest_brotli_bytes_max = 1\nmodules_brotli_bytes_max = 1";
            let sizes = Sizes {
                page: size(page),
                programs: size(programs),
                modules: size(1),
                manual: size(1),
                search: size(1),
                lessons: size(1),
                rest: size(1),
                quality: Quality::Fast,
                budget: budget.parse().unwrap(),
            };
            sizes.check().unwrap_or_else(|error| error.to_string())
        };
        assert_eq!(check(1_001, 300), "page 2 KB (brotli 5)");
        assert_eq!(check(1_501, 301), "larger than tests/budget.toml allows: page and programs");
    }
}
