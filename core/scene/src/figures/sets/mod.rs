//! Two sets of nodes that may overlap: a row of cards, a shape around the members of each set, and a label above and below.

mod outline;
mod transfers;

use super::Canvas;
use crate::Anchor::Middle;
use crate::flow::{self, column, text};
use crate::geometry::{Point, Rect};
use crate::{BoxStyle, Color, Font, Picture, Shape};
use outline::outline;
use playground_engine::view::figure::sets::{Element, Set, SetTransfer, Sets};

/// The least canvas, in CSS pixels, that gets the large layout.
const LARGE: (f64, f64) = (480.0, 350.0);

/// The measures of the drawing between the two labels, in CSS pixels.
struct Layout {
    is_large: bool,
    width: f64,
    /// The left edge of the first column, and the width of each.
    left: f64,
    column: f64,
    /// The distance between the edge of a column, the two outlines and the card.
    inset: f64,
    /// The height of the line from a label to its shape.
    stem: f64,
    /// The height of the part of a shape that holds its notes.
    band: f64,
    /// The height of the space above and below the cards, inside both shapes.
    margin: f64,
    card: f64,
    /// The height reserved below the nodes' boxes for the arrows that show data transfers, in pixels.
    lanes: f64,
    font: Font,
}

impl Layout {
    fn new(figure: &Sets, lanes: usize, canvas: &Canvas<'_>) -> Self {
        let is_large = canvas.width >= LARGE.0 && canvas.height >= LARGE.1;
        let count = figure.elements.len().max(1) as f64;
        let width = (canvas.width - 2.0).floor();
        let column = (width / count).min(200.0);
        // The rule and the two labels take the rest of the height.
        let room = canvas.height - if is_large { 150.0 } else { 84.0 };
        let (band, margin) = if is_large { (32.0, 24.0) } else { (19.0, 5.0) };
        let card = (room - 2.0 * (band + margin) - 24.0).clamp(68.0, 124.0);
        let values = figure.elements.iter().map(|element| element.value.lines().count()).max().unwrap_or(1);
        let card = card.max(30.0 * values as f64);
        let stem = ((room - card) / 2.0 - band - margin).clamp(6.0, 36.0);
        Self {
            is_large,
            width,
            left: (width - column * count) / 2.0,
            column,
            inset: ((column - 30.0) / 20.0).clamp(0.8, 8.0),
            stem,
            lanes: (lanes as f64 * transfers::LANE + 6.0 - stem).max(0.0),
            band,
            margin,
            card,
            font: if is_large && column >= 150.0 { Font::new(15.0) } else { Font::SMALL },
        }
    }

    fn card_top(&self) -> f64 {
        self.stem + self.band + self.margin
    }

    /// Returns the height of the figure in pixels, excluding the space for the arrows that show data transfers.
    fn height(&self) -> f64 {
        2.0 * self.card_top() + self.card
    }

    fn card_width(&self) -> f64 {
        self.column - 6.0 * self.inset
    }

    fn centre(&self, element: usize) -> f64 {
        self.left + (element as f64 + 0.5) * self.column
    }

    /// Returns the y at a distance from the label of a set: the first is at the top, the second at the bottom.
    fn y(&self, side: usize, distance: f64) -> f64 {
        if side == 0 { distance } else { self.height() - distance }
    }

    /// Returns the font of the rule and the labels.
    fn label_font(&self) -> Font {
        Font::new(if self.is_large { 16.0 } else { 13.0 })
    }

    /// Puts the parts of the rule or a label into centred lines.
    fn lines(&self, parts: impl IntoIterator<Item = Picture>) -> Picture {
        column(flow::rows(parts, self.label_font().size * 0.7, Middle, self.width - 32.0), 2.0, Middle)
    }
}

pub(super) fn draw(
    figure: &Sets,
    transfers: &[SetTransfer],
    harmed: &[usize],
    canvas: &Canvas<'_>,
) -> Picture {
    let lanes = transfers::lanes(transfers);
    let layout = Layout::new(figure, lanes.len(), canvas);
    let (rule, font) = (&figure.rule, layout.label_font());
    let formula_font = if layout.is_large { Font::new(22.0) } else { font }.bold();
    let numbers = text(&rule.numbers, formula_font, Color::Ink).padded(8.0, 3.0);
    let style = BoxStyle::filled(Color::Inset, Color::Ink);
    let numbers = if rule.numbers.is_empty() { numbers } else { numbers.boxed(style, 4.0) };
    let remark = |content: &str| flow::paragraph(content, Font::new(13.0), Color::Ink2, layout.width, Middle);
    let is_cut = |element: &Element| {
        Font::SMALL.width(&element.detail).max(Font::SMALL.bold().width(&element.status))
            > layout.card_width()
    };
    let outlines = figure.sets.iter().enumerate().filter_map(|(side, set)| shape(set, side, &layout));
    let cards = figure.elements.iter().enumerate().map(|(index, element)| {
        card(element, index, figure.is_shared(index), harmed.contains(&index), &layout)
    });
    let parts = [
        layout.lines([
            text(&rule.formula, formula_font, Color::Ink),
            numbers,
            flow::paragraph(&rule.meaning, font, Color::Ink2, layout.width, Middle),
        ]),
        remark(&rule.remark).padded(0.0, 3.0).with_height_min(layout.margin),
        label(&figure.sets[0], &layout),
        Picture::new(
            layout.width,
            layout.height() + layout.lanes,
            outlines.chain(cards).chain([transfers::draw(&lanes, &figure.sets[1], &layout)]),
        ),
        label(&figure.sets[1], &layout),
        remark(if figure.elements.iter().any(is_cut) { "Some details of the nodes do not fit." } else { "" }),
    ];
    column(parts, 0.0, Middle)
}

/// Returns the colour of a set's label, and of the line to it.
fn label_color(set: &Set) -> Color {
    if set.harm.is_some() { Color::Danger } else { set.tone.into() }
}

/// Draws the name of a set, its purpose, and a pip for each member that it needs.
fn label(set: &Set, layout: &Layout) -> Picture {
    let (font, tone) = (layout.label_font(), Color::from(set.tone));
    let pip = |index: usize| {
        let fill = if index < set.members.len() { tone } else { Color::Surface };
        Picture::new(12.0, 12.0, [Shape::circle(Point::new(6.0, 6.0), 5.0).fill(fill).stroke(tone, 2.0)])
    };
    let harm = set.harm.as_ref().map(|harm| {
        let style = BoxStyle::filled(Color::Danger, Color::OnDanger);
        text(harm, font.bold(), style.text).padded(8.0, 1.0).boxed(style, 4.0)
    });
    let progress =
        (0..set.needed).map(pip).chain([text(&set.progress(), font, Color::Ink2).padded(3.0, 1.0)]);
    let parts = [
        text(&set.name, font.bold(), tone),
        text(&set.purpose, font.bold(), Color::Ink),
        harm.unwrap_or_default(),
        flow::row(progress, 3.0, Middle),
    ];
    let ends = if layout.is_large { 8.0 } else { 4.0 };
    let content = layout.lines(parts).padded(font.size, ends);
    if set.name.is_empty() {
        return Picture::default().with_height_min(content.height);
    }
    content.boxed(BoxStyle::outlined(label_color(set), 2.0), font.size + 3.0)
}

/// Draws the shape of a set, the line to its label, and the notes of its members. The outline is dashed until the set is full.
fn shape(set: &Set, side: usize, layout: &Layout) -> Option<Shape> {
    let mut members: Vec<usize> = set.members.iter().map(|member| member.element).collect();
    members.sort_unstable();
    let half = layout.column / 2.0 - layout.inset * (side + 1) as f64;
    let runs = members.chunk_by(|left, right| left + 1 == *right);
    let spans: Vec<_> =
        runs.map(|run| (layout.centre(run[0]) - half, layout.centre(run[run.len() - 1]) + half)).collect();
    let (first, last) = spans.first().zip(spans.last())?;
    let far = layout.card_top() + layout.card + layout.margin;
    let levels = [layout.stem, layout.stem + layout.band / 3.0, far].map(|distance| layout.y(side, distance));
    let (start, end) = (layout.y(side, 0.0) + layout.lanes * side as f64, levels[0]);
    let stem = format!(
        "M{0:.1} {start:.1}C{0:.1} {end:.1} {1:.1} {start:.1} {1:.1} {end:.1}",
        layout.width / 2.0,
        (first.0 + last.1) / 2.0
    );
    let notes = set.members.iter().map(|member| {
        let (room, font) = (2.0 * half - 2.0, layout.font.bold_if(set.harm.is_some()));
        let note = if font.width(&member.note) <= room { &member.note } else { &member.short_note };
        let at = Point::new(layout.centre(member.element), layout.y(side, layout.stem + layout.band / 2.0));
        Shape::label(at, Middle, font, &font.shorten(note, room)).fill(if set.harm.is_some() {
            Color::Danger
        } else {
            Color::Ink
        })
    });
    let tone = set.tone.into();
    let area = Shape::path(outline(&spans, levels, (layout.column / 4.0).min(layout.margin + 10.0)))
        .stroke(tone, 2.0);
    let area = if set.members.len() < set.needed {
        area.tint(tone, 0.07).dashes(&[7.0, 5.0])
    } else {
        area.tint(tone, 0.16)
    };
    Some(Shape::group([Shape::path(stem).stroke(label_color(set), 2.0), area].into_iter().chain(notes)))
}

/// Draws a node: its name, value, detail and status, as far as they fit.
fn card(element: &Element, index: usize, is_shared: bool, is_harmed: bool, layout: &Layout) -> Shape {
    let (x, top, width) = (layout.centre(index), layout.card_top(), layout.card_width());
    let line = |share: f64, font: Font, content: &str| {
        let font = font.fitted(content, width - 8.0);
        (font.width(content) <= width)
            .then(|| Shape::label(Point::new(x, top + layout.card * share), Middle, font, content))
    };
    let style = BoxStyle::filled(if element.is_down { Color::Inset } else { Color::Surface }, Color::Ink);
    let style = if is_shared { style.edge(Color::Ink, 2.5) } else { style.edge(Color::Edge, 1.5) };
    let style = if element.is_behind { style.dashed() } else { style };
    let style = if is_harmed { BoxStyle::HARM } else { style };
    let area = Rect { x: x - width / 2.0, y: top, w: width, h: layout.card };
    let bold = layout.font.bold();
    let name = Font::SMALL
        .bold()
        .shorten(&element.name, if crate::node_name::is_word(&element.name) { width } else { f64::INFINITY });
    let value_color = if element.is_behind || element.is_down { Color::Ink3 } else { Color::Ink };
    let count = element.value.lines().count() as f64;
    let values = element.value.lines().enumerate().map(|(index, value)| {
        // A card with several values also uses the space of its detail line.
        let (share, size) = if count > 1.0 {
            (0.25 + (index as f64 + 0.5) * 0.5 / count, 0.4 / count)
        } else {
            (0.405, 0.27)
        };
        let font = Font::new((layout.card * size).max(Font::SMALL.size)).bold_if(!element.is_behind);
        line(share, font, &Font::SMALL.bold().shorten(value, width)).map(|value| value.fill(value_color))
    });
    let shapes = [
        Some(style.paint(Shape::rect(area, (width / 6.0).min(10.0)))),
        line(0.14, bold, &name).map(|name| if element.is_down { name.struck() } else { name }),
        line(0.655, layout.font, &element.detail).map(|detail| detail.fill(Color::Ink3)),
        line(0.855, bold, &element.status).map(|status| status.fill(style.text)),
        line(-layout.margin / 2.0 / layout.card, bold, "overlap").filter(|_| is_shared && layout.is_large),
    ];
    Shape::group(shapes.into_iter().chain(values).flatten()).stands_for(&element.name)
}
