//! Chooses a slide's layout. The parts that the slide needs are magnified as much as fits. Another part is added only at the full magnification.

use super::layout::{Slot, warning};
use super::survey::Sample;
use super::{Layout, Room, Survey, ZOOM};
use crate::geometry::Rect;
use crate::stage::zoom;
use crate::topology::{Geometry, large_cluster};

/// The gap between two parts of the picture.
const GAP: f64 = 12.0;
/// The least width of a part that shares the canvas.
const SHARED_WIDTH_MIN: f64 = 300.0;
/// The shares of the width that are tried for the topology, in this order. The last is just over [`SHARED_WIDTH_MIN`] on a full screen.
const SHARES: [f64; 5] = [0.5, 0.45, 0.4, 0.6, 0.365];
/// The share of its words that a figure may lose by sharing the canvas, such as the numbers of empty columns.
const LOSS_MAX: f64 = 0.05;
/// Maximum number of steps by which the magnification is lowered. Each step is 1/18, or one pixel of an 18 px label.
const REDUCTION_MAX: u8 = 8;

/// The parts of a picture. A figure is given by its index, and `share` is the topology's share of the width.
#[derive(Clone, Copy)]
enum Plan {
    Topology,
    Figure(usize),
    Both { figure: usize, share: f64 },
}

impl Survey {
    /// Chooses the layout for all steps of the slide.
    pub fn layout(&self, room: &Room) -> Layout {
        let count = self.last.figures.len();
        let only = |plan| self.shrink_to_fit(&[plan], room);
        if count == 0 {
            return only(Plan::Topology);
        }
        let needed_figure = room.needed_figure.filter(|index| *index < count);
        let figure = needed_figure.unwrap_or_else(|| self.main_figure());
        let both = SHARES.map(|share| Plan::Both { figure, share });
        let usual = match (room.needs_topology, needed_figure) {
            (true, Some(_)) => self.shrink_to_fit(&both, room),
            (false, Some(_)) => only(Plan::Figure(figure)),
            (needs_topology, None) => {
                let alone = if needs_topology || self.is_blank(figure) {
                    Plan::Topology
                } else {
                    Plan::Figure(figure)
                };
                let shared = room.shows_more.then(|| self.first_fitting(&both, room, room.zoom));
                shared.flatten().unwrap_or_else(|| only(alone))
            }
        };
        match (room.is_swapped, usual.has_topology()) {
            (false, _) => usual,
            (true, true) => only(Plan::Figure(figure)),
            (true, false) => only(Plan::Topology),
        }
    }

    /// Lowers the magnification until one of `plans` fits. If no plan ever fits, returns the first plan at its plain size.
    fn shrink_to_fit(&self, plans: &[Plan], room: &Room) -> Layout {
        let mut zooms = (0..=REDUCTION_MAX).map(|step| room.zoom * f64::from(18 - step) / 18.0);
        let fitting = zooms.find_map(|zoom| self.first_fitting(plans, room, zoom));
        fitting.unwrap_or_else(|| divide(plans[0], room, plain_zoom(room)))
    }

    fn first_fitting(&self, plans: &[Plan], room: &Room, zoom: f64) -> Option<Layout> {
        plans.iter().find_map(|plan| {
            let mut layout = divide(*plan, room, zoom);
            if layout.has_topology() && !self.topology_fits(&layout, room) {
                return None;
            }
            let is_alone = matches!(plan, Plan::Figure(_));
            if let Some(slot) = &mut layout.slot {
                if !is_alone && !self.can_share(slot, room) {
                    return None;
                }
                let figures = self.samples().filter_map(|sample| sample.figures.get(slot.index));
                let warning_height =
                    figures.map(|figure| warning(figure, slot.area.w).height).fold(0.0, f64::max);
                let full = Slot { warning_height, has_key: true, ..*slot };
                let without_key = Slot { has_key: false, ..full };
                let mut choices = vec![full, without_key];
                // A strip or a warning matters more than a second picture. A stated figure is always whole.
                if is_alone && room.needed_figure.is_none() {
                    choices.extend([full, without_key, *slot].map(|slot| Slot { has_strip: false, ..slot }));
                }
                *slot = choices.into_iter().find(|slot| self.figure_fits(slot, room))?;
            }
            Some(layout)
        })
    }

    /// Returns whether the node cards keep enough rows of text: two beside a figure, or one if the topology is alone.
    /// Fewer rows are enough if the cards have no more rows without magnification.
    fn topology_fits(&self, layout: &Layout, room: &Room) -> bool {
        let Sample { frame, .. } = &self.last;
        let is_shared = layout.slot.is_some();
        if is_shared && layout.topology_width < SHARED_WIDTH_MIN {
            return false;
        }
        if large_cluster::is_needed(frame) {
            return true;
        }
        // The name counts as a line, so that a named card is not reduced to a dot either.
        let lines = |width, height| {
            let spots =
                Geometry::of(frame, frame.annotations.topology_place, room.placement, width, height).spots;
            spots.iter().map(|spot| spot.size.rows + usize::from(!spot.size.is_dot())).max().unwrap_or(0)
        };
        let kept = lines(layout.topology_width, layout.height);
        let wanted = if is_shared { 3 } else { 2 };
        let plain = canvas(room, plain_zoom(room));
        kept >= wanted || kept >= lines(plain.w, plain.h)
    }

    /// Returns whether a figure in `slot` keeps nearly all the words that the figure shows on the whole canvas.
    fn can_share(&self, slot: &Slot, room: &Room) -> bool {
        let draw = |slot: &Slot| slot.draw(self.meta, &self.last.frame, &self.last.figures[slot.index]);
        let alone = Slot { area: canvas(room, room.zoom), ..*slot };
        slot.area.w >= SHARED_WIDTH_MIN
            && zoom::lost_share(&zoom::texts(&draw(&alone)), &zoom::texts(&draw(slot))) <= LOSS_MAX
    }

    /// Returns whether a figure stays in its slot at each sampled step, with no more colliding texts than at its plain size.
    fn figure_fits(&self, slot: &Slot, room: &Room) -> bool {
        let plain = Slot { area: canvas(room, plain_zoom(room)), ..*slot };
        self.samples().all(|Sample { frame, figures, .. }| {
            let Some(figure) = figures.get(slot.index) else { return true };
            let picture = slot.draw(self.meta, frame, figure);
            if picture.width > slot.area.w || picture.height > slot.area.h {
                return false;
            }
            let collisions = zoom::collisions(&zoom::texts(&picture), &picture);
            collisions == 0 || {
                let picture = plain.draw(self.meta, frame, figure);
                collisions <= zoom::collisions(&zoom::texts(&picture), &picture)
            }
        })
    }
}

/// Returns the magnification at which a picture has about as much room as on the ordinary page.
fn plain_zoom(room: &Room) -> f64 {
    (room.zoom / ZOOM).max(1.0)
}

fn canvas(room: &Room, zoom: f64) -> Rect {
    Rect { x: 0.0, y: 0.0, w: (room.width / zoom).floor().max(1.0), h: (room.height / zoom).floor().max(1.0) }
}

fn divide(plan: Plan, room: &Room, zoom: f64) -> Layout {
    let whole = canvas(room, zoom);
    let (topology_width, figure) = match plan {
        Plan::Topology => (whole.w, None),
        Plan::Figure(figure) => (0.0, Some((figure, whole))),
        Plan::Both { figure, share } => {
            let width = (whole.w * share).floor();
            (width, Some((figure, Rect { x: GAP, w: whole.w - width - GAP, ..whole })))
        }
    };
    let slot = figure.map(|(index, area)| Slot {
        index,
        area,
        warning_height: 0.0,
        has_key: false,
        has_strip: true,
        lists_faults: topology_width == 0.0,
        is_question: room.is_question,
    });
    Layout { zoom, width: whole.w, height: whole.h, topology_width, slot }
}
