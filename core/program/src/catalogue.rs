//! What a front end can open: the protocols that it links, and programs.
//!
//! A front end owns one [`Programs`], and passes a [`Catalogue`] to each tool. The sources of the built-in programs in `systems/` come
//! with the interpreter, so that no wasm module holds them.

use crate::error::ProgramError;
use crate::interpreter::{HostFault, Interpreter};
use crate::program::Program;
use crate::protocol::Interpreted;
use playground_engine::entry::{Entry, OpenError, unknown_protocol};
pub use playground_engine::internal::{PROGRAM_NAMES, is_built_in_program};
use playground_engine::internal::{ProgramSource, RunText, SOURCE_BYTES_MAX};
use playground_engine::script::ScriptError;
use std::sync::{Mutex, MutexGuard, OnceLock, PoisonError};

/// Finds protocols by their slugs.
#[derive(Clone, Copy)]
pub struct Catalogue {
    /// The protocols in Rust.
    pub protocols: &'static [Entry],
    programs: Option<&'static Programs>,
}

impl Catalogue {
    /// Creates a catalogue that has no programs, and can load none.
    pub const fn without_programs(protocols: &'static [Entry]) -> Self {
        Self { protocols, programs: None }
    }

    /// Creates a catalogue of protocols and programs.
    pub const fn new(protocols: &'static [Entry], programs: &'static Programs) -> Self {
        Self { protocols, programs: Some(programs) }
    }

    /// Returns the protocols in Rust, and then the built-in programs whose sources have been added.
    pub fn all(self) -> impl Iterator<Item = &'static Entry> {
        let programs = PROGRAM_NAMES.iter().filter_map(move |(slug, _)| self.find(slug).ok());
        self.protocols.iter().chain(programs)
    }

    /// Returns the protocol with a slug. A program is loaded on its first use.
    ///
    /// # Errors
    /// There is no such protocol, or it is a program that cannot be loaded.
    pub fn find(self, slug: &str) -> Result<&'static Entry, OpenError> {
        if let Some(entry) = self.protocols.iter().find(|entry| entry.meta.slug == slug) {
            return Ok(entry);
        }
        let programs = self.programs.ok_or_else(|| unknown_protocol(slug))?;
        let source = programs.source(slug);
        let Some(source) = source.filter(|_| programs.has_interpreter()) else {
            programs.contents().needs_download |= source.is_some() || is_built_in_program(slug);
            return Err(unknown_protocol(slug));
        };
        let why = |error| OpenError::Unexplorable { why: format!("its program cannot be loaded: {error}") };
        Ok(&programs.load(source).map_err(why)?.entry)
    }

    /// Parses a run text, whose protocol may be a program.
    ///
    /// # Errors
    /// Returns the first error, with its line and column.
    pub fn parse_script(self, text: &str) -> Result<RunText, ScriptError> {
        RunText::parse(&|slug| self.find(slug), text, None)
    }

    /// Returns the program with a slug, if its source is known and valid.
    pub fn program(self, slug: &str) -> Option<&'static Program> {
        Program::of(self.find(slug).ok()?)
    }

    /// Loads a user's program. A byte order mark and the kind of line ends make no difference.
    ///
    /// # Errors
    /// The source is too long, cannot be evaluated, or declares something invalid.
    ///
    /// # Panics
    /// If there is no interpreter, which is no mistake of the program. [`Self::require_interpreter`] checks that.
    pub fn load(self, source: &str) -> Result<&'static Program, ProgramError> {
        let too_long = || ProgramError::new(format!("a program has at most {} KiB", SOURCE_BYTES_MAX >> 10));
        let source = ProgramSource::add(source).ok_or_else(too_long)?;
        self.programs.unwrap_or_else(|| HostFault::NoInterpreter.abandon_work()).load(source)
    }

    /// Checks that programs can be loaded.
    ///
    /// # Errors
    /// There is no interpreter.
    pub fn require_interpreter(self) -> Result<(), HostFault> {
        let programs = self.programs.ok_or(HostFault::NoInterpreter)?;
        if !programs.has_interpreter() {
            programs.contents().needs_download = true;
            return Err(HostFault::NoInterpreter);
        }
        Ok(())
    }
}

/// An interpreter, the sources of the built-in programs, and the programs that have been loaded.
#[derive(Default)]
pub struct Programs {
    /// The interpreter, and the template for each program's entry.
    interpreter: OnceLock<(Interpreter, Entry)>,
    contents: Mutex<Contents>,
}

#[derive(Default)]
struct Contents {
    built_in: Vec<&'static ProgramSource>,
    loaded: Vec<&'static Program>,
    /// Whether something has asked for the interpreter or a built-in source that is not there.
    needs_download: bool,
}

impl Programs {
    /// Creates an empty set of programs, without an interpreter.
    pub const fn new() -> Self {
        let contents = Contents { built_in: vec![], loaded: vec![], needs_download: false };
        Self { interpreter: OnceLock::new(), contents: Mutex::new(contents) }
    }

    /// Supplies the interpreter. Further calls do nothing.
    pub fn set_interpreter(&self, interpreter: Interpreter) {
        _ = self.interpreter.set((interpreter, Entry::of::<Interpreted>()));
    }

    /// Like [`Self::set_interpreter`], but links no model checker.
    pub fn set_interpreter_without_checker(&self, interpreter: Interpreter) {
        _ = self.interpreter.set((interpreter, Entry::without_checker::<Interpreted>()));
    }

    /// Returns whether an interpreter has been supplied.
    pub fn has_interpreter(&self) -> bool {
        self.interpreter.get().is_some()
    }

    /// Adds the source of a built-in program, or that of a user's program under its hash.
    pub fn add_source(&self, slug: &str, text: &str) {
        if !is_built_in_program(slug) {
            ProgramSource::add(text);
        } else if self.source(slug).is_none() {
            self.contents().built_in.push(Box::leak(Box::new(ProgramSource::built_in(slug, text))));
        }
    }

    /// Returns the source of the program with a slug.
    pub fn source(&self, slug: &str) -> Option<&'static ProgramSource> {
        let built_in = self.contents().built_in.iter().copied().find(|source| source.slug == slug);
        built_in.or_else(|| ProgramSource::find(slug))
    }

    /// Returns the sources of the built-in programs, and then those of users.
    pub fn sources(&self) -> Vec<&'static ProgramSource> {
        [self.contents().built_in.clone(), ProgramSource::all()].concat()
    }

    /// Runs `work`, and returns `None` if the work needed the interpreter or a built-in source that is not downloaded yet.
    /// The work's result would then blame the user's input. A front end downloads the missing files, and repeats the work.
    pub fn if_downloaded<T>(&self, work: impl FnOnce() -> T) -> Option<T> {
        self.contents().needs_download = false;
        let result = work();
        (!self.contents().needs_download).then_some(result)
    }

    fn load(&self, source: &'static ProgramSource) -> Result<&'static Program, ProgramError> {
        if let Some(program) = self.contents().loaded.iter().rfind(|own| own.source.slug == source.slug) {
            return Ok(program);
        }
        let (interpreter, entry) =
            *self.interpreter.get().unwrap_or_else(|| HostFault::NoInterpreter.abandon_work());
        let program = Program::load(interpreter, entry, source)?;
        self.contents().loaded.push(program);
        Ok(program)
    }

    fn contents(&self) -> MutexGuard<'_, Contents> {
        self.contents.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
