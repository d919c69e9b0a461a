//! The file of `--output`.

use crate::error::{Error, Result, error};
use std::fs::File;
use std::io::{self, BufWriter, Seek};
use std::path::{Path, PathBuf};

/// Collects an answer in a temporary file, so that a command that fails leaves an earlier answer as it is.
pub(crate) struct OutputFile {
    path: PathBuf,
    pub(super) writer: BufWriter<File>,
}

impl OutputFile {
    /// Checks that the path can be written and is none of the inputs, so that no work is done in vain.
    pub(crate) fn new(path: &Path, inputs: &[PathBuf]) -> Result<Self> {
        let name = path.display();
        if path.is_dir() {
            return Err(error!("“{name}” is a folder: --output wants a file"));
        }
        if let Some(input) =
            inputs.iter().find(|input| (path.is_file() || input.is_dir()) && is_within(path, input))
        {
            return Err(if input.is_dir() {
                error!(
                    "“{name}” is in an input folder, and would be read as an input next time: choose another folder"
                )
            } else {
                error!("“{name}” is an input, and would be overwritten: choose another name")
            });
        }
        let temporary = match path.parent().filter(|folder| *folder != Path::new("")).unwrap_or(".".as_ref())
        {
            _ if path.is_file() => File::options().append(true).open(path).and_then(|_| tempfile::tempfile()),
            _ if path.exists() => tempfile::tempfile(),
            folder if folder.is_dir() => tempfile::tempfile_in(folder),
            folder => Err(io::Error::other(format!("there is no folder “{}”", folder.display()))),
        };
        let writer = BufWriter::new(temporary.map_err(|error| write_error(path, &error))?);
        Ok(Self { path: path.into(), writer })
    }

    /// Writes the answer to the path.
    pub(super) fn finish(mut self) -> Result<()> {
        let copied = self
            .writer
            .rewind()
            .and_then(|()| io::copy(self.writer.get_mut(), &mut File::create(&self.path)?));
        copied.map(drop).map_err(|error| write_error(&self.path, &error))
    }
}

/// Returns whether a file, which need not exist, is `input`, or lies in that folder at any depth.
fn is_within(file: &Path, input: &Path) -> bool {
    let its_folder = |_| std::path::absolute(file)?.with_file_name("").canonicalize();
    let Ok(file) = file.canonicalize().or_else(its_folder) else { return false };
    file.ancestors().any(|path| same_file::is_same_file(path, input).unwrap_or(false))
}

fn write_error(path: &Path, error: &io::Error) -> Error {
    error!("“{}” can't be written: {error}", path.display())
}
