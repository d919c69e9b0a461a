//! A state diagram. The states stand in a row; transitions to the right run above it, and those to the left below.

use super::{Canvas, font_for};
use crate::geometry::{Point, Rect};
use crate::path::px;
use crate::{Anchor, BoxStyle, Color, Font, Picture, Shape};
use playground_engine::view::figure::states::{State, States, Transition};

/// The distance between the states and the nearest transitions.
const STEM: f64 = 14.0;
const STATE_HEIGHT_MIN: f64 = 48.0;
const STATE_HEIGHT_MAX: f64 = 104.0;
const STATE_WIDTH_MAX: f64 = 190.0;

/// The positions in a diagram.
struct Layout {
    /// The area of the first state.
    first: Rect,
    /// The distance from one state to the next.
    pitch: f64,
    font: Font,
}

impl Layout {
    fn state(&self, index: usize) -> Rect {
        Rect { x: self.first.x + self.pitch * index as f64, ..self.first }
    }

    /// Returns a transition's condition, broken into rows.
    fn rows(&self, transition: &Transition) -> Vec<String> {
        self.font.wrap(&transition.condition, self.pitch * span(transition) as f64 - 8.0)
    }

    /// Returns the height that the transitions on one side take, of those that span fewer than `span_limit` states.
    fn depth(&self, diagram: &States, is_above: bool, span_limit: usize) -> f64 {
        let level = |wanted: usize| {
            let on_level =
                diagram.transitions.iter().filter(|it| (it.from < it.to) == is_above && span(it) == wanted);
            on_level.map(|it| self.rows(it).len() as f64 * self.font.line_height() + 8.0).fold(0.0, f64::max)
        };
        STEM + (1..span_limit).map(level).sum::<f64>()
    }
}

fn span(transition: &Transition) -> usize {
    transition.from.abs_diff(transition.to)
}

pub(super) fn draw(diagram: &States, canvas: &Canvas<'_>) -> Picture {
    let count = diagram.states.len().max(1);
    let (pitch, font) = (canvas.width / count as f64, font_for(canvas.width));
    let mut layout = Layout { first: Rect::default(), pitch, font };
    let [above, below] = [true, false].map(|is_above| layout.depth(diagram, is_above, count) - 4.0);
    let (w, h) = ((pitch - 10.0).min(STATE_WIDTH_MAX), canvas.height - above - below);
    layout.first = Rect { x: (pitch - w) / 2.0, y: above, w, h: h.clamp(STATE_HEIGHT_MIN, STATE_HEIGHT_MAX) };
    let transitions = diagram.transitions.iter().filter(|it| it.from != it.to && it.from.max(it.to) < count);
    let states = diagram.states.iter().enumerate().map(|(index, it)| state(it, layout.state(index), &layout));
    Picture::new(
        canvas.width,
        above + layout.first.h + below,
        transitions.map(|it| transition(diagram, it, &layout)).chain(states),
    )
}

/// Draws an arrow with its condition on the outer side. A longer arrow passes around the shorter ones and their conditions.
fn transition(diagram: &States, transition: &Transition, layout: &Layout) -> Shape {
    let (from, to) = (layout.state(transition.from), layout.state(transition.to));
    let is_above = transition.from < transition.to;
    // Above the row, outwards is up and the arrow runs to the right.
    let (outwards, edge) = if is_above { (-1.0, from.y) } else { (1.0, from.y + from.h) };
    let inset = -outwards * from.w * if span(transition) == 1 { 0.2 } else { -0.2 };
    let (start, end) = (from.x + from.w / 2.0 + inset, to.x + to.w / 2.0 - inset);
    let y = edge + outwards * layout.depth(diagram, is_above, span(transition));
    let (bend_x, bend_y) = (-outwards * 8.0, y - outwards * 6.0);
    let [x1, x2, x3, x4, y1, y2, y3] = [start, start + bend_x, end - bend_x, end, edge, bend_y, y].map(px);
    let shaft = format!("M{x1} {y1}V{y2}Q{x1} {y3} {x2} {y3}H{x3}Q{x4} {y3} {x4} {y2}");
    let head = format!("M{x4} {y1}l-5 {}h10z", px(outwards * 9.0));
    let rows = layout.rows(transition);
    let top = if is_above { y - 3.0 - rows.len() as f64 * layout.font.line_height() } else { y + 2.0 };
    let at =
        |row: usize| Point::new((start + end) / 2.0, top + (row as f64 + 0.8) * layout.font.line_height());
    let is_current = diagram.current == Some((transition.from, transition.to));
    let (color, width) = if is_current { (Color::Accent, 4.0) } else { (Color::Ink2, 1.5) };
    let arrow = [
        Shape::path(format!("{shaft}V{}", px(edge + outwards * 6.0))).stroke(color, width),
        Shape::path(head).fill(color).stroke(color, width / 2.0),
    ];
    let condition =
        rows.iter().enumerate().map(|(row, text)| Shape::text(at(row), Anchor::Middle, layout.font, text));
    Shape::group(arrow.into_iter().chain(condition))
}

/// Draws a state. It is filled if a node is in it.
fn state(state: &State, area: Rect, layout: &Layout) -> Shape {
    let row_height = layout.font.line_height();
    let room = (((area.h - 8.0) / row_height) as usize).saturating_sub(1);
    let members = member_rows(state, area.w - 8.0, layout.font.bold(), room);
    let meaning = layout.font.wrap(&state.meaning, area.w - 8.0);
    let meaning = if meaning.len() + members.len() <= room { meaning } else { vec![] };
    let style = if state.members.is_empty() {
        BoxStyle::outlined(Color::Edge, 1.5)
    } else {
        BoxStyle::filled(Color::Ink2, Color::Surface)
    };
    let top = area.center().y - (1.1 + (meaning.len() + members.len()) as f64) * row_height / 2.0;
    let text = |row: f64, font: Font, content: &str| {
        Shape::text(Point::new(area.center().x, top + row * row_height), Anchor::Middle, font, content)
    };
    let name = text(0.8, Font::new(layout.font.size + 2.0).bold(), &state.name).fill(style.text);
    let rows = meaning.iter().chain(&members).enumerate().map(|(row, content)| {
        text(row as f64 + 1.9, layout.font.bold_if(row >= meaning.len()), content)
            .fill(style.secondary_text())
    });
    Shape::group([style.paint(Shape::rect(area, 12.0)), name].into_iter().chain(rows))
}

/// Returns the fullest list of a state's members that fits into `room` rows: with their details, their names, or their number.
fn member_rows(state: &State, width: f64, font: Font, room: usize) -> Vec<String> {
    let detailed: Vec<String> = state.members.iter().map(ToString::to_string).collect();
    let names: Vec<String> = state.members.iter().map(|member| member.name.clone()).collect();
    let fits = |rows: &Vec<String>| rows.len() <= room && rows.iter().all(|row| font.width(row) <= width);
    let in_rows_of = |count: usize| detailed.chunks(count).map(|row| row.join(", ")).collect::<Vec<_>>();
    let lists = [in_rows_of(2), in_rows_of(1), font.wrap(&names.join(" "), width)];
    lists.into_iter().find(fits).unwrap_or_else(|| vec![format!("{} nodes", names.len())])
}
