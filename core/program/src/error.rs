//! A mistake in a program.

use crate::interpreter::{Exception, MEMORY_BYTES_MAX};
use crate::spec;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::hash::{Hash, Hasher};

/// Maximum length of a displayed string that a program has produced, such as an error message, in characters. Longer ones are truncated.
const TEXT_CHARS_MAX: usize = 300;
/// What QuickJS calls the program's source in a stack trace.
const SOURCE_NAME: &str = "<input>:";

/// A mistake in a program.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProgramError {
    /// The line of the source, from 1.
    pub line: Option<u32>,
    /// What is wrong, without a full stop.
    pub text: String,
}

impl ProgramError {
    pub(crate) fn new(text: impl Into<String>) -> Self {
        Self { line: None, text: text.into() }
    }

    /// Prefixes the message with the `name` of the function that failed, and uses `line` if the error has no line number yet.
    pub(crate) fn within(self, name: &str, line: Option<u32>) -> Self {
        Self { line: self.line.or(line), text: format!("{name} fails: {}", self.text) }
    }

    /// Converts an exception to an error. `source` is the text of the program that has thrown the exception.
    pub(crate) fn thrown(Exception { message, stack }: Exception, source: &str) -> Self {
        let position = stack.split_once(SOURCE_NAME).map(|(_, rest)| rest);
        let line = position
            .and_then(|rest| rest.split(|letter: char| !letter.is_ascii_digit()).next()?.parse().ok());
        let last_line = Some(spec::split(source).0.lines().count().max(1) as u32);
        let code =
            line.and_then(|line| source.lines().nth((line as usize).checked_sub(1)?)).unwrap_or_default();
        if line > last_line.map(|last| last + 1) && !spec::split(source).1.is_empty() {
            return Self::new(one_line(&format!("{message}, at “{:.80}” in the spec", code.trim())));
        }
        let text = match message.as_str() {
            // The parser has reached the code that the runtime appends.
            _ if line > last_line => "the program ends too early, or its brackets do not match".into(),
            "not a function" => {
                format!("it calls something that is not a function, in “{}”", one_line(code.trim()))
            }
            "object is not extensible" => {
                "it changes a built-in or frozen object. Only node.state lasts".into()
            }
            "interrupted" => "it takes more than a million branches and calls. A loop may be endless".into(),
            "out of memory" | "string too long" | "invalid string length" => {
                format!("it needs more than {} MiB of memory", MEMORY_BYTES_MAX >> 20)
            }
            "Maximum call stack size exceeded" => {
                "its calls are nested too deeply. A recursion may be endless".into()
            }
            _ => one_line(&message),
        };
        Self { line: line.min(last_line), text }
    }
}

/// Only the presence of an error is part of a fingerprint. Its wording, and the line at which a limit is reached, depend on the
/// interpreter.
impl Hash for ProgramError {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl fmt::Display for ProgramError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            Some(line) => write!(f, "line {line}: {}", self.text),
            None => f.write_str(&self.text),
        }
    }
}

impl std::error::Error for ProgramError {}

/// Returns a program's text as one short line.
pub(crate) fn one_line(text: &str) -> String {
    let text = crate::data::readable(text);
    if text.len() <= TEXT_CHARS_MAX && text.bytes().all(|byte| matches!(byte, b' '..=b'~')) {
        return text.into_owned();
    }
    truncated(&text, TEXT_CHARS_MAX).replace(char::is_control, " ")
}

/// Returns the first `chars_max` characters of `text`, followed by an ellipsis if the text is longer.
pub(crate) fn truncated(text: &str, chars_max: usize) -> String {
    text.chars().take(chars_max).chain(text.chars().nth(chars_max).map(|_| '…')).collect()
}
