//! Calls into a program, in this thread's interpreter. `runtime/` has the other side.
//!
//! A call is a pure function of its input, so results are cached: heartbeats, seeking and shortening repeat most calls.

use crate::error::{ProgramError, one_line};
use crate::interpreter::Interpreter;
use crate::program::Program;
use serde::Deserialize;
use std::any::Any;
use std::cell::RefCell;
use std::collections::HashMap;
use std::sync::Arc;

/// A cache is emptied when its inputs and outputs reach this size.
const CACHE_BYTES_MAX: usize = 16 << 20;
/// The number of programs for which a thread keeps an interpreter. A comparison alternates between two.
const INSTANCES_MAX: usize = 2;
/// The largest state of a node, and the largest message, as JSON.
const DATA_BYTES_MAX: usize = 64 << 10;
/// A handler's question for its clock.
pub(crate) const CLOCK: u32 = 0;
/// The sender of requests.
pub(crate) const CLIENT: &str = "client";

thread_local! {
    /// The latest is first.
    static INSTANCES: RefCell<Vec<Instance>> = const { RefCell::new(vec![]) };
}

struct Instance {
    program: &'static Program,
    interpreter: Option<Box<dyn Interpreter>>,
    cache: HashMap<String, Result<Arc<dyn Any + Send + Sync>, ProgramError>>,
    cache_bytes: usize,
}

impl Instance {
    fn call(&mut self, input: &str) -> Result<String, ProgramError> {
        let mut interpreter = match self.interpreter.take() {
            Some(interpreter) => interpreter,
            None => {
                let mut interpreter = (self.program.start_interpreter)();
                let source = &self.program.source;
                interpreter
                    .call(&format!("load {source}"))
                    .map_err(|thrown| ProgramError::thrown(thrown, source))?;
                interpreter
            }
        };
        let output =
            interpreter.call(input).map_err(|thrown| ProgramError::thrown(thrown, &self.program.source))?;
        self.interpreter = Some(interpreter);
        Ok(output)
    }
}

/// Returns what `read` makes of a program's output for an input. It must depend on nothing else.
pub(crate) fn call<T: Any + Send + Sync>(
    program: &'static Program,
    input: String,
    read: impl FnOnce(&str) -> Result<T, String>,
) -> Result<Arc<T>, ProgramError> {
    let result = INSTANCES.with_borrow_mut(|instances| {
        match instances.iter().position(|own| std::ptr::eq(own.program, program)) {
            Some(index) => instances.swap(0, index),
            None => instances
                .insert(0, Instance { program, interpreter: None, cache: HashMap::new(), cache_bytes: 0 }),
        }
        instances.truncate(INSTANCES_MAX);
        let instance = &mut instances[0];
        if let Some(result) = instance.cache.get(&input) {
            return result.clone();
        }
        if instance.cache_bytes > CACHE_BYTES_MAX {
            (instance.cache, instance.cache_bytes) = (HashMap::new(), 0);
        }
        let output = instance.call(&input);
        instance.cache_bytes += input.len() + output.as_ref().map_or(0, String::len);
        let result = output.and_then(|output| Ok(Arc::new(read(&output).map_err(ProgramError::new)?) as _));
        instance.cache.entry(input).or_insert(result).clone()
    });
    Ok(result?.downcast().expect("an input is always read as the same type"))
}

/// What a handler has done.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct Handled {
    /// What it must know before it can finish: [`CLOCK`], or the number of options of a random choice.
    pub(crate) question: Option<u32>,
    /// The receiver, the type and the JSON of each message.
    pub(crate) sent: Vec<(String, String, String)>,
    /// The name of each timer that it has changed, with the range of its delay in microseconds unless it was cleared.
    pub(crate) timers: Vec<(String, Option<(u64, u64)>)>,
    logs: Vec<String>,
    /// The new state: a line of JSON for each field.
    #[serde(skip)]
    pub(crate) fields: Arc<str>,
    /// Its message and the changed fields, as the end of a sentence.
    #[serde(skip)]
    pub(crate) summary: Arc<str>,
    /// What it has logged and told clients, as predicates of sentences.
    #[serde(skip)]
    pub(crate) reports: Vec<Arc<str>>,
}

impl Handled {
    /// Reads the output of a handler that began with the fields `before`.
    pub(crate) fn read(
        program: &Program,
        before: &str,
        message: Option<&str>,
        output: &str,
    ) -> Result<Self, String> {
        let (effects, fields) = output.split_once('\n').unwrap_or((output, ""));
        let handled: Self =
            serde_json::from_str(effects).map_err(|_| "a type of message is not valid Unicode")?;
        if handled.question.is_some() {
            return Ok(handled);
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
        let changed =
            definition.state.iter().zip(before.lines().zip(values)).filter(|(_, (old, new))| old != new);
        let changes =
            Vec::from_iter(changed.map(|((name, _), (_, new))| format!("{name} = {}", one_line(new))));
        let changes = if changes.is_empty() { String::new() } else { format!(": {}", changes.join(", ")) };
        let message = message.map(|json| format!(" with {}", one_line(json))).unwrap_or_default();
        let logs = handled.logs.iter().map(|line| format!("logs “{}”", one_line(line)));
        let replies = handled
            .sent
            .iter()
            .filter(|(to, ..)| to == CLIENT)
            .map(|(.., json)| format!("tells the client {}", one_line(json)));
        let reports = logs.chain(replies).map(Arc::from).collect();
        Ok(Self { fields: fields.into(), summary: (message + &changes).into(), reports, ..handled })
    }
}
