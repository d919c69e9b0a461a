//! Names, checks and writes the file of a recording.

use crate::error::{Result, error};
use playground_recording::{Recording, Workload, file};
use std::fs::File;
use std::io::{self, BufWriter, ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

/// Where a test's recording goes.
pub(super) enum Destination {
    /// This file, which may exist.
    File(PathBuf),
    /// A new file in this folder, named by the time.
    Folder(PathBuf),
}

impl Destination {
    /// Creates the folder and checks that the file can be written, so that no test runs in vain.
    pub(super) fn check(output: Option<&Path>, workload: Workload, program: &Path) -> Result<Self> {
        let destination = match output {
            None => Self::Folder(Path::new("store").join(workload.name())),
            Some(path) if path.is_dir() || path.to_string_lossy().ends_with(std::path::is_separator) => {
                Self::Folder(path.into())
            }
            Some(path) if path.is_file() && same_file::is_same_file(path, program).unwrap_or(false) => {
                return Err(error!("“{}” is the program, and would be overwritten", path.display()));
            }
            Some(path) => Self::File(path.into()),
        };
        destination
            .probe()
            .map_err(|why| error!("{}; choose another --output", destination.explain(&why)))?;
        Ok(destination)
    }

    /// Writes a recording. Returns its path, or why it was not written.
    pub(super) fn write(&self, recording: &Recording) -> Result<PathBuf, String> {
        let write = || {
            let (path, file) = self.create()?;
            let mut writer = BufWriter::new(file);
            file::write(recording, &mut writer)?;
            writer.flush().map(|()| path)
        };
        write().map_err(|why| self.explain(&why))
    }

    fn probe(&self) -> io::Result<()> {
        match self {
            Self::File(path) if path.exists() || path.is_symlink() => {
                File::options().create(true).append(true).open(path).map(drop)
            }
            _ => std::fs::remove_file(self.create()?.0),
        }
    }

    fn create(&self) -> io::Result<(PathBuf, File)> {
        match self {
            Self::File(path) => {
                path.parent().map_or(Ok(()), std::fs::create_dir_all)?;
                Ok((path.clone(), File::create(path)?))
            }
            Self::Folder(folder) => create_in(folder),
        }
    }

    fn explain(&self, error: &io::Error) -> String {
        let (Self::File(path) | Self::Folder(path)) = self;
        format!("the recording can't be written to “{}”: {error}", path.display())
    }
}

/// Creates a file whose name is the time in UTC, or the next millisecond that no other test has taken.
fn create_in(folder: &Path) -> io::Result<(PathBuf, File)> {
    std::fs::create_dir_all(folder)?;
    let mut time = SystemTime::now();
    loop {
        let stamp = humantime::format_rfc3339_millis(time).to_string().replace(['-', ':'], "");
        let path = folder.join(stamp + file::SUFFIX);
        match File::create_new(&path) {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => time += Duration::from_millis(1),
            created => return Ok((path, created?)),
        }
    }
}
