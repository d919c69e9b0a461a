//! Run texts that may name any protocol of the catalogue.

use super::{Entry, Opened, catalogue, find, find_among};
use crate::recipe::Recipe;
use playground_engine::entry::Find;
use playground_engine::internal::{RunText, annotate};
use playground_engine::script::{Aliases, Doubts, Note, ScriptError, Watch};

/// A run text that has been parsed but not played.
pub struct Script(RunText);

impl Script {
    /// Parses a script in the run language, checking its syntax and the names that it uses.
    ///
    /// # Errors
    /// Returns the first error, with its line and column.
    pub fn parse(text: &str) -> Result<Self, ScriptError> {
        Self::parse_among(catalogue(), text)
    }

    /// Parses a run text whose protocol is one of `entries`. Unlike [`Script::parse`], this does not link the whole catalogue.
    ///
    /// # Errors
    /// See [`Script::parse`].
    pub fn parse_among(entries: &'static [Entry], text: &str) -> Result<Self, ScriptError> {
        RunText::parse(&|slug| find_among(entries, slug), text, None).map(Self)
    }

    /// Parses a run text with the seed and parameters of `begins` in place of its own. Names refer to the nodes of that run.
    ///
    /// # Errors
    /// See [`Script::parse`].
    pub fn parse_as(text: &str, begins: Recipe) -> Result<Self, ScriptError> {
        RunText::parse(&find, text, Some(begins)).map(Self)
    }

    /// Plays the text. The returned session has its commands in the recipe, and is at the step at which the run opens.
    ///
    /// # Errors
    /// A command is refused, or an awaited condition is not reached. The error gives the line and the actual state.
    pub fn play(&self) -> Result<Opened, ScriptError> {
        self.play_watched(&mut |_| ())
    }

    /// Plays the text and calls `watch` with the session as it goes. A long run takes seconds, and may be abandoned before its
    /// end.
    ///
    /// # Errors
    /// See [`Script::play`].
    pub fn play_watched(&self, watch: &mut Watch<'_>) -> Result<Opened, ScriptError> {
        self.0.play_watched(watch)
    }

    /// Like [`Script::play_watched`], but also returns a note for each line that had less effect than its text suggests.
    ///
    /// # Errors
    /// See [`Script::play`].
    pub fn play_with_notes(&self, watch: &mut Watch<'_>) -> Result<(Opened, Vec<Note>), ScriptError> {
        self.0.play_with_notes(watch).map(|(opened, notes, _)| (opened, notes))
    }

    /// Like [`Script::play_with_notes`], and also returns the names that the text has given with `call`.
    ///
    /// # Errors
    /// See [`Script::play`].
    pub fn play_with_notes_and_aliases(
        &self,
        watch: &mut Watch<'_>,
    ) -> Result<(Opened, Vec<Note>, Aliases), ScriptError> {
        self.0.play_with_notes(watch)
    }

    /// Like [`Script::play`], for a run of at most `steps_max` steps. Also returns the names that the text has given with `call`,
    /// for playing further lines. Without `open here`, the run opens at its last step.
    ///
    /// # Errors
    /// See [`Script::play`].
    pub fn play_with_aliases(&self, steps_max: u64) -> Result<(Opened, Aliases), ScriptError> {
        self.0.play_with_aliases(steps_max)
    }

    /// Like [`Script::play_with_aliases`], but an unusable condition is not an error: playing stops there, and `Doubts` holds the reason.
    #[doc(hidden)]
    pub fn play_stored(&self, steps_max: u64) -> Result<(Opened, Aliases, Doubts), ScriptError> {
        self.0.play_stored(steps_max)
    }

    /// Returns the initial recipe: the protocol, parameters and seed.
    pub fn begins(&self) -> &Recipe {
        self.0.begins()
    }
}

/// Plays a run text and returns it annotated with the effects of each line.
///
/// Annotations begin with `>` and list the rules that fired, their guards, the messages sent and any [`Note`]. Such lines in the
/// input are ignored, so annotating the result again gives the same text.
///
/// # Errors
/// See [`Script::parse`] and [`Script::play`].
pub fn tell(text: &str) -> Result<String, ScriptError> {
    tell_with(&find, text)
}

#[doc(hidden)]
pub fn tell_with(find: Find<'_>, text: &str) -> Result<String, ScriptError> {
    annotate(find, text)
}
