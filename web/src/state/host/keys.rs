//! Shares the keyboard with the host: a presenter's clicker in a slide deck, and Escape.
//!
//! A frame sees keys only while it has the focus. An element forwards the clicker from its deck. A plain frame with `autoplay=0`
//! instead borrows the focus while its slide is shown, and passes all other keys on to the deck.

use super::queue::Sender;
use crate::navigation::embed::{self, HostCommand};
use crate::navigation::location;
use crate::navigation::query::Query;
use crate::state::{Dispatcher, RunAction};
use crate::ui::dom;
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The elements that need Escape and the paging keys themselves.
const EDITING: &str = "dialog, textarea, input:not([type=range], [type=checkbox], [type=radio])";

/// Where the frame is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Place {
    /// In a page, or on a slide that is not shown.
    Page,
    /// On the current slide.
    Slide,
    /// The iframe is on the presentation's current slide, and took the focus automatically rather than through a user action.
    SlideWithBorrowedFocus,
}

/// Handles the keys that concern the host, for as long as it lives.
pub(super) struct HostKeys {
    place: Rc<Cell<Place>>,
    never_autoplays: bool,
    dispatcher: Dispatcher,
    _listeners: [EventListener; 2],
}

impl HostKeys {
    /// Starts listening. The clicker's commands go to `enqueue`.
    pub(super) fn new(dispatcher: Dispatcher, enqueue: Callback<(HostCommand, Sender)>) -> Self {
        let place = Rc::new(Cell::new(Place::Page));
        // This listener runs before the page's shortcuts, which skip a cancelled event.
        let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
        let on_key = EventListener::new_with_options(&dom::window(), "keydown", options, {
            let (place, dispatcher) = (place.clone(), dispatcher.clone());
            move |event| {
                if let Some(event) = event.dyn_ref() {
                    on_key_down(event, &place, &dispatcher, &enqueue);
                }
            }
        });
        let on_pointer = EventListener::new_with_options(&dom::window(), "pointerdown", options, {
            let place = place.clone();
            move |_| keep_focus(&place)
        });
        let never_autoplays = Query::parse(&location::query()).0.never_autoplays;
        let keys = Self { place, never_autoplays, dispatcher, _listeners: [on_key, on_pointer] };
        if embed::is_slide_shown_at_start() {
            keys.enter_slide();
        }
        keys
    }

    /// Takes the clicker, and plays unless the query forbids that.
    pub(super) fn on_slide_start(&self) {
        self.enter_slide();
        if !self.never_autoplays {
            self.dispatcher.send(RunAction::Play);
        }
    }

    /// Pauses, and gives the keyboard back.
    pub(super) fn on_slide_stop(&self) {
        self.dispatcher.send_background(RunAction::Pause);
        if self.place.replace(Place::Page) != Place::Page && has_focus() {
            embed::release_keyboard();
        }
    }

    fn enter_slide(&self) {
        if self.never_autoplays && !embed::is_in_element() && !has_focus() {
            self.place.set(Place::SlideWithBorrowedFocus);
            let _ = dom::window().focus();
        } else if self.place.get() == Place::Page {
            self.place.set(Place::Slide);
        }
    }
}

fn has_focus() -> bool {
    dom::document().has_focus().unwrap_or(false)
}

/// Records that the presenter now uses the frame, so that it keeps its keys.
fn keep_focus(place: &Cell<Place>) {
    if place.get() == Place::SlideWithBorrowedFocus {
        place.set(Place::Slide);
    }
}

fn on_key_down(
    event: &KeyboardEvent,
    place: &Cell<Place>,
    dispatcher: &Dispatcher,
    enqueue: &Callback<(HostCommand, Sender)>,
) {
    let is_editing =
        event.target_dyn_into::<Element>().and_then(|target| target.closest(EDITING).ok()?).is_some();
    if is_editing || event.ctrl_key() || event.alt_key() || event.meta_key() {
        return;
    }
    match (event.key().as_str(), place.get()) {
        // In a page, Escape first closes what the reader has opened.
        ("Escape", Place::Page) if dispatcher.focus.borrow_mut().close_topmost().is_some() => return,
        ("Escape", Place::Page) => return embed::release_keyboard(),
        (_, Place::Page) => return,
        ("Escape", _) => {
            keep_focus(place);
            embed::release_keyboard();
        }
        ("PageDown", _) => enqueue.emit((HostCommand::Next, Sender::Clicker("next"))),
        ("PageUp", _) => enqueue.emit((HostCommand::Previous, Sender::Clicker("prev"))),
        ("Tab", _) => return keep_focus(place),
        // The browser's own keys, such as F5 and F11, stay the browser's.
        (key, _) if key.len() > 1 && key.starts_with('F') => return,
        (_, Place::SlideWithBorrowedFocus) => embed::call_deck("triggerKey", &[event.key_code()]),
        (_, Place::Slide) => return,
    }
    event.prevent_default();
    event.stop_propagation();
}
