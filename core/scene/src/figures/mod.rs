//! A system's own figures. Each form of [`FigureBody`] has one module that lays it out, and none knows a protocol.

mod cards;
mod forest;
mod graph;
mod grid;
mod intervals;
mod logs;
mod nodes;
pub mod plot;
mod queue;
mod ranges;
mod ring;
mod sets;
mod states;
mod strip;
mod trees;

pub use nodes::{NodeTarget, node_targets, shown_nodes};

use crate::{Anchor, Color, Font, Picture, Shape, flow, space_time};
use playground_engine::protocol::Meta;
use playground_engine::view::Frame;
use playground_engine::view::figure::{Figure, FigureBody};

/// From this width on, a figure has larger text.
pub(crate) const WIDE: f64 = 480.0;
/// The height that is kept for a figure's title and conclusion.
pub(crate) const CAPTIONS_HEIGHT: f64 = 76.0;
/// The least height that a figure is given.
pub(crate) const HEIGHT_MIN: f64 = 150.0;
/// The gap between a figure and its legend.
const LEGEND_GAP: f64 = 6.0;

/// The room for one figure, and the run that it belongs to.
#[derive(Clone, Copy)]
pub struct Canvas<'a> {
    /// The width. A figure must fit it.
    pub width: f64,
    /// The height that a figure should fill. It may need more or less.
    pub height: f64,
    /// The protocol, for the kinds of its messages.
    pub meta: &'a Meta,
    /// The step, for the names of the nodes.
    pub frame: &'a Frame,
}

impl Canvas<'_> {
    /// Returns the canvas of each of `count` figures that share this one with their captions.
    #[must_use]
    pub fn shared_by(self, count: usize) -> Self {
        Self { height: (self.height / count.max(1) as f64 - CAPTIONS_HEIGHT).max(HEIGHT_MIN), ..self }
    }

    /// Like [`Canvas::shared_by`], for a page that grows with its figures. A ring keeps the whole height, which sets its width too.
    #[must_use]
    pub fn for_figure(self, figure: &Figure, count: usize) -> Self {
        self.shared_by(if is_round(figure) { 1 } else { count })
    }
}

/// Returns whether a figure is a circle.
pub(crate) fn is_round(figure: &Figure) -> bool {
    match &figure.body {
        FigureBody::Ring(_) => true,
        FigureBody::Graph(graph) => graph.table.is_none(),
        _ => false,
    }
}

/// Lays out a figure with its legend.
pub fn draw(figure: &Figure, canvas: &Canvas<'_>) -> Picture {
    let strip =
        figure.strip.as_ref().map(|strip| strip::draw(strip, canvas)).filter(|strip| strip.height > 0.0);
    let Some(strip) = strip else { return draw_body(figure, canvas) };
    let body = draw_body(figure, &Canvas { height: canvas.height - strip.height - LEGEND_GAP, ..*canvas });
    flow::column([body, strip], LEGEND_GAP, Anchor::Start)
}

fn draw_body(figure: &Figure, canvas: &Canvas<'_>) -> Picture {
    match &figure.body {
        FigureBody::Sequence(body) => space_time::sequence(body, canvas),
        FigureBody::Stamped(body) => space_time::stamped(body, canvas),
        FigureBody::Sets(body) => sets::draw(body, &body.transfers, &body.harmed, canvas),
        FigureBody::Grid(body) => grid::draw(body, canvas),
        FigureBody::Logs(body) => logs::draw(body, canvas),
        FigureBody::Intervals(body) => intervals::draw(body, canvas),
        FigureBody::Cards(body) => cards::draw(body, canvas),
        FigureBody::Trees(body) => trees::draw(body, canvas),
        FigureBody::Queue(body) => queue::draw(body, canvas),
        FigureBody::Ranges(body) => ranges::draw(body, canvas),
        FigureBody::States(body) => states::draw(body, canvas),
        FigureBody::Plot(body) => plot::draw(body, canvas.width, canvas.height),
        FigureBody::Ring(body) => ring::draw(body, canvas),
        FigureBody::Forest(body) => forest::draw(body, canvas),
        FigureBody::Graph(body) => graph::draw(body, canvas),
        _ => Picture::default(),
    }
}

/// Lays out a figure between its title and its conclusion. The page has those two as HTML, for screen readers.
pub fn with_captions(figure: &Figure, canvas: &Canvas<'_>) -> Picture {
    let font = Font::new(15.0);
    let color = if figure.is_harmful { Color::Danger } else { Color::Ink2 };
    let title = flow::paragraph(&figure.title, font.bold(), Color::Ink, canvas.width, Anchor::Start);
    let conclusion = flow::paragraph(
        &figure.conclusion,
        font.bold_if(figure.is_harmful),
        color,
        canvas.width,
        Anchor::Start,
    );
    flow::column(
        [title, draw(figure, canvas), conclusion.with_height_min(2.0 * font.line_height())],
        8.0,
        Anchor::Start,
    )
}

/// Applies [`Shape::stands_for`] to each line of a heading.
fn standing_for(lines: Vec<Shape>, label: &str) -> Vec<Shape> {
    lines.into_iter().map(|line| line.stands_for(label)).collect()
}

/// Returns the font of a figure's ordinary text.
fn font_for(width: f64) -> Font {
    if width >= WIDE { Font::new(14.0) } else { Font::SMALL }
}
