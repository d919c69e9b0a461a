//! Talks to the host: the page that embeds this one in a frame.
//!
//! Anybody who embeds the page gets its [`PageMessage`]s, since a run is public and there are no accounts. [`HostCommand`]s are
//! taken only from the parent window, and only if its origin is the `host` query parameter or the frame is an element's, whose
//! host may have no origin. The two messages of slide decks, `slide:start` and `slide:stop`, are taken from any parent.

mod height;
mod messages;
mod results;
mod snapshot;

pub use messages::{HostCommand, PageMessage};
pub use results::ReaderResult;
pub use snapshot::Snapshot;

use super::location;
use super::query::Query;
use crate::ui::dom;
use gloo_events::EventListener;
use playground_engine::view::Frame;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Window};
use yew::Callback;

/// The `name` that `static/element-script/connection.js` gives its frames.
const ELEMENT_FRAME_NAME: &str = "quorum-playground-element";

/// Reports state and height to the host, each only when it has changed.
pub struct HostReporter {
    /// The address from which the frame was loaded. A host finds the frame by it, whatever the page has written there since.
    src: String,
    state: Option<PageMessage>,
    height: Option<i32>,
}

impl HostReporter {
    /// Returns a reporter if the page is in a frame. Call it before the page changes its address.
    pub fn new() -> Option<Self> {
        parent()?;
        Some(Self { src: dom::window().location().href().unwrap_or_default(), state: None, height: None })
    }

    /// Reports where the run stands.
    pub fn report_state(&mut self, frame: &Frame, playing: bool) {
        let state = PageMessage::state(frame, playing);
        if self.state.as_ref() != Some(&state) {
            post(&state);
            self.state = Some(state);
        }
    }

    /// Reports the page's height to the host page after a content change.
    /// During playback only the initial height is reported, because otherwise the host's layout would shift at every step.
    pub fn on_content_changed(&mut self) {
        if self.height.is_none() || !matches!(self.state, Some(PageMessage::State { playing: true, .. })) {
            self.report_height();
        }
    }

    /// Measures and reports the height of the content.
    pub fn report_height(&mut self) {
        let Some(height) = height::content_height_px() else { return };
        if self.height.replace(height) != Some(height) {
            post(&PageMessage::Resize { height });
            post_value(&messages::lti_resize(height));
            post_value(&messages::embedly_resize(&self.src, height));
        }
    }
}

/// Sends a message to the host, if there is one.
pub fn post(message: &PageMessage) {
    post_value(&message.to_js());
}

/// What the host has sent.
pub enum HostMessage {
    /// A command, or what was expected instead, with the id for the reply if the host wants one.
    Command(Result<HostCommand, &'static str>, Option<u32>),
    /// A slide deck has shown the frame's slide.
    SlideStart,
    /// A slide deck has left the frame's slide.
    SlideStop,
}

/// Listens for the host's messages, if there is a host.
pub fn listen(host_origin: Option<String>, on_message: Callback<HostMessage>) -> Option<EventListener> {
    let parent = JsValue::from(parent()?);
    let is_in_element = is_in_element();
    Some(EventListener::new(&dom::window(), "message", move |event| {
        let Some(event) = event.dyn_ref::<MessageEvent>() else { return };
        if event.source().is_none_or(|source| JsValue::from(source) != parent) {
            return;
        }
        let data = event.data();
        match data.as_string().as_deref() {
            Some("slide:start") => on_message.emit(HostMessage::SlideStart),
            Some("slide:stop") => on_message.emit(HostMessage::SlideStop),
            None if is_in_element || host_origin == Some(event.origin()) => {
                on_message.emit(HostMessage::Command(HostCommand::parse(&data), messages::reply_id(&data)));
            }
            _ => {}
        }
    }))
}

/// Returns whether the frame belongs to a `<quorum-playground>` element.
pub fn is_in_element() -> bool {
    dom::window().name().is_ok_and(|name| name == ELEMENT_FRAME_NAME)
}

/// Returns whether a slide deck sent `slide:start` while the module was loading, and no `slide:stop` since.
pub fn is_slide_shown_at_start() -> bool {
    let message = dom::by_id("loader").and_then(|loader| loader.get_attribute("data-slide"));
    parent().is_some() && message.as_deref() == Some("slide:start")
}

/// Returns whether the page must play at once because its slide is shown. With `autoplay=0` it must not.
pub fn has_slide_started() -> bool {
    is_slide_shown_at_start() && !Query::parse(&location::query()).0.never_autoplays
}

/// Calls a method of the host's reveal.js deck, through its `postMessage` API.
pub fn call_deck(method: &str, arguments: &[u32]) {
    post_value(&serde_json::json!({ "method": method, "args": arguments }).to_string().into());
}

/// Gives the keyboard focus to the host.
pub fn release_keyboard() {
    if let Some(parent) = parent() {
        let _ = parent.focus();
        post(&PageMessage::Release);
    }
}

fn parent() -> Option<Window> {
    let window = dom::window();
    window.parent().ok().flatten().filter(|parent| *parent != window)
}

fn post_value(message: &JsValue) {
    if let Some(parent) = parent() {
        let _ = parent.post_message(message, "*");
    }
}
