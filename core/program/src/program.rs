//! Loads programs, and finds them again by their slugs.

use crate::definition::Definition;
use crate::description::{self, Handler, leaked};
use crate::error::ProgramError;
use crate::interpreter::Interpreter;
use crate::properties::Checks;
use crate::protocol::Interpreted;
use playground_analysis::chaos::test_run::Settings;
use playground_engine::entry::Entry;
use playground_engine::entry::LOAD_PROGRAM;
use playground_engine::internal::{ProgramSource, ProgramWords, SOURCE_BYTES_MAX};
use playground_engine::kernel::KINDS_MAX;
use playground_engine::protocol::ValueSpec;
use playground_engine::session::Session;
use playground_engine::time::MS;
use std::sync::{Mutex, OnceLock, PoisonError};

/// The interpreter, and the entry that each program's is a copy of.
static INSTALLED: OnceLock<(Interpreter, Entry)> = OnceLock::new();
static LOADED: Mutex<Vec<&'static Program>> = Mutex::new(vec![]);

/// A program that has been loaded. It stays for the life of the process.
pub struct Program {
    /// The program as a system. Its slug is a hash of the source, by which every lookup of a protocol finds it.
    pub entry: Entry,
    pub(crate) definition: &'static Definition,
    pub(crate) source: &'static ProgramSource,
    pub(crate) interpreter: Interpreter,
    pub(crate) start: Option<Handler>,
    pub(crate) on: &'static [Handler],
    /// Those of `timers`, and then those of `timeouts`.
    pub(crate) timers: &'static [Handler],
    pub(crate) values: &'static [ValueSpec],
    pub(crate) words: ProgramWords,
    pub(crate) checks: Checks,
}

impl Program {
    /// Returns the line of the handler that a step's rule names.
    pub fn line_of(&self, rule: &str) -> Option<u32> {
        let mut handlers = self.start.iter().chain(self.on).chain(self.timers);
        handlers.find(|handler| handler.runs.id == rule).map(|handler| handler.line)
    }

    /// Returns the line at which it declares its scenarios.
    pub fn line_of_scenarios(&self) -> Option<u32> {
        crate::definition::line_of_key(&self.source.text, "scenarios")
    }

    /// Returns the error that has stopped a node, or that a property throws, at the current step of one of its runs.
    pub fn error(&self, session: &dyn Session) -> Option<ProgramError> {
        let world = session.timeline().world::<Interpreted>()?;
        world.ghost().error(world.nodes()).cloned()
    }

    /// Like [`Self::error`], but `None` if a node has stopped.
    pub fn error_of_property(&self, session: &dyn Session) -> Option<ProgramError> {
        let nodes = session.timeline().world::<Interpreted>()?.nodes();
        self.error(session).filter(|_| nodes.up().all(|(_, state)| state.error.is_none()))
    }

    /// Returns how it is to be tested.
    pub fn test_settings(&self) -> Settings {
        let Definition { faults, settle_ms, tolerates, eventually, .. } = self.definition;
        Settings {
            faults: faults.clone(),
            settle_us: u64::from(*settle_ms) * MS,
            tolerates: *tolerates,
            ends_settled: !eventually.is_empty(),
            rate: None,
        }
    }

    /// Returns whether it has a workload or a property.
    pub fn has_requirements(&self) -> bool {
        let Definition { workload, always, sometimes, eventually, .. } = self.definition;
        workload.is_some() || [always, sometimes, eventually].iter().any(|own| !own.is_empty())
    }

    /// Returns the names of its “sometimes” properties.
    pub fn sometimes(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.definition.sometimes.iter().map(|(name, _)| name.as_str())
    }

    /// Returns whether the “sometimes” property with a name holds at the current step of one of its runs.
    pub fn holds(&self, name: &str, session: &dyn Session) -> bool {
        let (index, world) =
            (self.sometimes().position(|own| own == name), session.timeline().world::<Interpreted>());
        index.zip(world).is_some_and(|(index, world)| world.ghost().has_reached(index))
    }
}

/// Supplies the interpreter. From then on, a program's link opens wherever a built-in system's does. Further calls do nothing.
pub fn install(interpreter: Interpreter) {
    install_with(interpreter, Entry::of::<Interpreted>());
}

/// Like [`install`], but links no model checker.
pub fn install_without_checker(interpreter: Interpreter) {
    install_with(interpreter, Entry::without_checker::<Interpreted>());
}

fn install_with(interpreter: Interpreter, entry: Entry) {
    _ = INSTALLED.set((interpreter, entry));
    _ = LOAD_PROGRAM.set(|source| match load_source(source) {
        Ok(program) => Ok(&program.entry),
        Err(error) => Err(format!("its program cannot be loaded: {error}")),
    });
}

/// Returns the program with a slug, if its source is known and valid.
pub fn find(slug: &str) -> Option<&'static Program> {
    load_source(ProgramSource::find(slug)?).ok()
}

/// Returns the JSON of the `questions` that the program with a slug declares. Only the service checks their content.
pub fn questions(slug: &str) -> Option<String> {
    find(slug)?.definition.questions.clone()
}

/// Loads a program. A byte order mark and the kind of line ends make no difference.
///
/// # Errors
/// The source is too long, cannot be evaluated, or declares something invalid. Or no interpreter is [installed](install).
pub fn load(source: &str) -> Result<&'static Program, ProgramError> {
    let too_long = || ProgramError::new(format!("a program has at most {} KiB", SOURCE_BYTES_MAX >> 10));
    load_source(ProgramSource::add(source).ok_or_else(too_long)?)
}

fn load_source(source: &'static ProgramSource) -> Result<&'static Program, ProgramError> {
    let loaded = || LOADED.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(program) = loaded().iter().rfind(|program| program.source.slug == source.slug) {
        return Ok(program);
    }
    let (interpreter, mut entry) =
        *INSTALLED.get().ok_or_else(|| ProgramError::new("the interpreter is not loaded"))?;
    let json = crate::call::load(interpreter, source)?;
    let definition: &Definition = Box::leak(Box::new(Definition::read(&json, &source.text)?));
    entry.meta = Box::leak(Box::new(description::meta(&source.slug, definition)));
    entry.scenarios = description::scenarios(definition);
    (entry.simplifications, entry.keywords) = (definition.about.simplifications, definition.about.keywords);
    let checks = Checks::new(definition);
    checks.check_references(definition, &source.text)?;
    if entry.meta.messages.len() > KINDS_MAX {
        return Err(ProgramError::new(format!(
            "a program has at most {KINDS_MAX} types of message, with those of its services"
        )));
    }
    let handlers = |group, all: &'static [(String, u32)]| {
        all.iter().map(move |(name, line)| Handler::new(group, name, *line))
    };
    let program: &Program = Box::leak(Box::new(Program {
        entry,
        definition,
        source,
        interpreter,
        start: definition.start.map(|line| Handler::new("", "start", line)),
        on: leaked(handlers("on", &definition.on)),
        timers: leaked(
            handlers("timers", &definition.timers).chain(handlers("timeouts", &definition.timeouts)),
        ),
        values: crate::view::values(definition),
        words: crate::sentences::words_of(&source.text),
        checks,
    }));
    loaded().push(program);
    Ok(program)
}
