//! A card for each replica or side.

use super::Canvas;
use crate::Anchor::{Middle, Start};
use crate::flow::{self, column, paragraph, text};
use crate::geometry::{Point, Rect};
use crate::{BoxStyle, Color, Font, Picture, Shape};
use playground_engine::view::figure::cards::{Card, Cards, Divider, Item, Look, Mood, Row};

/// The least width of a card. Cards that do not fit side by side wrap.
const CARD_WIDTH_MIN: f64 = 165.0;
/// The gap between cards that wrap, which have no dividers.
const WRAPPED_GAP: f64 = 8.0;

/// The fonts and distances of a card.
struct Sizes {
    headline: Font,
    value: Font,
    text: Font,
    gap: f64,
    divider: f64,
    /// Minimum height of a card (the box for one replica or side), in pixels, so that it is not resized whenever an item is added.
    height_min: f64,
}

impl Sizes {
    /// Returns the largest sizes for a card with this much room.
    fn fit(width: f64, height: f64) -> Self {
        let (fonts, gap, divider, height_min) = match (width, height) {
            (270.0.., 480.0..) => ([28.0, 19.0, 14.0], 14.0, 44.0, 380.0),
            (270.0.., 330.0..) => ([28.0, 19.0, 14.0], 12.0, 44.0, 300.0),
            (190.0.., 280.0..) => ([22.0, 16.0, 13.0], 8.0, 28.0, 240.0),
            _ => ([16.0, 13.0, 12.0], 4.0, 22.0, 0.0),
        };
        let [headline, value, text] = fonts.map(Font::new);
        Self { headline: headline.bold(), value: value.bold(), text, gap, divider, height_min }
    }
}

pub(super) fn draw(figure: &Cards, canvas: &Canvas<'_>) -> Picture {
    let count = figure.cards.len().max(1);
    let lines = count.div_ceil(((canvas.width / CARD_WIDTH_MIN) as usize).clamp(1, 3));
    let columns = count.div_ceil(lines);
    let sizes = Sizes::fit(canvas.width / columns as f64, canvas.height / lines as f64);
    let gap = if lines == 1 { sizes.divider } else { WRAPPED_GAP };
    let width = (canvas.width + gap) / columns as f64 - gap;
    let draw_line = |cards: &[Card]| {
        let contents: Vec<_> = cards.iter().map(|card| content(card, width, &sizes)).collect();
        let height = contents.iter().map(|content| content.height).fold(sizes.height_min, f64::max);
        let mut line = Picture::default();
        for (index, (card, content)) in cards.iter().zip(contents).enumerate() {
            let x = index as f64 * (width + gap);
            line.add(framed(Picture { width, height, ..content }, card.mood), Point::new(x, 0.0));
            if index > 0 && lines == 1 {
                line.shapes.push(
                    divider(&card.divider, height, &sizes).translate(Point::new(x - gap / 2.0, height / 2.0)),
                );
            }
        }
        line
    };
    let cards = column(figure.cards.chunks(columns).map(draw_line), WRAPPED_GAP, Start);
    let footnote = paragraph(&figure.footnote, sizes.text, Color::Ink3, canvas.width, Start);
    if cards.height + footnote.height > canvas.height {
        cards
    } else {
        column([cards, footnote], sizes.gap, Start)
    }
}

/// Draws the sign and the cut between two cards, around the origin.
fn divider(divider: &Divider, height: f64, sizes: &Sizes) -> Shape {
    let sign = |y: f64| Shape::label(Point::new(0.0, y), Middle, sizes.headline, &divider.sign);
    if !divider.is_cut {
        return sign(0.0);
    }
    let (word, font) = ("partition", sizes.text.bold());
    let half = font.width(word) / 2.0 + 6.0;
    let sign_height = if divider.sign.is_empty() { 0.0 } else { sizes.headline.size };
    let line = |from: f64, to: f64| {
        Shape::line(Point::new(0.0, from), Point::new(0.0, to)).stroke(Color::Ink2, 3.0).dashes(&[6.0, 4.0])
    };
    Shape::group([
        line(-half - sign_height, -height / 2.0),
        sign(-half - sign_height / 2.0),
        Shape::label(Point::default(), Middle, font, word).fill(Color::Ink2).rotate(90.0),
        line(half, height / 2.0),
    ])
}

/// Draws a card's box, with a bar in the colour of its mood.
fn framed(mut card: Picture, mood: Mood) -> Picture {
    let color = match mood {
        Mood::Neutral => Color::Edge,
        Mood::Good => Color::ToneC,
        Mood::Limited => Color::Ink2,
        Mood::Harmful => Color::Danger,
    };
    card.shapes.push(Shape::rect(Rect { x: 0.5, y: 0.0, w: card.width - 1.0, h: 5.0 }, 2.5).fill(color));
    card.boxed(BoxStyle::outlined(Color::Edge, 1.0), 4.0)
}

fn content(card: &Card, card_width: f64, sizes: &Sizes) -> Picture {
    let padding = sizes.gap + 3.0;
    let width = card_width - 2.0 * padding;
    let mut title = text(&card.title, sizes.value, Color::Ink2);
    title.shapes = super::standing_for(title.shapes, &card.title);
    let badge_color = if card.mood == Mood::Harmful { Color::Danger } else { Color::Ink2 };
    let badge = paragraph(&card.badge, sizes.text.bold(), badge_color, width, Start);
    let spare = width - title.width - badge.width;
    let head = [
        if spare >= 8.0 {
            flow::row([title, badge], spare, Middle)
        } else {
            column([title, badge], 0.0, Start)
        },
        paragraph(&card.headline, sizes.headline, Color::Ink, width, Start),
        paragraph(&card.note, sizes.text, Color::Ink2, width, Start)
            .with_height_min(sizes.text.line_height()),
    ];
    let rows = card.rows.iter().flat_map(|row| row_parts(row, width, sizes));
    column(head.into_iter().chain(rows), sizes.gap / 2.0, Start).padded(padding, padding)
}

/// Returns a rule, the row's label and the lines of its items.
fn row_parts(row: &Row, width: f64, sizes: &Sizes) -> Vec<Picture> {
    let rule = Shape::line(Point::default(), Point::new(width, 0.0)).stroke(Color::Hairline, 1.0);
    let mut parts =
        vec![Picture::new(width, 1.0, [rule]), paragraph(&row.label, sizes.text, Color::Ink3, width, Start)];
    if row.items.is_empty() {
        parts.push(text("none", sizes.text, Color::Ink2));
    }
    let items = row.items.iter().map(|own| item(own, row.is_vector, width, sizes));
    parts.extend(flow::rows(items, if row.is_vector { 0.0 } else { sizes.gap / 2.0 }, Start, width));
    parts
}

/// Draws an item over its remark. A vector's cells adjoin, with the index above the value.
fn item(item: &Item, is_in_vector: bool, width_max: f64, sizes: &Sizes) -> Picture {
    let (style, remark_color) = match item.look {
        Look::Plain => (BoxStyle::filled(Color::Inset, Color::Ink), Color::Ink2),
        Look::Strong => (BoxStyle::filled(Color::Ink, Color::Surface), Color::Ink2),
        Look::Changed => (BoxStyle::filled(Color::Changed, Color::Ink).edge(Color::Ink2, 2.0), Color::Ink2),
        Look::Arrived => (BoxStyle::filled(Color::Accent, Color::Surface), Color::Accent),
        Look::Good => (BoxStyle::tinted(Color::ToneC, 2.0), Color::Ink2),
        Look::Limited => (BoxStyle::tinted(Color::ToneB, 2.0), Color::Ink2),
        Look::Faint | Look::Removed => {
            (BoxStyle::filled(Color::Surface, Color::Ink3).edge(Color::Edge, 1.5).dashed(), Color::Ink2)
        }
        Look::Lost => (BoxStyle::HARM, Color::Danger),
    };
    let padding = sizes.gap + 1.0;
    let lines = |content: &str, font: Font, color: Color| {
        paragraph(content, font, color, width_max - 2.0 * padding, Middle)
    };
    let mut value = lines(&item.text, sizes.value, style.text);
    if matches!(item.look, Look::Removed | Look::Lost) {
        value.shapes = value.shapes.into_iter().map(Shape::struck).collect();
    }
    let detail = lines(&item.detail, sizes.text, style.secondary_text());
    let remark = lines(&item.remark, sizes.text.bold(), remark_color).padded(2.0, 0.0);
    let (parts, width_min, radius) = if is_in_vector {
        ([detail, value], 6.0 * sizes.gap, 0.0)
    } else {
        ([value, detail], 24.0, sizes.gap.min(8.0))
    };
    let inside =
        column(parts, 0.0, Middle).padded(padding, sizes.gap / 2.0).centered_in(remark.width.max(width_min));
    column([inside.boxed(style, radius), remark], 0.0, Middle)
}
