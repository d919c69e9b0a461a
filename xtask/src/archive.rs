//! Writes archives that depend only on their files' names and contents: the order and the permissions are fixed.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{Cursor, Write};

use anyhow::Result;
use flate2::Compression;
use flate2::write::GzEncoder;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, DateTime, System, ZipWriter};

/// The fixed modification time of every file in a tar archive, in Unix seconds. `npm pack` uses the same time.
pub(crate) const MODIFIED: u64 = 499_162_500;

/// A map from a file's path in an archive to its contents.
pub(crate) type Files = BTreeMap<String, Vec<u8>>;

/// Packs `files` into a `.tar.gz` archive. Only the file named by `executable`, if any, gets execute permission.
pub(crate) fn tar_gz(files: &Files, executable: Option<&str>) -> Result<Vec<u8>> {
    let mut archive = tar::Builder::new(GzEncoder::new(Vec::new(), Compression::default()));
    for (name, bytes) in files {
        let mut header = tar::Header::new_ustar();
        header.set_size(bytes.len() as u64);
        header.set_mode(if executable == Some(name) { 0o755 } else { 0o644 });
        header.set_mtime(MODIFIED);
        header.set_uid(0);
        header.set_gid(0);
        archive.append_data(&mut header, name, &bytes[..])?;
    }
    Ok(archive.into_inner()?.finish()?)
}

/// Returns a zip archive. A web server usually runs as another user, so every file and folder is readable by all.
pub(crate) fn zip(files: &Files, modified: DateTime) -> Result<Vec<u8>> {
    let options = SimpleFileOptions::default()
        .compression_method(CompressionMethod::Deflated)
        .last_modified_time(modified)
        .system(System::Unix);
    let (mut zip, mut folders) = (ZipWriter::new(Cursor::new(Vec::new())), BTreeSet::new());
    for (name, bytes) in files {
        for folder in name.match_indices('/').map(|(end, _)| &name[..end]).filter(|own| folders.insert(*own))
        {
            zip.add_directory(folder, options.unix_permissions(0o755))?;
        }
        zip.start_file(name, options.unix_permissions(0o644))?;
        zip.write_all(bytes)?;
    }
    Ok(zip.finish()?.into_inner())
}
