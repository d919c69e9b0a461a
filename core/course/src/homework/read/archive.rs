//! Unpacks a ZIP archive in memory, within limits that do not rely on the sizes that it declares.

use crate::homework::input::{File, check_folder_size};
use crate::homework::label::label;
use std::fmt::Display;
use std::io::{Cursor, Read};
use zip::ZipArchive;

pub(super) struct Archive<'a>(ZipArchive<Cursor<&'a [u8]>>);

impl<'a> Archive<'a> {
    pub(super) fn open(bytes: &'a [u8]) -> Result<Self, String> {
        check_folder_size(0, bytes.len())?;
        ZipArchive::new(Cursor::new(bytes)).map(Self).map_err(unreadable)
    }

    pub(super) fn has(&self, path: &str) -> bool {
        self.0.index_for_name(path).is_some()
    }

    /// Returns the archive's files, each truncated to `file_bytes_max + 1` bytes.
    pub(super) fn unpack(&mut self, file_bytes_max: usize) -> Result<Vec<File>, String> {
        let (mut files, mut total) = (vec![], 0);
        for index in 0..self.0.len() {
            let entry = self.0.by_index(index).map_err(unreadable)?;
            if entry.is_dir() {
                continue;
            }
            // Many programs write names in UTF-8 without declaring it.
            let name = str::from_utf8(entry.name_raw()).map(Into::into).or_else(|_| entry.name());
            let (name, mut bytes) = (name.map_err(unreadable)?.replace('\\', "/"), vec![]);
            total += entry.take(file_bytes_max as u64 + 1).read_to_end(&mut bytes).map_err(unreadable)?;
            check_folder_size(files.len() + 1, total)
                .map_err(|why| format!("{why}: the limit is reached at “{}”", label(&name)))?;
            files.push(File { name, bytes });
        }
        Ok(files)
    }
}

pub(super) fn unreadable(why: impl Display) -> String {
    format!(
        "is a workbook or ZIP archive that cannot be read ({}): download it again",
        label(&why.to_string())
    )
}
