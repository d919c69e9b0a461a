//! The result of a module's test.

use super::player::Input;
use playground_maelstrom::check::Verdict;
use playground_module::{NOTICE, Run};
use playground_recording::{Ending, file};
use serde::{Deserialize, Serialize};

/// The result of a module's test, small enough to send to the page.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Report {
    /// The number of seeds that have passed, before the first that has not.
    pub valid_count: usize,
    /// Says how many seeds have passed, which seed has failed, and how far its failure was shortened.
    pub sentence: String,
    /// The failed run, or the last run if all have passed. `None` until there is a verdict.
    pub run: Option<RunSummary>,
}

/// Like a final [`Report`], with the whole run instead of its summary.
pub struct Outcome {
    /// See [`Report::valid_count`].
    pub valid_count: usize,
    /// See [`Report::sentence`].
    pub sentence: String,
    /// The seed or the case that plays the run again.
    pub input: Input,
    /// The failed run, or the last run if all have passed.
    pub run: Run,
}

/// The verdict on a run, with its recording as a file.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct RunSummary {
    /// The verdict, which is also that of the whole test.
    pub verdict: Verdict,
    /// The most important finding, or else the sentence that states the verdict.
    pub sentence: String,
    /// The run's warnings, without the notice on virtual time that every run has.
    pub warnings: Vec<String>,
    /// The seed or the case that plays the run again.
    pub input: Input,
    /// A name for the recording's file.
    pub file_name: String,
    /// The recording's file.
    #[serde(with = "serde_bytes")]
    pub file: Vec<u8>,
}

impl RunSummary {
    pub(super) fn new(input: &Input, Run { recording, report, .. }: &Run) -> Result<Self, String> {
        let mut bytes = vec![];
        file::write(recording, &mut bytes).map_err(|error| error.to_string())?;
        let finding = report.findings.first().filter(|_| recording.ending == Ending::Completed);
        let shortened = if matches!(input, Input::Case(_)) { "-shortened" } else { "" };
        Ok(Self {
            verdict: report.verdict,
            sentence: finding.map_or(&report.sentence, |own| &own.sentence).clone(),
            warnings: report.warnings.iter().filter(|own| *own != NOTICE).cloned().collect(),
            input: input.clone(),
            file_name: format!(
                "seed-{}{shortened}{}",
                recording.setup.seed.unwrap_or_default(),
                file::SUFFIX
            ),
            file: bytes,
        })
    }
}
