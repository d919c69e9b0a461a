//! Opens a run from a store: a folder of Maelstrom's runs or of recording files. `docs/maelstrom-reference.md` describes it.

mod convert;
mod edn;
mod ending;
mod folder;
mod fressian;
mod history;
mod journal;
mod network;
mod operations;
mod runs;
mod setup;
mod test_file;
#[cfg(test)]
mod tests;

pub use playground_recording::file::BYTES_MAX;
pub use runs::{Run, is_needed, is_run_file, runs};
pub use setup::NO_WORKLOAD;

use crate::challenge::Challenge;
use crate::check::Verdict;
use folder::Folder;
use playground_recording::{Recording, Workload, file};
use serde::{Deserialize, Serialize};
use std::fmt;

/// A file that the user gave.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct File {
    /// The file's path, with `/` as the separator.
    pub path: String,
    /// The file's content.
    pub bytes: Vec<u8>,
}

/// Options that the user gives for a stored run.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Overrides {
    /// The workload, for a run that does not name it.
    pub workload: Option<Workload>,
    /// The number of nodes, for a run that does not name them.
    pub node_count: Option<u32>,
    /// Replaces the models that transactions must satisfy.
    pub consistency_models: Option<Vec<String>>,
    /// Replaces the fraction of operations that must succeed.
    pub availability: Option<f64>,
    /// Replaces the part of Gossip Glomers whose thresholds apply.
    pub challenge: Option<String>,
}

impl Overrides {
    /// Replaces a recording's requirements. Fails if an option contradicts what was run.
    fn apply(&self, recording: &mut Recording) -> Result<(), String> {
        let node_count = recording.nodes().count();
        if let Some(other) = self.node_count.filter(|count| *count as usize != node_count) {
            return Err(format!("the run's node count is {node_count}, not {other}"));
        }
        let setup = &mut recording.setup;
        if let Some(other) = self.workload.filter(|workload| *workload != setup.workload) {
            return Err(format!("the run's workload is {}, not {}", setup.workload.name(), other.name()));
        }
        if let Some(models) = &self.consistency_models {
            setup.consistency_models.clone_from(models);
            recording.warnings.retain(|warning| warning != setup::ASSUMED_MODEL);
            // Without its challenge's model, the run is an ordinary test.
            setup.challenge.take_if(|id| {
                let required =
                    Challenge::named(id).and_then(|challenge| challenge.option("--consistency-models"));
                required.is_some_and(|required| !models.iter().any(|model| model == required))
            });
        }
        setup.availability = self.availability.or(setup.availability);
        setup.challenge = self.challenge.clone().or(setup.challenge.take());
        Ok(())
    }
}

/// A run that was read.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Opened {
    /// What happened.
    pub recording: Recording,
    /// The run's folder or file.
    pub path: String,
    /// The verdict in `results.edn`. No check uses it.
    pub maelstrom_verdict: Option<Verdict>,
}

/// Why a run cannot be read, with the file and the place in it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Error(String);

impl Error {
    fn new(path: &str, message: impl fmt::Display) -> Self {
        Self(if path.is_empty() { message.to_string() } else { format!("{path}: {message}") })
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Error {}

/// The message for files among which there is no run.
pub const NO_RUN: &str =
    "found no run: expected a .recording.gz file, or a folder with Maelstrom's history.edn";

/// Reads the newest run among the files. The recording's warnings say what was missing or assumed.
///
/// # Errors
/// Fails if there is no run, if its history or recording is malformed or too large, or if it contradicts the overrides.
pub fn read(files: &[File], overrides: &Overrides) -> Result<Opened, Error> {
    let all = runs(files.iter().map(|file| file.path.as_str()));
    let run = all.first().ok_or_else(|| Error::new("", NO_RUN))?;
    let (mut recording, maelstrom_verdict) = match files.iter().find(|file| file.path == run.path) {
        Some(file) if is_recording(file) => {
            (file::read(&file.bytes).map_err(|error| Error::new(&file.path, error))?, None)
        }
        Some(file) if is_archive(&file.bytes) => {
            return Err(Error::new(&file.path, "found an archive: unpack it first"));
        }
        _ => {
            let folder = Folder::new(run, files)?;
            (convert::recording(&folder, overrides)?, ending::maelstrom_verdict(&folder))
        }
    };
    overrides.apply(&mut recording).map_err(|message| Error::new(&run.path, message))?;
    Ok(Opened { recording, path: run.path.clone(), maelstrom_verdict })
}

/// Returns whether a file is in the format of zip, gzip, xz, zstd or tar.
pub fn is_archive(bytes: &[u8]) -> bool {
    let signatures: [(usize, &[u8]); 6] = [
        (0, b"PK\x03\x04"),
        (0, b"\x1f\x8b"),
        (0, b"\xfd7zXZ"),
        (0, b"\x28\xb5\x2f\xfd"),
        (257, b"ustar\0"),
        (257, b"ustar  \0"),
    ];
    signatures
        .iter()
        .any(|(offset, signature)| bytes.get(*offset..).is_some_and(|rest| rest.starts_with(signature)))
}

/// Returns whether `file` looks like a recording, by its content or its extension.
/// The extension is enough, so that a corrupt recording is reported as corrupt.
fn is_recording(file: &File) -> bool {
    let has_name = [file::SUFFIX, ".recording", ".jsonl"].iter().any(|end| file.path.ends_with(end));
    !folder::is_lfs_pointer(file) && (has_name || file::is_recording(&file.bytes))
}
