//! Chooses a slide's layout: the fullest plan that fits at the wanted magnification, or else the plainest plan at a lower magnification.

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
/// The shares of the width that are tried for the left part, in this order. The last is just over [`SHARED_WIDTH_MIN`] on a full screen.
const SHARES: [f64; 5] = [0.5, 0.45, 0.4, 0.6, 0.365];
/// The share of its words that a figure may lose by sharing the canvas, such as the numbers of empty columns.
const LOSS_MAX: f64 = 0.05;
/// Maximum number of steps by which the magnification is lowered. Each step is 1/18, or one pixel of an 18 px label.
const REDUCTION_MAX: u8 = 8;

/// The parts of a picture. A figure is given by its index, and `share` is the left part's share of the width.
#[derive(Clone, Copy)]
enum Plan {
    Topology,
    Figure(usize),
    Both { figure: usize, share: f64 },
    Row { figures: [usize; 2], share: f64 },
    Column([usize; 2]),
}

impl Survey {
    /// Chooses the layout for all steps of the slide.
    pub fn layout(&self, room: &Room) -> Layout {
        let count = self.last.figures.len();
        if count == 0 {
            return self.shrink_to_fit(&[Plan::Topology], room);
        }
        let main = self.main_figure();
        let second = (0..count).find(|index| *index != main);
        let is_topology_first = room.needs_topology || self.is_about_topology();
        let with_topology = |figure| SHARES.map(|share| Plan::Both { figure, share });

        let mut shared = vec![];
        if let Some(second) = second.filter(|_| !is_topology_first) {
            let figures = [main.min(second), main.max(second)];
            shared.push(Plan::Column(figures));
            shared.extend(SHARES.map(|share| Plan::Row { figures, share }));
        }
        shared.extend(with_topology(main));
        let alone = if is_topology_first { Plan::Topology } else { Plan::Figure(main) };
        let usual = self
            .first_fitting(&shared, room, room.zoom)
            .unwrap_or_else(|| self.shrink_to_fit(&[alone], room));
        if !room.is_swapped {
            return usual;
        }
        let is_hidden = |index: &usize| usual.slots.iter().all(|slot| slot.index != *index);
        let hidden = std::iter::once(main).chain(second).find(is_hidden);
        match hidden {
            _ if usual.has_topology() && !room.needs_topology => {
                self.shrink_to_fit(&[Plan::Figure(hidden.unwrap_or(main))], room)
            }
            Some(figure) if room.width >= 2.0 * SHARED_WIDTH_MIN => {
                self.shrink_to_fit(&with_topology(figure), room)
            }
            _ => self.shrink_to_fit(&[Plan::Topology], room),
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
            for slot in &mut layout.slots {
                if !is_alone && !self.can_share(slot, room) {
                    return None;
                }
                let figures = self.samples().filter_map(|sample| sample.figures.get(slot.index));
                let warning_height =
                    figures.map(|figure| warning(figure, slot.area.w).height).fold(0.0, f64::max);
                let full = Slot { warning_height, has_key: true, ..*slot };
                let without_key = Slot { has_key: false, ..full };
                let mut choices = vec![full, without_key];
                // A strip or a warning matters more than a second picture.
                if is_alone {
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
        let Sample { frame, annotations, .. } = &self.last;
        let is_shared = !layout.slots.is_empty();
        if is_shared && layout.topology_width < SHARED_WIDTH_MIN {
            return false;
        }
        if large_cluster::is_needed(frame) {
            return true;
        }
        // The name counts as a line, so that a named card is not reduced to a dot either.
        let lines = |width, height| {
            let spots = Geometry::of(frame, annotations, room.placement, width, height).spots;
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
    let mut layout = Layout { zoom, width: whole.w, height: whole.h, topology_width: 0.0, slots: vec![] };
    match plan {
        Plan::Topology => layout.topology_width = whole.w,
        Plan::Figure(figure) => layout.slots.push(Slot::bare(figure, whole)),
        Plan::Both { figure, share } => {
            layout.topology_width = (whole.w * share).floor();
            let w = whole.w - layout.topology_width - GAP;
            layout.slots.push(Slot::bare(figure, Rect { x: GAP, w, ..whole }));
        }
        Plan::Row { figures: [left, right], share } => {
            let w = ((whole.w - GAP) * share).floor();
            layout.slots.push(Slot::bare(left, Rect { w, ..whole }));
            layout.slots.push(Slot::bare(right, Rect { x: w + GAP, w: whole.w - w - GAP, ..whole }));
        }
        Plan::Column([upper, lower]) => {
            let h = ((whole.h - GAP) / 2.0).floor();
            layout.slots.push(Slot::bare(upper, Rect { h, ..whole }));
            layout.slots.push(Slot::bare(lower, Rect { y: h + GAP, h, ..whole }));
        }
    }
    let has_topology = layout.has_topology();
    for (place, slot) in layout.slots.iter_mut().enumerate() {
        slot.lists_faults = place == 0 && !has_topology;
        slot.is_question = room.is_question;
    }
    layout
}
