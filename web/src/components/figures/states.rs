//! A state diagram. The states stand in a row; transitions to the right run above it, and those to the left below.

use super::Canvas;
use crate::components::charts::{label, text_width, wrapped};
use playground_core::view::figure::states::{State, States, Transition};
use playground_scene::geometry::{Point, Rect};
use playground_scene::path::px;
use yew::prelude::*;

/// From this width on the text is larger. All lengths are in CSS pixels.
const WIDE: f64 = 480.0;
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
    font_size: f64,
}

impl Layout {
    fn state(&self, index: usize) -> Rect {
        Rect { x: self.first.x + self.pitch * index as f64, ..self.first }
    }

    fn row_height(&self) -> f64 {
        self.font_size * 1.3
    }

    /// Returns a transition's condition, broken into rows.
    fn rows(&self, transition: &Transition) -> Vec<String> {
        wrapped(&transition.condition, self.pitch * span(transition) as f64 - 8.0, self.font_size)
    }

    /// Returns the height that the transitions on one side take, of those that span fewer than `span_limit` states.
    fn depth(&self, diagram: &States, is_above: bool, span_limit: usize) -> f64 {
        let level = |wanted: usize| {
            let on_level =
                diagram.transitions.iter().filter(|it| (it.from < it.to) == is_above && span(it) == wanted);
            on_level.map(|it| self.rows(it).len() as f64 * self.row_height() + 8.0).fold(0.0, f64::max)
        };
        STEM + (1..span_limit).map(level).sum::<f64>()
    }
}

fn span(transition: &Transition) -> usize {
    transition.from.abs_diff(transition.to)
}

pub(super) fn draw(diagram: &States, canvas: &Canvas<'_>) -> Html {
    let count = diagram.states.len().max(1);
    let (pitch, font_size) = (canvas.width / count as f64, if canvas.width >= WIDE { 14.0 } else { 12.0 });
    let mut layout = Layout { first: Rect::default(), pitch, font_size };
    let [above, below] = [true, false].map(|is_above| layout.depth(diagram, is_above, count) - 4.0);
    let (w, h) = ((pitch - 10.0).min(STATE_WIDTH_MAX), canvas.height - above - below);
    layout.first = Rect { x: (pitch - w) / 2.0, y: above, w, h: h.clamp(STATE_HEIGHT_MIN, STATE_HEIGHT_MAX) };
    let transitions = diagram.transitions.iter().filter(|it| it.from != it.to && it.from.max(it.to) < count);
    html! {
        <svg class="states" width={px(canvas.width)} height={px(above + layout.first.h + below)} font-size={px(font_size)}>
            { for transitions.map(|it| transition(diagram, it, &layout)) }
            { for diagram.states.iter().enumerate().map(|(index, it)| state(it, layout.state(index), &layout)) }
        </svg>
    }
}

/// Draws an arrow with its condition on the outer side. A longer arrow passes around the shorter ones and their conditions.
fn transition(diagram: &States, transition: &Transition, layout: &Layout) -> Html {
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
    let top = if is_above { y - 3.0 - rows.len() as f64 * layout.row_height() } else { y + 2.0 };
    let at = |row: usize| Point::new((start + end) / 2.0, top + (row as f64 + 0.8) * layout.row_height());
    html! {
        <>
            <path class="states-shaft" d={format!("{shaft}V{}", px(edge + outwards * 6.0))} />
            <path class="states-head" d={head} />
            for (row, text) in rows.iter().enumerate() {
                { label("states-condition", at(row), Some("middle"), text) }
            }
        </>
    }
}

fn state(state: &State, area: Rect, layout: &Layout) -> Html {
    let row_height = layout.row_height();
    let room = (((area.h - 8.0) / row_height) as usize).saturating_sub(1);
    let members = member_rows(state, area.w - 8.0, layout.font_size, room);
    let meaning = wrapped(&state.meaning, area.w - 8.0, layout.font_size);
    let meaning = if meaning.len() + members.len() <= room { meaning } else { vec![] };
    let rows = meaning.iter().map(|row| ("states-meaning", row));
    let rows: Vec<_> = rows.chain(members.iter().map(|row| ("states-members", row))).collect();
    let at = |row: f64| Point::new(area.x + area.w / 2.0, area.y + 5.0 + row * row_height);
    html! {
        <g class={classes!("states-state", (!state.members.is_empty()).then_some("states-current"))}>
            <rect x={px(area.x)} y={px(area.y)} width={px(area.w)} height={px(area.h)} rx="12" />
            { label("states-name", at(0.8), Some("middle"), &state.name) }
            for (row, (class, text)) in rows.into_iter().enumerate() {
                { label(class, at(row as f64 + 1.9), Some("middle"), text) }
            }
        </g>
    }
}

/// Returns the fullest list of a state's members that fits into `room` rows: with their details, their names, or their number.
fn member_rows(state: &State, width: f64, font_size: f64, room: usize) -> Vec<String> {
    let detailed: Vec<String> = state.members.iter().map(ToString::to_string).collect();
    let names: Vec<String> = state.members.iter().map(|member| member.name.clone()).collect();
    let fits =
        |rows: &Vec<String>| rows.len() <= room && rows.iter().all(|row| text_width(row, font_size) <= width);
    let in_rows_of = |count: usize| detailed.chunks(count).map(|row| row.join(", ")).collect::<Vec<_>>();
    let lists = [in_rows_of(2), in_rows_of(1), wrapped(&names.join(" "), width, font_size)];
    lists.into_iter().find(fits).unwrap_or_else(|| vec![format!("{} nodes", names.len())])
}
