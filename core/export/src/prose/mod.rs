//! Lays out a lesson's prose for a PDF: paragraphs, headings, lists, tables, code and exercises.

mod formula;

use playground_course::lesson::{Prose, Tag, TextRun, is_right_to_left, text_runs};
use playground_exercise::question::Question;
use playground_exercise::{Evidence, Exercise};
use playground_scene::geometry::{Point, Rect};
use playground_scene::{Anchor, Color, Font, Picture, Shape, exercise, flow};

/// Lays out blocks one under the other. Inline content among them, as in an item of a list, is a paragraph.
pub(crate) fn blocks(prose: &[Prose], font: Font, width: f64) -> Picture {
    let groups = prose.chunk_by(|first, second| !is_block(first) && !is_block(second));
    let pictures = groups.map(|group| match group {
        [Prose::Element(Tag::Heading(_), parts)] => {
            paragraph(parts, Font::new(font.size * 1.3).bold(), width)
        }
        [Prose::Element(Tag::List(first), items)] => list(items, *first, font, width),
        [Prose::Element(Tag::Table, rows)] => table(rows, font, width),
        [Prose::Element(Tag::Quote, parts)] => {
            blocks(parts, font, width - 2.0 * font.size).padded(font.size, 0.0)
        }
        [code @ Prose::Element(Tag::CodeBlock, _)] => code_block(&code.plain_text(), font, width),
        [block @ Prose::Element(Tag::Exercise(kind), _)] => Exercise::read(*kind, &block.plain_text())
            .map(|own| exercise::draw(&own, &Evidence::Nothing, width))
            .unwrap_or_default(),
        [Prose::Element(Tag::Question(block), _)] => {
            exercise::draw(&block.question().exercise, &Question::EVIDENCE, width)
        }
        _ => paragraph(group, font, width),
    });
    flow::column(pictures, font.size * 0.5, Anchor::Start)
}

fn is_block(part: &Prose) -> bool {
    use Tag::{CodeBlock, Heading, List, Paragraph, Quote, Rule, Table};
    matches!(
        part,
        Prose::Element(
            Paragraph
                | Heading(_)
                | List(_)
                | Table
                | Quote
                | CodeBlock
                | Rule
                | Tag::Exercise(_)
                | Tag::Question(_),
            _
        )
    )
}

fn content(part: &Prose) -> &[Prose] {
    match part {
        Prose::Element(_, parts) => parts,
        Prose::Text(_) => std::slice::from_ref(part),
    }
}

/// Wraps inline content, and keeps its bold words bold.
fn paragraph(parts: &[Prose], font: Font, width: f64) -> Picture {
    if parts.iter().any(formula::has_levels) {
        return flow::column(flow::rows(words(parts, font), 0.0, Anchor::Middle, width), 0.0, Anchor::Start);
    }
    let runs = text_runs(parts);
    let text = String::from_iter(runs.iter().map(|run| run.text.replace('\n', " ")));
    // A row of runs would be read from the wrong end.
    if is_right_to_left(&text, None) || runs.iter().all(|run| !run.is_bold) {
        return flow::paragraph(&text, font, Color::Ink, width, Anchor::Start);
    }
    let letters = runs.iter().flat_map(|run| run.text.chars().map(|letter| (letter, run.is_bold)));
    let mut weights = letters.filter(|(letter, _)| !letter.is_whitespace()).map(|(_, is_bold)| is_bold);
    let lines = font.bold().wrap(&text, width).into_iter().map(|line| {
        let mut runs: Vec<TextRun> = vec![];
        for letter in line.chars() {
            let weight = if letter.is_whitespace() { None } else { weights.next() };
            match runs.last_mut() {
                Some(run) if weight.is_none_or(|is_bold| is_bold == run.is_bold) => run.text.push(letter),
                _ => runs.push(TextRun { text: letter.into(), is_bold: weight == Some(true) }),
            }
        }
        let run =
            |run: &TextRun| flow::text(&run.text, if run.is_bold { font.bold() } else { font }, Color::Ink);
        flow::row(runs.iter().map(run), 0.0, Anchor::Start)
    });
    flow::column(lines, 0.0, Anchor::Start)
}

/// Returns the words of inline content, each with the space after it. A formula is one word.
fn words(parts: &[Prose], font: Font) -> Vec<Picture> {
    let as_text = |part: &Prose| {
        let runs = text_runs(std::slice::from_ref(part));
        let words = runs
            .iter()
            .flat_map(|run| run.text.split_inclusive(' ').map(|word| (word, run.is_bold || font.is_bold)));
        Vec::from_iter(words.map(|(word, is_bold)| flow::text(word, font.bold_if(is_bold), Color::Ink)))
    };
    let of_part = |part: &Prose| match part {
        Prose::Element(Tag::Math(..), _) => {
            formula::draw(part, font).map_or_else(|| as_text(part), |own| vec![own])
        }
        Prose::Element(Tag::Strong | Tag::Emphasis, parts) => words(parts, font.bold()),
        Prose::Element(Tag::Paragraph | Tag::Link(_), parts) => words(parts, font),
        _ => as_text(part),
    };
    parts.iter().flat_map(of_part).collect()
}

fn list(items: &[Prose], first_number: Option<u64>, font: Font, width: f64) -> Picture {
    let indent = font.size * 1.4;
    let item = |(index, item): (u64, &Prose)| {
        let marker =
            first_number.map_or_else(|| "•".into(), |first| format!("{}.", first.saturating_add(index)));
        let mut picture = flow::text(&marker, font, Color::Ink2);
        picture.add(blocks(content(item), font, width - indent), Point::new(indent, 0.0));
        picture
    };
    flow::column((0..).zip(items).map(item), font.size * 0.25, Anchor::Start)
}

/// Lays out a table. The widths of the columns follow the square roots of their longest texts, so that short columns wrap less.
fn table(rows: &[Prose], font: Font, width: f64) -> Picture {
    let count = rows.iter().map(|row| content(row).len()).max().unwrap_or(0);
    let share = |column: usize| {
        let cells = rows.iter().filter_map(|row| content(row).get(column));
        cells.map(|cell| font.width(&cell.plain_text())).fold(font.size, f64::max).sqrt()
    };
    let shares = Vec::from_iter((0..count).map(share));
    let unit = width / shares.iter().sum::<f64>();
    let row = |row: &Prose| {
        let font = if matches!(row, Prose::Element(Tag::TableHead, _)) { font.bold() } else { font };
        let (mut picture, mut x) = (Picture::default(), 0.0);
        for (cell, share) in content(row).iter().zip(&shares) {
            picture.add(paragraph(content(cell), font, share * unit - font.size / 2.0), Point::new(x, 0.0));
            x += share * unit;
        }
        let rule = Shape::rect(Rect { x: 0.0, y: 0.0, w: width, h: 1.0 }, 0.0).fill(Color::Edge);
        flow::column([picture, Picture::new(width, 1.0, [rule])], font.size * 0.15, Anchor::Start)
    };
    flow::column(rows.iter().map(row), font.size * 0.15, Anchor::Start)
}

fn code_block(code: &str, font: Font, width: f64) -> Picture {
    let line = |line: &str| {
        let indent = ((line.len() - line.trim_start().len()) as f64 * font.size / 2.0).min(width / 2.0);
        let mut picture = Picture::new(0.0, font.line_height(), []);
        picture.add(
            flow::paragraph(line.trim(), font, Color::Ink, width - indent, Anchor::Start),
            Point::new(indent, 0.0),
        );
        picture
    };
    flow::column(code.lines().map(line), 0.0, Anchor::Start)
}
