//! Moves capsules, dots, timer arcs and the toolbar between steps.
//!
//! Their elements are looked up once after each render. From then on they are moved by attributes, outside the virtual DOM.

use super::bundles::Bundle;
use super::layout::collisions::{Placed, folded, on_stage};
use super::layout::geometry::{Geometry, Spot};
use super::messages::{ANNOTATION_LINE_HEIGHT, annotation_lines, edge_distance, kind_code};
use super::routes::Route;
use super::timer_arc::TimerArc;
use super::toolbar_position::ToolbarPosition;
use crate::components::symbols::{CAPSULE_HALF_HEIGHT, capsule_half_width, message_class};
use crate::state::{Scene, Selection};
use playground_scene::geometry::{Point, Rect, clamp_or_low};
use playground_scene::path::PathData;
use playground_scene::words::estimated_width;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, SvgGraphicsElement, SvgTransform};

/// The moving elements of one render.
#[derive(Default)]
pub(super) struct Animation {
    capsules: Vec<Capsule>,
    /// The index of the selected message in `capsules`.
    selected: Option<usize>,
    geometry: Option<Rc<Geometry>>,
    dots: Vec<(SvgTransform, Route)>,
    copy_lines: Vec<CopyLine>,
    arcs: Vec<TimerArc>,
    toolbar: Option<ToolbarPosition>,
}

impl Animation {
    /// Looks up the moving elements under the stage's root, and creates those that the virtual DOM does not hold.
    pub(super) fn collect(
        root: &Element,
        scene: &Scene,
        geometry: &Rc<Geometry>,
        (routes, bundles): (&[Route], &[Bundle]),
        unfolded: &[bool],
        toolbar: Option<ToolbarPosition>,
    ) -> Self {
        let find = |selector: &str| root.query_selector(selector).ok().flatten();
        let traffic = Traffic { scene, geometry, routes, bundles, unfolded };
        let capsules = find(".capsules").map_or_else(Vec::new, |group| traffic.capsules(&group));
        let is_selected = |capsule: &Capsule| scene.selection == Selection::Message(capsule.route.id);
        Self {
            selected: capsules.iter().position(is_selected),
            capsules,
            geometry: Some(geometry.clone()),
            dots: find(".dots").map_or_else(Vec::new, |pool| traffic.fill_pool(&pool)),
            copy_lines: find(".threads").map_or_else(Vec::new, |group| traffic.link_copies(&group)),
            arcs: find(".nodes").map_or_else(Vec::new, |nodes| arcs(&nodes, scene)),
            toolbar,
        }
    }

    /// Moves everything to its position at a simulated time.
    pub(super) fn paint(&self, now_us: f64) {
        let placed: Vec<Placed> = self.capsules.iter().map(|capsule| capsule.placed(now_us)).collect();
        let spots = self.geometry.as_ref().map_or(&[][..], |geometry| &geometry.spots);
        let dots = folded(&placed, spots, self.selected);
        let mut taken: Vec<Rect> = placed
            .iter()
            .map(|(at, half)| Rect::around(*at, half * 2.0, CAPSULE_HALF_HEIGHT * 2.0))
            .collect();
        for ((capsule, is_dot), (at, _)) in self.capsules.iter().zip(dots).zip(&placed) {
            capsule.paint(now_us, is_dot);
            for annotation in capsule.annotations.iter().flatten() {
                annotation.place(*at, capsule.route.lane.at(0.5), spots, &mut taken);
            }
        }
        for (transform, route) in &self.dots {
            set_position(transform, route.at(now_us));
        }
        for line in &self.copy_lines {
            line.paint(now_us);
        }
        for arc in &self.arcs {
            arc.paint(now_us);
        }
        if let Some(toolbar) = &self.toolbar {
            toolbar.paint(now_us);
        }
    }
}

fn set_position(transform: &SvgTransform, at: Point) {
    let _ = transform.set_translate(at.x as f32, at.y as f32);
}

fn arcs(nodes: &Element, scene: &Scene) -> Vec<TimerArc> {
    let mut next = nodes.first_element_child();
    let mut arcs = Vec::new();
    for node in &scene.frame.nodes {
        let Some(element) = next else { break };
        if let Ok(Some(arc)) = element.query_selector(".timer") {
            arcs.push(TimerArc::of(node, arc));
        }
        next = element.next_element_sibling();
    }
    arcs
}

/// A message that is drawn with its code, and with an arrow that shows its direction.
struct Capsule {
    element: Element,
    is_dot: Cell<bool>,
    transform: SvgTransform,
    arrow: SvgTransform,
    arrow_angle: Cell<f64>,
    /// The name of the node that it belongs to, and a summary of its content.
    annotations: [Option<Annotation>; 2],
    half: f64,
    /// The stage's width and height.
    stage: (f64, f64),
    route: Route,
}

impl Capsule {
    fn placed(&self, now_us: f64) -> Placed {
        self.placed_at(self.route.part(now_us))
    }

    /// Returns the capsule's position after a fraction of its path.
    fn placed_at(&self, part: f64) -> Placed {
        on_stage(self.route.lane.at(part), self.half, self.stage)
    }

    fn paint(&self, now_us: f64, is_dot: bool) {
        if self.is_dot.replace(is_dot) != is_dot {
            let _ = match is_dot {
                true => self.element.set_attribute(FOLDED, ""),
                false => self.element.remove_attribute(FOLDED),
            };
        }
        let part = self.route.part(now_us);
        let at = self.placed_at(part).0;
        set_position(&self.transform, at);
        // The direction comes from two points of the path, so it is defined also for a message that is held at an end.
        let ahead = self.route.lane.at((part + 0.08).min(1.0));
        let behind = self.route.lane.at((part - 0.08).max(0.0).min(part));
        let angle = behind.angle_to(ahead);
        if (angle - self.arrow_angle.get()).abs() > 0.02 {
            self.arrow_angle.set(angle);
            rotate_arrow(&self.arrow, self.half, angle);
        }
    }
}

/// Lines of text that move with a capsule.
struct Annotation {
    transform: SvgTransform,
    half: f64,
    height: f64,
}

impl Annotation {
    fn of(capsule: &Element, selector: &str, lines: &[&str]) -> Option<Self> {
        let group = capsule.query_selector(selector).ok()??;
        let half = lines.iter().copied().map(estimated_width).fold(0.0, f64::max) * 0.58;
        let height = ANNOTATION_LINE_HEIGHT * lines.len() as f64;
        Some(Self { transform: own_transform(&group)?, half, height })
    }

    /// Puts the text under or over the capsule, towards the middle of its path, where it covers no node and nothing in `taken`.
    /// While there is no such place, the text is moved out of sight.
    fn place(&self, at: Point, middle: Point, spots: &[Spot], taken: &mut Vec<Rect>) {
        let (x, over) = (
            clamp_or_low(middle.x - at.x, -self.half, self.half),
            -2.0 * CAPSULE_HALF_HEIGHT - self.height - 6.0,
        );
        let area = |by: &Point| Rect {
            x: at.x + by.x - self.half,
            y: at.y + by.y + CAPSULE_HALF_HEIGHT + 3.0,
            w: self.half * 2.0,
            h: self.height,
        };
        let is_free = |by: &Point| {
            let own = area(by);
            let covers = |spot: &Spot| {
                own.overlaps(&spot.block) || own.overlaps(&spot.disc().grown(spot.radius - spot.reach))
            };
            !spots.iter().any(covers) && !taken.iter().any(|other| own.overlaps(other))
        };
        let offsets = [(x, 0.0), (x, over), (-self.half, 0.0), (x, ANNOTATION_LINE_HEIGHT)];
        let found = offsets.into_iter().map(|(x, y)| Point::new(x, y)).find(is_free);
        taken.extend(found.as_ref().map(area));
        set_position(&self.transform, found.unwrap_or(Point::new(0.0, -10_000.0)));
    }
}

fn rotate_arrow(arrow: &SvgTransform, half: f64, angle: f64) {
    let edge = edge_distance(half, angle);
    let (y, x) = f64::sin_cos(angle);
    let matrix = arrow.matrix();
    matrix.set_a(x as f32);
    matrix.set_b(y as f32);
    matrix.set_c(-y as f32);
    matrix.set_d(x as f32);
    matrix.set_e((x * edge) as f32);
    matrix.set_f((y * edge) as f32);
    let _ = arrow.set_matrix(&matrix);
}

/// The attribute of a capsule that is drawn as a dot. The virtual DOM does not know of it, and so leaves it alone.
const FOLDED: &str = "data-folded";

/// Returns an element's only transform, and creates it if there is none.
fn own_transform(element: &Element) -> Option<SvgTransform> {
    let graphics = element.dyn_ref::<SvgGraphicsElement>()?;
    let list = graphics.transform().base_val();
    if list.number_of_items() == 1 {
        return list.get_item(0).ok();
    }
    list.initialize(&graphics.owner_svg_element()?.create_svg_transform()).ok()
}

/// The path of a folded message.
const DOT: &str = "M-4.5 0A4.5 4.5 0 1 0 4.5 0A4.5 4.5 0 1 0 -4.5 0Z";
/// The path of a bundle's mark. It is no arrowhead, because the messages go in several directions.
pub(super) const BUNDLE_PATH: &str = "M-6 0L0-6L6 0L0 6Z";

/// The most duplicates that get a line to their originals.
const COPY_LINES_MAX: usize = 20;

/// The messages of a frame and how they are drawn.
struct Traffic<'a> {
    scene: &'a Scene,
    geometry: &'a Geometry,
    routes: &'a [Route],
    bundles: &'a [Bundle],
    unfolded: &'a [bool],
}

impl Traffic<'_> {
    fn capsules(&self, group: &Element) -> Vec<Capsule> {
        let mut next = group.first_element_child();
        let mut capsules = Vec::new();
        let shown = self.scene.frame.flights.iter().zip(self.unfolded).filter(|(_, on)| **on);
        for (flight, _) in shown {
            let Some(element) = next else { break };
            let Some(route) = self.routes.iter().find(|route| route.id == flight.id) else { break };
            let half = capsule_half_width(kind_code(self.scene, flight.kind));
            let arrow = element.first_element_child().as_ref().and_then(own_transform);
            if let (Some(transform), Some(arrow)) = (own_transform(&element), arrow) {
                capsules.push(Capsule {
                    is_dot: Cell::new(element.has_attribute(FOLDED)),
                    element: element.clone(),
                    transform,
                    arrow,
                    arrow_angle: Cell::new(f64::INFINITY),
                    annotations: [
                        Annotation::of(&element, ".rival", &["n0"]),
                        Annotation::of(
                            &element,
                            ".flight-label",
                            &annotation_lines(&self.scene.frame, flight),
                        ),
                    ],
                    half,
                    stage: (self.geometry.w, self.geometry.h),
                    route: *route,
                });
            }
            next = element.next_element_sibling();
        }
        capsules
    }

    /// Gives each dot and bundle an element of the pool. They have no identity, so elements are reused and not rendered by Yew.
    fn fill_pool(&self, pool: &Element) -> Vec<(SvgTransform, Route)> {
        let flights = &self.scene.frame.flights;
        let mut marks = Vec::new();
        let mut next = pool.first_element_child();
        let mut set_position = |kind: u8, shape: &'static str, route: Route| {
            let Some(mark) = next.take().or_else(|| append_element(pool, "path")) else { return };
            for (name, value) in [("class", message_class(self.scene.meta, kind)), ("d", shape)] {
                if mark.get_attribute(name).as_deref() != Some(value) {
                    let _ = mark.set_attribute(name, value);
                }
            }
            if let Some(transform) = own_transform(&mark) {
                marks.push((transform, route));
            }
            next = mark.next_element_sibling();
        };
        for route in self.routes {
            let place = flights.binary_search_by_key(&route.id, |flight| flight.id);
            if let Some(place) = place.ok().filter(|place| !self.unfolded[*place]) {
                set_position(flights[place].kind, DOT, *route);
            }
        }
        for bundle in self.bundles {
            set_position(bundle.kind, BUNDLE_PATH, bundle.route(flights[bundle.first].from, self.geometry));
        }
        while let Some(surplus) = next {
            next = surplus.next_element_sibling();
            surplus.remove();
        }
        marks
    }

    fn link_copies(&self, group: &Element) -> Vec<CopyLine> {
        while let Some(line) = group.last_element_child() {
            line.remove();
        }
        let route = |id| self.routes.iter().find(|route| route.id == id).copied();
        let mut copy_lines = Vec::new();
        for flight in self.scene.frame.flights.iter().filter(|flight| flight.copy_of.is_some()) {
            let ends = flight.copy_of.and_then(route).zip(route(flight.id));
            if let Some(ends) = ends.filter(|_| copy_lines.len() < COPY_LINES_MAX)
                && let Some(line) = append_element(group, "path")
            {
                copy_lines.push(CopyLine { line, ends });
            }
        }
        copy_lines
    }
}

/// A thin line between a message and its duplicate.
struct CopyLine {
    line: Element,
    ends: (Route, Route),
}

impl CopyLine {
    fn paint(&self, now_us: f64) {
        let line = PathData::polyline(&[self.ends.0.at(now_us), self.ends.1.at(now_us)]);
        let _ = self.line.set_attribute("d", &line.0);
    }
}

fn append_element(group: &Element, tag: &str) -> Option<Element> {
    let element = group.owner_document()?.create_element_ns(Some(SVG), tag).ok()?;
    group.append_child(&element).ok()?;
    Some(element)
}

/// The SVG namespace.
const SVG: &str = "http://www.w3.org/2000/svg";
