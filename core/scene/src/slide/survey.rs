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
use playground_engine::view::{Annotations, Frame, Lens, Panel};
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

/// The views of one step.
pub(super) struct Sample {
    pub frame: Frame,
    pub annotations: Annotations,
    pub figures: Vec<Figure>,
    has_own_figures: bool,
}

impl Sample {
    fn at(session: &mut dyn Session, step: u64) -> Self {
        if session.present() != step {
            session.seek(step);
        }
        let frame = session.frame(&Lens::default());
        let (own, annotations) = session.illustrate(&frame);
        let figures = figures_or_charts(&own, &frame).into_owned();
        Self { frame, annotations, figures, has_own_figures: !own.is_empty() }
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
    pub fn of(session: &mut dyn Session, plays_from: Option<u64>) -> Self {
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
        let Sample { frame, annotations, figures, .. } = &self.last;
        let mut picture = Picture::default();
        if layout.has_topology() {
            let options = Still {
                width: layout.topology_width,
                height: layout.height,
                placement: room.placement,
                now_us: frame.now.us() as f64,
                marked: &self.marked,
            };
            picture = topology::without_legend(self.meta, frame, annotations, &options).0;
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

    /// Returns whether the topology says more about the slide than the main figure does.
    pub(super) fn is_about_topology(&self) -> bool {
        let Sample { frame, figures, has_own_figures, .. } = &self.last;
        let index = self.main_figure();
        let Some(figure) = figures.get(index).filter(|_| *has_own_figures) else { return true };
        match &figure.body {
            _ if figure.is_harmful => false,
            _ if self.has_fault() && !self.changes(index) => true,
            // Logs show no partition, and there is nothing to compare until two logs have entries.
            FigureBody::Logs(logs) => {
                self.makes_first_cut() || logs.rows.iter().filter(|row| row.last_index > 0).count() < 2
            }
            FigureBody::Grid(grid) => grid.rows.iter().all(|row| row.cells.is_empty()),
            // A record of events is empty at the start, where a lesson introduces the nodes.
            FigureBody::Sequence(_) | FigureBody::Stamped(_) | FigureBody::Intervals(_) => frame.step == 0,
            _ => false,
        }
    }

    /// Returns whether the figure at `index` changes during the slide.
    fn changes(&self, index: usize) -> bool {
        self.earlier.iter().any(|sample| sample.figures.get(index) != self.last.figures.get(index))
    }

    /// Returns whether the network is whole at the start of the slide, and cut at the end.
    fn makes_first_cut(&self) -> bool {
        !self.last.frame.cuts.is_empty()
            && self.earlier.first().is_some_and(|first| first.frame.cuts.is_empty())
    }

    /// Returns whether a link or a node fails or recovers during the slide.
    fn has_fault(&self) -> bool {
        let last = &self.last.frame;
        self.earlier.iter().any(|Sample { frame, .. }| {
            frame.cuts != last.cuts
                || frame.nodes.iter().zip(&last.nodes).any(|(old, new)| old.status != new.status)
        })
    }
}
