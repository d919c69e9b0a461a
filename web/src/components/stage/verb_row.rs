//! The place of the row of verbs on the stage.

use super::flight::Route;
use super::geometry::Geometry;
use super::moving::shown_time;
use super::shape::{Lane, Point, Rect, within};
use super::svg::tenths;
use crate::scene::{Scene, Selection};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

/// The row of buttons: beside its thing, with which it moves, where it covers no node and no words; else
/// docked under the drawing, over the legend.
pub struct Row {
    element: HtmlElement,
    selection: Selection,
    geometry: Rc<Geometry>,
    routes: Rc<Vec<Route>>,
    size: (f64, f64),
    /// The row's place from its thing.
    away: Point,
}

impl Row {
    /// Finds a place beside the thing, and docks the row where there is none. It is chosen once a step, else the row
    /// would leap about while messages pass.
    ///
    /// While time runs the size is that of the row before, if it belonged to the same thing: to measure is to lay out.
    pub fn find(
        root: &Element,
        scene: &Scene,
        geometry: &Rc<Geometry>,
        routes: &Rc<Vec<Route>>,
        before: &mut Option<(Selection, (f64, f64))>,
    ) -> Option<Self> {
        let row = root.parent_element()?.query_selector(".verbs").ok()??;
        let element: HtmlElement = row.dyn_into().ok()?;
        let dock = |is: bool| element.class_list().toggle_with_force(DOCKED, is);
        let (selection, start) = (scene.selection, shown_time(scene));
        let thing = thing(selection, geometry, routes, start);
        // A message in flight soon moves on while time runs, and so does all around it.
        let is_passing = scene.playing && matches!(selection, Selection::Message(_));
        let has_room = !geometry.is_narrow() && !is_passing;
        let known = before.filter(|(of, _)| *of == selection && (scene.playing || !has_room));
        let (_, size) = known.unwrap_or_else(|| {
            let _ = dock(false);
            let px = |length: i32| f64::from(length) / geometry.zoom;
            (selection, (px(element.offset_width()), px(element.offset_height())))
        });
        *before = Some((selection, size));
        let others = routes.iter().filter(|route| selection != Selection::Message(route.id));
        let capsule = |route: &Route| (Rect::around(route.at(start), 44.0, 28.0), route.lane);
        let others: Vec<(Rect, Lane)> = others.take(FLYING_MAX).map(capsule).collect();
        let found = thing.filter(|_| has_room).and_then(|thing| {
            let at = beside(thing, size, geometry, &others)?;
            Some(Point::new(at.x - thing.x, at.y - thing.y))
        });
        let _ = dock(found.is_none());
        let Some(away) = found else {
            let _ = element.style().remove_property("transform");
            // Docked, it still stands under its thing, as far as all of it stays in sight.
            let under = thing
                .map_or(0.0, |thing| (thing.x - DOCKED_WIDTH / 3.0).min(geometry.w - DOCKED_WIDTH).max(0.0));
            let _ = element.style().set_property("--under", &(tenths(under) + "px"));
            return None;
        };
        Some(Self { element, selection, geometry: geometry.clone(), routes: routes.clone(), size, away })
    }

    /// Puts it where it belongs at a time.
    pub fn paint(&self, now_us: f64) {
        let Some(thing) = thing(self.selection, &self.geometry, &self.routes, now_us) else { return };
        let at = Point::new(thing.x + self.away.x, thing.y + self.away.y);
        let at = inside(at, self.size, &self.geometry);
        let zoom = self.geometry.zoom;
        let place =
            ["translate(", &tenths((at.x * zoom).floor()), "px,", &tenths((at.y * zoom).floor()), "px)"];
        let _ = self.element.style().set_property("transform", &place.concat());
    }
}

/// The class of a row that is docked.
const DOCKED: &str = "is-docked";
/// About how wide the verbs of a node are in one line.
const DOCKED_WIDTH: f64 = 640.0;
/// The row stands no further from its thing.
const AWAY_MAX: f64 = 104.0;
/// So many places are tried in each direction.
const PLACES: i32 = 16;
/// So many messages are kept free.
const FLYING_MAX: usize = 40;

/// The box of what is selected.
fn thing(selection: Selection, geometry: &Geometry, routes: &[Route], now_us: f64) -> Option<Rect> {
    match selection {
        Selection::Node(id) => geometry.spot(id).map(super::geometry::Spot::disc),
        Selection::Message(id) => {
            let route = routes.iter().find(|route| route.id == id)?;
            Some(Rect::around(route.at(now_us), 52.0, 32.0))
        }
        Selection::Link(from, to) => {
            let (a, b) = (geometry.spot(from)?.center, geometry.spot(to)?.center);
            Some(Rect::around(a.mix(b, 0.5), 24.0, 24.0))
        }
        Selection::Nothing | Selection::Step(_) => None,
    }
}

/// The nearest place at which a row of a size is wholly on the stage.
fn inside(at: Point, (w, h): (f64, f64), geometry: &Geometry) -> Point {
    let fit = |place: f64, length: f64, row: f64| within(place, 4.0, length - row - 4.0);
    Point::new(fit(at.x, geometry.w, w), fit(at.y, geometry.h, h))
}

/// A place for a row of a size near a thing, at which it covers no node and no words; of those one near it that
/// leaves most messages and most of their ways free. `flying` is where the other messages are and which way they go.
fn beside(thing: Rect, (w, h): (f64, f64), geometry: &Geometry, flying: &[(Rect, Lane)]) -> Option<Point> {
    let free = |row: &Rect| {
        let mut spots = geometry.spots.iter();
        row.is_inside(geometry.w, geometry.h)
            && !row.overlaps(&thing)
            && spots.all(|spot| !row.overlaps(&spot.disc()) && !row.overlaps(&spot.block))
    };
    let mut best = (u64::MAX, None);
    let middle = Point::new(thing.x + (thing.w - w) / 2.0, thing.y + (thing.h - h) / 2.0);
    let places =
        |reach: f64| (-PLACES..=PLACES).map(move |at| f64::from(at) * (reach + AWAY_MAX) / f64::from(PLACES));
    for x in places((thing.w + w) / 2.0) {
        for y in places((thing.h + h) / 2.0) {
            let at = inside(Point::new(middle.x + x, middle.y + y), (w, h), geometry);
            let (row, away) = (Rect { x: at.x, y: at.y, w, h }, at.distance(middle) as u64);
            if away >= best.0 || !free(&row) {
                continue;
            }
            let ways = flying.iter().filter(|(_, lane)| lane.meets(&row)).count();
            let covered = flying.iter().filter(|(capsule, _)| row.overlaps(capsule)).count();
            let cost = covered as u64 * 100 + ways as u64 * 20 + away;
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
    use crate::stage::Layout;
    use crate::stage::geometry::Roster;
    use playground_core::view::MemberKind;

    #[test]
    fn a_row_stands_beside_a_node_or_nowhere_but_never_on_another() {
        let mut kinds = vec![MemberKind::Server; 5];
        kinds.push(MemberKind::Client);
        let roster = Roster { rows: vec![0; 6], kinds, has_log: true };
        let found = |w, h, size| {
            let geometry = Geometry::new(&roster, Layout::Ring, w, h, h < 420.0).with_ends_apart();
            let rows = geometry.spots.iter().filter_map(|spot| {
                let at = beside(spot.disc(), size, &geometry, &[])?;
                Some(Rect { x: at.x, y: at.y, w: size.0, h: size.1 })
            });
            let rows: Vec<Rect> = rows.collect();
            let covers = |row: &Rect| {
                geometry.spots.iter().any(|spot| row.overlaps(&spot.disc()) || row.overlaps(&spot.block))
            };
            assert!(!rows.iter().any(covers));
            rows.len()
        };
        assert_eq!(found(1_440.0, 546.0, (236.0, 76.0)), 6, "on a desk there is room for a short row");
        assert_eq!(found(728.0, 317.0, (236.0, 290.0)), 0, "and on a small stage none for a high one");
    }
}
