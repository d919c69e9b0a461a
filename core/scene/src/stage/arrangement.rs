//! Gives each figure its part of the room, and its magnification.

use super::zoom;
use crate::figures::{self, CAPTIONS_HEIGHT, Canvas, HEIGHT_MIN, WIDE, is_round};
use crate::{Font, Picture};
use playground_engine::view::figure::Figure;

/// The magnifications that are tried, in this order.
const ZOOMS: [f64; 3] = [1.5, 1.25, 1.125];
/// The gap between two figures side by side.
const GAP: f64 = 24.0;
/// From this width on, a ring has room for a second figure at its side.
const RING_ROW_WIDTH: f64 = 630.0;
/// The least width of a figure beside a ring.
const BESIDE_RING_WIDTH: f64 = 300.0;
/// From this width on, two rings stand side by side, and a single figure has larger captions.
const LARGE_WIDTH: f64 = 720.0;
/// The share of the width that a ring gets beside a figure of another kind.
const RING_SHARE: f64 = 0.6;
/// The length by which rounding may make a drawing exceed its canvas.
const TOLERANCE: f64 = 1.0;
/// The height that a layout may add to its canvas for the outlines of its last row.
pub(crate) const OVERHANG: f64 = 3.0;

/// A picture that is to be shown at `zoom` times its size.
#[derive(Debug, Clone, PartialEq)]
pub struct Magnified {
    /// The picture, in its own coordinates.
    pub picture: Picture,
    /// The factor. Only a slide's picture can have a factor below 1.
    pub zoom: f64,
}

/// The places and magnifications of a run's figures in a room of a fixed size.
///
/// The arrangement changes only for a step whose figures do not fit. A magnification never rises again, so sizes cannot oscillate.
#[derive(Debug, Clone, PartialEq)]
pub struct Arrangement {
    /// Whether the figures stand in a row. Otherwise they are stacked.
    pub is_side_by_side: bool,
    /// Whether the title and the conclusion have a larger font.
    pub has_large_captions: bool,
    slots: Vec<Slot>,
}

/// The room for one figure with its captions.
#[derive(Debug, Clone, Copy, PartialEq)]
struct Slot {
    width: f64,
    height: f64,
    zoom: f64,
}

impl Arrangement {
    /// Arranges the figures of a typical step. The last step of a run usually has the most content.
    pub fn new(figures: &[Figure], room: &Canvas<'_>) -> Self {
        let mut arrangement = Self::divide(figures, room, ZOOMS[0]);
        arrangement.draw_in_slots(figures, room);
        arrangement
    }

    /// Like [`Arrangement::draw`], but returns `None` if the figures and their captions need scrolling even at their plain size.
    pub fn draw_if_fitting(&mut self, figures: &[Figure], room: &Canvas<'_>) -> Option<Vec<Magnified>> {
        let height_max = room.height + 2.0 * TOLERANCE;
        let drawn = self.draw(figures, room);
        if self.height(figures, &drawn) <= height_max {
            return Some(drawn);
        }
        *self = Self::divide(figures, room, 1.0);
        let drawn = self.draw_in_slots(figures, room);
        (self.height(figures, &drawn) <= height_max).then_some(drawn)
    }

    /// Lays out the figures of a step, without their captions. `room` must have the size that [`Arrangement::new`] was given.
    pub fn draw(&mut self, figures: &[Figure], room: &Canvas<'_>) -> Vec<Magnified> {
        if figures.len() == self.slots.len() {
            let drawn = self.draw_in_slots(figures, room);
            if figures.len() == 1 || self.height(figures, &drawn) <= room.height + TOLERANCE {
                return drawn;
            }
        }
        let zoom = self.slots.iter().map(|slot| slot.zoom).fold(ZOOMS[0], f64::min);
        *self = Self::divide(figures, room, zoom);
        self.draw_in_slots(figures, room)
    }

    /// Returns the height that the result of [`Arrangement::draw`] takes with its captions.
    pub fn height(&self, figures: &[Figure], drawn: &[Magnified]) -> f64 {
        let heights = figures.iter().zip(drawn).zip(&self.slots).map(|((figure, drawn), slot)| {
            drawn.picture.height * drawn.zoom + captions_height(figure, slot.width, self.has_large_captions)
        });
        if self.is_side_by_side { heights.fold(0.0, f64::max) } else { heights.sum() }
    }

    fn divide(figures: &[Figure], room: &Canvas<'_>, zoom: f64) -> Self {
        let whole = Slot { width: room.width, height: room.height, zoom };
        let widths = widths_in_row(figures, room.width);
        let slots = match widths {
            Some(widths) => widths.map(|width| Slot { width, ..whole }).to_vec(),
            None if figures.len() == 1 => vec![whole],
            None => {
                let needs = Vec::from_iter(figures.iter().map(|figure| Need::of(figure, room)));
                share(&needs, room.height).into_iter().map(|height| Slot { height, ..whole }).collect()
            }
        };
        let is_large = room.width >= LARGE_WIDTH && room.height >= LARGE_WIDTH / 2.0;
        Self { is_side_by_side: widths.is_some(), has_large_captions: is_large && figures.len() == 1, slots }
    }

    fn draw_in_slots(&mut self, figures: &[Figure], room: &Canvas<'_>) -> Vec<Magnified> {
        let mut all = vec![];
        for (figure, slot) in figures.iter().zip(&mut self.slots) {
            let height = slot.height - captions_height(figure, slot.width, self.has_large_captions);
            let canvas = Canvas { width: slot.width, height: height.max(HEIGHT_MIN), ..*room };
            let mut drawn = magnify(figure, &canvas, slot.zoom);
            if self.is_side_by_side {
                // The captions take their width from the drawing.
                drawn.picture.width = drawn.picture.width.max(slot.width / drawn.zoom);
            }
            slot.zoom = drawn.zoom;
            all.push(drawn);
        }
        all
    }
}

/// Lays out a figure at the greatest magnification, up to `zoom_max`, at which the figure fits and loses nothing.
pub(super) fn magnify(figure: &Figure, canvas: &Canvas<'_>, zoom_max: f64) -> Magnified {
    let plain =
        figures::draw(figure, &Canvas { height: (canvas.height - OVERHANG).max(HEIGHT_MIN), ..*canvas });
    for zoom in ZOOMS {
        let width = (canvas.width / zoom).floor();
        let height = (canvas.height / zoom).floor();
        // A narrower canvas would get the layout for phones.
        if zoom > zoom_max || width < WIDE || height < HEIGHT_MIN {
            continue;
        }
        let picture = figures::draw(figure, &Canvas { width, height: height - OVERHANG, ..*canvas });
        let fits = picture.width <= width + TOLERANCE && picture.height <= height + TOLERANCE;
        if fits && zoom::is_better(&picture, zoom, &plain) {
            return Magnified { picture, zoom };
        }
    }
    Magnified { picture: plain, zoom: 1.0 }
}

/// Returns whether a drawing lies within a canvas.
pub(super) fn fits(Magnified { picture, zoom }: &Magnified, canvas: &Canvas<'_>) -> bool {
    picture.width * zoom <= canvas.width + TOLERANCE && picture.height * zoom <= canvas.height + TOLERANCE
}

/// Returns the widths of two figures side by side; `None` if the figures are better stacked.
fn widths_in_row(figures: &[Figure], width: f64) -> Option<[f64; 2]> {
    let [first, second] = figures else { return None };
    let ring_share = RING_SHARE.min(1.0 - BESIDE_RING_WIDTH / (width - GAP));
    let (share, width_min) = match (is_round(first), is_round(second)) {
        (true, true) => (0.5, LARGE_WIDTH),
        (true, false) => (ring_share, RING_ROW_WIDTH),
        (false, true) => (1.0 - ring_share, RING_ROW_WIDTH),
        (false, false) => (0.5, 2.0 * WIDE + GAP),
    };
    let left = ((width - GAP) * share).round();
    (width >= width_min).then_some([left, width - GAP - left])
}

/// Returns the height of a figure's title and conclusion. The sizes are those of the page's `figure.css`.
fn captions_height(figure: &Figure, width: f64, is_large: bool) -> f64 {
    let font = Font::new(if is_large { 18.0 } else { 15.0 });
    let title = font.bold().wrap(&figure.title, width).len().max(1);
    let conclusion = font.bold_if(figure.is_harmful).wrap(&figure.conclusion, width).len().max(2);
    CAPTIONS_HEIGHT * font.size / 15.0 + (title + conclusion - 3) as f64 * font.size * 1.5
}

/// The range of heights that a figure with its captions can use.
struct Need {
    least: f64,
    most: f64,
}

impl Need {
    fn of(figure: &Figure, room: &Canvas<'_>) -> Self {
        let captions = captions_height(figure, room.width, false);
        let used = |height| figures::draw(figure, &Canvas { height, ..*room }).height + captions;
        let least = used(HEIGHT_MIN);
        Self { least, most: used((room.height - captions).max(HEIGHT_MIN)).max(least + 1.0) }
    }
}

/// Gives each figure its least height, and shares the rest in proportion to what more each figure can use.
fn share(needs: &[Need], height: f64) -> Vec<f64> {
    let spare = (height - needs.iter().map(|need| need.least).sum::<f64>()).max(0.0);
    let wanted: f64 = needs.iter().map(|need| need.most - need.least).sum();
    needs.iter().map(|need| (need.least + spare * (need.most - need.least) / wanted).floor()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spare_height_goes_to_the_figure_that_can_use_it() {
        let needs = [Need { least: 250.0, most: 610.0 }, Need { least: 150.0, most: 190.0 }];
        assert_eq!(share(&needs, 600.0), [430.0, 170.0]);
        assert_eq!(share(&needs, 300.0), [250.0, 150.0]);
    }
}
