//! `cargo xtask install`: installs `quorum`, and beside it the site with which it shows recordings.

use std::io::Cursor;
use std::path::{self, Path, PathBuf};
use std::{env, fs};

use anyhow::{Context, Result, ensure};
use zip::ZipArchive;

use crate::command::{self, cargo};
use crate::{notices, package, site};

/// The site's folder under the root. `quorum` looks for it there, from its own place in `bin/`.
const SITE_FOLDER: &str = "share/quorum-playground";

/// Builds both, and installs them under a root: by default, cargo's.
pub(crate) fn run(root: Option<PathBuf>) -> Result<()> {
    let root = root.or_else(default_root).context("there is no home folder: choose a folder with --root")?;
    let root = path::absolute(root)?;
    let folder = root.join(SITE_FOLDER);
    ensure_replaceable(&folder)?;
    let archive = package::site_archive(&site::Protocols::All)?;
    command::run(cargo().args(["install", "--locked", "--path", "cli", "--root"]).arg(&root))?;
    replace_site(&folder, &archive).with_context(|| format!("cannot write {}", folder.display()))?;
    println!("quorum is in {}, and its site in {}", root.join("bin").display(), folder.display());
    Ok(())
}

fn default_root() -> Option<PathBuf> {
    let named = ["CARGO_INSTALL_ROOT", "CARGO_HOME"]
        .into_iter()
        .filter_map(env::var_os)
        .find(|root| !root.is_empty());
    named.map(PathBuf::from).or_else(|| Some(env::home_dir()?.join(".cargo")))
}

/// Fails if a folder holds something other than an installed site, such as a checkout of the same name.
fn ensure_replaceable(folder: &Path) -> Result<()> {
    let is_site = ["index.html", notices::FILE_NAME].iter().all(|name| folder.join(name).is_file());
    let is_free = !folder.exists() || fs::read_dir(folder).is_ok_and(|mut entries| entries.next().is_none());
    ensure!(
        is_site || is_free,
        "{} is not an installed site: move it, or choose another --root",
        folder.display()
    );
    Ok(())
}

/// Unpacks a site's archive. An earlier site stays until the new one is complete.
fn replace_site(folder: &Path, archive: &[u8]) -> Result<()> {
    let remove = |folder: &Path| if folder.exists() { fs::remove_dir_all(folder) } else { Ok(()) };
    let staged = folder.with_extension("unpacking");
    remove(&staged)?;
    fs::create_dir_all(&staged)?;
    ZipArchive::new(Cursor::new(archive))?.extract(&staged)?;
    remove(folder)?;
    Ok(fs::rename(staged, folder)?)
}

#[cfg(test)]
mod tests {
    use tempfile::TempDir;
    use walkdir::WalkDir;

    use super::*;

    fn archive_with_worker(folder: &str) -> Result<Vec<u8>> {
        let site = TempDir::new()?;
        fs::write(site.path().join("index.html"), folder)?;
        fs::create_dir(site.path().join(folder))?;
        fs::write(site.path().join(folder).join("worker.js"), "")?;
        package::archive(site.path(), "notices", zip::DateTime::default())
    }

    #[test]
    fn a_site_is_replaced_whole_or_not_at_all() -> Result<()> {
        let root = TempDir::new()?;
        let folder = root.path().join(SITE_FOLDER);
        replace_site(&folder, &archive_with_worker("old")?)?;
        assert!(replace_site(&folder, b"damaged").is_err());
        assert_eq!(fs::read_to_string(folder.join("index.html"))?, "old");

        ensure_replaceable(&folder)?;
        replace_site(&folder, &archive_with_worker("new")?)?;
        let entries = WalkDir::new(root.path()).min_depth(3).sort_by_file_name().into_iter();
        let names: Result<Vec<_>> =
            entries.map(|entry| package::entry_name(entry?.path().strip_prefix(&folder)?)).collect();
        assert_eq!(
            names?,
            ["LICENSE-APACHE", "LICENSE-MIT", notices::FILE_NAME, "index.html", "new", "new/worker.js"]
        );
        Ok(())
    }

    #[test]
    fn a_folder_with_other_files_is_not_replaced() -> Result<()> {
        let folder = TempDir::new()?;
        ensure_replaceable(folder.path())?;
        ensure_replaceable(&folder.path().join("missing"))?;
        fs::write(folder.path().join("Cargo.toml"), "")?;
        assert!(ensure_replaceable(folder.path()).is_err());
        Ok(())
    }
}
