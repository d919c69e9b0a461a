//! Reads the answers and the roster from disk.

use crate::error::{Result, error};
use crate::input::file::read_up_to;
use playground_course::homework::{ARCHIVE_BYTES_MAX, FILE_BYTES_MAX, File, Source, check_folder_size};
use std::io::Read;
use std::path::{MAIN_SEPARATOR, Path};
use walkdir::{DirEntry, WalkDir};

/// Reads a file, a folder, or `input` for `-`.
pub(super) fn read_source(path: &Path, input: &mut dyn Read) -> Result<Source> {
    if !path.is_dir() {
        return read_file(path, input).map(Source::File);
    }
    let (folder, mut files, mut total) = (path.display().to_string(), vec![], 0);
    // One student's repository must not take up the limit on files.
    let is_read =
        |own: &DirEntry| own.depth() == 0 || own.file_name() != ".git" && own.file_name() != "node_modules";
    for entry in WalkDir::new(path).into_iter().filter_entry(is_read) {
        let entry = entry.map_err(|error| error!("“{folder}” can't be read: {error}"))?;
        if entry.path().is_file() {
            let name = entry
                .path()
                .strip_prefix(path)
                .unwrap_or(entry.path())
                .to_string_lossy()
                .replace(MAIN_SEPARATOR, "/");
            // A student's symbolic link could point to any file of the lecturer, so it counts as an empty file.
            let bytes = if entry.path_is_symlink() {
                vec![]
            } else {
                read_up_to(entry.path(), input, FILE_BYTES_MAX)?
            };
            total += bytes.len();
            check_folder_size(files.len() + 1, total)
                .map_err(|why| error!("“{folder}” {why}: the limit is reached at “{name}”"))?;
            files.push(File { name, bytes });
        }
    }
    Ok(Source::Folder(folder, files))
}

/// Reads a file, or `input` for `-`.
pub(in crate::commands) fn read_file(path: &Path, input: &mut dyn Read) -> Result<File> {
    Ok(File { name: path.display().to_string(), bytes: read_up_to(path, input, ARCHIVE_BYTES_MAX)? })
}
