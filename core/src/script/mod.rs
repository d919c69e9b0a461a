//! The language that runs are written in.
#![doc = include_str!("language.md")]

mod anomalies;
mod condition;
mod facts;
mod faults;
mod header;
mod links;
mod messages;
mod nodes;
mod notes;
mod now;
mod operations;
mod parse;
mod player;
mod running;
mod source;
mod statement;
mod suggest;
mod tell;
mod times;
mod waiting;
mod who;
mod words;
mod write;

use crate::param::ParamSpec;
use crate::protocol::Meta;
use crate::recipe::{LENGTH_MAX, Recipe};
use crate::registry::{Entry, OpenError, Opened, catalogue};
use crate::session::Session;
use header::Header;
use parse::Parser;
use player::Player;
use source::{Source, cleaned, is_output, lines_of};
use statement::{Line, Shown, Statement};
use std::fmt;
use who::Cast;
use words::{Place, Words};

pub use header::{protocol_of, protocol_slug, set_params};
pub use notes::Note;
pub use player::Watch;
pub use suggest::did_you_mean;
pub(crate) use suggest::folded;
pub(crate) use times::{duration_us, time_text};
pub(crate) use write::operation_text;
pub use write::{write, write_for_any_seed};

/// Bytes a script may have.
pub const TEXT_BYTES_MAX: usize = 1 << 20;
/// Lines a script may have.
pub const LINES_MAX: usize = 20_000;
/// Steps a run may take in all.
pub const STEPS_MAX: u64 = LENGTH_MAX;
/// Steps that one line may wait for what it wants.
pub const WAIT_STEPS_MAX: u64 = 20_000;

/// An error of a script, and its place.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ScriptError {
    /// From 1.
    pub line: u32,
    /// From 1, in characters.
    pub column: u32,
    /// The thing that was wanted, or the reason why it can't be done: a sentence without its full stop.
    pub text: String,
}

impl ScriptError {
    /// Appends a hint, which brings its own punctuation.
    fn with_hint(mut self, hint: &str) -> Self {
        self.text += hint;
        self
    }
}

impl fmt::Display for ScriptError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: {}", self.line, self.column, self.text)
    }
}

impl std::error::Error for ScriptError {}

/// A run that was read and not yet played.
pub struct Script {
    entry: &'static Entry,
    begins: Recipe,
    /// The last line that sets parameters, or else the one that names the protocol.
    params_line: u32,
    lines: Vec<Line>,
}

impl Script {
    /// Reads a run. Whatever can be known without playing it is checked.
    ///
    /// # Errors
    /// The first thing that is wrong, and where.
    pub fn parse(text: &str) -> Result<Self, ScriptError> {
        Self::parse_among(catalogue(), text)
    }

    /// Reads a run whose protocol is one of `entries`. Unlike [`Script::parse`], this does not link the whole catalogue.
    ///
    /// # Errors
    /// As of [`Script::parse`].
    pub fn parse_among(entries: &'static [Entry], text: &str) -> Result<Self, ScriptError> {
        Self::parse_with(entries, text, None)
    }

    /// The same run under another seed and other parameters: names mean the nodes that are there then.
    ///
    /// # Errors
    /// As of [`Script::parse`].
    pub fn parse_as(text: &str, begins: Recipe) -> Result<Self, ScriptError> {
        Self::parse_with(catalogue(), text, Some(begins))
    }

    fn parse_with(
        entries: &'static [Entry],
        text: &str,
        begins: Option<Recipe>,
    ) -> Result<Self, ScriptError> {
        let text = cleaned(text)?;
        let mut lines = lines_of(&text);
        let mut header = Header::read(entries, &mut lines)?;
        let recipe = begins.unwrap_or_else(|| header.recipe());
        let session = header.entry.open(&recipe).map_err(|error| header.place.error(error.to_string()))?;
        let cast = Cast::new(&*session);
        let lines = read(session.meta(), cast, header.next.take().into_iter().chain(lines))?;
        Ok(Self { entry: header.entry, begins: recipe, params_line: header.params_line, lines })
    }

    /// Plays it: what a viewer's hands would have done is in the session's recipe, and the session stands at the step to
    /// open at.
    ///
    /// # Errors
    /// Something can't be done, or a wait is in vain: the line, and how things stand instead.
    pub fn play(&self) -> Result<Opened, ScriptError> {
        self.play_watched(&mut |_| ())
    }

    /// The same, and shows the session on the way: a long run takes seconds, and may be left before its end.
    ///
    /// # Errors
    /// As of [`Script::play`].
    pub fn play_watched(&self, watch: &mut Watch<'_>) -> Result<Opened, ScriptError> {
        self.play_with(watch, None).map(|(opened, _)| opened)
    }

    /// Plays it as [`Script::play_watched`] does, and also returns a note for each line that did less than it seems to say.
    ///
    /// # Errors
    /// As of [`Script::play`].
    pub fn play_with_notes(&self, watch: &mut Watch<'_>) -> Result<(Opened, Vec<Note>), ScriptError> {
        let taken = bounded(self.entry.meta.params, &self.begins.params);
        let notes = taken.into_iter().map(|text| Note { line: self.params_line, text });
        self.play_with(watch, Some(notes.collect()))
    }

    fn play_with(
        &self,
        watch: &mut Watch<'_>,
        notes: Option<Vec<Note>>,
    ) -> Result<(Opened, Vec<Note>), ScriptError> {
        let mut session = self.open()?;
        let mut player = Player::new(&mut *session);
        player.notes = notes;
        player.watch = Some(watch);
        for line in &self.lines {
            player.look_up();
            player.play(line)?;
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
        session.seek(opens_at);
        Ok((Opened { session, opens_at }, notes))
    }

    /// How the run begins: its protocol, parameters and seed.
    pub fn begins(&self) -> &Recipe {
        &self.begins
    }

    fn open(&self) -> Result<Box<dyn Session>, ScriptError> {
        let failed = |error: OpenError| Place { line: 1, column: 1 }.error(error.to_string());
        self.entry.open(&self.begins).map_err(failed)
    }
}

/// Plays a script and returns its text with what each line did under it, after `>`: the rules that fired, with their guards,
/// what was sent, and any [`Note`]. Lines that begin with `>` are left out of what is read, so a text told twice is the same.
///
/// # Errors
/// As of [`Script::parse`] and [`Script::play`].
pub fn tell(text: &str) -> Result<String, ScriptError> {
    let script = Script::parse(text)?;
    let mut session = script.open()?;
    let taken = bounded(session.meta().params, &session.recipe().params);
    let mut whole: String = taken.iter().flat_map(|line| ["> ", line, "\n"]).collect();
    let mut player = Player::new(&mut *session);
    let mut lines = script.lines.iter().peekable();
    for (number, source) in (1..).zip(cleaned(text)?.lines()) {
        if is_output(source) {
            continue;
        }
        whole += source;
        whole += "\n";
        let Some(line) = lines.next_if(|line| line.place.line == number) else { continue };
        player.told = Some(String::new());
        player.notes = Some(vec![]);
        player.play(line)?;
        if line.is_quiet {
            player.told = Some(String::new());
            player.show(&Shown::Logs, &[]);
        }
        let did = player.told.take().unwrap_or_default();
        whole.extend(did.lines().flat_map(|line| ["> ", line, "\n"]));
        whole.extend(player.notes.iter().flatten().flat_map(|note| ["> note: ", &note.text, "\n"]));
    }
    Ok(whole)
}

/// A line for each parameter that was set against the bound that another one gives it.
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

/// Plays lines without a header on a session, from its present step. Returns the step to open at, if they say one.
///
/// # Errors
/// As of [`Script::parse`] and [`Script::play`].
pub fn play_on(session: &mut dyn Session, text: &str) -> Result<Option<u64>, ScriptError> {
    play_within(session, text, WAIT_STEPS_MAX)
}

/// The same, where a wait is in vain after so many steps.
pub(crate) fn play_within(
    session: &mut dyn Session,
    text: &str,
    wait_steps_max: u64,
) -> Result<Option<u64>, ScriptError> {
    let lines = read(session.meta(), Cast::new(session), lines_of(&cleaned(text)?))?;
    let mut player = Player::new(session);
    player.wait_steps_max = wait_steps_max;
    lines.iter().try_for_each(|line| player.play(line))?;
    Ok(player.opens_at)
}

/// Plays as much of some lines as can be done on a session, such as those of [`write_for_any_seed`] under another seed. Returns how
/// many could not, but for those that only give names.
///
/// # Errors
/// The run takes more than [`STEPS_MAX`] steps.
pub fn play_what_fits(session: &mut dyn Session, text: &str) -> Result<u64, ScriptError> {
    let mut parser = Parser::new(session.meta(), Cast::new(session));
    let mut player = Player::new(session);
    let mut left_out = 0;
    for words in lines_of(&cleaned(text)?) {
        let Ok(line) = words.and_then(|mut words| parser.line(&mut words)) else {
            left_out += 1;
            continue;
        };
        match player.play(&line) {
            Err(error) if player.session.present() >= STEPS_MAX => return Err(error),
            Err(_) if !matches!(line.statement, Statement::Rename { .. } | Statement::Call { .. }) => {
                left_out += 1;
            }
            _ => {}
        }
    }
    Ok(left_out)
}

/// The first step, from `since` up to the present one, at which a condition of `until` is so; `None` if it never was. Of a long run only the
/// last [`WAIT_STEPS_MAX`] steps are looked at. The session goes there, or stays at its end.
///
/// # Errors
/// It is no condition, or it waits for an anomaly that the protocol does not have.
pub fn first_at_which(
    session: &mut dyn Session,
    condition: &str,
    since: u64,
) -> Result<Option<u64>, ScriptError> {
    let cast = Cast::new(session);
    let condition = cleaned(condition)?;
    let mut words = Words::new(&condition, 1)?;
    words.takes_any(&["until", "wait until", "run until"]);
    let until = condition::Until::read(&cast, session.meta(), &mut words)?;
    words.end()?;
    until.check(session)?;
    let end = session.present();
    session.seek(since.clamp(end.saturating_sub(WAIT_STEPS_MAX), end));
    Ok(Player::new(session).first(&until, end))
}

fn read<'a>(
    meta: &'static Meta,
    cast: Cast,
    lines: impl Iterator<Item = Source<'a>>,
) -> Result<Vec<Line>, ScriptError> {
    let mut parser = Parser::new(meta, cast);
    lines.map(|words| parser.line(&mut words?)).collect()
}
