//! A loaded program: its declarations, and its entry as a system.

use crate::catalogue::is_built_in_program;
use crate::definition::{Definition, names};
use crate::description::{self, Handler};
use crate::error::ProgramError;
use crate::interpreter::Interpreter;
use crate::properties::Tables;
use crate::protocol::Interpreted;
use crate::reader::leaked;
use crate::workload::{MessageIds, service_rules};
use playground_analysis::search::testing::{BURST_REQUESTS, LAG, OUTAGE_SECONDS, Settings};
use playground_engine::entry::Entry;
use playground_engine::internal::{ProgramSource, ProgramWords, RunTimeDefinition};
use playground_engine::kernel::KINDS_MAX;
use playground_engine::recipe::Recipe;
use playground_engine::session::{Session, params_of};
use playground_engine::time::MS;
use serde_json::Value as Json;
use std::any::Any;
use std::sync::{Mutex, OnceLock, PoisonError};

/// A program that has been loaded. It stays for the life of the process.
pub struct Program {
    /// The program's catalogue entry. Its slug, the key for protocol lookups, is a hash of the source, or a built-in program's fixed name.
    pub entry: Entry,
    pub(crate) definition: &'static Definition,
    pub(crate) source: &'static ProgramSource,
    pub(crate) interpreter: Interpreter,
    pub(crate) start: Option<Handler>,
    pub(crate) on: &'static [Handler],
    /// The handlers that the program declares under `timers`, followed by those under `timeouts`.
    pub(crate) timers: &'static [Handler],
    pub(crate) words: ProgramWords,
    /// The JSON of the names of all state fields, and of those that a spec declares.
    pub(crate) field_names: String,
    pub(crate) spec_field_names: String,
    /// Cache of `Tables`, keyed by the names of the skipped properties.
    tables: Mutex<Vec<(Vec<&'static str>, &'static Tables)>>,
}

impl Program {
    /// Evaluates `source` and validates its declarations. `entry` is the template from which the program's catalogue entry is built.
    pub(crate) fn load(
        interpreter: Interpreter,
        mut entry: Entry,
        source: &'static ProgramSource,
    ) -> Result<&'static Self, ProgramError> {
        let json = crate::call::load(interpreter, source)?;
        let mut definition = Definition::read(&json, source.text())?;
        if definition.workload.is_some() && !is_built_in_program(source.slug()) {
            definition.params = MessageIds::with_param(definition.params);
        }
        definition.params = service_rules::with_param(definition.params, &definition.services);
        let definition: &Definition = Box::leak(Box::new(definition));
        entry.meta = Box::leak(Box::new(description::meta(source, definition)));
        entry.scenarios = description::scenarios(definition);
        let tables = &*Box::leak(Box::new(Tables::new(entry.meta, definition, &[])));
        tables.check_references(definition, source.text())?;
        if entry.meta.messages.len() > KINDS_MAX {
            return Err(ProgramError::new(format!(
                "a program has at most {KINDS_MAX} types of message, with those of its services"
            )));
        }
        let handlers = |group, all: &'static [(String, u32)]| {
            all.iter().map(move |(name, line)| Handler::new(group, name, *line))
        };
        let fields = || names(&definition.state).into_iter();
        let is_in_spec = |name: &&str| definition.spec_state.iter().flatten().any(|(own, _)| own == name);
        // The entry leads back to its program, so that it can open runs without a lookup.
        let cell: &OnceLock<Self> = Box::leak(Box::default());
        entry.definition = cell;
        cell.get_or_init(|| Self {
            entry,
            definition,
            source,
            interpreter,
            start: definition.start.map(|line| Handler::new("", "start", line)),
            on: leaked(handlers("on", &definition.on)),
            timers: leaked(
                handlers("timers", &definition.timers).chain(handlers("timeouts", &definition.timeouts)),
            ),
            words: crate::sentences::words_of(source.text()),
            field_names: Json::from_iter(fields()).to_string(),
            spec_field_names: Json::from_iter(fields().filter(is_in_spec)).to_string(),
            tables: Mutex::new(vec![(vec![], tables)]),
        })
        .with_valid_defaults()
    }

    /// Returns the JavaScript program that implements `entry`, or `None` if the protocol is written in Rust.
    pub fn of(entry: &Entry) -> Option<&'static Self> {
        Self::defined_by(entry.definition)
    }

    pub(crate) fn defined_by(definition: RunTimeDefinition) -> Option<&'static Self> {
        (definition as &dyn Any).downcast_ref::<OnceLock<Self>>()?.get()
    }

    /// Returns the program's checks, without the properties named in `skipped`.
    pub(crate) fn tables_without(&self, skipped: Vec<&'static str>) -> &'static Tables {
        let mut known = self.tables.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, tables)) = known.iter().find(|(own, _)| *own == skipped) {
            return tables;
        }
        let tables = Box::leak(Box::new(Tables::new(self.entry.meta, self.definition, &skipped)));
        known.push((skipped, tables));
        tables
    }

    /// Returns the program's `questions` declaration as unvalidated JSON; the service crate validates it.
    pub fn questions(&self) -> Option<&'static str> {
        self.definition.questions.as_deref()
    }

    /// Returns the title of the property with this id, which by default is its declared name: `FIFO order` for `fifo-order`.
    pub fn property_name(&self, id: &str) -> Option<&'static str> {
        let mut declared = self.definition.always.iter().map(|(name, _)| name.as_str());
        let name = declared.find(|name| crate::definition::checks::id_of(name) == id)?;
        let titled = self.definition.about.titles.iter().find(|(own, _)| own == name);
        Some(titled.map_or(name, |(_, title)| *title))
    }

    /// Returns the line of the handler that a step's rule names.
    pub fn line_of(&self, rule: &str) -> Option<u32> {
        let mut handlers = self.start.iter().chain(self.on).chain(self.timers);
        handlers.find(|handler| handler.runs.id == rule).map(|handler| handler.line)
    }

    /// Returns the line at which the program declares its scenarios.
    pub fn line_of_scenarios(&self) -> Option<u32> {
        crate::definition::line_of_key(self.source.text(), "scenarios")
    }

    /// Returns the error that has stopped a node, or that a property throws, at the current step of `session`.
    pub fn error(&self, session: &Session) -> Option<ProgramError> {
        let world = session.world::<Interpreted>()?;
        world.ghost().error(world.nodes()).cloned()
    }

    /// Like [`Self::error`], but `None` if a node has stopped.
    pub fn error_of_property(&self, session: &Session) -> Option<ProgramError> {
        let nodes = session.world::<Interpreted>()?.nodes();
        self.error(session).filter(|_| nodes.up().all(|(_, state)| state.error.is_none()))
    }

    /// Returns whether the history of client requests and replies is passed to the program's properties.
    pub const fn properties_see_calls(&self) -> bool {
        crate::ghost::has_calls(self.definition)
    }

    /// Returns the settings for testing the program with the parameters of `recipe`, or `None` if the program refuses them.
    pub fn test_settings(&'static self, recipe: &Recipe) -> Option<Settings> {
        let Definition { faults, tolerates, eventually, .. } = self.definition;
        let protocol = Interpreted::new(self, &params_of(recipe, self.definition.params).ok()?).ok()?;
        Some(Settings {
            faults: faults.clone(),
            settle_us: protocol.settle_ms * MS,
            tolerates: *tolerates,
            ends_settled: !eventually.is_empty(),
            burst: BURST_REQUESTS,
            lag: LAG,
            outage_seconds: OUTAGE_SECONDS,
            ..Settings::default()
        })
    }

    /// Returns the name and value of the parameter that tests set to shuffle request ids, so that a program cannot infer the order of
    /// requests from their ids. Returns `None` if the program has no such parameter.
    pub fn test_param(&self) -> Option<(String, u64)> {
        self.definition.params.iter().find(|spec| MessageIds::is_param(spec)).map(|spec| (spec.id.into(), 1))
    }

    /// Returns whether the program has a workload or a property.
    pub fn has_requirements(&self) -> bool {
        let Definition { workload, always, sometimes, eventually, .. } = self.definition;
        workload.is_some() || [always, sometimes, eventually].iter().any(|own| !own.is_empty())
    }

    /// Returns the names of the “sometimes” properties that a test must satisfy, except those that the parameters in `recipe` disable.
    pub fn sometimes(&self, recipe: &Recipe) -> Vec<&'static str> {
        let params = params_of(recipe, self.definition.params);
        let skipped = params.map(|params| self.definition.skipped_properties(&params)).unwrap_or_default();
        names(&self.definition.sometimes).into_iter().filter(|name| !skipped.contains(name)).collect()
    }

    /// Returns whether the “sometimes” property `name` holds at the current step of `session`.
    pub fn holds(&self, name: &str, session: &Session) -> bool {
        let index = self.definition.sometimes.iter().position(|(own, _)| own == name);
        let world = session.world::<Interpreted>();
        index.zip(world).is_some_and(|(index, world)| world.ghost().has_reached(index))
    }
}
