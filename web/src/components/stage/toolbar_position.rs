//! Positions the toolbar of the selection.

use super::input::selected_subject;
use crate::state::{Scene, Selection};
use playground_scene::geometry::{Point, Rect, clamp_or_low};
use playground_scene::path::px;
use playground_scene::topology::{Drawing, Geometry, Spot};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

/// The position of a toolbar that floats beside the selected element, its anchor, and moves with it.
pub(super) struct ToolbarPosition {
    element: HtmlElement,
    selection: Selection,
    drawing: Rc<Drawing>,
    size: (f64, f64),
    /// The toolbar's position relative to its anchor.
    offset: Point,
}

impl ToolbarPosition {
    /// Finds a position for the floating toolbar that covers no node. If there is none, leaves the toolbar under the picture and returns `None`.
    ///
    /// The position is chosen once per step, so that the toolbar does not jump as messages pass. During playback, the size cached in
    /// `measured` is reused while the toolbar's text is unchanged, because measuring forces a browser layout.
    pub(super) fn find(
        root: &Element,
        scene: &Scene,
        drawing: &Rc<Drawing>,
        measured: &mut Option<MeasuredToolbar>,
    ) -> Option<Self> {
        let row = root.closest(".picture").ok()??.query_selector(".toolbar").ok()??;
        let element: HtmlElement = row.dyn_into().ok()?;
        let float = |is: bool| element.toggle_attribute_with_force(FLOATING, is);
        let (selection, start) = (scene.selection, scene.displayed_time_us());
        let (anchor, geometry) = (anchor(selection, drawing, start), &drawing.geometry);
        // During playback a message moves too fast for the toolbar to follow it.
        let is_passing = scene.playing && matches!(selection, Selection::Message(_));
        let text = element.text_content().unwrap_or_default();
        let known = measured.as_ref().filter(|(of, _)| *of == text && scene.playing).map(|(_, size)| *size);
        let size = known.unwrap_or_else(|| {
            let _ = float(true);
            let units = |length: i32| f64::from(length) / geometry.zoom;
            (units(element.offset_width()), units(element.offset_height()))
        });
        *measured = Some((text, size));
        let found = anchor.filter(|_| !is_passing).and_then(|anchor| {
            let at = beside(anchor, size, geometry, &drawing.occupied(start, selected_subject(selection)))?;
            Some(Point::new(at.x - anchor.x, at.y - anchor.y))
        });
        let _ = float(found.is_some());
        let offset = found?;
        Some(Self { element, selection, drawing: drawing.clone(), size, offset })
    }

    /// Moves the toolbar to its position at a time.
    pub(super) fn paint(&self, now_us: f64) {
        let Some(anchor) = anchor(self.selection, &self.drawing, now_us) else { return };
        let at = Point::new(anchor.x + self.offset.x, anchor.y + self.offset.y);
        let at = inside(at, self.size, &self.drawing.geometry);
        let zoom = self.drawing.geometry.zoom;
        let transform = format!("translate({}px,{}px)", px((at.x * zoom).floor()), px((at.y * zoom).floor()));
        let _ = self.element.style().set_property("--position", &transform);
    }
}

/// The toolbar's text, width and height at the last measurement.
pub(super) type MeasuredToolbar = (String, (f64, f64));

/// The attribute of a toolbar that has a position. On a narrow page the style sheet ignores it.
const FLOATING: &str = "data-floating";
/// The greatest gap between the toolbar and its anchor, in pixels.
const OFFSET_MAX: f64 = 104.0;
/// The number of positions that are tried in each direction.
const PLACES: i32 = 16;

/// Returns the bounding box of the selection.
fn anchor(selection: Selection, Drawing { geometry, routes, .. }: &Drawing, now_us: f64) -> Option<Rect> {
    match selection {
        Selection::Node(id) => geometry.spot(id).map(Spot::outer),
        Selection::Message(id) => {
            let route = routes.iter().find(|route| route.id == id)?;
            Some(Rect::around(route.at(now_us), 52.0, 32.0))
        }
        Selection::Link(from, to) => {
            let (a, b) = (geometry.spot(from)?.center, geometry.spot(to)?.center);
            Some(Rect::around(a.lerp(b, 0.5), 24.0, 24.0))
        }
        Selection::Nothing | Selection::Step => None,
    }
}

/// Returns the nearest position at which a toolbar of this size is wholly on the stage.
fn inside(at: Point, (w, h): (f64, f64), geometry: &Geometry) -> Point {
    let fit = |place: f64, length: f64, row: f64| clamp_or_low(place, 4.0, length - row - 4.0);
    Point::new(fit(at.x, geometry.w, w), fit(at.y, geometry.h, h))
}

/// Returns a position near the anchor that covers no node, and as little as possible of the `occupied` areas.
fn beside(anchor: Rect, (w, h): (f64, f64), geometry: &Geometry, occupied: &[Rect]) -> Option<Point> {
    let free = |row: &Rect| {
        let mut spots = geometry.spots.iter();
        row.is_inside(geometry.w, geometry.h)
            && !row.overlaps(&anchor)
            && spots.all(|spot| !row.overlaps(&spot.outer().grown(8.0)))
    };
    let mut best = (u64::MAX, None);
    let middle = Point::new(anchor.x + (anchor.w - w) / 2.0, anchor.y + (anchor.h - h) / 2.0);
    let places = |reach: f64| {
        (-PLACES..=PLACES).map(move |at| f64::from(at) * (reach + OFFSET_MAX) / f64::from(PLACES))
    };
    for x in places((anchor.w + w) / 2.0) {
        for y in places((anchor.h + h) / 2.0) {
            let at = inside(Point::new(middle.x + x, middle.y + y), (w, h), geometry);
            let (row, offset) = (Rect { x: at.x, y: at.y, w, h }, at.distance(middle) as u64);
            if offset >= best.0 || !free(&row) {
                continue;
            }
            let covered = occupied.iter().filter(|area| row.overlaps(area));
            let cost = covered.map(|area| (area.w * area.h) as u64).sum::<u64>() + offset;
            if cost < best.0 {
                best = (cost, Some(at));
            }
        }
    }
    best.1
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::Placement;
    use playground_scene::topology::Roster;

    #[test]
    fn the_toolbar_never_covers_a_node() {
        let roster = Roster::ring(5, 1);
        let found = |w, h, size| {
            let geometry = Geometry::new(&roster, Placement::Ring, w, h);
            let rows = geometry.spots.iter().filter_map(|spot| {
                let at = beside(spot.outer(), size, &geometry, &[])?;
                Some(Rect { x: at.x, y: at.y, w: size.0, h: size.1 })
            });
            let rows: Vec<Rect> = rows.collect();
            let covers = |row: &Rect| geometry.spots.iter().any(|spot| row.overlaps(&spot.outer()));
            assert!(!rows.iter().any(covers));
            rows.len()
        };
        assert_eq!(found(1_440.0, 546.0, (236.0, 76.0)), 6, "a wide stage has room for a small toolbar");
        assert_eq!(found(728.0, 317.0, (236.0, 290.0)), 0, "a small stage has none for a tall one");
    }
}
