//! The diagram of all events under the hands: a press lights an event, a drag moves time, two fingers or the wheel stretch it, and the
//! same by keys.

use super::Recounting;
use super::events::figure;
use crate::desk::Ask;
use crate::late::look::{Drawn, Look};
use gloo_events::{EventListener, EventListenerOptions};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, WheelEvent};
use yew::prelude::*;

/// A pointer that moves less than this presses, and does not drag, in pixels.
const STILL: f64 = 4.0;
/// A turn of the wheel that doubles the time in view, in pixels.
const DOUBLE: f64 = 300.0;
/// Height of a line, where a browser counts the wheel in lines, in pixels.
const LINE: f64 = 24.0;

const EVENTS: [&str; 8] =
    ["click", "keydown", "pointerdown", "pointermove", "pointerup", "pointercancel", "pointerleave", "wheel"];

/// Properties of the [`Diagram`] component.
#[derive(Properties, Clone)]
pub(super) struct Shown {
    /// The picture.
    pub(super) drawn: Rc<Drawn>,
    /// The stretch that was asked for last: it may not be drawn yet.
    pub(super) look: Look,
    pub(super) ask: Callback<Ask>,
}

impl PartialEq for Shown {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.drawn, &other.drawn) && self.look == other.look
    }
}

/// The diagram. What it shows is asked for like everything else: it has no state of its own but the fingers on it.
#[derive(Default)]
pub(super) struct Diagram {
    root: NodeRef,
    hands: Rc<Pointers>,
    ears: Vec<EventListener>,
}

/// A finger on the diagram: the pointer, its place when the present gesture began, and its place now.
struct Finger {
    id: i32,
    first: f64,
    now: f64,
}

/// The state that the event listeners share.
#[derive(Default)]
struct Pointers {
    shown: RefCell<Option<Shown>>,
    fingers: RefCell<Vec<Finger>>,
    /// The stretch when the present gesture began.
    began: Cell<Look>,
    has_moved: Cell<bool>,
    /// The pointer was moved here, and did not only come to lie here while the page was scrolled: the wheel is meant for the diagram.
    is_meant: Cell<bool>,
}

impl Component for Diagram {
    type Message = ();
    type Properties = Shown;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let shown = ctx.props();
        self.hands.shown.replace(Some(shown.clone()));
        html! {
            <div class="diagram-frame" ref={self.root.clone()} tabindex="0" role="group"
                aria-label="All events: arrows move through time, + and − show less and more of it">
                { figure(&shown.drawn) }
            </div>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, first: bool) {
        let Some(root) = self.root.cast::<Element>().filter(|_| first) else { return };
        let ear = |name: &'static str| {
            let hands = self.hands.clone();
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&root, name, options, move |event| hands.hear(event))
        };
        self.ears = EVENTS.into_iter().map(ear).collect();
    }
}

impl Pointers {
    fn hear(&self, event: &Event) {
        let Some(shown) = self.shown.borrow().clone() else { return };
        let root = event.current_target().and_then(|root| root.dyn_into::<Element>().ok());
        let Some(corner) = root.as_ref().map(Element::get_bounding_client_rect) else { return };
        if let Some(event) = event.dyn_ref::<KeyboardEvent>() {
            return self.press_key(&shown, event);
        }
        let Some(mouse) = event.dyn_ref::<MouseEvent>() else { return };
        let (x, y) =
            (f64::from(mouse.client_x()) - corner.left(), f64::from(mouse.client_y()) - corner.top());
        match event.type_().as_str() {
            "wheel" => self.wheel(&shown, event.unchecked_ref(), x),
            "pointerdown" if mouse.button() == 0 => self.put_down(&shown, event.unchecked_ref(), x),
            "pointermove" => self.drag(&shown, event.unchecked_ref(), root.as_ref(), x),
            "pointerup" | "pointercancel" => self.lift(&shown, event.unchecked_ref()),
            // A drag keeps its pointer. Any other may be lifted where nobody hears it.
            "pointerleave" => {
                self.is_meant.set(false);
                self.lift(&shown, event.unchecked_ref());
            }
            // A drag ends with a click as well.
            "click" if !self.has_moved.replace(false) => {
                let press = Some((x.max(0.0) as u32, y.max(0.0) as u32));
                show(&shown, Look { press, ..shown.look });
            }
            _ => {}
        }
    }

    fn put_down(&self, shown: &Shown, pointer: &PointerEvent, x: f64) {
        if self.fingers.borrow().is_empty() {
            self.has_moved.set(false);
        }
        self.fingers.borrow_mut().push(Finger { id: pointer.pointer_id(), first: x, now: x });
        self.begin(shown.look);
    }

    /// Another gesture begins from here: there is one finger more or less.
    fn begin(&self, look: Look) {
        self.began.set(look);
        self.fingers.borrow_mut().iter_mut().for_each(|finger| finger.first = finger.now);
    }

    fn drag(&self, shown: &Shown, pointer: &PointerEvent, root: Option<&Element>, x: f64) {
        if pointer.movement_x() != 0 || pointer.movement_y() != 0 {
            self.is_meant.set(true);
        }
        let mut fingers = self.fingers.borrow_mut();
        let Some(finger) = fingers.iter_mut().find(|finger| finger.id == pointer.pointer_id()) else {
            return;
        };
        finger.now = x;
        if !self.has_moved.get() {
            if (finger.now - finger.first).abs() < STILL {
                return;
            }
            self.has_moved.set(true);
        }
        if let Some(root) = root {
            let _ = root.set_pointer_capture(pointer.pointer_id());
        }
        let (first, now): (Vec<f64>, Vec<f64>) =
            fingers.iter().map(|finger| (finger.first, finger.now)).unzip();
        drop(fingers);
        show(shown, self.began.get().dragged(&first, &now, shown.drawn.end_us));
    }

    fn lift(&self, shown: &Shown, pointer: &PointerEvent) {
        self.fingers.borrow_mut().retain(|finger| finger.id != pointer.pointer_id());
        self.begin(shown.look);
    }

    /// The wheel stretches time, or moves it if it is turned sideways. Where there is nothing more to stretch the page scrolls as ever.
    fn wheel(&self, shown: &Shown, wheel: &WheelEvent, x: f64) {
        let unit = if wheel.delta_mode() == WheelEvent::DOM_DELTA_PIXEL { 1.0 } else { LINE };
        let (across, down) = (wheel.delta_x() * unit, wheel.delta_y() * unit);
        let is_pinch = wheel.ctrl_key() || wheel.meta_key();
        if !is_pinch && !self.is_meant.get() {
            return;
        }
        let end_us = shown.drawn.end_us;
        let look = if !is_pinch && (wheel.shift_key() || across.abs() > down.abs()) {
            let by = if across == 0.0 { down } else { across };
            shown.look.dragged(&[x], &[x - by], end_us)
        } else {
            shown.look.zoomed(x, (down / DOUBLE).clamp(-2.0, 2.0).exp2(), end_us)
        };
        if show(shown, look) || is_pinch {
            wheel.prevent_default();
        }
    }

    fn press_key(&self, shown: &Shown, event: &KeyboardEvent) {
        if event.ctrl_key() || event.alt_key() || event.meta_key() {
            return;
        }
        let (look, width) = (shown.look, f64::from(shown.look.width));
        let (middle, end_us) = (width / 2.0, shown.drawn.end_us);
        let look = match event.key().as_str() {
            "ArrowLeft" => look.dragged(&[0.0], &[width / 4.0], end_us),
            "ArrowRight" => look.dragged(&[width / 4.0], &[0.0], end_us),
            "+" | "=" => look.zoomed(middle, 0.5, end_us),
            "-" => look.zoomed(middle, 2.0, end_us),
            "Home" => look.zoomed(middle, f64::MAX, end_us),
            _ => return,
        };
        // The page would go through the run by these keys.
        event.prevent_default();
        show(shown, look);
    }
}

/// Asks for another look at the run; `false` if it is the same.
fn show(shown: &Shown, look: Look) -> bool {
    let is_other = look != shown.look;
    if is_other {
        shown.ask.emit(Ask::History(Recounting::Look(look)));
    }
    is_other
}
