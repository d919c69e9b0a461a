//! Input for the diagram of all events: a click selects an event, a drag pans, and a pinch or the wheel zooms. Keys pan and zoom too.

use crate::ui::hooks::use_latest;
use crate::worker::viewport::Viewport;
use gloo_events::{EventListener, EventListenerOptions};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// A pointer that moves less than this clicks, and does not drag.
const DRAG_MIN_PX: f64 = 4.0;
/// The wheel distance that doubles the time in view.
const WHEEL_DOUBLING_PX: f64 = 300.0;
/// The height of a line, for browsers that report the wheel in lines.
const WHEEL_LINE_PX: f64 = 24.0;

const EVENTS: [&str; 8] =
    ["click", "keydown", "pointerdown", "pointermove", "pointerup", "pointercancel", "pointerleave", "wheel"];

/// Returns a reference for the diagram's frame, and reports the viewports that gestures on it ask for.
///
/// `end_us` is the length of the run.
#[hook]
pub(super) fn use_diagram_gestures(
    viewport: Viewport,
    end_us: u64,
    on_change: Callback<Viewport>,
) -> NodeRef {
    let node = use_node_ref();
    let latest = use_latest(Target { viewport, end_us, on_change });
    use_effect_with(node.clone(), move |node| {
        let gesture = Rc::new(RefCell::new(Gesture::default()));
        // Yew's wheel listeners are passive, so they cannot stop the page from scrolling.
        let listeners = node.cast::<Element>().map(|frame| {
            EVENTS.map(|name| {
                let (gesture, latest, element) = (gesture.clone(), latest.clone(), frame.clone());
                let options = EventListenerOptions::enable_prevent_default();
                EventListener::new_with_options(&frame, name, options, move |event| {
                    let target = latest.borrow().clone();
                    gesture.borrow_mut().handle(event, &element, &target);
                })
            })
        });
        move || drop(listeners)
    });
    node
}

/// The diagram as of the latest render.
#[derive(Clone)]
struct Target {
    viewport: Viewport,
    end_us: u64,
    on_change: Callback<Viewport>,
}

impl Target {
    /// Reports a viewport if it differs from the current one, and returns whether it does.
    fn show(&self, viewport: Viewport) -> bool {
        let has_changed = viewport != self.viewport;
        if has_changed {
            self.on_change.emit(viewport);
        }
        has_changed
    }

    fn handle_key(&self, event: &KeyboardEvent) {
        if event.ctrl_key() || event.alt_key() || event.meta_key() {
            return;
        }
        let (viewport, end_us, width) = (self.viewport, self.end_us, f64::from(self.viewport.width));
        let viewport = match event.key().as_str() {
            "ArrowLeft" => viewport.dragged(&[0.0], &[width / 4.0], end_us),
            "ArrowRight" => viewport.dragged(&[width / 4.0], &[0.0], end_us),
            "+" | "=" => viewport.zoomed(width / 2.0, 0.5, end_us),
            "-" => viewport.zoomed(width / 2.0, 2.0, end_us),
            "Home" => viewport.zoomed(width / 2.0, f64::MAX, end_us),
            _ => return,
        };
        // These keys are also the page's shortcuts for moving through the run.
        event.prevent_default();
        self.show(viewport);
    }
}

/// A pointer that is down, with its x coordinates at the start of the gesture and now.
struct Pointer {
    id: i32,
    start_x: f64,
    x: f64,
}

/// The state of the pointers on the diagram.
#[derive(Default)]
struct Gesture {
    pointers: Vec<Pointer>,
    start_viewport: Viewport,
    has_dragged: bool,
    /// Whether the pointer has moved over the diagram. If scrolling has merely put it there, the wheel goes on scrolling the page.
    owns_wheel: bool,
}

impl Gesture {
    fn handle(&mut self, event: &Event, frame: &Element, target: &Target) {
        if let Some(event) = event.dyn_ref::<KeyboardEvent>() {
            return target.handle_key(event);
        }
        let Some(mouse) = event.dyn_ref::<MouseEvent>() else { return };
        let bounds = frame.get_bounding_client_rect();
        let x = f64::from(mouse.client_x()) - bounds.left();
        let y = f64::from(mouse.client_y()) - bounds.top();
        match event.type_().as_str() {
            "wheel" => self.handle_wheel(event.unchecked_ref(), x, target),
            "pointerdown" if mouse.button() == 0 => self.add_pointer(event.unchecked_ref(), x, target),
            "pointermove" => self.move_pointer(event.unchecked_ref(), x, frame, target),
            "pointerup" | "pointercancel" => self.remove_pointer(event.unchecked_ref(), target),
            // A drag captures its pointer. Any other pointer may be released outside, with no event here.
            "pointerleave" => {
                self.owns_wheel = false;
                self.remove_pointer(event.unchecked_ref(), target);
            }
            // A drag also ends with a click.
            "click" if !std::mem::take(&mut self.has_dragged) => {
                target.show(Viewport {
                    click: Some((x.max(0.0) as u32, y.max(0.0) as u32)),
                    ..target.viewport
                });
            }
            _ => {}
        }
    }

    fn add_pointer(&mut self, event: &PointerEvent, x: f64, target: &Target) {
        if self.pointers.is_empty() {
            self.has_dragged = false;
        }
        self.pointers.push(Pointer { id: event.pointer_id(), start_x: x, x });
        self.restart(target.viewport);
    }

    fn remove_pointer(&mut self, event: &PointerEvent, target: &Target) {
        self.pointers.retain(|pointer| pointer.id != event.pointer_id());
        self.restart(target.viewport);
    }

    /// Starts a new gesture from the current positions, after the number of pointers has changed.
    fn restart(&mut self, viewport: Viewport) {
        self.start_viewport = viewport;
        for pointer in &mut self.pointers {
            pointer.start_x = pointer.x;
        }
    }

    fn move_pointer(&mut self, event: &PointerEvent, x: f64, frame: &Element, target: &Target) {
        self.owns_wheel |= event.movement_x() != 0 || event.movement_y() != 0;
        let Some(pointer) = self.pointers.iter_mut().find(|pointer| pointer.id == event.pointer_id()) else {
            return;
        };
        pointer.x = x;
        self.has_dragged |= (x - pointer.start_x).abs() >= DRAG_MIN_PX;
        if self.has_dragged {
            // Without the capture, the drag merely ends at the frame's edge.
            let _ = frame.set_pointer_capture(event.pointer_id());
            let (start, now): (Vec<f64>, Vec<f64>) =
                self.pointers.iter().map(|pointer| (pointer.start_x, pointer.x)).unzip();
            target.show(self.start_viewport.dragged(&start, &now, target.end_us));
        }
    }

    /// Zooms, or pans if the wheel turns sideways. At the limits of the zoom the page scrolls as usual.
    fn handle_wheel(&self, event: &WheelEvent, x: f64, target: &Target) {
        let is_pinch = event.ctrl_key() || event.meta_key();
        if !is_pinch && !self.owns_wheel {
            return;
        }
        let unit = if event.delta_mode() == WheelEvent::DOM_DELTA_PIXEL { 1.0 } else { WHEEL_LINE_PX };
        let (dx, dy) = (event.delta_x() * unit, event.delta_y() * unit);
        let viewport = if !is_pinch && (event.shift_key() || dx.abs() > dy.abs()) {
            let distance = if dx == 0.0 { dy } else { dx };
            target.viewport.dragged(&[x], &[x - distance], target.end_us)
        } else {
            target.viewport.zoomed(x, (dy / WHEEL_DOUBLING_PX).clamp(-2.0, 2.0).exp2(), target.end_us)
        };
        if target.show(viewport) || is_pinch {
            event.prevent_default();
        }
    }
}
