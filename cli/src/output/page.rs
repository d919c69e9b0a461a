//! What `--open` shows.

use playground_core::recipe::Recipe;
use playground_maelstrom::check::Verdict;
use playground_recording::{Recording, file};

/// A page of the playground site that shows a command's result, for `--open`.
pub(crate) struct Page {
    /// Noun for the page's contents in messages to the user, such as `lesson` in “The lesson is at …”.
    pub subject: &'static str,
    /// The query string and fragment of the page's URL.
    pub address: String,
    /// Name and contents of an extra file to serve, which the page's URL refers to.
    pub file: Option<(&'static str, Vec<u8>)>,
}

impl Page {
    /// Creates a page that shows the run `recipe` at its last step.
    pub(crate) fn run(recipe: &Recipe) -> Self {
        Self::run_at(recipe, recipe.length)
    }

    pub(crate) fn run_at(recipe: &Recipe, step: u64) -> Self {
        Self::link(format!("{}@{step}", recipe.to_link()))
    }

    pub(crate) fn link(link: String) -> Self {
        Self { subject: "run", address: format!("#{link}"), file: None }
    }

    pub(crate) fn catalogue() -> Self {
        Self { subject: "catalogue", address: "#systems".into(), file: None }
    }

    pub(crate) fn lesson(markdown: &str) -> Self {
        let name = "lesson.md";
        Self { subject: "lesson", address: format!("?lesson={name}"), file: Some((name, markdown.into())) }
    }

    pub(crate) fn recording(
        recording: &Recording,
        maelstrom_verdict: Option<Verdict>,
    ) -> crate::error::Result<Self> {
        let (name, mut bytes) = ("run.recording.gz", vec![]);
        file::write(recording, &mut bytes)?;
        let verdict = maelstrom_verdict.map(|own| format!("&maelstrom-verdict={}", own.title()));
        let address = format!("?recording={name}{}#recording", verdict.unwrap_or_default().to_lowercase());
        Ok(Self { subject: "recording", address, file: Some((name, bytes)) })
    }
}
