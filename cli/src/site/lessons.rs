//! A lecturer's folder of lessons. Each request reads it again, so a reload shows an edit.

use super::files::name_in_site;
use crate::error::{Result, error};
use crate::input::file::read_bytes;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use std::path::{Path, PathBuf};
use walkdir::WalkDir;

/// The folder's address, relative to the page.
pub(super) const FOLDER: &str = "lessons/";

const DEPTH_MAX: usize = 4;
/// The most entries that are looked at. A folder that was named by mistake may be huge.
const ENTRIES_MAX: usize = 20_000;
const FILE_BYTES_MAX: usize = 32 << 20;
/// Lessons and their pictures. Other files, such as a table of marks, are not served.
const EXTENSIONS: [&str; 7] = ["md", "png", "jpg", "jpeg", "gif", "webp", "svg"];
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'/').remove(b'.').remove(b'-').remove(b'_');

pub(crate) struct Lessons(PathBuf);

impl Lessons {
    /// Opens a folder that has at least one lesson.
    pub(crate) fn open(folder: &Path) -> Result<Self> {
        let (lessons, name) = (Self(folder.into()), folder.display());
        if !folder.is_dir() {
            return Err(error!("there is no folder “{name}”: wanted the folder that has your lessons"));
        }
        if lessons.lesson_names().next().is_none() {
            return Err(error!("“{name}” has no lesson: wanted files that end in .md"));
        }
        Ok(lessons)
    }

    /// Returns a file by its address in the folder. The address is only compared with the files' names, and never becomes a path.
    pub(super) fn read(&self, address: &str) -> Option<Vec<u8>> {
        let wanted = percent_decode_str(address).decode_utf8().ok()?;
        let (_, path) = self.files().find(|(name, _)| *name == wanted)?;
        read_bytes(&path, &mut std::io::empty(), FILE_BYTES_MAX)
            .ok()
            .filter(|bytes| bytes.len() <= FILE_BYTES_MAX)
    }

    /// Returns a page that links to each lesson.
    pub(super) fn index(&self) -> String {
        let encode = |text: &str| utf8_percent_encode(text, ESCAPED).to_string();
        let item = |name: String| {
            // The name is part of an address, which is the value of a query parameter.
            let (address, text) = (encode(&encode(&name)), name.replace('&', "&amp;").replace('<', "&lt;"));
            format!("<li><a href=\"../?lesson={FOLDER}{address}\">{text}</a></li>\n")
        };
        include_str!("lessons.html")
            .replace("<!-- items -->", &self.lesson_names().map(item).collect::<String>())
    }

    fn lesson_names(&self) -> impl Iterator<Item = String> {
        self.files().map(|(name, _)| name).filter(|name| name.to_lowercase().ends_with(".md"))
    }

    /// Returns the name and the path of each file that is served. Hidden files and symbolic links are left out.
    fn files(&self) -> impl Iterator<Item = (String, PathBuf)> {
        let entries = WalkDir::new(&self.0).min_depth(1).max_depth(DEPTH_MAX).sort_by_file_name().into_iter();
        let visible = entries.filter_entry(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
        visible.take(ENTRIES_MAX).flatten().filter(|entry| entry.file_type().is_file()).filter_map(|entry| {
            let extension = entry.path().extension()?.to_str()?.to_lowercase();
            let name = name_in_site(entry.path().strip_prefix(&self.0).ok()?);
            EXTENSIONS.contains(&extension.as_str()).then(|| (name, entry.into_path()))
        })
    }
}
