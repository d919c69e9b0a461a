//! The `vary:` lines of a `run` block, and the placeholders that they fill.

use super::block::Block;
use super::diagnostic::{Diagnostic, Position, quoted};
use super::fields::{Field, Fields};
use super::student::StudentId;
use playground_engine::fingerprint::Fingerprint;
use playground_engine::measure::digits::reject_thousands_separators;
use std::hash::Hasher;

/// Maximum number of `vary:` lines in a block.
const VARIABLES_MAX: usize = 16;
/// Maximum length of one of a variable's values, in characters.
const VALUE_CHARS_MAX: usize = 60;

/// The values that one student gets in one run.
#[derive(Default)]
pub(super) struct Variant {
    /// Each placeholder, with its braces, and its value.
    values: Vec<(String, String)>,
    /// Whether the block has a `vary:` line.
    is_varied: bool,
}

impl Variant {
    /// Chooses the values of a `run` block's variables. Without a student, each has its first value.
    ///
    /// A `homework-vary:` variable always has its first value: in homework, the line has become a `vary:` line.
    pub(super) fn choose(block: &Block, student: Option<&StudentId>) -> Result<Self, Diagnostic> {
        let (fields, mut values) = (Fields::read(block)?, vec![]);
        for field in fields.all("vary").chain(fields.all("homework-vary")) {
            let (name, value) = choose_value(field, student.filter(|_| field.key == "vary"))?;
            let placeholder = format!("{{{name}}}");
            if values.iter().any(|(own, _)| *own == placeholder) {
                return Err(field.position.error(format!("{} varies twice in this block", quoted(name))));
            }
            if values.len() == VARIABLES_MAX {
                return Err(field.position.error(format!("a run has at most {VARIABLES_MAX} lines “vary:”")));
            }
            values.push((placeholder, value));
        }
        let is_varied = fields.all("vary").next().is_some();
        Ok(Self { values, is_varied })
    }

    /// Returns whether the run depends on the student.
    pub(super) fn is_varied(&self) -> bool {
        self.is_varied
    }

    /// Replaces the placeholders in a block.
    pub(super) fn fill(&self, block: &mut Block) {
        block.text = self.filled(&block.text);
    }

    /// Returns `text` with its placeholders replaced.
    pub(super) fn filled(&self, text: &str) -> String {
        self.values.iter().fold(text.into(), |text, (placeholder, value)| text.replace(placeholder, value))
    }

    /// Returns a warning if some prose has a placeholder, which is not filled there.
    pub(super) fn check_prose(&self, text: &str, position: Position) -> Option<Diagnostic> {
        let (placeholder, _) = self.values.iter().find(|(placeholder, _)| text.contains(placeholder))?;
        Some(position.warning(format!(
            "the prose of this page shows {} as it is: values are filled in only in blocks, such as in “question:”",
            quoted(placeholder)
        )))
    }
}

/// Reads `NAME from 1 to 9` or `NAME among a, b, c`, and returns the name and the student's value.
fn choose_value<'a>(field: &'a Field, student: Option<&StudentId>) -> Result<(&'a str, String), Diagnostic> {
    let error = |text: &str| field.position.error(text);
    let wanted = || error("wanted “NAME from 1 to 100” or “NAME among n1, n2, n3”");
    let words: Vec<&str> = field.value.split_whitespace().collect();
    let is_name =
        |name: &&str| name.chars().all(|letter| letter.is_alphanumeric() || letter == '-' || letter == '_');
    let name = words.first().copied().filter(is_name).ok_or_else(wanted)?;
    let drawn = student.map_or(0, |student| draw(student.as_str(), name));
    let value = match &words[1..] {
        ["from", first, "to", last] => match (first.parse::<u32>(), last.parse::<u32>()) {
            (Ok(first), Ok(last)) if first < last => {
                (u64::from(first) + drawn % (u64::from(last - first) + 1)).to_string()
            }
            _ => {
                return Err(error(&format!(
                    "wanted two whole numbers up to {}, the smaller one first",
                    u32::MAX
                )));
            }
        },
        ["among", list @ ..] => {
            let list = list.join(" ");
            let values: Vec<&str> = list.split(',').map(str::trim).collect();
            let is_value = |value: &&str| {
                (1..=VALUE_CHARS_MAX).contains(&value.chars().count()) && !value.contains(['{', '}'])
            };
            if values.len() < 2 || !values.iter().all(is_value) {
                return Err(error(&format!(
                    "wanted two or more values between commas, each of 1 to {VALUE_CHARS_MAX} characters and without braces"
                )));
            }
            if values.iter().all(|value| value.parse::<u64>().is_ok()) {
                reject_thousands_separators(&list).map_err(|why| error(&why))?;
            }
            values[(drawn % values.len() as u64) as usize].into()
        }
        _ => return Err(wanted()),
    };
    Ok((name, value))
}

/// Returns the hash that selects a student's value of the variable or question `name`. It must never change: submitted links depend on it.
pub(super) fn draw(student: &str, name: &str) -> u64 {
    let mut hasher = Fingerprint::default();
    student.bytes().chain([0]).chain(name.bytes()).for_each(|byte| hasher.write_u8(byte));
    hasher.finish()
}
