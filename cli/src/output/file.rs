//! The file of `--output`.

use crate::error::{Error, Result, error};
use same_file::Handle;
use std::fs::File;
use std::io::{self, BufWriter, Seek, Write};
use std::path::{Path, PathBuf};

/// The `--output` file. Output is buffered in a temporary file, so that a failing command does not overwrite an earlier result.
pub(crate) struct OutputFile {
    path: PathBuf,
    pub(super) writer: BufWriter<File>,
    /// Format of the output, as its usual file extension, such as `csv`.
    pub(super) format: &'static str,
}

impl OutputFile {
    /// Prepares to write to `path`. Fails early, before the command does its work, if `path` is not writable or is one of `inputs`.
    pub(crate) fn new(path: &Path, inputs: &[PathBuf]) -> Result<Self> {
        let name = path.display();
        if path.is_dir() {
            return Err(error!("“{name}” is a folder: --output wants a file"));
        }
        refuse_input(path, inputs)?;
        let temporary = match path.parent().filter(|folder| *folder != Path::new("")).unwrap_or(".".as_ref())
        {
            _ if path.is_file() => File::options().append(true).open(path).and_then(|_| tempfile::tempfile()),
            _ if path.exists() => tempfile::tempfile(),
            folder if folder.is_dir() => tempfile::tempfile_in(folder),
            folder => Err(io::Error::other(format!("there is no folder “{}”", folder.display()))),
        };
        let writer = BufWriter::new(temporary.map_err(|error| write_error(path, &error))?);
        Ok(Self { path: path.into(), writer, format: "txt" })
    }

    /// Returns a warning if the file's extension does not match the format of the output.
    pub(super) fn mismatch(&self) -> Option<String> {
        super::extension::mismatch(&self.path, self.format)
    }

    /// Writes `bytes` as the whole file. Returns a warning if the file's extension does not match `format`.
    pub(crate) fn save(mut self, bytes: &[u8], format: &str) -> Result<Option<String>> {
        self.writer.write_all(bytes).map_err(|error| write_error(&self.path, &error))?;
        let warning = super::extension::mismatch(&self.path, format);
        self.finish().map(|()| warning)
    }

    /// Copies the buffered output from the temporary file to the destination.
    pub(super) fn finish(mut self) -> Result<()> {
        let copied = self
            .writer
            .rewind()
            .and_then(|()| io::copy(self.writer.get_mut(), &mut File::create(&self.path)?));
        copied.map(drop).map_err(|error| write_error(&self.path, &error))
    }
}

/// Returns an error if the output `path` is one of `inputs`, is inside an input folder, or is the file that standard input reads from.
pub(crate) fn refuse_input(path: &Path, inputs: &[PathBuf]) -> Result<()> {
    let name = path.display();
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
    // Only a regular file is opened, because opening a named pipe would wait for its writer.
    if path.is_file()
        && Handle::from_path(path).is_ok_and(|file| Handle::stdin().is_ok_and(|input| input == file))
    {
        return Err(error!("“{name}” is standard input, and would be overwritten: choose another name"));
    }
    Ok(())
}

/// Returns whether `file` is `input` or lies below the folder `input`. `file` need not exist, but its parent folder must.
fn is_within(file: &Path, input: &Path) -> bool {
    let its_folder = |_| std::path::absolute(file)?.with_file_name("").canonicalize();
    let Ok(file) = file.canonicalize().or_else(its_folder) else { return false };
    file.ancestors().any(|path| same_file::is_same_file(path, input).unwrap_or(false))
}

fn write_error(path: &Path, error: &io::Error) -> Error {
    error!("“{}” can't be written: {error}", path.display())
}
