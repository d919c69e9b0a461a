//! Reads a built site from a folder or a zip archive, and adapts it to a server that lives for one recording.

use playground_recording::file::VERSION;
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, Error, Read};
use std::path::Path;
use walkdir::WalkDir;

/// The contents of files, by their address relative to the page.
pub(super) type Files = BTreeMap<String, Vec<u8>>;

pub(super) const PAGE: &str = "index.html";
/// The size of all files together. A development build stays far below it.
const BYTES_MAX: u64 = 1 << 30;

/// Loads a site. The error does not name its path.
pub(super) fn load(path: &Path) -> io::Result<Files> {
    let mut files = if path.is_dir() { read_folder(path)? } else { read_archive(path)? };
    let page = String::from_utf8_lossy(files.get(PAGE).map_or(&[], Vec::as_slice));
    check(&page)?;
    files.insert(PAGE.into(), adapted(&page).into());
    files.remove("service-worker.js");
    Ok(files)
}

/// Reads a folder's files, except hidden ones and symbolic links.
fn read_folder(folder: &Path) -> io::Result<Files> {
    // A folder that was named by mistake may be huge.
    check(&fs::read_to_string(folder.join(PAGE)).unwrap_or_default())?;
    let (mut files, mut bytes_left) = (Files::new(), BYTES_MAX);
    let entries = WalkDir::new(folder).min_depth(1).into_iter();
    for entry in entries.filter_entry(|entry| !entry.file_name().to_string_lossy().starts_with('.')) {
        let entry = entry?;
        if entry.file_type().is_file() {
            let name = entry.path().strip_prefix(folder).map_err(Error::other)?.to_string_lossy();
            files.insert(name.replace('\\', "/"), read(File::open(entry.path())?, &mut bytes_left)?);
        }
    }
    Ok(files)
}

fn read_archive(path: &Path) -> io::Result<Files> {
    let mut archive = zip::ZipArchive::new(File::open(path)?)
        .map_err(|_| Error::other("wanted a folder or a zip archive"))?;
    let (mut files, mut bytes_left) = (Files::new(), BYTES_MAX);
    for index in 0..archive.len() {
        let entry = archive.by_index(index)?;
        if entry.is_file() {
            files.insert(String::from_utf8_lossy(entry.name_raw()).into(), read(entry, &mut bytes_left)?);
        }
    }
    Ok(files)
}

fn read(file: impl Read, bytes_left: &mut u64) -> io::Result<Vec<u8>> {
    let mut bytes = vec![];
    file.take(*bytes_left + 1).read_to_end(&mut bytes)?;
    let too_large = || Error::other(format!("the site is larger than the limit of {} MB", BYTES_MAX >> 20));
    *bytes_left = bytes_left.checked_sub(bytes.len() as u64).ok_or_else(too_large)?;
    Ok(bytes)
}

/// Checks that a page has been built, and that it reads the recordings of this program.
fn check(page: &str) -> io::Result<()> {
    if meta_tag(page, "page-wasm").is_none() {
        return Err(Error::other("this is not a built site of Quorum Playground"));
    }
    let version = meta_tag(page, "recording-version").and_then(|tag| attribute(tag, "content")?.parse().ok());
    if version < Some(VERSION) {
        return Err(Error::other("this site is too old to show the recording"));
    }
    Ok(())
}

/// Removes two things from a page.
///
/// - The build's hash. The page then registers no service worker, which would store a copy of the site for each port.
/// - The script with which `trunk serve` reloads the page.
fn adapted(page: &str) -> String {
    let reloader =
        sections(page, "<script", "</script>").find(|script| script.contains("{{__TRUNK_ADDRESS__}}"));
    meta_tag(page, "build").into_iter().chain(reloader).fold(page.into(), |page, part| page.replace(part, ""))
}

fn meta_tag<'a>(page: &'a str, name: &str) -> Option<&'a str> {
    sections(page, "<meta ", ">").find(|tag| attribute(tag, "name") == Some(name))
}

/// Returns a value without spaces. The minifier may have removed its quotes.
fn attribute<'a>(tag: &'a str, name: &str) -> Option<&'a str> {
    tag.split([' ', '>']).find_map(|word| Some(word.strip_prefix(name)?.strip_prefix('=')?.trim_matches('"')))
}

/// Returns each part of a text from `start` to the next `end`, with both.
fn sections<'a>(text: &'a str, start: &'a str, end: &'a str) -> impl Iterator<Item = &'a str> {
    text.match_indices(start).filter_map(move |(at, _)| text[at..].split_inclusive(end).next())
}
