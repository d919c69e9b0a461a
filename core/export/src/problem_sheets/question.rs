//! Lays out one question: with room for its answers, or with its answers and their reasons.

use super::pages::{Block, FONT, SMALL_FONT};
use playground_course::homework::Points;
use playground_course::lesson::QuestionBlock;
use playground_exercise::Evidence;
use playground_exercise::question::{Form, Part, Question, Score};
use playground_scene::geometry::{Point, Rect};
use playground_scene::words::counted;
use playground_scene::{Anchor, Color, Picture, Shape, exercise, flow};

/// The magnification of a question's picture.
const ZOOM: f64 = 0.8;
/// The magnification of a picture that shows a reason.
const REASON_ZOOM: f64 = 0.62;
const GAP: f64 = 8.0;
const COLUMN_GAP: f64 = 28.0;
/// The height of a row of answers that is filled in by hand.
const WRITING_HEIGHT: f64 = 30.0;
const WRITING_WIDTH: f64 = 110.0;

/// Returns the question under its `intro`, with an empty field for each answer.
pub(super) fn blank(intro: Block, block: &QuestionBlock, width: f64) -> Block {
    let question = block.question();
    let points = flow::text(&format!("of {}", counted(block.points as usize, "point")), FONT, Color::Ink);
    let (points, mut mark) = (flow::row([writing_line(40.0), points], GAP, Anchor::End), Block::default());
    let corner = Point::new(width - points.width, 0.0);
    mark.add(Block::of(points, 1.0), corner);
    let fields = grid(question.parts.iter().map(|part| (part, field(&part.form))), WRITING_HEIGHT, width);
    let blocks = [
        intro,
        picture(&question, &Question::EVIDENCE, ZOOM, width),
        note(&question.premises.join(" "), width),
        Block::of(fields, 1.0),
        mark,
    ];
    Block::column(blocks, GAP)
}

/// Returns the answers under their `intro`, and the points that they earn.
pub(super) fn answers(intro: Block, block: &QuestionBlock, width: f64) -> Block {
    let question = block.question();
    let answers = question.parts.iter().map(|part| (part, flow::text(&part.answer, FONT.bold(), Color::Ink)));
    let answers = Block::of(grid(answers, FONT.line_height() + 3.0, width), 1.0);
    Block::column([intro, answers, note(&marking_rule(block), width)], GAP)
}

/// Returns the rows of pictures that show the reasons, under a heading. A page may end between two rows.
pub(super) fn reasons(block: &QuestionBlock, width: f64) -> Vec<Block> {
    let question = block.question();
    let mut groups: Vec<Vec<&Part>> = vec![];
    for part in &question.parts {
        match groups.iter_mut().find(|group| group[0].evidence == part.evidence) {
            Some(group) => group.push(part),
            None => groups.push(vec![part]),
        }
    }
    // The most columns in which no picture must be reduced further.
    let column_width = |columns: usize| (width + COLUMN_GAP) / columns as f64 - COLUMN_GAP;
    let needed = groups.iter().map(|group| {
        exercise::draw(&question.exercise, &group[0].evidence, column_width(3) / REASON_ZOOM).width
    });
    let needed = needed.fold(0.0, f64::max) * REASON_ZOOM;
    let columns =
        (2..=3.min(groups.len())).rfind(|columns| needed <= column_width(*columns) + 1.0).unwrap_or(1);
    let row = |groups: &[Vec<&Part>]| {
        let mut row = Block::default();
        for (column, group) in groups.iter().enumerate() {
            let width = column_width(columns);
            row.add(reason(&question, group, width), Point::new(column as f64 * (width + COLUMN_GAP), 0.0));
        }
        row
    };
    let heading =
        flow::paragraph(&format!("Reasons: {}", block.title), FONT.bold(), Color::Ink, width, Anchor::Start);
    let mut rows = groups.chunks(columns).map(row);
    let first = Block::column([Block::of(heading, 1.0)].into_iter().chain(rows.next()), GAP);
    [first].into_iter().chain(rows).collect()
}

/// Lists the points for each number of right answers.
fn marking_rule(block: &QuestionBlock) -> String {
    let total = block.part_count as u32;
    if block.points == total {
        return "Each right answer earns 1 point.".into();
    }
    let step = |right| format!("{right} → {}", Points::of_score(block.points, Score { right, total }));
    format!("Right answers → points: {}.", Vec::from_iter((1..=total).map(step)).join("; "))
}

/// Returns the picture that marks the evidence of some parts, above their reasons.
fn reason(question: &Question, parts: &[&Part], width: f64) -> Block {
    let sentences =
        Vec::from_iter(parts.iter().map(|part| format!("{}: {}. {}", part.title, part.answer, part.reason)));
    let evidence = Some(&parts[0].evidence).filter(|own| **own != Evidence::Nothing);
    let picture = evidence.map(|evidence| picture(question, evidence, REASON_ZOOM, width));
    Block::column(picture.into_iter().chain(sentences.iter().map(|text| note(text, width))), 2.0)
}

fn picture(question: &Question, evidence: &Evidence, zoom: f64, width: f64) -> Block {
    Block::of(exercise::draw(&question.exercise, evidence, width / zoom), zoom).fitted(width, f64::INFINITY)
}

fn note(text: &str, width: f64) -> Block {
    Block::of(flow::paragraph(text.trim(), SMALL_FONT, Color::Ink2, width, Anchor::Start), 1.0)
}

/// Puts each part's title beside a field, in as many columns as fit. Consecutive parts of one topic share their columns.
fn grid<'a>(fields: impl Iterator<Item = (&'a Part, Picture)>, row_height: f64, width: f64) -> Picture {
    let fields = Vec::from_iter(fields);
    let label = |part: &Part| format!("{}:", part.title);
    let of_topic = |fields: &[(&Part, Picture)]| {
        let field_width = fields.iter().map(|(_, field)| field.width).fold(0.0, f64::max);
        let title_width = fields.iter().map(|(part, _)| FONT.width(&label(part)) + 1.0).fold(0.0, f64::max);
        let title_width = title_width.min((width - field_width - 2.0 * GAP).max(width / 3.0));
        let cell = |(part, field): &(&Part, Picture)| {
            let title = flow::paragraph(&label(part), FONT, Color::Ink, title_width, Anchor::Start);
            let cell =
                [Picture { width: title_width, ..title }, Picture { width: field_width, ..field.clone() }];
            flow::row(cell, 1.5 * GAP, Anchor::Middle).with_height_min(row_height)
        };
        flow::rows(fields.iter().map(cell), COLUMN_GAP, Anchor::Start, width)
    };
    flow::column(
        fields.chunk_by(|one, other| one.0.topic == other.0.topic).flat_map(of_topic),
        0.0,
        Anchor::Start,
    )
}

fn field(form: &Form) -> Picture {
    match form {
        Form::Numbers => writing_line(WRITING_WIDTH),
        Form::Names => writing_line(2.0 * WRITING_WIDTH),
        Form::Choice(options) => {
            let square = Shape::rect(Rect { x: 0.5, y: 0.5, w: 12.0, h: 12.0 }, 2.0).stroke(Color::Ink, 1.0);
            let option = |text: &String| {
                flow::row(
                    [Picture::new(13.0, 13.0, [square.clone()]), flow::text(text, FONT, Color::Ink)],
                    5.0,
                    Anchor::Middle,
                )
            };
            flow::row(options.iter().map(option), 2.0 * GAP, Anchor::Middle)
        }
    }
}

/// Returns a line on which a student writes.
pub(super) fn writing_line(width: f64) -> Picture {
    let y = FONT.line_height();
    Picture::new(width, y, [Shape::line(Point::new(0.0, y), Point::new(width, y)).stroke(Color::Ink3, 1.0)])
}
