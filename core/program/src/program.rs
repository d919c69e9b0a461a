//! Loads programs, and finds them again by their slugs.

use crate::definition::Definition;
use crate::description::{self, Handler, leaked};
use crate::error::ProgramError;
use crate::interpreter::Start;
use crate::properties::Checks;
use crate::protocol::Interpreted;
use playground_core::chaos::test_run::Fault;
use playground_core::kernel::KINDS_MAX;
use playground_core::protocol::ValueSpec;
use playground_core::registry::Entry;
use playground_core::session::Session;
use playground_core::time::MS;
use playground_engine::internal::PROGRAM_PREFIX;
use sha2::{Digest, Sha256};
use std::sync::{Mutex, PoisonError};

/// The largest source.
pub const SOURCE_BYTES_MAX: usize = 64 << 10;

static LOADED: Mutex<Vec<&'static Program>> = Mutex::new(vec![]);

/// A program that has been loaded. It stays for the life of the process.
pub struct Program {
    /// The program as a system. Its slug is a hash of the source, by which every lookup of a protocol finds it.
    pub entry: Entry,
    pub(crate) definition: &'static Definition,
    pub(crate) source: String,
    pub(crate) start_interpreter: Start,
    pub(crate) start: Option<Handler>,
    pub(crate) on: &'static [Handler],
    pub(crate) timers: &'static [Handler],
    pub(crate) values: &'static [ValueSpec],
    pub(crate) checks: Checks,
}

impl Program {
    /// Returns the faults under which it is to be tested.
    pub fn faults(&self) -> &[Fault] {
        &self.definition.faults
    }

    /// Returns how long it may take to catch up or to reply once there is no fault.
    pub fn settle_us(&self) -> u64 {
        u64::from(self.definition.settle_ms) * MS
    }

    /// Returns whether it has a workload or a property.
    pub fn has_requirements(&self) -> bool {
        let Definition { workload, always, sometimes, .. } = self.definition;
        workload.is_some() || !always.is_empty() || !sometimes.is_empty()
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

/// Returns the loaded program with a slug.
pub fn find(slug: &str) -> Option<&'static Program> {
    LOADED.lock().ok()?.iter().copied().rfind(|program| program.entry.meta.slug == slug)
}

/// Loads a program. A byte order mark and the kind of line ends make no difference.
///
/// # Errors
/// The source is too long, cannot be evaluated, or declares something invalid.
pub fn load(source: &str, start_interpreter: Start) -> Result<&'static Program, ProgramError> {
    if source.len() > SOURCE_BYTES_MAX {
        return Err(ProgramError::new(format!("a program has at most {} KiB", SOURCE_BYTES_MAX >> 10)));
    }
    let source = source.trim_start_matches('\u{feff}').trim_end().replace("\r\n", "\n").replace('\r', "\n");
    let hash = String::from_iter(Sha256::digest(&source)[..8].iter().map(|byte| format!("{byte:02x}")));
    let slug = format!("{PROGRAM_PREFIX}{hash}");
    if let Some(program) = find(&slug) {
        return Ok(program);
    }
    let json = start_interpreter()
        .call(&format!("load {source}"))
        .map_err(|thrown| ProgramError::thrown(thrown, &source))?;
    let definition: &Definition = Box::leak(Box::new(Definition::read(&json, &source)?));
    let mut entry = Entry::of::<Interpreted>();
    entry.meta = Box::leak(Box::new(description::meta(slug, definition)));
    entry.scenarios = description::scenarios(definition);
    if entry.meta.messages.len() > KINDS_MAX {
        return Err(ProgramError::new(format!(
            "a program has at most {KINDS_MAX} types of message, with those of its services"
        )));
    }
    let handlers = |group, all: &'static [(String, u32)]| {
        leaked(all.iter().map(|(name, line)| Handler::new(group, name, *line)))
    };
    let program: &Program = Box::leak(Box::new(Program {
        entry,
        definition,
        source,
        start_interpreter,
        start: definition.start.map(|line| Handler::new("", "start", line)),
        on: handlers("on", &definition.on),
        timers: handlers("timers", &definition.timers),
        values: crate::view::values(definition),
        checks: Checks::new(definition),
    }));
    playground_engine::entry::register(&program.entry);
    LOADED.lock().unwrap_or_else(PoisonError::into_inner).push(program);
    Ok(program)
}
