//! The still picture of a pair: two columns, each with a title, a topology and the outcome so far.

use super::compact;
use crate::figures::Canvas;
use crate::topology::{self, Placement, Still};
use crate::{Anchor, Color, Font, Picture, flow};
use playground_engine::id::NodeId;
use playground_engine::protocol::Meta;
use playground_engine::session::Session;
use playground_engine::time::Time;
use playground_engine::view::figure::Figure;
use playground_engine::view::{Frame, Lens};

/// The gap between the columns, in pixels.
const GAP: f64 = 24.0;
const TITLE_FONT: Font = Font::new(16.0).bold();
const TEXT_FONT: Font = Font::new(14.0);

/// What is drawn of one side.
pub struct Side {
    /// How this side differs from the other.
    pub title: String,
    /// The illustrated frame.
    pub frame: Frame,
    /// The system's figures.
    pub figures: Vec<Figure>,
    /// The paragraphs under the picture.
    pub paragraphs: Vec<(String, Color)>,
    meta: &'static Meta,
    marked: Vec<NodeId>,
}

impl Side {
    /// Reads a session at `time`, which must lie between its current step and the next. The side has no paragraphs yet.
    pub fn at(session: &mut Session, time: Time, title: String) -> Self {
        let mut frame = session.frame_at(time, &Lens::default());
        let figures = session.illustrate(&mut frame);
        let marked = topology::concerned_nodes(&session.findings(), &frame);
        Self { title, frame, figures, paragraphs: vec![], meta: session.meta(), marked }
    }

    fn topology(&self, width: f64, height: f64) -> Picture {
        let now_us = self.frame.now.us() as f64;
        let options = Still { width, height, placement: Placement::default(), now_us, marked: &self.marked };
        topology::without_legend(self.meta, &self.frame, &options).0
    }

    fn figure(&self, width: f64, height: f64) -> Picture {
        let Some(figure) = self.figures.get(compact::main_figure(&self.figures)) else {
            return Picture::default();
        };
        let title = flow::paragraph(&figure.title, TEXT_FONT.bold(), Color::Ink2, width, Anchor::Start);
        let canvas = Canvas { width, height, meta: self.meta, frame: &self.frame };
        flow::column([title, crate::figures::draw(figure, &canvas)], 4.0, Anchor::Start)
    }
}

/// Draws both sides within `width`. Each topology is `height` high. With `has_figures`, the main figure stands under it.
pub fn still(sides: &[Side; 2], width: f64, height: f64, has_figures: bool) -> Picture {
    let width = ((width - GAP) / 2.0).floor();
    let paragraph = |text: &str, font, color| flow::paragraph(text, font, color, width, Anchor::Start);
    let row = |draw: &dyn Fn(&Side) -> Picture| {
        let [first, second] = sides.each_ref().map(draw);
        flow::row([Picture { width: first.width.max(width), ..first }, second], GAP, Anchor::Start)
    };
    let words = |side: &Side| {
        flow::column(
            side.paragraphs.iter().map(|(text, color)| paragraph(text, TEXT_FONT, *color)),
            2.0,
            Anchor::Start,
        )
    };
    let rows = [
        row(&|side| paragraph(&side.title, TITLE_FONT, Color::Ink)),
        row(&|side| side.topology(width, height)),
        row(&|side| if has_figures { side.figure(width, height) } else { Picture::default() }),
        row(&words),
    ];
    flow::column(rows, 8.0, Anchor::Start)
}
