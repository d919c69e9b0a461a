//! The content of a block: `key: value` lines, and lines of the run language.

use super::block::Block;
use super::diagnostic::{Diagnostic, Position, quoted};
use super::fence::BlockKind;
use playground_engine::script::did_you_mean;

/// Maximum length of a value, in characters.
const VALUE_CHARS_MAX: usize = 1_000;
/// Keys whose value goes on in the following lines, if those are indented further.
const WRAPPING_KEYS: [&str; 4] = ["question", "hint", "was", "caption"];

/// A `key: value` line.
pub(super) struct Field {
    pub(super) key: &'static str,
    pub(super) value: String,
    /// Where the value begins.
    pub(super) position: Position,
}

impl Field {
    /// Returns the position of a part of the value, given by its offset in bytes.
    pub(super) fn position_at(&self, offset: usize) -> Position {
        Position {
            column: self.position.column + self.value[..offset].chars().count() as u32,
            ..self.position
        }
    }
}

/// What a line of a block belongs to.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LineKind {
    /// It begins the field with this key.
    Field(&'static str),
    /// It continues the value of the field before it.
    Wrapped,
    /// It is a line of the run language, a comment, or blank.
    Script,
}

/// The content of a block.
pub(super) struct Fields {
    /// The position of the block.
    position: Position,
    fields: Vec<Field>,
    /// The block's text with every field blanked out, so that errors have the file's lines and columns.
    pub(super) script: String,
    /// The kind of each line of the block's text.
    pub(super) line_kinds: Vec<LineKind>,
}

impl Fields {
    pub(super) fn read(block: &Block) -> Result<Self, Diagnostic> {
        let (mut fields, mut script, mut line_kinds) = (Vec::<Field>::new(), String::new(), vec![]);
        // The indentation of the last line's key, if its value may go on.
        let mut wrapping_indent = None;
        for (number, line) in (block.text_start().line..).zip(block.text.lines()) {
            let indent = line.chars().take_while(|letter| letter.is_whitespace()).count();
            let start = Position { line: number, column: indent as u32 + 1 };
            let continues = wrapping_indent.is_some_and(|key| indent > key) && !line.trim().is_empty();
            if let Some(field) = fields.last_mut().filter(|_| continues) {
                field.value = format!("{} {}", field.value, line.trim()).trim().into();
                line_kinds.push(LineKind::Wrapped);
            } else if let Some(field) = read_field(line, start, keys_of(block.kind))? {
                wrapping_indent = WRAPPING_KEYS.contains(&field.key).then_some(indent);
                if field.key == "solution" {
                    script += &(" ".repeat(field.position.column as usize - 1) + &field.value);
                }
                line_kinds.push(LineKind::Field(field.key));
                fields.push(field);
            } else {
                wrapping_indent = None;
                script += line;
                line_kinds.push(LineKind::Script);
            }
            script.push('\n');
        }
        fields.iter().try_for_each(check_length)?;
        Ok(Self { position: block.position, fields, script, line_kinds })
    }

    /// Returns all fields with this key.
    pub(super) fn all(&self, key: &'static str) -> impl Iterator<Item = &Field> {
        self.fields.iter().filter(move |field| field.key == key)
    }

    /// Returns the field with this key, if any. A repeated key is an error.
    pub(super) fn optional(&self, key: &'static str) -> Result<Option<&Field>, Diagnostic> {
        match self.all(key).nth(1) {
            Some(second) => Err(second.position.error(format!("“{key}:” stands twice in this block"))),
            None => Ok(self.all(key).next()),
        }
    }

    /// Returns the field with this key. A missing or repeated key is an error.
    pub(super) fn required(&self, key: &'static str) -> Result<&Field, Diagnostic> {
        self.optional(key)?.ok_or_else(|| self.position.error(format!("this block needs a line “{key}: …”")))
    }

    /// Returns the lines of the run language with their numbers in the file, without blank lines and comments.
    pub(super) fn script_lines(&self) -> impl Iterator<Item = (u32, &str)> {
        let lines = (self.position.line + 1..).zip(self.script.lines().map(str::trim));
        lines.filter(|(_, line)| !line.is_empty() && !line.starts_with(['#', '>']) && !line.starts_with("//"))
    }
}

const fn keys_of(kind: BlockKind) -> &'static [&'static str] {
    match kind {
        BlockKind::Run => &["scenario", "link", "expect", "vary", "homework-vary", "answers"],
        BlockKind::Starter | BlockKind::Spec | BlockKind::Solution | BlockKind::Question(_) => &[],
        BlockKind::Stage => &[
            "title",
            "points",
            "workload",
            "nodes",
            "faults",
            "runs",
            "unscripted",
            "rename",
            "burst",
            "lag",
            "outage",
            "settle",
            "tolerates",
            "latency",
            "rate",
            "messages",
            "explore",
            "otherwise",
            "hint",
        ],
        BlockKind::Stop => &["expect", "answers"],
        BlockKind::Predict => &["question", "option", "expect", "was", "added", "answers"],
        BlockKind::Task => &[
            "id",
            "question",
            "goal",
            "lasts",
            "lost",
            "points",
            "faults",
            "allow",
            "hint",
            "protection",
            "expect",
            "caption",
            "solution",
            "answers",
        ],
    }
}

/// Reads a line that begins with one word, perhaps after `homework-`, and a colon. Returns `None` for any other line.
fn read_field(line: &str, start: Position, keys: &[&'static str]) -> Result<Option<Field>, Diagnostic> {
    let Some((word, value)) = line.split_once(':') else { return Ok(None) };
    let word = word.trim();
    let name = word.to_ascii_lowercase().replace("homework-", "");
    if name.is_empty() || !name.chars().all(|letter| letter.is_ascii_alphabetic()) {
        return Ok(None);
    }
    let Some(key) = keys.iter().find(|key| key.eq_ignore_ascii_case(word)) else {
        let hint = did_you_mean(word, keys.iter().copied());
        return Err(start.error(format!(
            "this block has no key {}: wanted one of {}{hint}",
            quoted(word),
            keys.join(", ")
        )));
    };
    let before_value = &line[..line.len() - value.trim_start().len()];
    let position = Position { column: before_value.chars().count() as u32 + 1, ..start };
    Ok(Some(Field { key, value: value.trim().into(), position }))
}

fn check_length(field: &Field) -> Result<(), Diagnostic> {
    let key = field.key;
    match field.value.chars().count() {
        0 if key != "solution" => Err(field.position.error(format!("“{key}:” needs a value"))),
        length if length > VALUE_CHARS_MAX => Err(field
            .position
            .error(format!("“{key}:” has {length} characters: at most {VALUE_CHARS_MAX} are read"))),
        _ => Ok(()),
    }
}
