//! Whole run texts: a header that names a protocol of the catalogue, followed by lines of the run language.

use super::run_header::Header;
use super::{Entry, Systems};
use crate::language::{
    Aliases, Doubts, Line, Note, Place, Player, ScriptError, Shown, Statement, Watch, cleaned, is_output,
    lines_of, read, write_recipe, write_timed_commands,
};
use crate::run::open::{OpenError, Opened};
use crate::run::recipe::Recipe;
use crate::run::session::Session;
use crate::spec::param::ParamSpec;

/// A run text that has been parsed but not played.
pub struct RunText {
    entry: &'static Entry,
    begins: Recipe,
    /// The last line that sets parameters, or else the one that names the protocol.
    params_line: u32,
    lines: Vec<Line>,
}

impl RunText {
    /// Parses a script in the run language, and looks up its protocol in `systems`. If given, `begins` overrides the header's seed and parameters.
    pub fn parse(systems: &dyn Systems, text: &str, begins: Option<Recipe>) -> Result<Self, ScriptError> {
        let text = cleaned(text)?;
        let mut lines = lines_of(&text);
        let mut header = Header::read(systems, &mut lines)?;
        let recipe = begins.map_or_else(|| header.recipe(), Ok)?;
        let cast = header.cast(&recipe)?;
        let lines = read(header.entry.meta, cast, header.next.take().into_iter().chain(lines))?;
        Ok(Self { entry: header.entry, begins: recipe, params_line: header.params_line, lines })
    }

    /// Plays the text. The returned session is at the step at which the run opens.
    ///
    /// # Errors
    /// A command is refused, or an awaited condition is not reached. The error gives the line and the actual state.
    pub fn play(&self) -> Result<Opened, ScriptError> {
        self.play_watched(&mut |_| ())
    }

    /// Plays the text and calls `watch` with the session as it goes. A long run takes seconds, and may be abandoned before its
    /// end.
    pub fn play_watched(&self, watch: &mut Watch<'_>) -> Result<Opened, ScriptError> {
        self.play_with(watch, None, |_, _, _| ()).map(|(opened, ..)| opened)
    }

    /// Like [`Self::play_watched`], but also returns a note for each line that had less effect than its text suggests, and the
    /// names given with `call`.
    pub fn play_with_notes(
        &self,
        watch: &mut Watch<'_>,
    ) -> Result<(Opened, Vec<Note>, Aliases), ScriptError> {
        let taken = bounded(self.entry.meta.params, &self.begins.params);
        let notes = taken.into_iter().map(|text| Note { line: self.params_line, text });
        self.play_with(watch, Some(notes.collect()), |player, line, since| player.note_vacuity(line, since))
    }

    /// Plays the script, calling `after_line` after each line with that line and the step at which it started.
    fn play_with(
        &self,
        watch: &mut Watch<'_>,
        notes: Option<Vec<Note>>,
        after_line: fn(&mut Player<'_>, &Line, u64),
    ) -> Result<(Opened, Vec<Note>, Aliases), ScriptError> {
        let mut session = self.open()?;
        let mut player = Player::new(&mut session);
        player.notes = notes;
        player.watch = Some(watch);
        for line in &self.lines {
            player.look_up();
            let since = player.session.present();
            player.play(line)?;
            after_line(&mut player, line, since);
        }
        let opens_at = player.opens_at.unwrap_or(0);
        let mut notes = player.notes.take().unwrap_or_default();
        if let Some(line) = self.lines.iter().find(|line| matches!(line.statement, Statement::Show(_))) {
            notes.push(Note {
                line: line.place.line,
                text: "“show” prints only under “replay --tell”".into(),
            });
            notes.sort_by_key(|note| note.line);
        }
        let aliases = player.aliases;
        session.seek(opens_at);
        Ok((Opened { session, opens_at }, notes, aliases))
    }

    /// Plays the script for at most `steps_max` steps, and returns the run, the aliases defined with `call` (for playing further lines)
    /// and any problems with its conditions. An unusable condition stops the script, and is reported in `Doubts` rather than as an error.
    /// The run is positioned at the `open here` line, or else at its last step.
    pub fn play_stored(&self, steps_max: u64) -> Result<(Opened, Aliases, Doubts), ScriptError> {
        let mut session = self.open()?;
        let mut aliases = Aliases::default();
        let (opens_at, doubts) = aliases.play_lines(&mut session, &self.lines, steps_max)?;
        let opens_at = session.seek(opens_at.unwrap_or(session.present()));
        Ok((Opened { session, opens_at }, aliases, doubts))
    }

    /// Like [`Self::play_stored`], but a condition that cannot be used is an error.
    pub fn play_with_aliases(&self, steps_max: u64) -> Result<(Opened, Aliases), ScriptError> {
        let (opened, aliases, doubts) = self.play_stored(steps_max)?;
        doubts.refusal.map_or(Ok((opened, aliases)), Err)
    }

    /// Plays the lines before the first line that lets time pass, and returns the run so far.
    pub fn play_opening(&self) -> Result<Recipe, ScriptError> {
        let mut session = self.open()?;
        let mut player = Player::new(&mut session);
        for line in self.lines.iter().take_while(|line| line.is_immediate()) {
            player.play(line)?;
        }
        Ok(player.session.recipe())
    }

    /// Returns the initial recipe: the protocol, parameters and seed.
    pub fn begins(&self) -> &Recipe {
        &self.begins
    }

    fn open(&self) -> Result<Session, ScriptError> {
        let failed = |error: OpenError| Place { line: 1, column: 1 }.error(error.to_string());
        Ok(self.entry.open(&self.begins).map_err(failed)?)
    }
}

/// Plays a run text, and returns the text annotated with the effects of each line.
///
/// Annotations begin with `>`. Such lines in the input are ignored, so annotating the result again gives the same text.
pub fn tell(systems: &dyn Systems, text: &str) -> Result<String, ScriptError> {
    let script = RunText::parse(systems, text, None)?;
    let mut session = script.open()?;
    let taken = bounded(session.meta().params, &session.recipe().params);
    let mut whole: String = taken.iter().flat_map(|line| ["> ", line, "\n"]).collect();
    let mut player = Player::new(&mut session);
    let mut lines = script.lines.iter().peekable();
    for (number, source) in (1..).zip(cleaned(text)?.lines()) {
        if is_output(source) {
            continue;
        }
        whole += source;
        whole += "\n";
        let Some(line) = lines.next_if(|line| line.place.line == number) else { continue };
        player.output = Some(String::new());
        player.notes = Some(vec![]);
        let since = player.session.present();
        player.play(line)?;
        player.note_vacuity(line, since);
        if line.is_quiet {
            player.output = Some(String::new());
            player.show(&Shown::Logs, &[]);
        }
        let did = player.output.take().unwrap_or_default();
        whole.extend(did.lines().flat_map(|line| ["> ", line, "\n"]));
        whole.extend(player.notes.iter().flatten().flat_map(|note| ["> note: ", &note.text, "\n"]));
    }
    Ok(whole)
}

/// Returns a message for each parameter whose value is clamped by another parameter.
fn bounded(specs: &[ParamSpec], changed: &[(String, u64)]) -> Vec<String> {
    let given = |id: &str| changed.iter().find(|(own, _)| own == id).map(|(_, value)| *value);
    let line = |spec: &ParamSpec| {
        let (bound, value) = (spec.bound?, given(spec.id)?);
        let other = specs.iter().find(|other| other.id == bound.other())?;
        let taken = bound.taken(value, given(other.id).unwrap_or(other.default_value()));
        (taken != value)
            .then(|| format!("{} {value} is taken as {taken}, the value of {}", spec.id, other.id))
    };
    specs.iter().filter_map(line).collect()
}

/// Writes a run as a text that plays to the same recipe, and opens at step `opens_at`.
///
/// # Errors
/// The recipe cannot be opened.
pub fn write(entry: &Entry, recipe: &Recipe, opens_at: u64) -> Result<String, OpenError> {
    write_recipe(initial_session(entry, recipe)?, recipe, opens_at)
}

/// Writes a run's commands as lines without a header that can be played under other seeds.
///
/// Each command is given at its simulated time, after a line that gives the leader of that moment the name of the original leader.
/// A run with regions has no such lines.
///
/// # Errors
/// The recipe cannot be opened.
pub fn write_for_any_seed(entry: &Entry, recipe: &Recipe) -> Result<String, OpenError> {
    write_timed_commands(initial_session(entry, recipe)?, recipe)
}

/// Opens a recipe without its commands, at step 0.
fn initial_session(entry: &Entry, recipe: &Recipe) -> Result<Session, OpenError> {
    entry.open(&recipe.start())
}
