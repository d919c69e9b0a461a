//! Reads a schedule in the notation of database textbooks: `r1(x) w2(x, 5) c1 a2`.

use super::operations::args;
use super::parse::{Parser, Read};
use super::statement::{Arg, Statement};
use super::words::{Place, Words, is_among, quoted};
use crate::run::meta::Meta;
use crate::spec::operation::OperationSpec;
use crate::spec::param::ParamSpec;

/// The verbs that a system must declare, each with its number of arguments.
const VERBS: [(&str, usize); 4] = [("read", 1), ("write", 2), ("commit", 0), ("abort", 0)];
/// Maximum number of operations in the schedules of one text. Each step checks the whole history, so later steps take longer.
const OPERATIONS_MAX: usize = 200;
const OPENING: [char; 2] = ['(', '['];
const CLOSING: [char; 2] = [')', ']'];
/// The characters that may stand between operations or around the schedule, besides spaces.
const SEPARATORS: &str = ",;->→<{}⟨⟩";

/// Returns the indices of a system's operations read, write, commit and abort, or `None` if the system accepts no schedules.
pub fn schedule_operations(all: &'static [OperationSpec]) -> Option<[u8; 4]> {
    let mut operations = [0; 4];
    for (operation, (verb, count)) in operations.iter_mut().zip(VERBS) {
        *operation = all.iter().position(|spec| spec.verb == Some(verb) && spec.args.len() == count)? as u8;
    }
    Some(operations)
}

/// Returns the parameter that sets the number of clients, if there is one.
pub fn clients_param(meta: &Meta) -> Option<&ParamSpec> {
    meta.params.iter().find(|spec| spec.title == "Clients")
}

/// Returns whether a line is a schedule with a name, such as `S = r1(x) c1`, which begins like the setting of a parameter.
pub(crate) fn is_named_schedule(operations: &'static [OperationSpec], words: &mut Words<'_>) -> bool {
    let text = words.look_ahead(|words| {
        words.takes_any(&["schedule", "schedule:"]);
        words.take_until(&[])
    });
    let mut cursor = Cursor { rest: &text, place: Place::default() };
    cursor.skip_name();
    schedule_operations(operations).is_some() && cursor.is_schedule()
}

/// An operation without its arguments.
struct Head {
    /// An index in [`VERBS`].
    verb: usize,
    transaction: u32,
}

/// The unread part of a schedule. Operations need no spaces between them, so [`Words`] cannot split them.
#[derive(Clone, Copy)]
struct Cursor<'a> {
    rest: &'a str,
    place: Place,
}

impl<'a> Cursor<'a> {
    fn take(&mut self, bytes: usize) -> &'a str {
        let (taken, rest) = self.rest.split_at(bytes);
        self.rest = rest;
        self.place.column += taken.chars().count() as u32;
        taken
    }

    fn take_while(&mut self, accepts: fn(char) -> bool) -> &'a str {
        self.take(self.rest.len() - self.rest.trim_start_matches(accepts).len())
    }

    fn skip_separators(&mut self) {
        self.take_while(|letter| letter.is_whitespace() || SEPARATORS.contains(letter));
    }

    /// Skips the name of a schedule or history, such as `S1:` or `H =`.
    fn skip_name(&mut self) {
        let mut ahead = *self;
        let name = ahead.take_while(|letter| letter.is_alphanumeric() || "_'’′".contains(letter));
        let sign = ahead.take_while(|letter| " :=".contains(letter));
        if (name.is_empty() || name.starts_with(['S', 's', 'H', 'h'])) && !sign.trim().is_empty() {
            *self = ahead;
        }
        self.skip_separators();
    }

    /// Reads `1`, `_1` or `₁`.
    fn number(&mut self) -> Option<u32> {
        self.take_while(|letter| letter == '_');
        let digits = self.take_while(|letter| matches!(letter, '0'..='9' | '₀'..='₉'));
        let mut values = digits
            .chars()
            .map(|digit| digit.to_digit(10).unwrap_or_else(|| u32::from(digit) - u32::from('₀')));
        let first = values.next()?;
        values.try_fold(first, |number, digit| number.checked_mul(10)?.checked_add(digit))
    }

    /// Reads `r1`, `read1` or `T1:R`. Consumes nothing if there is no such head.
    fn head(&mut self) -> Option<Head> {
        let mut ahead = *self;
        let mut word = ahead.take_while(char::is_alphabetic);
        let transaction = ahead.number()?;
        if is_among(word, &["T"]) && ahead.rest.starts_with(':') {
            ahead.take_while(|letter| ": ".contains(letter));
            word = ahead.take_while(char::is_alphabetic);
        }
        let verb = VERBS.iter().position(|&(verb, _)| is_among(word, &[verb, &verb[..1]]))?;
        *self = ahead;
        Some(Head { verb, transaction })
    }

    fn next_word(&self) -> &'a str {
        self.rest.split_whitespace().next().unwrap_or_default()
    }

    /// Returns whether a schedule starts here. `c1` is also a node, so `c1, c2 commit` is an ordinary statement.
    fn is_schedule(mut self) -> bool {
        let mut has_head = false;
        while self.head().is_some() {
            has_head = true;
            self.skip_separators();
        }
        has_head && (self.rest.is_empty() || self.next_word().contains(OPENING))
    }
}

impl Parser {
    /// Parses the rest of the line as a schedule. Returns `None` if the line is no schedule, or the system lacks the verbs.
    pub(super) fn schedule(&mut self, words: &mut Words<'_>) -> Option<Read<Statement>> {
        let operations = schedule_operations(self.cast.operations)?;
        if self.cast.called(words.peek()).is_some() {
            return None;
        }
        words.attempt(|words| {
            let mut has_keyword = false;
            // The page puts the keyword before a text that may already have it.
            while words.takes_any(&["schedule", "schedule:"]) {
                has_keyword = true;
            }
            let place = words.place();
            let text = words.take_until(&[]);
            let mut cursor = Cursor { rest: &text, place };
            cursor.skip_name();
            (has_keyword || cursor.is_schedule()).then(|| self.scheduled_operations(operations, cursor))
        })
    }

    /// Parses all operations. `operations` holds the system's operation for each of [`VERBS`].
    fn scheduled_operations(&mut self, operations: [u8; 4], mut cursor: Cursor<'_>) -> Read<Statement> {
        let mut statements = vec![];
        let mut note = None;
        let mut ended = vec![];
        while statements.is_empty() || !cursor.rest.is_empty() {
            let place = cursor.place;
            let Some(Head { verb, transaction }) = cursor.head() else {
                let found = if cursor.rest.is_empty() {
                    "the end of the line".into()
                } else {
                    quoted(cursor.next_word())
                };
                return Err(place
                    .error(format!("wanted an operation such as r1(x), w2(x, 5), c1 or a2, not {found}")));
            };
            self.scheduled_count += 1;
            if self.scheduled_count > OPERATIONS_MAX {
                return Err(place.error(format!(
                    "a schedule has at most {OPERATIONS_MAX} operations, and this is operation {}",
                    self.scheduled_count
                )));
            }
            let client = self.client_of(transaction).map_err(|text| place.error(text))?;
            let selector = self.actor(&mut Words::new(&client, place.line)?)?;
            let operation = operations[verb];
            let spec = &self.cast.operations[usize::from(operation)];
            let mut args = self.bracketed_args(spec, place, &mut cursor, &mut note)?;
            if ended.contains(&transaction) {
                note = Some(format!(
                    "T{transaction} has already ended, so its later operations are not part of it"
                ));
            } else if matches!(VERBS[verb].0, "commit" | "abort") {
                ended.push(transaction);
            }
            // Distinct values show whose write a read has seen.
            if let [_, value] = spec.args
                && args.len() == 1
            {
                args.push(Arg::Value(value.max.min(10 * u64::from(transaction))));
            }
            statements.push(Statement::Invoke { selector, operation, args });
            cursor.skip_separators();
        }
        Ok(Statement::Schedule { statements, note })
    }

    /// Returns the name of the client that runs a transaction, or says how to get such a client.
    fn client_of(&self, transaction: u32) -> Result<String, String> {
        let client = format!("c{transaction}");
        match clients_param(self.meta).map(|spec| spec.bounds().1) {
            _ if self.cast.node(&client).is_some() => Ok(client),
            Some(max) if !(1..=max).contains(&u64::from(transaction)) => {
                Err(format!("there is no T{transaction}: number the transactions from 1 to {max}"))
            }
            _ => Err(format!("T{transaction} needs a client, but {}", self.no_node(&client))),
        }
    }

    /// Parses the arguments of the operation that begins at `start`. Sets `note` if the system spells the key in another case.
    fn bracketed_args(
        &self,
        spec: &'static OperationSpec,
        start: Place,
        cursor: &mut Cursor<'_>,
        note: &mut Option<String>,
    ) -> Read<Vec<Arg>> {
        const NO_KEY: &str = "wanted a key in brackets, as in r1(x)";
        let Some(key) = spec.args.first() else { return Ok(vec![]) };
        cursor.take_while(char::is_whitespace);
        if !cursor.rest.starts_with(OPENING) {
            return Err(cursor.place.error(NO_KEY));
        }
        cursor.take(1);
        let place = cursor.place;
        let inner = cursor.take_while(|letter| !CLOSING.contains(&letter) && !OPENING.contains(&letter));
        if !cursor.rest.starts_with(CLOSING) {
            return Err(start.error("this operation's bracket is never closed"));
        }
        cursor.take(1);
        let parsed = Words::new(inner, place.line).and_then(|mut words| {
            let typed = words.peek();
            let shown = key.words.iter().find(|word| word.eq_ignore_ascii_case(typed));
            if let Some(shown) = shown.filter(|shown| **shown != typed && note.is_none()) {
                *note = Some(format!("keys ignore case, so {typed} is shown as {shown}"));
            }
            let values = args(&self.cast, spec, &mut words)?;
            words.end()?;
            if values.is_empty() { Err(words.place().error(NO_KEY)) } else { Ok(values) }
        });
        parsed.map_err(|mut error| {
            error.place.column += place.column - 1;
            error
        })
    }
}
