//! What the page says about one frame of a live cluster.

use super::{Cause, CauseFinder};
use playground_engine::session::Session;
use playground_engine::view::Frame;
use playground_engine::view::figure::Figure;

/// The sentence and the causes of one frame.
#[derive(Debug, Default)]
pub struct Narration {
    /// The state at the frame's time in a sentence, which is the conclusion of the main figure. May be empty.
    pub present: String,
    /// Whether that sentence reports a violation or lost data.
    pub is_harmful: bool,
    /// The steps that have led here, the latest first.
    pub causes: Vec<Cause>,
}

impl Narration {
    /// Narrates an illustrated frame of the session's current step. Takes the conclusion from the main figure, so that it is shown once.
    pub fn of(
        session: &mut Session,
        finder: &mut CauseFinder,
        frame: &Frame,
        figures: &mut [Figure],
    ) -> Self {
        let main =
            figures.first_mut().map(|figure| (std::mem::take(&mut figure.conclusion), figure.is_harmful));
        let (present, is_harmful) = main.unwrap_or_else(|| (frame.annotations.conclusion.clone(), false));
        Self { present, is_harmful, causes: finder.causes(session) }
    }
}
