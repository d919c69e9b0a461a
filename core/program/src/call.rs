//! Calls into a program, in this thread's interpreter. `runtime/` has the other side.
//!
//! A call is a pure function of its input, so results are cached: heartbeats, seeking and shortening repeat most calls.

use crate::data::readable;
use crate::definition::names;
use crate::description::reason;
use crate::error::{ProgramError, one_line};
use crate::interpreter::{CallError, Exception, Interpreter};
use crate::pending::TimerRequest;
use crate::program::Program;
use playground_engine::fingerprint::Fingerprint;
use playground_engine::internal::{ProgramSource, is_built_in_program};
use playground_engine::rule::{Weight, Wording};
use serde::Deserialize;
use serde_json::Value as Json;
use std::any::Any;
use std::cell::{Cell, RefCell};
use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;

/// The cache is emptied when its inputs and outputs reach this size.
const CACHE_BYTES_MAX: usize = 16 << 20;
/// Maximum size of the JSON of a node's state or of a message, in bytes.
pub(crate) const DATA_BYTES_MAX: usize = 64 << 10;
/// The [missing input](Handled::missing_input) of a handler that reads its clock.
pub(crate) const CLOCK: u32 = 0;
/// The value of [`Handled::missing_input`] when a handler uses a [hidden id](crate::call_ids).
pub(crate) const CALL_IDS: u32 = u32::MAX;
/// Longer new values are left out of a step's sentence.
const SUMMARY_BYTES_MAX: usize = 80;
/// The sender of requests.
pub(crate) const CLIENT: &str = "client";

thread_local! {
    /// The slug of the program that is loaded in this thread's interpreter.
    static CURRENT: Cell<Option<&'static str>> = const { Cell::new(None) };
    static CACHE: RefCell<Cache> = RefCell::default();
}

type AnyResult = Result<Arc<dyn Any + Send + Sync>, ProgramError>;

#[derive(Default)]
struct Cache {
    /// The results by slug and input.
    results: HashMap<(&'static str, String), AnyResult>,
    bytes: usize,
}

impl Cache {
    fn insert(&mut self, key: (&'static str, String), output_bytes: usize, result: AnyResult) {
        if self.bytes > CACHE_BYTES_MAX {
            *self = Self::default();
        }
        self.bytes += key.1.len() + output_bytes;
        self.results.insert(key, result);
    }
}

/// Replaces the interpreter's program, and returns its declarations.
pub(crate) fn load(interpreter: Interpreter, source: &'static ProgramSource) -> Result<String, ProgramError> {
    let request = if is_built_in_program(&source.slug) { "load-built-in" } else { "load" };
    send(interpreter, source, &format!("{request} {}", source.text))
}

fn send(
    interpreter: Interpreter,
    source: &'static ProgramSource,
    input: &str,
) -> Result<String, ProgramError> {
    // A failed call makes the interpreter forget its program, and in the npm package such a call may throw instead of returning.
    CURRENT.set(None);
    let output = interpreter(input);
    CURRENT.set(output.is_ok().then_some(&source.slug));
    output.map_err(|error| match error {
        CallError::Thrown(exception) => ProgramError::thrown(exception, &source.text),
        CallError::Host(fault) => fault.abandon_work(),
    })
}

/// Calls the program with `input`, and parses the output with `read`. The result is cached, so `read` must be a pure function.
pub(crate) fn call<T: Any + Send + Sync>(
    program: &'static Program,
    input: String,
    read: impl FnOnce(&str) -> Result<T, String>,
) -> Result<Arc<T>, ProgramError> {
    crate::meter::begin_call(&input);
    let (Program { interpreter, source, .. }, key) = (program, (program.entry.meta.slug, input));
    // The cache is not borrowed while the interpreter runs: WebAssembly does not unwind, so a host fault would leave it borrowed.
    let result = CACHE.with_borrow(|cache| cache.results.get(&key).cloned()).unwrap_or_else(|| {
        if CURRENT.get() != Some(key.0) {
            load(*interpreter, source)?;
        }
        let output = send(*interpreter, source, &key.1);
        let output_bytes = output.as_ref().map_or(0, String::len);
        let result: AnyResult =
            output.and_then(|output| Ok(Arc::new(read(&output).map_err(ProgramError::new)?) as _));
        CACHE.with_borrow_mut(|cache| cache.insert(key, output_bytes, result.clone()));
        result
    });
    Ok(result?.downcast().expect("an input is always read as the same type"))
}

/// Calls the program's function at `path` with the arguments of a property. The keys of the object `more` are added to the run.
pub(crate) fn query(
    program: &'static Program,
    path: &[&str],
    seen: &str,
    more: &str,
) -> Result<Arc<Json>, ProgramError> {
    call_for_json(program, format!("query [{},{seen},{more}]", Json::from(path)))
}

/// Returns a program's output for an input, parsed.
pub(crate) fn call_for_json(program: &'static Program, input: String) -> Result<Arc<Json>, ProgramError> {
    call(program, input, |output| {
        serde_json::from_str(output).map_err(|_| "a text is not valid Unicode".into())
    })
}

/// What a handler has done.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct Handled {
    /// The runtime's input, with which the call can be repeated.
    #[serde(skip)]
    pub(crate) input: String,
    /// The input that the handler needs to finish: [`CLOCK`], [`CALL_IDS`], or the number of options of a random choice.
    pub(crate) missing_input: Option<u32>,
    /// The receiver, the type and the JSON of each message. The JSON may have a [placeholder](crate::call_ids).
    pub(crate) sent: Vec<(String, String, String)>,
    pub(crate) timers: Vec<TimerRequest>,
    /// Number of times that the handler has used `node.call`.
    pub(crate) call_count: u64,
    /// The JSON of the key of the timer that has fired, or of the call that has timed out.
    pub(crate) given: Option<String>,
    /// The JSON of the context of the call that the received message answers.
    pub(crate) context: Option<String>,
    /// Whether the handler was skipped, because the message answers a call that has ended.
    pub(crate) is_late_reply: bool,
    pub(crate) logs: Vec<String>,
    /// The text, section and weight of each call of `node.why`.
    whys: Vec<(String, String, String)>,
    /// The entries of `whys` as rules, each with the rest of its sentence.
    #[serde(skip)]
    pub(crate) reasons: Vec<(&'static Wording, Arc<str>)>,
    /// The exception that the handler has thrown, if any. Such a handler has no effect except its logs.
    pub(crate) thrown: Option<Exception>,
    /// The new state: a line of JSON for each field.
    #[serde(skip)]
    pub(crate) fields: Arc<str>,
    /// Hash of the names of the changed fields, and of the types of the messages.
    #[serde(skip)]
    pub(crate) effects: u64,
    /// The changed fields, as the end of a sentence.
    #[serde(skip)]
    pub(crate) summary: Arc<str>,
    /// The details of the step, as predicates of sentences.
    #[serde(skip)]
    pub(crate) reports: Vec<Arc<str>>,
    /// Whether the handler has changed no field, logged nothing, and told no client anything, like most heartbeats.
    #[serde(skip)]
    pub(crate) is_routine: bool,
}

impl Handled {
    /// Reads the output of a handler that began with the fields `before`.
    pub(crate) fn read(program: &Program, before: &str, output: &str) -> Result<Self, String> {
        let (effects, fields) = output.split_once('\n').unwrap_or((output, ""));
        let handled: Self =
            serde_json::from_str(effects).map_err(|_| "a type of message is not valid Unicode")?;
        if handled.missing_input.is_some() || handled.thrown.is_some() {
            return Ok(handled.described(&[]));
        }
        let (definition, values) = (program.definition, Vec::from_iter(fields.lines()));
        if values.len() != definition.state.len() {
            return Err("it changes the program's own definition".into());
        }
        if fields.len() > DATA_BYTES_MAX || handled.sent.iter().any(|(.., json)| json.len() > DATA_BYTES_MAX)
        {
            return Err(format!("its state or a message is larger than {} KiB", DATA_BYTES_MAX >> 10));
        }
        definition.role(&values)?;
        let pairs = names(&definition.state).into_iter().zip(before.lines().zip(values));
        let changes = Vec::from_iter(
            pairs.filter(|(_, (old, new))| old != new).map(|(name, (old, new))| (name, old, new)),
        );
        Ok(Self { fields: fields.into(), ..handled }.described(&changes))
    }

    /// Adds the sentences. `changes` has the name, the old and the new JSON of each changed field.
    fn described(self, changes: &[(&str, &str, &str)]) -> Self {
        let mut reports = Vec::from_iter(self.given.iter().map(|json| format!("gets {}", one_line(json))));
        reports.extend(self.logs.iter().map(|line| format!("logs “{}”", one_line(line))));
        let assignments = Vec::from_iter(
            changes.iter().map(|(name, old, new)| format!("{name} = {}", from_difference(old, new))),
        );
        let summary = match assignments.join(", ") {
            all if all.is_empty() => {
                self.sent.first().map_or(all, |(_, kind, _)| format!(" and sends {}", one_line(kind)))
            }
            all if all.len() <= SUMMARY_BYTES_MAX => format!(": {all}"),
            _ => {
                reports.extend(assignments.iter().map(|own| format!("sets {own}")));
                format!(" and changes {}", Vec::from_iter(changes.iter().map(|(name, ..)| *name)).join(", "))
            }
        };
        let replies = Vec::from_iter(self.sent.iter().filter(|(to, ..)| to == CLIENT));
        reports.extend(replies.iter().map(|(.., json)| format!("tells the client {}", one_line(json))));
        let is_routine = changes.is_empty() && self.logs.is_empty() && replies.is_empty();
        let reasons = self.whys.iter().map(|(text, section, weight)| {
            let weight = match weight.as_str() {
                "key" => Weight::TurningPoint,
                "routine" => Weight::Background,
                _ => Weight::Ordinary,
            };
            (reason(&one_line(section), weight), one_line(text).into())
        });
        let changed = changes.iter().map(|(name, ..)| *name);
        let effects = BTreeSet::from_iter(changed.chain(self.sent.iter().map(|(_, kind, _)| kind.as_str())));
        Self {
            effects: effects.into_iter().map(|name| Fingerprint::of(&name)).fold(0, u64::wrapping_add),
            reasons: reasons.collect(),
            summary: summary.into(),
            reports: reports.into_iter().map(Arc::from).collect(),
            is_routine,
            ..self
        }
    }
}

/// Returns a new value as one short line. A long value begins shortly before its first difference from `old`.
fn from_difference(old: &str, new: &str) -> String {
    let (old, new) = (&*readable(old), &*readable(new));
    let same_chars = old.chars().zip(new.chars()).take_while(|(old, new)| old == new).count();
    match same_chars.checked_sub(SUMMARY_BYTES_MAX) {
        Some(skipped @ 1..) => one_line(&String::from_iter("…".chars().chain(new.chars().skip(skipped)))),
        _ => one_line(new),
    }
}
