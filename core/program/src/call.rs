//! Calls into a program, in this thread's interpreter. `runtime/` has the other side.

use crate::cache;
use crate::catalogue::is_built_in_program;
use crate::data::readable;
use crate::definition::names;
use crate::description::reason;
use crate::error::{ProgramError, one_line};
use crate::interpreter::{CallError, Exception, Interpreter};
use crate::pending::TimerRequest;
use crate::program::Program;
use crate::seen::Seen;
use playground_engine::fingerprint::Fingerprint;
use playground_engine::internal::{Citation, ProgramSource};
use playground_engine::rule::{Weight, Wording};
use playground_engine::trace::MarkKind;
use playground_engine::view::GuardView;
use serde::Deserialize;
use serde_json::Value as Json;
use std::any::Any;
use std::cell::Cell;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Maximum size of the JSON of a node's state or of a message, in bytes.
pub(crate) const DATA_BYTES_MAX: usize = 64 << 10;
/// The [missing input](Handled::missing_input) of a handler that reads its clock.
pub(crate) const CLOCK: u32 = 0;
/// The value of [`Handled::missing_input`] when a handler reads a call id that was [removed from its input](crate::call_ids).
pub(crate) const CALL_IDS: u32 = u32::MAX;
/// Longer new values are left out of a step's sentence.
const SUMMARY_BYTES_MAX: usize = 80;
/// The requests that trace a handler. For them, the runtime needs the tokens of the program's source.
const TRACING_REQUESTS: [&str; 2] = ["trace ", "lines "];
/// The sender of requests.
pub(crate) const CLIENT: &str = "client";

thread_local! {
    /// The slug of the program that is loaded in this thread's interpreter.
    static CURRENT: Cell<Option<&'static str>> = const { Cell::new(None) };
    /// What the loaded built-in program has last been sent by [`send_with_seen`].
    static LAST_SEEN: Cell<Seen> = Cell::default();
}

/// Loads a program into a new instance of the interpreter, and returns its declarations.
pub(crate) fn load(interpreter: Interpreter, source: &'static ProgramSource) -> Result<String, ProgramError> {
    let request = if is_built_in_program(source.slug()) { "load-built-in" } else { "load" };
    LAST_SEEN.take();
    send(interpreter, source, &format!("{request} {}", source.text()))
}

fn send(
    interpreter: Interpreter,
    source: &'static ProgramSource,
    input: &str,
) -> Result<String, ProgramError> {
    // A failed call makes the interpreter forget its program, and in the npm package such a call may throw instead of returning.
    CURRENT.set(None);
    let output = interpreter(input);
    CURRENT.set(output.is_ok().then_some(source.slug()));
    output.map_err(|error| match error {
        CallError::Thrown(exception) => ProgramError::thrown(exception, source.text()),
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
    let key = cache::Key::new(program.entry.meta.slug, &input);
    if let Some(result) = cache::get(&key) {
        return result;
    }
    let is_tracing = TRACING_REQUESTS.iter().any(|own| input.starts_with(own));
    let output = when_loaded(program, is_tracing, &|| send(program.interpreter, program.source, &input));
    let output_bytes = output.as_ref().map_or(0, String::len);
    let result = output.and_then(|output| read(&output).map_err(ProgramError::new)).map(Arc::new);
    cache::insert(key, output_bytes, &result);
    result
}

/// Calls the program without the cache, with two lines: `request` and `seen`. Of `seen`, a built-in program gets only what has changed.
pub(crate) fn send_with_seen(
    program: &'static Program,
    request: &str,
    seen: &Seen,
) -> Result<String, ProgramError> {
    when_loaded(program, false, &|| {
        // After a failure the program is loaded again, which empties `LAST_SEEN`.
        let json = if is_built_in_program(program.entry.meta.slug) {
            seen.changes_since(&LAST_SEEN.replace(seen.clone()))
        } else {
            seen.to_json()
        };
        send(program.interpreter, program.source, &[request, "\n", &json].concat())
    })
}

/// Runs `send_input` while the interpreter holds `program`.
fn when_loaded(
    &Program { interpreter, source, .. }: &Program,
    is_tracing: bool,
    send_input: &dyn Fn() -> Result<String, ProgramError>,
) -> Result<String, ProgramError> {
    // What earlier calls have left in the interpreter may be the cause of a failure. So only the first call after a load may fail.
    if CURRENT.get() == Some(source.slug())
        && let Ok(output) = send_input()
    {
        return Ok(output);
    }
    load(interpreter, source)?;
    // A built-in program is loaded without scanning its source. Scanning and tracing together may exceed one call's limits.
    if is_tracing && is_built_in_program(source.slug()) {
        send(interpreter, source, "scan ")?;
    }
    send_input()
}

/// Calls the function at `path` in the program's default export, passing it `nodes` and `run` as for a property.
/// `seen` is the JSON from which these arguments are built, and `more` is a JSON object with extra fields for `run`.
pub(crate) fn query(
    program: &'static Program,
    path: &[&str],
    seen: &str,
    more: &str,
) -> Result<Arc<Json>, ProgramError> {
    call_for_json(program, format!("query [{},{seen},{more}]", Json::from(path)))
}

/// Calls `program` with `input`, and parses its output as JSON. The result is cached.
pub(crate) fn call_for_json(program: &'static Program, input: String) -> Result<Arc<Json>, ProgramError> {
    call(program, input, read_json)
}

/// Parses the output of a call as JSON.
pub(crate) fn read_json(output: &str) -> Result<Json, String> {
    serde_json::from_str(output).map_err(|_| "a text is not valid Unicode".into())
}

/// A call of `node.check`.
#[derive(Debug, Deserialize)]
struct Check {
    /// The index of the next call of `node.why`.
    reason: usize,
    /// A statement of what the node has found.
    text: String,
    holds: bool,
    skipped: bool,
}

impl Check {
    fn guard(&self) -> GuardView {
        let ending = if self.skipped && !self.holds { "; the node acts anyway" } else { "" };
        GuardView { text: one_line(&self.text) + ending, holds: self.holds }
    }
}

/// What a handler has done.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct Handled {
    /// The text that was passed to the JavaScript runtime, kept so that the handler call can be repeated.
    #[serde(skip)]
    pub(crate) input: String,
    /// Set if the handler stopped early because it needs another input: [`CLOCK`] for the time, [`CALL_IDS`] for the message's real ids,
    /// or any other `n` for a random choice among `n` options.
    pub(crate) missing_input: Option<u32>,
    /// The sent messages, as `(receiver, type, JSON)`. The JSON may contain a [placeholder](crate::call_ids) for a call id.
    pub(crate) sent: Vec<(String, String, String)>,
    pub(crate) timers: Vec<TimerRequest>,
    /// Number of times that the handler has used `node.call`.
    pub(crate) call_count: u64,
    /// The argument of a timer or timeout handler, as JSON: the key of the timer that fired, or the `node.call` that timed out.
    pub(crate) given: Option<String>,
    /// If the handled message is a reply to a `node.call`: the context that was passed to that call, as JSON.
    pub(crate) context: Option<String>,
    /// Whether the handler was skipped, because the message is a reply to a `node.call` that is no longer pending.
    pub(crate) is_late_reply: bool,
    pub(crate) logs: Vec<String>,
    /// The text, section and weight of each call of `node.why`.
    whys: Vec<(String, String, String)>,
    /// The handler's `node.why` explanations, each as a sentence template, the text that completes the sentence, and a citation.
    #[serde(skip)]
    pub(crate) reasons: Vec<(&'static Wording, Arc<str>, Arc<Citation>)>,
    /// The calls of `node.check`.
    checks: Vec<Check>,
    /// The guards of each of `reasons`. Without reasons, the only element has the guards of the step's default sentence.
    #[serde(skip)]
    pub(crate) guards: Vec<Arc<[GuardView]>>,
    /// The exception that the handler has thrown, if any. Such a handler has no effect except its logs.
    pub(crate) thrown: Option<Exception>,
    /// The new state: a line of JSON for each field.
    #[serde(skip)]
    pub(crate) fields: Arc<str>,
    /// Hash of the names of the state fields that the handler changed, and of the types of the messages that it sent.
    #[serde(skip)]
    pub(crate) effects: u64,
    /// The changed fields, as the end of a sentence.
    #[serde(skip)]
    pub(crate) summary: Arc<str>,
    /// The details of the step, as predicates of sentences.
    #[serde(skip)]
    pub(crate) reports: Vec<Arc<str>>,
    /// Whether the handler changed no state, logged nothing and sent nothing to a client, as is typical of heartbeats.
    #[serde(skip)]
    pub(crate) is_routine: bool,
}

impl Handled {
    /// Parses and validates a handler's `output`. `before` is the node's previous state, with the JSON of one field on each line.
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

    /// Groups the checks by the explanation that lists them: the next explanation, or else the last.
    fn guards_by_reason(&self) -> Vec<Arc<[GuardView]>> {
        let last = self.whys.len().saturating_sub(1);
        let guards_of = |index: usize| -> Arc<[GuardView]> {
            self.checks.iter().filter(|check| check.reason.min(last) == index).map(Check::guard).collect()
        };
        (0..=last).map(guards_of).collect()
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
            let weight = one_line(weight);
            let mark = weight.split_once(':').map(|(kind, name)| (mark_shape(kind), name.to_owned()));
            let weight = match weight.as_str() {
                _ if mark.is_some() => Weight::TurningPoint,
                "key" => Weight::TurningPoint,
                "routine" => Weight::Background,
                _ => Weight::Ordinary,
            };
            (reason(weight), one_line(text).into(), Arc::new(Citation { section: one_line(section), mark }))
        });
        let changed = changes.iter().map(|(name, ..)| *name);
        let effects = BTreeSet::from_iter(changed.chain(self.sent.iter().map(|(_, kind, _)| kind.as_str())));
        Self {
            effects: effects.into_iter().map(|name| Fingerprint::of(&name)).fold(0, u64::wrapping_add),
            reasons: reasons.collect(),
            guards: self.guards_by_reason(),
            summary: summary.into(),
            reports: reports.into_iter().map(Arc::from).collect(),
            is_routine,
            ..self
        }
    }
}

/// Formats `new` as one short line. If it shares a long prefix with `old`, its start is replaced by `…`, so that the change is visible.
fn from_difference(old: &str, new: &str) -> String {
    let (old, new) = (&*readable(old), &*readable(new));
    let same_chars = old.chars().zip(new.chars()).take_while(|(old, new)| old == new).count();
    match same_chars.checked_sub(SUMMARY_BYTES_MAX) {
        Some(skipped @ 1..) => one_line(&String::from_iter("…".chars().chain(new.chars().skip(skipped)))),
        _ => one_line(new),
    }
}

/// Returns the shape for a key of `KeyEvent` in `program.d.ts`. The runtime sends a mark as the weight `key:name`.
fn mark_shape(key: &str) -> MarkKind {
    match key {
        "elected" => MarkKind::Elected,
        "decided" => MarkKind::Decided,
        "began" => MarkKind::NewTerm,
        "lost" => MarkKind::Lost,
        _ => MarkKind::Turn,
    }
}
