//! An exercise block that asks the student for its answers. `docs/sheets.md` describes its lines.

use super::block::Block;
use super::diagnostic::{Diagnostic, Position, quoted};
use super::fields::Field;
use super::prose::{Prose, Tag};
use super::student::StudentId;
use super::{task, variant};
use crate::assignment::id_of;
use playground_exercise::generate::{self, Level};
use playground_exercise::question::Question;
use playground_exercise::{Kind, ReadError, setting};
use serde::{Deserialize, Serialize};

/// The lines that make an exercise block a question.
const MARKING_KEYS: [&str; 3] = ["ask", "points", "random"];
/// The lines that the lesson reads. All other lines belong to the exercise.
const OWN_KEYS: [&str; 3] = ["id", "points", "random"];
/// Maximum number of answers in one question, so that they fit on a page and in a link.
const PARTS_MAX: usize = 40;

/// A question of a lesson, in one student's variant.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuestionBlock {
    /// The question's name in links and results. No task or other question of the lesson has this id.
    pub id: String,
    /// The line of the question's block, from 1.
    pub line: u32,
    /// The heading above the question, or else the name of the exercise's kind.
    pub title: String,
    /// The kind of the exercise.
    pub kind: Kind,
    /// The exercise, with its `ask:` lines. [`Question::read`] accepts it.
    pub text: String,
    /// The number of answers that the question asks for.
    pub part_count: usize,
    /// The points for all answers.
    pub points: u32,
    generator: Option<Generator>,
}

/// What a random question is made from, besides the student's id.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Generator {
    level: Level,
    /// The `ask:` lines.
    settings: String,
    /// The lesson's title and the question's id. The seed depends on this text, so its form must never change.
    name: String,
}

/// Returns whether the text of an exercise block makes it a question.
pub(super) fn is_question(text: &str) -> bool {
    text.lines().any(|line| MARKING_KEYS.iter().any(|key| setting(line, key).is_some()))
}

/// Returns the id of a question's block. `number` counts the questions from 1.
pub(super) fn read_id(block: &Block, number: usize) -> Result<String, Diagnostic> {
    field(block, "id")?.map_or_else(|| Ok(format!("q{number}")), |field| task::read_id(&field))
}

impl QuestionBlock {
    /// Reads a block in the example variant. `before` is the prose since the previous block.
    pub(super) fn read(
        block: &Block,
        kind: Kind,
        id: String,
        before: &[Prose],
        lesson_title: &str,
    ) -> Result<Self, Diagnostic> {
        let in_file = |error: ReadError| {
            Position { line: block.position.line + error.line as u32, column: error.column as u32 }
                .error(error.text)
        };
        let lines = block
            .text
            .lines()
            .map(|line| if OWN_KEYS.iter().any(|key| setting(line, key).is_some()) { "" } else { line });
        let typed = Vec::from_iter(lines).join("\n");
        let generator = field(block, "random")?
            .map(|level| Generator::read(block, &level, &typed, lesson_title, &id))
            .transpose()?;
        let text = match &generator {
            Some(generator) => generator.text(kind, None).map_err(in_file)?,
            None => typed,
        };
        let part_count = Question::read(kind, &text).map_err(in_file)?.parts.len();
        if !(1..=PARTS_MAX).contains(&part_count) {
            let why = format!(
                "a question has 1 to {PARTS_MAX} answers, and this one has {part_count}: choose them in a line “ask: …”"
            );
            return Err(block.position.error(why));
        }
        let points =
            field(block, "points")?.map_or(Ok(part_count as u32), |field| task::read_points(&field))?;
        let heading = before.iter().rfind(|part| matches!(part, Prose::Element(Tag::Heading(_), _)));
        let title = heading.map_or_else(|| kind.title().into(), crate::slides::label);
        Ok(Self { id, line: block.position.line, title, kind, text, part_count, points, generator })
    }

    /// Returns whether the question depends on the student's id.
    pub fn is_varied(&self) -> bool {
        self.generator.is_some()
    }

    /// Returns the question as `student` gets it.
    pub fn for_student(&self, student: &StudentId) -> Self {
        let text =
            self.generator.as_ref().and_then(|generator| generator.text(self.kind, Some(student)).ok());
        Self { text: text.unwrap_or_else(|| self.text.clone()), ..self.clone() }
    }

    /// Returns the exercise and the right answers.
    pub fn question(&self) -> Question {
        Question::read(self.kind, &self.text)
            .expect("the text has been read before, or comes from a generator")
    }

    /// Returns a hash of what is asked, by which stored and handed-in answers find their variant. It must never change.
    pub fn fingerprint(&self) -> String {
        let words =
            self.text.lines().flat_map(|line| playground_exercise::without_note(line).split_whitespace());
        id_of(&Vec::from_iter(words).join(" "))
    }
}

impl Generator {
    fn read(
        block: &Block,
        level: &Field,
        settings: &str,
        lesson_title: &str,
        id: &str,
    ) -> Result<Self, Diagnostic> {
        let wanted =
            || level.position.error(format!("wanted easy, medium or hard, not {}", quoted(&level.value)));
        let is_data = |line: &str| {
            setting(line, "ask").is_none() && !playground_exercise::without_note(line).is_empty()
        };
        if let Some((line, _)) =
            (block.text_start().line..).zip(settings.lines()).find(|(_, line)| is_data(line))
        {
            return Err(Position { line, column: 1 }
                .error("a random question has only the lines “random:”, “ask:”, “points:” and “id:”"));
        }
        let title = lesson_title.to_lowercase().replace(|letter: char| !letter.is_alphanumeric(), "");
        Ok(Self {
            level: Level::named(&level.value).ok_or_else(wanted)?,
            settings: settings.into(),
            name: format!("{title} {id}"),
        })
    }

    fn text(&self, kind: Kind, student: Option<&StudentId>) -> Result<String, ReadError> {
        generate::question(
            kind,
            self.level,
            &self.settings,
            variant::draw(student.map_or("", StudentId::as_str), &self.name),
        )
    }
}

/// Returns the block's line with this key, if any. A repeated key is an error.
fn field(block: &Block, key: &'static str) -> Result<Option<Field>, Diagnostic> {
    let mut fields = (block.text_start().line..).zip(block.text.lines()).filter_map(|(number, line)| {
        let value = setting(line, key)?;
        let column = line.find(':').map_or(0, |colon| line.len() - line[colon + 1..].trim_start().len());
        Some(Field {
            key,
            value: value.into(),
            position: Position { line: number, column: column as u32 + 1 },
        })
    });
    match (fields.next(), fields.next()) {
        (_, Some(second)) => Err(second.position.error(format!("“{key}:” stands twice in this block"))),
        (Some(only), _) if only.value.is_empty() => {
            Err(only.position.error(format!("“{key}:” needs a value")))
        }
        (only, None) => Ok(only),
    }
}
