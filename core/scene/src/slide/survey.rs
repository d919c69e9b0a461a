//! Samples the steps of a slide, and finds what the slide is about.

use super::Room;
use crate::Picture;
use crate::figures::plot;
use crate::geometry::Point;
use crate::stage::Magnified;
use crate::topology::{self, Still};
use playground_engine::id::NodeId;
use playground_engine::protocol::Meta;
use playground_engine::session::Session;
use playground_engine::view::figure::{Figure, FigureBody};
use playground_engine::view::{Frame, Lens, Panel};
use std::borrow::Cow;

/// Returns a system's `own` figures or, if there are none, the line charts of the frame's overview.
pub fn figures_or_charts<'a>(own: &'a [Figure], frame: &Frame) -> Cow<'a, [Figure]> {
    if !own.is_empty() {
        return Cow::Borrowed(own);
    }
    let charts = frame.overview.iter().filter_map(|panel| {
        let Panel::Series(series) = panel else { return None };
        Some(Figure::new(series.title, FigureBody::Plot(plot::of_series(series))))
    });
    Cow::Owned(charts.collect())
}

/// Returns a copy of `frame` that highlights no message and no cause, for a slide whose text is not about the last step.
fn without_step(frame: &Frame) -> Frame {
    let mut frame = frame.clone();
    (frame.annotations.step_message, frame.annotations.step_cause) = (None, None);
    frame
}

/// The views of one step.
pub(super) struct Sample {
    pub frame: Frame,
    pub figures: Vec<Figure>,
    has_own_figures: bool,
}

impl Sample {
    fn at(session: &mut Session, step: u64) -> Self {
        if session.present() != step {
            session.seek(step);
        }
        let mut frame = session.frame(&Lens::default());
        let own = session.illustrate(&mut frame);
        let figures = figures_or_charts(&own, &frame).into_owned();
        Self { frame, figures, has_own_figures: !own.is_empty() }
    }
}

/// What a slide has to show, whatever the size of the screen.
pub struct Survey {
    pub(super) meta: &'static Meta,
    pub(super) last: Sample,
    /// The first and the middle step; empty if the slide has only one step.
    earlier: Vec<Sample>,
    /// The nodes that a finding concerns at the last step.
    marked: Vec<NodeId>,
}

impl Survey {
    /// Samples the slide that plays from the step `plays_from`, if any, to the session's current step. Leaves the session there.
    pub fn of(session: &mut Session, plays_from: Option<u64>) -> Self {
        let end = session.present();
        let mut earlier = vec![];
        if let Some(start) = plays_from.filter(|start| *start < end) {
            earlier.push(Sample::at(session, start));
            earlier.push(Sample::at(session, start + (end - start) / 2));
        }
        let last = Sample::at(session, end);
        let marked = topology::concerned_nodes(&session.findings(), &last.frame);
        Self { meta: session.meta(), last, earlier, marked }
    }

    /// Draws the slide's last step. At its magnification, the picture is no larger than the room.
    pub fn still(&self, room: &Room) -> Magnified {
        let layout = self.layout(room);
        let Sample { frame, figures, .. } = &self.last;
        let mut picture = Picture::default();
        if layout.has_topology() {
            let options = Still {
                width: layout.topology_width,
                height: layout.height,
                placement: room.placement,
                now_us: frame.now.us() as f64,
                marked: &self.marked,
            };
            let frame = if room.tells_step { frame } else { &without_step(frame) };
            picture = topology::without_legend(self.meta, frame, &options).0;
        }
        picture.add(layout.compose(self.meta, frame, figures), Point::new(layout.topology_width, 0.0));
        layout.magnify(picture, layout.width)
    }

    /// Returns the samples, beginning with the last step, which usually needs the most room.
    pub(super) fn samples(&self) -> impl Iterator<Item = &Sample> {
        std::iter::once(&self.last).chain(&self.earlier)
    }

    /// Returns the index of the first figure that reports harm, or else of the first figure that changes, or else 0.
    pub(super) fn main_figure(&self) -> usize {
        let figures = &self.last.figures;
        let harmful = figures.iter().position(|figure| figure.is_harmful);
        harmful.or_else(|| (0..figures.len()).find(|index| self.changes(*index))).unwrap_or(0)
    }

    /// Returns whether the figure at `index` has too little to show, so that the topology says more.
    pub(super) fn is_blank(&self, index: usize) -> bool {
        let Sample { frame, figures, has_own_figures, .. } = &self.last;
        match &figures[index].body {
            _ if frame.step == 0 || !has_own_figures => true,
            FigureBody::Logs(logs) => logs.rows.iter().filter(|row| row.last_index > 0).count() < 2,
            FigureBody::Grid(grid) => grid.rows.iter().all(|row| row.cells.is_empty()),
            _ => false,
        }
    }

    /// Returns whether the figure at `index` changes during the slide.
    fn changes(&self, index: usize) -> bool {
        self.earlier.iter().any(|sample| sample.figures.get(index) != self.last.figures.get(index))
    }
}
