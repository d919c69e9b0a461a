//! The files of one of Maelstrom's runs.
//!
//! A Git LFS pointer counts as a missing file, and so does an empty `history.edn`.

use super::runs::split;
use super::{BYTES_MAX, Error, File, Run};
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

pub(super) const HISTORY_EDN: &str = "history.edn";
pub(super) const HISTORY_TXT: &str = "history.txt";
pub(super) const JOURNAL: &str = "net-journal";
pub(super) const LOG: &str = "jepsen.log";
pub(super) const NODE_LOGS: &str = "node-logs";
pub(super) const RESULTS: &str = "results.edn";
pub(super) const TEST: &str = "test.jepsen";

/// The files of a run that have content, by their paths in its folder.
pub(super) struct Folder<'a> {
    pub path: &'a str,
    pub has_lfs_pointers: bool,
    files: BTreeMap<&'a str, &'a File>,
}

impl<'a> Folder<'a> {
    pub(super) fn new(run: &'a Run, all: &'a [File]) -> Result<Self, Error> {
        let paths: BTreeSet<_> = run.files.iter().collect();
        let (pointers, files): (Vec<_>, Vec<_>) =
            all.iter().filter(|file| paths.contains(&file.path)).partition(|file| is_lfs_pointer(file));
        if files.is_empty() {
            return Err(Error::new(&run.path, "found only Git LFS pointers: run `git lfs pull`"));
        }
        if files.iter().map(|file| file.bytes.len()).sum::<usize>() > BYTES_MAX {
            return Err(Error::new(&run.path, format!("a run may have at most {} MiB", BYTES_MAX >> 20)));
        }
        let files = files.into_iter().map(|file| match file.path[run.path.len()..].trim_start_matches('/') {
            // A file on its own is a history, whatever its name.
            "" if file.path.ends_with(".txt") => (HISTORY_TXT, file),
            "" => (HISTORY_EDN, file),
            name => (name, file),
        });
        Ok(Self { path: &run.path, has_lfs_pointers: !pointers.is_empty(), files: files.collect() })
    }

    pub(super) fn file(&self, name: &str) -> Option<&'a File> {
        self.files.get(name).copied()
    }

    /// Returns a file's text, which is empty if it is missing.
    pub(super) fn text(&self, name: &str) -> Cow<'a, str> {
        String::from_utf8_lossy(self.file(name).map_or(&[], |file| &file.bytes))
    }

    /// Returns the journal's files. Each of Maelstrom's threads writes its own.
    pub(super) fn stripes(&self) -> impl Iterator<Item = (&'a str, &'a [u8])> {
        self.files
            .iter()
            .filter(|(name, _)| split(name).0 == JOURNAL)
            .map(|(name, file)| (*name, &*file.bytes))
    }
}

pub(super) fn is_lfs_pointer(file: &File) -> bool {
    file.bytes.starts_with(b"version https://git-lfs.github.com/")
}
