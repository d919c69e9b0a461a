//! A run as a command line names it: a file, a link, or an address such as `#raft/figure-8`.

use super::file::read_text;
use super::program;
use crate::error::{Result, error};
use crate::output::Console;
use crate::protocols::catalogue;
use crate::work::with_spinner;
use playground_core::registry::{Entry, Opened};
use playground_core::script::{Aliases, STEPS_MAX, TEXT_BYTES_MAX};
use playground_service::address::{Address, Target, find_protocol, link_overflow};
use std::path::Path;

pub(crate) const PLAYING: &str = "Playing the run";

/// The help of the argument `RUN`, after its first line.
pub(crate) const RUN_FORMS: &str = "\
raft            a protocol, by its slug or title
raft/figure-8   a scenario; '#raft/figure-8' works too
v1.…            a link, or an address of the page; v1.…@174 opens at step 174
my-run.txt      a file in the run language, or - for standard input
mine.js         a program; mine.js#RUN names its scenario, link or run text";

/// A run that was named, and not yet played.
#[allow(clippy::large_enum_variant, reason = "a command names one or two runs")]
pub(crate) enum Run {
    Address(Address),
    /// `name` is what errors call the text.
    Text {
        text: String,
        name: String,
    },
}

impl Run {
    /// Finds out whether a word is an address or a file, and reads it.
    pub(crate) fn named(word: &str, console: &mut Console<'_>) -> Result<Self> {
        if let Some((file, run)) = program::split(word) {
            return program::run(file, run, console);
        }
        if word.contains('#') || word.starts_with("v1.") {
            return Ok(Self::Address(Address::parse(word)?));
        }
        let path = Path::new(word);
        // In the download's folder, the protocol `quorum` is also the name of a file.
        let is_this_program =
            || std::env::current_exe().and_then(|own| same_file::is_same_file(own, path)).unwrap_or(false);
        if word == "-" || path.exists() && !path.is_dir() && !(path.is_file() && is_this_program()) {
            let text = read_text(path, console.input, TEXT_BYTES_MAX, "a run")?;
            return Ok(Self::Text { text, name: word.into() });
        }
        let no_file = if path.is_dir() {
            error!("“{word}” is a directory: wanted a file with a run")
        } else {
            error!("there is no file “{word}”")
        };
        // No name of a protocol or scenario has a dot.
        if word.contains('.') || path.is_dir() && word.ends_with('/') {
            return Err(no_file);
        }
        match Address::parse(word).map(|address| (address.entry(catalogue()), address)) {
            Ok((Ok(_), address)) => Ok(Self::Address(address)),
            // A slash after an unknown name is more likely a path.
            Ok((Err(_), _)) if path.is_dir() || word.contains('/') => Err(no_file),
            Ok((Err(error), _)) | Err(error) => Err(error.into()),
        }
    }

    /// Returns whether this names only a protocol. `replay` plays its first scenario; `explore` and `sweep` begin with its defaults.
    pub(crate) fn is_protocol(&self) -> bool {
        matches!(
            self,
            Self::Address(Address { target: Target::Named { scenario: None, .. }, step: None, .. })
        )
    }

    /// Returns the names that a run text gives with `call`. A text that cannot be played has none.
    pub(crate) fn aliases(&self) -> Aliases {
        let Self::Text { text, .. } = self else { return Aliases::default() };
        let script =
            catalogue().parse_script(text).ok().filter(|_| text.to_ascii_lowercase().contains("call"));
        script
            .and_then(|script| script.play_with_aliases(STEPS_MAX).ok())
            .map(|(_, aliases)| aliases)
            .unwrap_or_default()
    }

    /// Tells the user that the lines of a run-language text after step `opens_at` are ignored, if there are any.
    /// Called by commands that use the run only up to that step.
    pub(crate) fn note_unused_lines(&self, Opened { session, opens_at }: &Opened, console: &mut Console<'_>) {
        let end = session.length();
        if let Self::Text { name, .. } = self
            && *opens_at < end
        {
            console.note(format!(
                "{name} opens at step {opens_at}, so its lines from there to step {end} are left out. To use them, end the text with “open here”"
            ));
        }
    }

    /// Plays the whole run, and leaves the session at the step where the run opens.
    pub(crate) fn open(&self, console: &mut Console<'_>) -> Result<Opened> {
        match self {
            Self::Address(address) => {
                let opened = with_spinner(console.environment, PLAYING, || address.open(catalogue()))?;
                if address.step.is_some_and(|step| step > opened.opens_at) {
                    let end = opened.opens_at;
                    console.note(format!("the run ends at step {end}, before the step in its address"));
                }
                Ok(opened)
            }
            Self::Text { text, name } => {
                let script = catalogue().parse_script(text).map_err(|error| error!("{name}, {error}"))?;
                let played =
                    with_spinner(console.environment, PLAYING, || script.play_with_notes(&mut |_| ()));
                let (opened, notes, _) = played.map_err(|error| error!("{name}, {error}"))?;
                if let Some((steps, why)) = link_overflow(&opened.session.recipe()) {
                    let line = script.play_stored(steps).err().map_or(1, |error| error.line);
                    // Only `--open` needs the link. Without it, such a text has always played.
                    if console.wants_page {
                        return Err(error!("{name}, line {line}: {why}"));
                    }
                    console.note(format!("{name}, line {line}: {why}"));
                }
                notes.iter().for_each(|note| console.note(format!("{name}, {note}")));
                Ok(opened)
            }
        }
    }
}

/// Finds a protocol by its slug or its title, in any letter case, or loads a program.
pub(crate) fn protocol(name: &str, console: &mut Console<'_>) -> Result<&'static Entry> {
    if program::is_file_name(name) {
        program::load(name, console)
    } else {
        Ok(find_protocol(catalogue(), name)?)
    }
}
