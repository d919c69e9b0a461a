//! Moves arrows, dots, the timers' bars and the toolbar between steps.
//!
//! Their elements are looked up once after each render. From then on they are moved by attributes, outside the virtual DOM.

use super::input::selected_subject;
use super::toolbar_position::ToolbarPosition;
use crate::state::Scene;
use playground_scene::geometry::Point;
use playground_scene::path::{px, translate};
use playground_scene::topology::{Dot, Drawing, Pose};
use playground_scene::{Subject, svg};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, SvgGraphicsElement, SvgTransform};

/// The moving elements of one render.
pub(super) struct Animation {
    drawing: Rc<Drawing>,
    selected: Option<Subject>,
    flights: Vec<Flight>,
    dots: Vec<SvgTransform>,
    timers: Vec<Element>,
    toolbar: Option<ToolbarPosition>,
}

impl Animation {
    /// Looks up the moving elements under the stage's root, and creates those that the virtual DOM does not hold.
    pub(super) fn collect(
        root: &Element,
        scene: &Scene,
        drawing: Rc<Drawing>,
        toolbar: Option<ToolbarPosition>,
    ) -> Self {
        let find = |selector: &str| root.query_selector(selector).ok().flatten();
        Self {
            selected: selected_subject(scene.selection),
            flights: children(find(".flights"))
                .zip(children(find(".shafts")))
                .map_while(Flight::of)
                .collect(),
            dots: find(".dots").map_or_else(Vec::new, |pool| fill_pool(&pool, &drawing.dots)),
            timers: children(find(".timers"))
                .filter(|shape| shape.matches(".timer-bar") == Ok(true))
                .collect(),
            drawing,
            toolbar,
        }
    }

    /// Moves everything to its position at a simulated time.
    pub(super) fn paint(&self, now_us: f64) {
        for (flight, pose) in self.flights.iter().zip(self.drawing.poses(now_us, self.selected)) {
            flight.paint(&pose);
        }
        for (transform, dot) in self.dots.iter().zip(&self.drawing.dots) {
            set_position(transform, dot.route.at(now_us));
        }
        for (element, bar) in self.timers.iter().zip(&self.drawing.timers) {
            let _ = element.set_attribute("width", &px(bar.width(now_us)));
        }
        if let Some(toolbar) = &self.toolbar {
            toolbar.paint(now_us);
        }
    }
}

/// Returns the child elements of a group, if there is one.
pub(crate) fn children(group: Option<Element>) -> impl Iterator<Item = Element> {
    std::iter::successors(group.and_then(|group| group.first_element_child()), Element::next_element_sibling)
}

/// The animated elements of the arrow that represents an in-flight message.
struct Flight {
    group: Element,
    head: Element,
    leader_line: Element,
    label: Element,
    shaft: Element,
}

impl Flight {
    fn of((group, shaft): (Element, Element)) -> Option<Self> {
        let head = group.first_element_child()?;
        Some(Self {
            leader_line: head.next_element_sibling()?,
            head,
            label: group.last_element_child()?,
            group,
            shaft,
        })
    }

    fn paint(&self, pose: &Pose) {
        // A label without a place appears over its arrow on hover and focus.
        const ABOVE: Point = Point::new(0.0, -24.0);
        let _ = self.group.set_attribute("transform", &translate(pose.at));
        let _ = self.head.set_attribute("transform", &format!("rotate({})", px(pose.angle)));
        let _ = self.leader_line.set_attribute("d", &pose.leader_line());
        let _ = self.shaft.set_attribute("d", &pose.shaft);
        let _ = self.label.set_attribute("transform", &translate(pose.label.unwrap_or(ABOVE)));
        let _ = self.label.toggle_attribute_with_force(FOLDED, pose.label.is_none());
    }
}

fn set_position(transform: &SvgTransform, at: Point) {
    let _ = transform.set_translate(at.x as f32, at.y as f32);
}

/// The attribute that hides a label. It is set outside the virtual DOM, so a render never resets it.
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

/// Gives each dot an element of the pool. Dots have no identity, so elements are reused and not rendered by Yew.
fn fill_pool(pool: &Element, dots: &[Dot]) -> Vec<SvgTransform> {
    let mut unused = children(Some(pool.clone()));
    let transforms = dots.iter().map_while(|dot| {
        let element = unused.next().or_else(|| append_element(pool, "path"))?;
        let look = format!("{} {}", dot.color.css(), dot.count > 1);
        if element.get_attribute("data-look").as_ref() != Some(&look) {
            for (name, value) in
                svg::element(&dot.shape(), None).1.into_iter().chain([("data-look", look.into())])
            {
                let _ = element.set_attribute(name, &value);
            }
        }
        own_transform(&element)
    });
    let transforms = transforms.collect();
    unused.for_each(|element| element.remove());
    transforms
}

fn append_element(group: &Element, tag: &str) -> Option<Element> {
    let element = group.owner_document()?.create_element_ns(Some(SVG), tag).ok()?;
    group.append_child(&element).ok()?;
    Some(element)
}

/// The SVG namespace.
const SVG: &str = "http://www.w3.org/2000/svg";
