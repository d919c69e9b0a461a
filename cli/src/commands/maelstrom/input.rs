//! Finds the stored run that a path means, and reads its files.

use crate::error::{Error, Result, error};
use playground_maelstrom::store::{self, BYTES_MAX, File, NO_RUN};
use std::collections::BTreeMap;
use std::fs;
use std::io::{self, Read};
use std::path::{MAIN_SEPARATOR, Path, PathBuf};

/// The number of folders in `maelstrom/store/WORKLOAD/TIME`, so that a project's folder can be given.
const DEPTH_MAX: usize = 4;
/// The names of Maelstrom's symbolic links to its newest run.
const LINK_NAMES: [&str; 2] = ["latest", "current"];

/// The files of one run.
pub(super) struct Input {
    pub files: Vec<File>,
    /// Which run was chosen and what was left out, if there was a choice.
    pub note: Option<String>,
}

/// Reads the files of one recorded test run. `path` is either one of those files, or a folder from which the newest run is taken.
pub(super) fn files(path: &Path) -> Result<Input> {
    files_within(path, BYTES_MAX)
}

fn files_within(path: &Path, bytes_max: usize) -> Result<Input> {
    let path = &link_target(path).unwrap_or_else(|| path.into());
    let is_folder = fs::metadata(path).map_err(|why| unreadable(path, &why))?.is_dir();
    let found = if is_folder {
        list(path, DEPTH_MAX).map_err(|why| unreadable(path, &why))?
    } else {
        with_siblings(path)
    };
    let mut runs = store::runs(found.keys().map(String::as_str));
    runs.retain(|run| is_folder || run.files.contains(&key(path)));
    let run = runs.first().ok_or_else(|| error!("{}: {NO_RUN}", path.display()))?;
    let mut notes = vec![];
    if runs.len() > 1 {
        notes.push(format!("Opened the newest of {} runs: {}", runs.len(), run.path));
    }
    let (mut files, mut bytes_left) = (vec![], bytes_max);
    for name in &run.files {
        match read_within(&found[name], bytes_left).map_err(|why| unreadable(&found[name], &why))? {
            Some(bytes) => {
                bytes_left -= bytes.len();
                files.push(File { path: name.clone(), bytes });
            }
            None if files.is_empty() => return Err(error!("{name} is larger than {} MiB", bytes_max >> 20)),
            None => notes.push(format!("Left out {name}: a run may have at most {} MiB.", bytes_max >> 20)),
        }
    }
    Ok(Input { files, note: (!notes.is_empty()).then(|| notes.join("\n")) })
}

/// Follows one of Maelstrom's links that Git has checked out as a text file, as it does on Windows.
fn link_target(path: &Path) -> Option<PathBuf> {
    let name = path.file_name().filter(|name| LINK_NAMES.iter().any(|link| name == link))?;
    let folder = path.parent()?;
    let text = String::from_utf8(read_within(&folder.join(name), 1_000).ok()??).ok()?;
    Some(folder.join(text.trim()))
}

/// Returns a map from file name to path that contains `path`. If `path` is part of a Maelstrom run, such as `history.edn`,
/// the map also contains the other files needed to load that run.
fn with_siblings(path: &Path) -> BTreeMap<String, PathBuf> {
    let folder = path.parent().filter(|_| store::is_run_file(&key(path)));
    let mut found = folder.and_then(|folder| list(folder, 0).ok()).unwrap_or_default();
    found.insert(key(path), path.into());
    found
}

/// Returns the needed files in and below a folder. Hidden, linked and unreadable folders in it are skipped.
fn list(folder: &Path, depth: usize) -> io::Result<BTreeMap<String, PathBuf>> {
    let mut found = BTreeMap::new();
    let mut folders = vec![];
    for entry in fs::read_dir(folder.join("."))? {
        let entry = entry?;
        let path = folder.join(entry.file_name());
        if entry.file_type()?.is_dir() && !entry.file_name().as_encoded_bytes().starts_with(b".") {
            folders.push(path);
        } else if store::is_needed(&key(&path)) && path.is_file() {
            found.insert(key(&path), path);
        }
    }
    // A run that is found at the depth limit still needs its journal and logs.
    if depth > 0 || !found.is_empty() {
        found.extend(folders.iter().filter_map(|inner| list(inner, depth.saturating_sub(1)).ok()).flatten());
    }
    Ok(found)
}

/// Returns a path as the store reader takes it.
fn key(path: &Path) -> String {
    path.components().collect::<PathBuf>().to_string_lossy().replace(MAIN_SEPARATOR, "/")
}

/// Returns the content of a file or pipe, unless it is larger than the limit.
fn read_within(path: &Path, bytes_max: usize) -> io::Result<Option<Vec<u8>>> {
    let file = fs::File::open(path)?;
    if file.metadata()?.len() > bytes_max as u64 {
        return Ok(None);
    }
    let mut bytes = vec![];
    file.take(bytes_max as u64 + 1).read_to_end(&mut bytes)?;
    Ok((bytes.len() <= bytes_max).then_some(bytes))
}

fn unreadable(path: &Path, why: &io::Error) -> Error {
    match fs::read_link(path) {
        Ok(target) => {
            error!("“{}” links to “{}”, which can't be read: {why}", path.display(), target.display())
        }
        Err(_) => error!("“{}” can't be read: {why}", path.display()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const OLD: &str = "store/echo/20240101T000000.000Z";
    const NEW: &str = "store/kafka/20250101T000000.000Z.recording.gz";

    /// Returns the paths that are read from a sample store and the note, or the error.
    fn open(path: &str, bytes_max: usize) -> String {
        let root = tempfile::tempdir().unwrap();
        let old_files = ["history.edn", "rate.png", "node-logs/n0.log"].map(|name| format!("{OLD}/{name}"));
        for name in old_files.iter().map(String::as_str).chain([NEW, "notes/a.txt"]) {
            let path = root.path().join(name);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::File::create(path).unwrap().set_len(1 << 20).unwrap();
        }
        fs::write(root.path().join("store/latest"), OLD.trim_start_matches("store/")).unwrap();
        let lines: Vec<_> = match files_within(&root.path().join(path), bytes_max) {
            Ok(input) => input.files.into_iter().map(|file| file.path).chain(input.note).collect(),
            Err(Error::Message(message)) => vec![message.replace(MAIN_SEPARATOR, "/")],
            Err(other) => panic!("{other:?}"),
        };
        lines.join("\n").replace(&format!("{}/", key(root.path())), "")
    }

    #[test]
    fn a_store_means_its_newest_run() {
        assert_eq!(open("store", BYTES_MAX), format!("{NEW}\nOpened the newest of 2 runs: {NEW}"));
        assert_eq!(open("notes", BYTES_MAX), format!("notes: {NO_RUN}"));
    }

    #[test]
    fn a_run_is_found_by_its_folder_its_history_or_a_link() {
        for path in ["store/echo/", OLD, &format!("{OLD}//history.edn"), "store/latest"] {
            assert_eq!(open(path, BYTES_MAX), format!("{OLD}/history.edn\n{OLD}/node-logs/n0.log"));
        }
        assert_eq!(open("notes/a.txt", BYTES_MAX), "notes/a.txt");
    }

    #[test]
    fn files_beyond_the_limit_are_left_out() {
        let note = format!("Left out {OLD}/node-logs/n0.log: a run may have at most 1 MiB.");
        assert_eq!(open(OLD, 1 << 20), format!("{OLD}/history.edn\n{note}"));
        assert_eq!(open(NEW, 0), format!("{NEW} is larger than 0 MiB"));
    }
}
