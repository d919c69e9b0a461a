//! Reads a run's history, and pairs its events.

use super::edn::{elements, entries, field, integer, json, printed_field, word, words};
use super::folder::{Folder, HISTORY_EDN, HISTORY_TXT, RESULTS, TEST};
use super::{Error, operations, test_file};
use playground_engine::history::{Unreadable, Value, read_value};
use playground_engine::internal::read_edn_forms;
use playground_recording::file::DURATION_MAX_US;
use playground_recording::{EndpointId, Operation, Outcome};
use std::collections::{BTreeMap, BTreeSet};

const OPERATIONS_MAX: usize = 1_000_000;
/// The time between the events of a history that has no times.
const UNTIMED_STEP_US: u64 = 1_000;

/// A history on its own clock. Its operations do not have their nodes yet.
#[derive(Default)]
pub(super) struct History {
    pub operations: Vec<Operation>,
    pub partitions: Vec<Partition>,
    /// The time of the last event.
    pub end_us: u64,
    /// When each process ended, with an operation of unknown outcome.
    pub retired_us: BTreeMap<u32, u64>,
    /// Whether the times are made up.
    pub is_untimed: bool,
    /// The number of operations that are counted in Maelstrom's `results.edn`, but are missing from the history.
    pub missing_count: usize,
    /// Whether the history reaches the end of the test.
    pub is_complete: bool,
    /// Whether reading stopped at an unreadable event.
    is_cut_off: bool,
    /// The index of each process's open operation.
    open: BTreeMap<u32, usize>,
    /// When the nemesis began its current action.
    nemesis_invoked_us: Option<u64>,
}

/// A partition, from the invocation of its start to the completion of its repair.
pub(super) struct Partition {
    /// The sender and receiver of each link that is cut.
    pub links: BTreeSet<(String, String)>,
    pub start_us: u64,
    pub end_us: Option<u64>,
}

impl History {
    /// Reads the best of the three files that can hold the history. A run that ended early may have none.
    pub(super) fn read(folder: &Folder<'_>) -> Result<Self, Error> {
        let mut history = match folder.file(HISTORY_EDN).filter(|file| !file.bytes.is_empty()) {
            Some(file) => Self::from_edn(&file.bytes).map_err(|error| Error::new(&file.path, error))?,
            None => Self::from_other_files(folder)?,
        };
        if history.operations.iter().any(operations::lacks_poll_result) {
            operations::restore_polls(&mut history.operations, Self::from_other_files(folder)?.operations);
        }
        let expected =
            integer(field(&printed_field(&folder.text(RESULTS), "stats"), "count")).unwrap_or(0_usize);
        history.missing_count = expected.saturating_sub(history.operations.len());
        // Maelstrom writes these only after the last operation.
        let has_ended = [HISTORY_EDN, HISTORY_TXT, RESULTS]
            .iter()
            .any(|name| folder.file(name).is_some_and(|file| !file.bytes.is_empty()));
        history.is_complete =
            has_ended && !history.is_cut_off && history.missing_count == 0 && history.open.is_empty();
        Ok(history)
    }

    fn from_edn(bytes: &[u8]) -> Result<Self, Unreadable> {
        let mut history = Self::default();
        read_edn_forms(bytes, &mut |form, line| {
            let events = if let Value::List(events) = &form { events } else { std::slice::from_ref(&form) };
            events.iter().try_for_each(|event| history.add(event)).map_err(|wanted| unreadable(line, wanted))
        })?;
        Ok(history)
    }

    fn from_other_files(folder: &Folder<'_>) -> Result<Self, Error> {
        let mut history = Self::default();
        if let Some(file) = folder.file(TEST) {
            history.is_cut_off = test_file::events(&file.bytes).any(|event| history.add(&event).is_err());
        }
        match folder.file(HISTORY_TXT).filter(|_| history.is_cut_off || history.operations.is_empty()) {
            Some(file) => {
                Self::from_text(&folder.text(HISTORY_TXT)).map_err(|error| Error::new(&file.path, error))
            }
            None => Ok(history),
        }
    }

    /// Reads lines of a process, a type, a function, a value and an error, with tabs between them.
    fn from_text(text: &str) -> Result<Self, Unreadable> {
        let mut history = Self::default();
        let mut is_in_error = false;
        for (line, number) in text.trim_start_matches('\u{feff}').lines().zip(1..) {
            let columns: Vec<_> = line.trim().splitn(5, '\t').collect();
            if columns.len() < 4 || !columns[1].starts_with(':') {
                // An error's text may have several lines.
                if is_in_error || columns == [""] {
                    continue;
                }
                return Err(unreadable(
                    number,
                    "a process, a type, a function and a value, with tabs between them",
                ));
            }
            let mut pairs = vec![];
            for (name, column) in ["process", "type", "f", "value"].into_iter().zip(&columns) {
                pairs.push((
                    Value::text(name),
                    read_value(column).map_err(|error| unreadable(number, error.wanted))?,
                ));
            }
            is_in_error = columns.len() == 5;
            pairs.extend(columns.get(4).map(|error| (Value::text("error"), printed_error(error))));
            history.add(&Value::Map(pairs.into())).map_err(|wanted| unreadable(number, wanted))?;
        }
        Ok(history)
    }

    /// Adds an event. The error says what was expected instead.
    fn add(&mut self, event: &Value) -> Result<(), String> {
        let (Some(kind), Some(function)) = (word(field(event, "type")), word(field(event, "f"))) else {
            return Err("an event of Maelstrom's history, {:type … :process … :f … :value …}".into());
        };
        self.advance_clock(field(event, "time"))?;
        if word(field(event, "process")) == Some("nemesis") {
            self.add_nemesis_event(field(event, "value"));
            return Ok(());
        }
        let process = integer(field(event, "process")).ok_or("a number or :nemesis as :process")?;
        match kind {
            "invoke" => self.invoke(process, function, event),
            "ok" | "fail" | "info" => {
                let index =
                    self.open.remove(&process).filter(|index| *self.operations[*index].function == *function);
                let index = index
                    .ok_or_else(|| format!("an earlier invocation of :{function} by process {process}"))?;
                self.operations[index].completed_us = Some(self.end_us);
                self.operations[index].outcome = operations::outcome(kind, event);
                self.retired_us.extend((kind == "info").then_some((process, self.end_us)));
                Ok(())
            }
            _ => Err(":invoke, :ok, :fail or :info as :type".into()),
        }
    }

    /// Advances `end_us` to the event time `time_ns`, or by a fixed step if the event has no time.
    /// Times are made strictly increasing to preserve the order of events, which Maelstrom's checkers rely on.
    fn advance_clock(&mut self, time_ns: &Value) -> Result<(), String> {
        let time_us = if *time_ns == Value::Nil {
            self.is_untimed = true;
            Some(self.end_us + UNTIMED_STEP_US)
        } else {
            integer::<u64>(time_ns).map(|time_ns| (time_ns / 1_000).max(self.end_us + 1))
        };
        let time_us = time_us.filter(|time_us| *time_us <= DURATION_MAX_US);
        self.end_us = time_us.ok_or("nanoseconds since the test began as :time")?;
        Ok(())
    }

    fn invoke(&mut self, process: u32, function: &str, event: &Value) -> Result<(), String> {
        if self.operations.len() == OPERATIONS_MAX {
            return Err(format!("at most {OPERATIONS_MAX} operations"));
        }
        if self.open.insert(process, self.operations.len()).is_some() {
            return Err(format!("the completion of the previous operation of process {process}"));
        }
        self.operations.push(Operation {
            process,
            node: EndpointId(0),
            function: function.into(),
            input: json(field(event, "value")),
            invoked_us: self.end_us,
            completed_us: None,
            outcome: Outcome::NoReply,
            is_final: *field(event, "final?") == Value::Bool(true),
        });
        Ok(())
    }

    /// The nemesis's invocations and completions both have the type `:info`, so only their values tell them apart.
    fn add_nemesis_event(&mut self, value: &Value) {
        let start_us = self.nemesis_invoked_us.take().unwrap_or(self.end_us);
        match elements(value) {
            [tag, senders_by_receiver] if word(tag) == Some("isolated") => {
                let links = entries(senders_by_receiver).iter().flat_map(|(to, senders)| {
                    words(senders).filter_map(move |from| Some((from.to_owned(), word(to)?.to_owned())))
                });
                self.partitions.push(Partition { links: links.collect(), start_us, end_us: None });
            }
            _ if word(value) == Some("network-healed") => {
                for partition in self.partitions.iter_mut().rev().take_while(|own| own.end_us.is_none()) {
                    partition.end_us = Some(self.end_us);
                }
            }
            _ => self.nemesis_invoked_us = Some(self.end_us),
        }
    }
}

/// Reads an error of `history.txt`, where strings have no quotes: `[:abort try again]`.
fn printed_error(text: &str) -> Value {
    match text.strip_prefix("[:").and_then(|rest| rest.split_once(' ')) {
        Some((name, rest)) => Value::list([name, rest.strip_suffix(']').unwrap_or(rest)].map(Value::text)),
        None => Value::text(text.trim_start_matches(':')),
    }
}

fn unreadable(line: u32, wanted: impl Into<String>) -> Unreadable {
    Unreadable { line, column: 1, wanted: wanted.into(), found: String::new() }
}
