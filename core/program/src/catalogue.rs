//! What a front end can open: the protocols that it links, and programs.
//!
//! A front end owns one [`Programs`], and passes a [`Catalogue`] to each tool. The sources of the built-in programs in `systems/` come
//! with the interpreter, so that no wasm module holds them.

use crate::error::ProgramError;
use crate::interpreter::{HostFault, Interpreter};
use crate::program::Program;
use crate::protocol::Interpreted;
use playground_engine::entry::{Entry, OpenError, SystemName, Systems};
use playground_engine::internal::{PROGRAM_PREFIX, ProgramSource, SOURCE_BYTES_MAX};
use playground_engine::recipe::{REVISION, Recipe};
use playground_engine::script::{RunText, ScriptError};
use std::collections::BTreeSet;
use std::sync::{Mutex, MutexGuard, OnceLock, PoisonError};

/// The slug and the title of each built-in program, in the order of the catalogue.
pub const PROGRAM_NAMES: &[SystemName] = &include!("program_names.in");

/// Returns whether a slug is one of [`PROGRAM_NAMES`].
pub fn is_built_in_program(slug: &str) -> bool {
    PROGRAM_NAMES.iter().any(|(own, _)| *own == slug)
}

/// The available protocols, in Rust or JavaScript, which can be looked up by slug, such as `raft`.
#[derive(Clone, Copy)]
pub struct Catalogue {
    /// The protocols that are implemented in Rust.
    pub protocols: &'static [Entry],
    programs: Option<&'static Programs>,
    /// The names of all protocols in Rust, if `protocols` has only those that have been downloaded.
    listed: Option<&'static [SystemName]>,
    /// The revision whose defaults run texts and scenarios get.
    revision: u32,
}

impl Catalogue {
    /// Creates a catalogue with only the Rust `protocols`. It cannot load JavaScript programs.
    pub const fn without_programs(protocols: &'static [Entry]) -> Self {
        Self { protocols, programs: None, listed: None, revision: REVISION }
    }

    /// Creates a catalogue with the Rust `protocols` and the JavaScript `programs`.
    pub const fn new(protocols: &'static [Entry], programs: &'static Programs) -> Self {
        Self { protocols, programs: Some(programs), listed: None, revision: REVISION }
    }

    /// Sets the names of all protocols in Rust, for a front end that downloads each protocol on demand.
    #[must_use]
    pub const fn listing(self, names: &'static [SystemName]) -> Self {
        Self { listed: Some(names), ..self }
    }

    /// Gives run texts and scenarios the defaults of an earlier revision, for homework that was set then.
    #[must_use]
    pub const fn in_revision(self, revision: u32) -> Self {
        Self { revision, ..self }
    }

    /// Returns the names of all protocols in Rust, whether or not they have been downloaded.
    pub fn protocol_names(self) -> Vec<SystemName> {
        self.listed.map_or_else(|| self.protocols.names(), Vec::from)
    }

    /// Returns the Rust protocols, followed by those built-in JavaScript programs that can currently be loaded.
    pub fn all(self) -> impl Iterator<Item = &'static Entry> {
        let programs = PROGRAM_NAMES.iter().filter_map(move |(slug, _)| self.find(slug).ok());
        self.protocols.iter().chain(programs)
    }

    /// Looks up a protocol by `slug`. A JavaScript program is loaded on first use.
    ///
    /// # Errors
    /// Fails if there is no such protocol, or if it is a program that cannot be loaded.
    pub fn find(self, slug: &str) -> Result<&'static Entry, OpenError> {
        if let Some(entry) = self.protocols.iter().find(|entry| entry.meta.slug == slug) {
            return Ok(entry);
        }
        let source = self.programs.and_then(|programs| programs.source(slug));
        if source.is_none() && !is_built_in_program(slug) {
            if slug.starts_with(PROGRAM_PREFIX) {
                return Err(OpenError::MissingSource);
            }
            let listed = self.listed.into_iter().flatten().find(|(own, _)| *own == slug);
            if let Some((programs, (slug, _))) = self.programs.zip(listed) {
                programs.contents().missing.protocols.insert(slug);
            }
            return Err(self.unknown(slug));
        }
        let ready = self.programs.filter(|programs| programs.has_interpreter()).zip(source);
        let Some((programs, source)) = ready else {
            self.programs.inspect(|programs| programs.contents().missing.has_programs = true);
            return Err(OpenError::MissingInterpreter { slug: slug.into() });
        };
        let why = |error| OpenError::Unexplorable { why: format!("its program cannot be loaded: {error}") };
        Ok(&programs.load(source).map_err(why)?.entry)
    }

    /// Returns the protocol of a recipe. The program whose source the recipe holds can then also be found by its slug.
    ///
    /// # Errors
    /// Those of [`Self::find`].
    pub fn entry_of(self, recipe: &Recipe) -> Result<&'static Entry, OpenError> {
        if let Some((programs, source)) = self.programs.zip(recipe.source.clone()) {
            programs.register(source);
        }
        self.find(&recipe.protocol)
    }

    /// Parses `text` in the run language, looking up its protocol in this catalogue.
    ///
    /// # Errors
    /// Returns the first error, with its line and column.
    pub fn parse_script(self, text: &str) -> Result<RunText, ScriptError> {
        RunText::parse(&self, text, None)
    }

    /// Looks up a JavaScript program by `slug`. Returns `None` if there is no such program, or it cannot be loaded.
    pub fn program(self, slug: &str) -> Option<&'static Program> {
        Program::of(self.find(slug).ok()?)
    }

    /// Like [`Self::program`], for the program of a recipe.
    pub fn program_of(self, recipe: &Recipe) -> Option<&'static Program> {
        Program::of(self.entry_of(recipe).ok()?)
    }

    /// Loads a user's program from `source`, ignoring a byte order mark and differences in line endings.
    ///
    /// # Errors
    /// Fails if the source is too long, cannot be evaluated, or declares something invalid.
    ///
    /// # Panics
    /// Panics if there is no interpreter, since that is not the program's fault. Check first with [`Self::require_interpreter`].
    pub fn load(self, source: &str) -> Result<&'static Program, ProgramError> {
        let too_long = || ProgramError::new(format!("a program has at most {} KiB", SOURCE_BYTES_MAX >> 10));
        let source = ProgramSource::new(source).ok_or_else(too_long)?;
        let programs = self.programs.unwrap_or_else(|| HostFault::NoInterpreter.abandon_work());
        programs.load(programs.register(source))
    }

    /// Checks that programs can be loaded.
    ///
    /// # Errors
    /// There is no interpreter.
    pub fn require_interpreter(self) -> Result<(), HostFault> {
        let programs = self.programs.ok_or(HostFault::NoInterpreter)?;
        if !programs.has_interpreter() {
            programs.contents().missing.has_programs = true;
            return Err(HostFault::NoInterpreter);
        }
        Ok(())
    }
}

impl Systems for Catalogue {
    fn names(&self) -> Vec<SystemName> {
        [&self.protocol_names(), PROGRAM_NAMES].concat()
    }

    fn find(&self, slug: &str) -> Result<&'static Entry, OpenError> {
        Self::find(*self, slug)
    }

    fn revision(&self) -> u32 {
        self.revision
    }
}

/// A registry of JavaScript programs. It holds the interpreter, the sources that a slug can name, and the programs loaded so far.
#[derive(Default)]
pub struct Programs {
    /// Set when an interpreter is supplied. Code that only looks programs up thus does not link the code that loads them.
    loader: OnceLock<Box<Loader>>,
    contents: Mutex<Contents>,
}

/// A function that loads a program in the front end's interpreter.
type Loader = dyn Fn(&'static ProgramSource) -> Result<&'static Program, ProgramError> + Send + Sync;

#[derive(Default)]
struct Contents {
    sources: Vec<&'static ProgramSource>,
    loaded: Vec<&'static Program>,
    missing: Missing,
}

/// What lookups have not found because it has not been downloaded.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Missing {
    /// Whether the interpreter or a built-in program's source is among it.
    pub has_programs: bool,
    /// The slugs of protocols in Rust.
    pub protocols: BTreeSet<&'static str>,
}

impl Programs {
    /// Creates an empty set of programs, without an interpreter.
    pub const fn new() -> Self {
        let missing = Missing { has_programs: false, protocols: BTreeSet::new() };
        let contents = Contents { sources: vec![], loaded: vec![], missing };
        Self { loader: OnceLock::new(), contents: Mutex::new(contents) }
    }

    /// Supplies the interpreter. Further calls do nothing.
    pub fn set_interpreter(&self, interpreter: Interpreter) {
        self.set_loader(interpreter, Entry::of::<Interpreted>());
    }

    /// Like [`Self::set_interpreter`], but without support for model checking, so that the checker's code can be left out of the binary.
    pub fn set_interpreter_without_checker(&self, interpreter: Interpreter) {
        self.set_loader(interpreter, Entry::without_checker::<Interpreted>());
    }

    /// Returns whether an interpreter has been supplied.
    pub fn has_interpreter(&self) -> bool {
        self.loader.get().is_some()
    }

    /// Registers `text` as the source of the built-in program `slug`. For any other `slug`, registers it as a user's program, keyed by its hash.
    pub fn add_source(&self, slug: &str, text: &str) {
        if is_built_in_program(slug) {
            self.register(ProgramSource::built_in(slug, text));
        } else {
            self.add_user_source(text);
        }
    }

    /// Registers a user's program, so that a link without its source can open it. Returns `None` if `text` is too long.
    pub fn add_user_source(&self, text: &str) -> Option<&'static ProgramSource> {
        Some(self.register(ProgramSource::new(text)?))
    }

    /// Returns the source of the built-in or user program `slug`, if it has been registered.
    pub fn source(&self, slug: &str) -> Option<&'static ProgramSource> {
        self.contents().sources.iter().copied().find(|source| source.slug() == slug)
    }

    /// Returns all registered sources, oldest first.
    pub fn sources(&self) -> Vec<&'static ProgramSource> {
        self.contents().sources.clone()
    }

    /// Runs `work`, and returns its result with what it has found missing.
    ///
    /// If anything is missing, the result would wrongly blame the user's input. The caller should download the files and start again.
    pub fn noting_missing<T>(&self, work: impl FnOnce() -> T) -> (T, Missing) {
        self.contents().missing = Missing::default();
        let result = work();
        (result, std::mem::take(&mut self.contents().missing))
    }

    /// Sets the loader. Each program's own `Entry` starts as a copy of `template`.
    fn set_loader(&self, interpreter: Interpreter, template: Entry) {
        _ = self.loader.set(Box::new(move |source| Program::load(interpreter, template, source)));
    }

    /// Keeps `source` for the life of the process, unless its slug is known already. Returns the kept source.
    fn register(&self, source: ProgramSource) -> &'static ProgramSource {
        let sources = &mut self.contents().sources;
        sources.iter().copied().find(|own| **own == source).unwrap_or_else(|| {
            let kept = &*Box::leak(Box::new(source));
            sources.push(kept);
            kept
        })
    }

    fn load(&self, source: &'static ProgramSource) -> Result<&'static Program, ProgramError> {
        if let Some(program) = self.contents().loaded.iter().rfind(|own| own.source == source) {
            return Ok(program);
        }
        let load = self.loader.get().unwrap_or_else(|| HostFault::NoInterpreter.abandon_work());
        let program = load(source)?;
        self.contents().loaded.push(program);
        Ok(program)
    }

    fn contents(&self) -> MutexGuard<'_, Contents> {
        self.contents.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
