//! A lecturer's folder of lessons. Each request reads it again, so a reload shows an edit.

use super::files::name_in_site;
use crate::error::{Result, error};
use crate::input::file::read_bytes;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use std::path::{Path, PathBuf};
use walkdir::{DirEntry, WalkDir};

/// URL path under which the user's lessons are served, relative to the site root.
pub(super) const FOLDER: &str = "lessons/";

const DEPTH_MAX: usize = 4;
/// Maximum number of directory entries to scan, in case the user names a huge folder by mistake.
const ENTRIES_MAX: usize = 20_000;
/// Maximum number of warnings at startup about possible lessons that are not served.
const UNLISTED_MAX: usize = 10;
const FILE_BYTES_MAX: usize = 32 << 20;
/// Extensions of the files that are served: lessons and images. Other files, such as a spreadsheet of grades, stay private.
const EXTENSIONS: [&str; 8] = ["md", "png", "jpg", "jpeg", "gif", "webp", "avif", "svg"];
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'/').remove(b'.').remove(b'-').remove(b'_');

pub(crate) struct Lessons(PathBuf);

impl Lessons {
    /// Opens a folder of lessons. Fails if `folder` does not exist or contains no lesson that can be served.
    pub(crate) fn open(folder: &Path) -> Result<Self> {
        let (lessons, name) = (Self(folder.into()), folder.display());
        if !folder.is_dir() {
            return Err(error!("there is no folder “{name}”: wanted the folder that has your lessons"));
        }
        if lessons.lesson_names().next().is_none() {
            let unlisted =
                lessons.unlisted().next().map(|(file, why)| format!(". “{file}” is not served: {why}"));
            return Err(error!(
                "“{name}” has no lesson: wanted files that end in .md{}",
                unlisted.unwrap_or_default()
            ));
        }
        Ok(lessons)
    }

    /// Returns the contents of the file named `wanted`, or the reason why it is not served.
    /// To prevent path traversal, `wanted` is only compared with the folder's listing, and is never used as a path.
    pub(super) fn read(&self, wanted: &str) -> Result<Vec<u8>, String> {
        let mut count = 0;
        for (name, entry) in self.entries() {
            count += 1;
            match (wanted.strip_prefix(&name), refusal(&entry)) {
                (Some(""), Some(why)) => return Err(why.into()),
                (Some(rest), Some(why)) if rest.starts_with('/') => return Err(format!("{why} (“{name}”)")),
                (Some("" | "/"), None) if entry.file_type().is_dir() => return Err("it is a folder".into()),
                (Some(""), None) => return read_file(entry.path()),
                _ => {}
            }
        }
        Err(match count {
            ENTRIES_MAX => format!("it is not among the first {ENTRIES_MAX} files of the folder"),
            _ => "the folder has no file with exactly that name".into(),
        })
    }

    /// Returns the names of up to `UNLISTED_MAX` non-hidden Markdown files and subfolders that are not served, each with the reason.
    pub(super) fn unlisted(&self) -> impl Iterator<Item = (String, &'static str)> {
        let may_be_lesson =
            |path: &Path| matches!(extension(path).as_str(), "md" | "markdown") || path.is_dir();
        self.entries()
            .filter(move |(_, entry)| !is_hidden(entry) && may_be_lesson(entry.path()))
            .filter_map(|(name, entry)| Some((name, refusal(&entry)?)))
            .take(UNLISTED_MAX)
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
        self.entries()
            .filter(|(_, entry)| {
                entry.file_type().is_file() && extension(entry.path()) == "md" && refusal(entry).is_none()
            })
            .map(|(name, _)| name)
    }

    /// Walks the folder in natural sort order, yielding each entry with its relative path.
    /// A subfolder that is not served is yielded, but its contents are skipped.
    fn entries(&self) -> impl Iterator<Item = (String, DirEntry)> {
        let key = |entry: &DirEntry| entry.file_name().to_string_lossy().to_lowercase();
        let order =
            move |one: &DirEntry, other: &DirEntry| alphanumeric_sort::compare_str(key(one), key(other));
        let mut walk = WalkDir::new(&self.0).min_depth(1).sort_by(order).into_iter();
        let next = move || {
            let entry = walk.find_map(|entry| entry.ok())?;
            if entry.file_type().is_dir() && refusal(&entry).is_some() {
                walk.skip_current_dir();
            }
            Some((name_in_site(entry.path().strip_prefix(&self.0).ok()?), entry))
        };
        std::iter::from_fn(next).take(ENTRIES_MAX)
    }
}

/// Returns why a file is not served, or why a subfolder is not entered.
fn refusal(entry: &DirEntry) -> Option<&'static str> {
    if is_hidden(entry) {
        Some("names that begin with . or ~$ are hidden")
    } else if entry.file_type().is_symlink() {
        Some("symbolic links are not followed")
    } else if entry.file_type().is_dir() {
        (entry.depth() >= DEPTH_MAX).then_some("files may be at most three subfolders deep")
    } else if !entry.file_type().is_file() {
        Some("it is not a regular file")
    } else if !EXTENSIONS.contains(&extension(entry.path()).as_str()) {
        Some("wanted a lesson (.md) or a picture (.png, .jpg, .jpeg, .gif, .webp, .avif, .svg)")
    } else {
        None
    }
}

/// Returns whether an entry is hidden, or is an editor's lock file. Word's lock files begin with `~$`.
fn is_hidden(entry: &DirEntry) -> bool {
    let name = entry.file_name().to_string_lossy();
    name.starts_with('.') || name.starts_with("~$")
}

fn extension(path: &Path) -> String {
    path.extension().unwrap_or_default().to_string_lossy().to_lowercase()
}

fn read_file(path: &Path) -> Result<Vec<u8>, String> {
    let bytes = read_bytes(path, &mut std::io::empty(), FILE_BYTES_MAX).map_err(|error| error.to_string())?;
    if bytes.len() > FILE_BYTES_MAX {
        return Err(format!("it is larger than the limit of {} MB", FILE_BYTES_MAX >> 20));
    }
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn folder_with(names: &[&str]) -> (tempfile::TempDir, Lessons) {
        let folder = tempfile::tempdir().unwrap();
        for name in names {
            let path = folder.path().join(name);
            std::fs::create_dir_all(path.parent().unwrap()).unwrap();
            std::fs::write(path, name).unwrap();
        }
        let lessons = Lessons::open(folder.path()).unwrap();
        (folder, lessons)
    }

    #[test]
    fn the_list_is_in_natural_order_and_has_no_lock_files() {
        let (_folder, lessons) =
            folder_with(&["Week10.md", "week2.md", "~$week2.md", ".#week2.md", "10/a.md", "9/a.md"]);
        assert_eq!(Vec::from_iter(lessons.lesson_names()), ["9/a.md", "10/a.md", "week2.md", "Week10.md"]);
    }

    #[test]
    fn a_refusal_has_its_reason() {
        let (_folder, lessons) =
            folder_with(&["a/b/c/e.md", "a/b/c/d/e.md", ".git/a.md", "a.pdf", "a.markdown", "a.avif"]);
        for name in ["a/b/c/e.md", "a.avif"] {
            assert_eq!(lessons.read(name), Ok(name.into()));
        }
        for (name, why) in [
            ("a/b/c/d/e.md", "files may be at most three subfolders deep (“a/b/c/d”)"),
            (".git/a.md", "names that begin with . or ~$ are hidden (“.git”)"),
            ("a.pdf", &format!("wanted a lesson (.md) or a picture (.{})", EXTENSIONS[1..].join(", ."))),
            ("a/b/", "it is a folder"),
            ("A.avif", "the folder has no file with exactly that name"),
        ] {
            assert_eq!(lessons.read(name), Err(why.into()));
        }
        assert_eq!(Vec::from_iter(lessons.unlisted().map(|(name, _)| name)), ["a/b/c/d", "a.markdown"]);
    }
}
