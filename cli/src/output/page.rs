//! What `--open` shows.

use playground_core::recipe::Recipe;
use playground_maelstrom::check::Verdict;
use playground_recording::{Recording, file};

/// A result as a page of the site.
pub(crate) struct Page {
    /// What the page shows, as in “The lesson is at …”.
    pub subject: &'static str,
    /// The query and the fragment.
    pub address: String,
    /// The name and the contents of a file that the address refers to.
    pub file: Option<(&'static str, Vec<u8>)>,
}

impl Page {
    /// Returns a run at its last step.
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
