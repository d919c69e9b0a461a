//! Jepsen's `jepsen.log` and `history.txt`, read line by line.
//!
//! An event is a process, a type, a function, a value and perhaps an error, separated by blanks; some tests log it as
//! a map. In a log it follows whatever that version of Jepsen and its logger write:
//!
//! ```text
//! 0    :invoke    :write    1
//! INFO  jepsen.util - 0    :invoke    :write    1
//! INFO [2015-03-02 18:02:09,331] jepsen worker 0 - jepsen.util 0    :invoke    :write    1
//! 2022-01-01 10:00:00,000{GMT}    INFO    [jepsen worker 0] jepsen.util: 0    :invoke    :write    1
//! ```
//!
//! Other lines quote events too: error messages, a client's own logging, the checker's report. So each line that looks
//! like an event has a [`Form`], and only the most reliable form in which the file invokes anything is its history.

use super::Format;
use super::notes::{NoteKind, Notes};
use super::record::{self, Event, Fields, PROCESS, Type, function_of, is_nemesis, process_of};
use super::scan::{Cursor, Scanner, Unreadable};
use super::time::{Timestamp, date};
use super::value::Value;

/// Maximum number of bytes of a line that are searched for its date.
const DATE_OFFSET_MAX: usize = 80;

/// How an event appears in a line. A greater form is less likely to be a quotation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
struct Form {
    /// Whether it directly follows the name of the logger that Jepsen logs operations with.
    is_jepsens: bool,
    is_columns: bool,
    /// Whether the line is not the continuation of a multi-line message.
    is_whole: bool,
    is_logged: bool,
}

/// A line that looks like an event.
struct Candidate {
    /// Where the event begins, and the length of the rest of its line.
    place: Cursor,
    len: usize,
    form: Form,
    is_invocation: bool,
    time: Option<Timestamp>,
}

/// Returns whether a text has a line of a log or an event in columns.
pub(super) fn is_log(text: &str) -> bool {
    text.lines().any(|line| has_log_prefix(line) || columns_in(line).is_some_and(|(_, kind)| kind.is_some()))
}

/// Returns the events from the scanner's cursor to the end of its text.
pub(super) fn events(scanner: &mut Scanner<'_>, notes: &mut Notes) -> Result<Vec<Event>, Unreadable> {
    let mut candidates = vec![];
    while scanner.peek().is_some() {
        let place = scanner.place();
        let line = scanner.take_while(|byte| byte != b'\n');
        scanner.next();
        match candidate(line, place) {
            Some(candidate) => candidates.push(candidate),
            None if line.trim().is_empty() => {}
            None => notes.add(NoteKind::SkippedLines, place.line),
        }
    }
    let form =
        candidates.iter().filter(|own| own.is_invocation).map(|own| own.form).max().unwrap_or_default();
    let mut events = vec![];
    for Candidate { place, len, form: own, time, .. } in candidates {
        if own < form {
            notes.add(NoteKind::SkippedLines, place.line);
            notes.add(NoteKind::QuotedEvents, place.line);
            continue;
        }
        let mut line = scanner.part(place, len);
        let found = if own.is_columns { columns(&mut line, notes)? } else { map(&mut line, notes)? };
        events.extend(found.into_iter().map(|event| Event { time: event.time.or(time), ..event }));
    }
    Ok(events)
}

fn candidate(line: &str, place: Cursor) -> Option<Candidate> {
    let in_columns = columns_in(line);
    let start = match (in_columns, line.find("{:")) {
        (Some((columns, _)), map) if map.is_none_or(|map| columns < map) => columns,
        (_, map) => map?,
    };
    let (prefix, rest) = line.split_at(start);
    let logger = prefix.trim_end_matches([' ', '\t', ':', '-']);
    let is_logged = has_log_prefix(line);
    let is_jepsens = logger.ends_with("jepsen.util") || logger.ends_with("jepsen.print");
    let is_columns = !rest.starts_with('{');
    let is_bare = prefix.trim().is_empty() || (!is_columns && prefix.starts_with('#'));
    let kind = match in_columns.filter(|_| is_columns) {
        // A misspelled type is reported as an error only where the line must be an event.
        Some((_, None)) if !is_jepsens && !is_bare => return None,
        Some((_, kind)) => kind,
        None => match Scanner::new(rest).edn(0) {
            Ok(Value::Map(pairs)) => {
                let fields = Fields::new(&pairs);
                fields.get(PROCESS)?;
                Some(Type::of(record::name_of(fields.get(&["type"])?)?)?)
            }
            _ if (is_jepsens || is_bare) && rest.contains(":process ") && rest.contains(":type ") => None,
            _ => return None,
        },
    };
    let form = Form { is_jepsens, is_columns, is_whole: is_logged || is_bare, is_logged };
    let time = (0..DATE_OFFSET_MAX).find_map(|at| date(prefix.get(at..)?));
    let place = Cursor { at: place.at + start, ..place };
    Some(Candidate { place, len: rest.len(), form, is_invocation: kind == Some(Type::Invoke), time })
}

/// Finds a process followed by two keywords. Returns its byte offset, and the event type if the first keyword is one.
fn columns_in(line: &str) -> Option<(usize, Option<Type>)> {
    let start = line.as_ptr() as usize;
    let mut words = line.split_ascii_whitespace().map(|word| (word.as_ptr() as usize - start, word));
    let ((mut at, mut process), (mut kind_at, mut kind)) = (words.next()?, words.next()?);
    // In `history.txt` the type is the second word, however the rest of the line is damaged.
    let is_word = process.bytes().all(|byte| byte.is_ascii_alphabetic());
    let is_row = at == 0 && !is_word && !process.starts_with(['{', '[', '(', '#']) && !has_log_prefix(line);
    if let Some(kind) = Type::of(kind).filter(|_| is_row && kind.starts_with(':')) {
        return Some((0, Some(kind)));
    }
    for (f_at, f) in words {
        let is_process = || process == ":nemesis" || process.parse::<i64>().is_ok();
        if kind.starts_with(':') && f.starts_with(':') && is_process() {
            return Some((at, Type::of(kind)));
        }
        ((at, process), (kind_at, kind)) = ((kind_at, kind), (f_at, f));
    }
    None
}

/// Returns whether a line begins with a log level or a date.
fn has_log_prefix(line: &str) -> bool {
    let first = line.trim_start_matches('[').split([' ', '\t', ':', '[', ']']).next().unwrap_or_default();
    let is_date = || first.len() == 10 && first.split('-').all(|part| part.parse::<u32>().is_ok());
    matches!(first, "TRACE" | "DEBUG" | "INFO" | "WARN" | "ERROR" | "FATAL") || is_date()
}

fn columns(line: &mut Scanner<'_>, notes: &mut Notes) -> Result<Vec<Event>, Unreadable> {
    let place = line.place();
    let process = line.edn(0)?;
    // The nemesis logs objects of any class, so its values need not be EDN.
    if is_nemesis(&process) {
        notes.add(NoteKind::NemesisEvents, place.line);
        return Ok(vec![]);
    }
    let process = process_of(&process).map_err(|invalid| line.invalid(place, invalid))?;
    line.skip_edn_blanks(0)?;
    let unknown_type = line.place();
    let kind = record::name_of(&line.edn(0)?).and_then(Type::of);
    let kind = kind.ok_or_else(|| line.error_at(unknown_type, "a type: invoke, ok, fail or info"))?;
    let f = function_of(&line.edn(0)?).map_err(|invalid| line.invalid(place, invalid))?;
    line.skip_edn_blanks(0)?;
    let has_value = line.peek().is_some();
    let value = match kind {
        Type::Invoke | Type::Ok if has_value => line.edn(0)?,
        // The value of an operation that did not succeed is not used, and its error may be any text.
        _ => line.edn(0).unwrap_or_default(),
    };
    if matches!(kind, Type::Invoke | Type::Ok) && !line.take_while(|_| true).trim().is_empty() {
        notes.add(NoteKind::TextAfterValue, place.line);
    }
    let error =
        if matches!(kind, Type::Fail | Type::Info) { line.edn(0).unwrap_or_default() } else { Value::Nil };
    let (f, time, index) = (Some(f), None, None);
    Ok(vec![Event { place, process, kind, f, value, has_value, error, time, index, is_interval: false }])
}

/// Reads the maps with which the rest of a line begins.
fn map(line: &mut Scanner<'_>, notes: &mut Notes) -> Result<Vec<Event>, Unreadable> {
    let mut events = vec![];
    while line.peek() == Some(b'{') {
        events.extend(super::import::record(line, Format::Edn, notes)?);
        line.take_while(|byte| matches!(byte, b' ' | b'\t' | b','));
    }
    Ok(events)
}
