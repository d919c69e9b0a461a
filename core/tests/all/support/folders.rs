//! Where the protocols' source folders are.

use std::fs;
use std::path::{Path, PathBuf};

/// Returns the folder `core/`.
pub(crate) fn core_folder() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap()
}

/// Returns the folder of every protocol, sorted by path.
pub(crate) fn protocol_folders() -> Vec<PathBuf> {
    let children = |folder: PathBuf| fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let packages = children(core_folder().join("protocols"));
    let mut folders: Vec<_> = packages.flat_map(|package| children(package.join("src"))).collect();
    folders.retain(|folder| folder.is_dir());
    folders.sort();
    folders
}

/// Returns the folder of a protocol, given its slug or the folder's name.
pub(crate) fn protocol_folder(slug: &str) -> PathBuf {
    let name = slug.replace('-', "_");
    let folder = protocol_folders().into_iter().find(|folder| folder.ends_with(&name));
    folder.unwrap_or_else(|| panic!("no crate in core/protocols has a folder {name}"))
}
