//! Names, checks and writes the files of an export.

use crate::error::{Result, error};
use crate::input::run::Run;
use playground_export::file_numbers;
use same_file::Handle;
use std::path::{Path, PathBuf};

/// Returns `step-01.png` to `step-12.png` for `step.png`.
pub(super) fn numbered(path: &Path, count: usize) -> Vec<PathBuf> {
    let named = |number: String| {
        let mut name = path.file_stem().unwrap_or_default().to_owned();
        name.push(number);
        name.extend(path.extension().into_iter().flat_map(|extension| [".".as_ref(), extension]));
        path.with_file_name(name)
    };
    file_numbers(count).map(named).collect()
}

/// Validates the output `path`: its folder must exist, and it must not be the file that `run` was read from, even through a symlink.
pub(super) fn check(path: &Path, run: &Run) -> Result<()> {
    let name = path.display();
    if let Some(folder) = path.parent().filter(|folder| *folder != Path::new("") && !folder.is_dir()) {
        return Err(error!("“{name}” can't be written: there is no folder “{}”", folder.display()));
    }
    let input = match run {
        Run::Text { name, .. } if name == "-" => Handle::stdin().ok(),
        Run::Text { name, .. } => identity(Path::new(name)),
        Run::Address(_) => None,
    };
    if input.is_some() && input == identity(path) {
        return Err(error!(
            "“{name}” is the file with the run, and would be overwritten: choose another name"
        ));
    }
    Ok(())
}

pub(super) fn write(path: &Path, bytes: &[u8]) -> Result<()> {
    std::fs::write(path, bytes).map_err(|error| error!("“{}” can't be written: {error}", path.display()))
}

/// Identifies a regular file. Opening a named pipe would wait for its writer.
fn identity(path: &Path) -> Option<Handle> {
    path.is_file().then(|| Handle::from_path(path).ok())?
}
