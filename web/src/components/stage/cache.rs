//! Keeps the results of the layout between renders, so that each is computed only when its inputs change.

use super::input::{Input, selected_subject};
use crate::state::{Placement, Scene};
use crate::ui::dom;
use playground_engine::id::{MessageId, NodeId};
use playground_engine::view::Frame;
use playground_scene::stage::compact;
use playground_scene::topology::{Attention, Drawing, FONT, Fences, Geometry, Roster, unfolded};
use std::rc::Rc;
use web_sys::Element;

/// The nodes stay where they are until the stage's height grows by more than this factor.
const HEIGHT_GROWTH_MAX: f64 = 1.1;

/// The last [`Drawing`].
#[derive(Default)]
pub(super) struct DrawingCache {
    last: Option<CachedDrawing>,
}

impl DrawingCache {
    /// Returns the drawing of `scene`, from the cache if possible.
    /// If the focused message is no longer drawn, updates `input` so that the focus moves to the message's receiver.
    pub(super) fn drawing(
        &mut self,
        scene: &Scene,
        geometry: Rc<Geometry>,
        input: &mut Input,
    ) -> Rc<Drawing> {
        let frame = &scene.frame;
        let attended = [input.hovered, input.focused, Attention::of(selected_subject(scene.selection))];
        let unfolded = unfolded(frame, scene.playing, &attended);
        let reusable = self.last.as_ref().filter(|last| Rc::ptr_eq(&last.drawing.geometry, &geometry));
        if let Some(last) =
            reusable.filter(|last| Rc::ptr_eq(&last.frame, frame) && last.unfolded == unfolded)
        {
            return last.drawing.clone();
        }
        if let Some((last, message)) = self.last.as_ref().zip(input.focused.message)
            && receiver(frame, message).is_none()
        {
            input.receiver_to_focus = receiver(&last.frame, message);
        }
        let fences = reusable
            .filter(|last| last.frame.cuts == frame.cuts)
            .map_or_else(|| Rc::new(Fences::of(frame, &geometry)), |last| last.drawing.fences.clone());
        let drawing = Rc::new(Drawing::new(scene.meta, frame, scene.tells_step, geometry, fences, &unfolded));
        self.last = Some(CachedDrawing { frame: frame.clone(), unfolded, drawing: drawing.clone() });
        drawing
    }
}

struct CachedDrawing {
    frame: Rc<Frame>,
    unfolded: Vec<bool>,
    drawing: Rc<Drawing>,
}

/// The last [`Geometry`].
#[derive(Default)]
pub(super) struct GeometryCache {
    last: Option<(GeometryInputs, Rc<Geometry>)>,
    placed_for: Option<Space>,
}

impl GeometryCache {
    /// Returns the positions of the nodes on a stage of `size` CSS pixels.
    ///
    /// When a panel opens beside or under the stage, the nodes stay where they are as long as all remain visible.
    /// With a `fixed_zoom`, as on a slide, the nodes are always placed for the current size.
    pub(super) fn geometry(
        &mut self,
        root: &Element,
        Scene { frame, topology_place, .. }: &Scene,
        placement: Placement,
        size: (f64, f64),
        fixed_zoom: Option<f64>,
    ) -> Rc<Geometry> {
        let inputs =
            GeometryInputs { roster: Roster::of(frame, *topology_place), placement, size, fixed_zoom };
        if let Some((_, geometry)) = self.last.as_ref().filter(|(last, _)| *last == inputs) {
            return geometry.clone();
        }
        let zoom = fixed_zoom.unwrap_or_else(|| text_scale(root));
        let (w, h) = (size.0 / zoom, size.1 / zoom);
        let page = dom::document().document_element().map(|page| (page.client_width(), page.client_height()));
        let page = page.unwrap_or_default();
        let place = |w, h| Geometry::of(frame, *topology_place, placement, w, h).zoomed(zoom);
        let has_same_nodes = self
            .last
            .as_ref()
            .is_some_and(|(last, _)| last.roster == inputs.roster && last.placement == placement);
        let unmoved = self
            .placed_for
            .filter(|_| fixed_zoom.is_none())
            .filter(|old| has_same_nodes && old.page == page && w <= old.w && h <= old.h * HEIGHT_GROWTH_MAX)
            .and_then(|old| place(old.w, old.h).cropped(w, h));
        let geometry = unmoved.unwrap_or_else(|| {
            self.placed_for = Some(Space { w, h, page });
            place(w, h)
        });
        let geometry = Rc::new(geometry);
        self.last = Some((inputs, geometry.clone()));
        geometry
    }
}

#[derive(PartialEq)]
struct GeometryInputs {
    roster: Roster,
    placement: Placement,
    size: (f64, f64),
    fixed_zoom: Option<f64>,
}

/// The size of the stage in drawing units, and that of the page in CSS pixels, when the nodes were last placed.
#[derive(Clone, Copy)]
struct Space {
    w: f64,
    h: f64,
    page: (i32, i32),
}

fn receiver(frame: &Frame, message: MessageId) -> Option<NodeId> {
    frame.flights.iter().find(|flight| flight.id == message).map(|flight| flight.to)
}

/// Returns the theme's magnification, or less if the topology would not be whole in a stage of `size`.
pub(super) fn fitting_zoom(root: &Element, (width, height): (f64, f64)) -> f64 {
    text_scale(root).min(compact::topology_zoom_max(width, height))
}

/// Returns the factor by which the theme enlarges an element's text.
fn text_scale(element: &Element) -> f64 {
    let style = dom::window().get_computed_style(element).ok().flatten();
    let size = style.and_then(|style| style.get_property_value("font-size").ok());
    let size = size.and_then(|size| size.strip_suffix("px")?.parse::<f64>().ok());
    size.filter(|size| *size > 0.0).map_or(1.0, |size| (size / FONT.size).clamp(0.5, 3.0))
}
