//! Moves capsules, dots, timer arcs and the toolbar between steps.
//!
//! Their elements are looked up once after each render. From then on they are moved by attributes, outside the virtual DOM.

use super::input::selected_subject;
use super::toolbar_position::ToolbarPosition;
use crate::state::Scene;
use playground_core::protocol::Meta;
use playground_scene::geometry::Point;
use playground_scene::path::px;
use playground_scene::topology::{Dot, Drawing, Ending, Pose, TimerArc};
use playground_scene::{Subject, svg};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, SvgElement, SvgGraphicsElement, SvgTransform};

/// The moving elements of one render.
pub(super) struct Animation {
    drawing: Rc<Drawing>,
    selected: Option<Subject>,
    capsules: Vec<Capsule>,
    dots: Vec<SvgTransform>,
    /// The path between messages and their duplicates, if there are any.
    copy_lines: Option<Element>,
    /// Each running timer with its element and its last stroke width.
    arcs: Vec<(TimerArc, Element, Cell<f64>)>,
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
        let nodes = scene.frame.nodes.iter().zip(&drawing.geometry.spots).zip(children(find(".nodes")));
        let arcs = nodes.filter_map(|((node, spot), element)| {
            Some((TimerArc::of(node, spot)?, element.first_element_child()?, Cell::default()))
        });
        Self {
            selected: selected_subject(scene.selection),
            capsules: children(find(".capsules")).map_while(Capsule::of).collect(),
            dots: find(".dots").map_or_else(Vec::new, |pool| fill_pool(&pool, &drawing.dots, scene.meta)),
            copy_lines: find(".threads > path"),
            arcs: arcs.collect(),
            drawing,
            toolbar,
        }
    }

    /// Moves everything to its position at a simulated time.
    pub(super) fn paint(&self, now_us: f64) {
        for (capsule, pose) in self.capsules.iter().zip(self.drawing.poses(now_us, self.selected)) {
            capsule.paint(&pose);
        }
        for (transform, dot) in self.dots.iter().zip(&self.drawing.dots) {
            set_position(transform, dot.route.at(now_us));
        }
        if let Some(path) = &self.copy_lines {
            let _ = path.set_attribute("d", &self.drawing.copy_lines(now_us));
        }
        for (arc, element, last_width) in &self.arcs {
            let (data, width) = arc.at(now_us);
            let _ = element.set_attribute("d", &data);
            if last_width.replace(width) != width {
                let _ = element.set_attribute("stroke-width", &px(width));
            }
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

/// Sets the start and the middle of each early delivery's path as CSS variables. The style sheet animates them.
pub(super) fn start_early_deliveries(root: &Element, endings: &[Ending]) {
    let mut early = endings.iter().filter(|ending| ending.died.is_none() && ending.left.is_some());
    let Ok(list) = root.query_selector_all(".late") else { return };
    for index in 0..list.length() {
        let element = list.item(index).and_then(|node| node.dyn_into::<SvgElement>().ok());
        let (Some(element), Some(ending)) = (element, early.next()) else { break };
        let begun = ending.left.unwrap_or(1.0);
        for (part, names) in [(begun, ["--x0", "--y0"]), ((begun + 1.0) / 2.0, ["--x1", "--y1"])] {
            let at = ending.lane.at(part);
            let away = [at.x - ending.lane.to.x, at.y - ending.lane.to.y];
            for (name, pixels) in names.into_iter().zip(away) {
                let _ = element.style().set_property(name, &(px(pixels) + "px"));
            }
        }
    }
}

/// The moving parts of a message that is drawn with its code.
struct Capsule {
    element: Element,
    is_folded: Cell<bool>,
    transform: SvgTransform,
    arrow: SvgTransform,
    arrow_angle: Cell<f64>,
    notes: Vec<(Element, SvgTransform)>,
}

impl Capsule {
    fn of(element: Element) -> Option<Self> {
        let notes = children(element.last_element_child())
            .map_while(|note| own_transform(&note).map(|transform| (note, transform)));
        Some(Self {
            is_folded: Cell::new(element.has_attribute(FOLDED)),
            transform: own_transform(&element)?,
            arrow: own_transform(&element.first_element_child()?)?,
            arrow_angle: Cell::new(f64::INFINITY),
            notes: notes.collect(),
            element,
        })
    }

    fn paint(&self, pose: &Pose) {
        if self.is_folded.replace(pose.is_folded) != pose.is_folded {
            let _ = self.element.toggle_attribute_with_force(FOLDED, pose.is_folded);
        }
        set_position(&self.transform, pose.at);
        if (pose.angle - self.arrow_angle.get()).abs() > 0.02 {
            self.arrow_angle.set(pose.angle);
            let _ = self.arrow.set_rotate(pose.angle.to_degrees() as f32, 0.0, 0.0);
            let matrix = self.arrow.matrix();
            matrix.set_e(pose.arrow.x as f32);
            matrix.set_f(pose.arrow.y as f32);
        }
        for ((note, transform), at) in self.notes.iter().zip(&pose.notes) {
            let _ = note.toggle_attribute_with_force(FOLDED, at.is_none());
            set_position(transform, at.unwrap_or_default());
        }
    }
}

fn set_position(transform: &SvgTransform, at: Point) {
    let _ = transform.set_translate(at.x as f32, at.y as f32);
}

/// The attribute of a capsule or a note that has no room. The virtual DOM does not know of it, and so leaves it alone.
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
fn fill_pool(pool: &Element, dots: &[Dot], meta: &Meta) -> Vec<SvgTransform> {
    let mut unused = children(Some(pool.clone()));
    let transforms = dots.iter().map_while(|dot| {
        let element = unused.next().or_else(|| append_element(pool, "path"))?;
        let look = format!("{} {} {}", meta.slug, dot.kind, dot.count > 1);
        if element.get_attribute("data-look").as_ref() != Some(&look) {
            for (name, value) in
                svg::element(&dot.shape(meta), None).1.into_iter().chain([("data-look", look.into())])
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
