//! Access to the window and the document.

use playground_scene::geometry::Point;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Document, Element, MouseEvent, Window};

/// The media query for a user who prefers reduced motion.
pub const REDUCED_MOTION: &str = "(prefers-reduced-motion: reduce)";

/// Returns the window.
///
/// # Panics
/// In a worker.
pub fn window() -> Window {
    web_sys::window().expect("the page runs in a window")
}

/// Returns the document.
///
/// # Panics
/// In a worker.
pub fn document() -> Document {
    window().document().expect("a window has a document")
}

/// Returns the element with this id.
pub fn by_id(id: &str) -> Option<Element> {
    document().get_element_by_id(id)
}

/// Returns the wall time since the page was opened, in milliseconds.
pub fn wall_ms() -> f64 {
    window().performance().map_or(0.0, |clock| clock.now())
}

/// Returns whether a media query matches now.
pub fn matches_media(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

/// Returns the height of the window in CSS pixels. It stays the same when a phone's browser hides its bars.
pub fn window_height() -> f64 {
    document().document_element().map_or(0.0, |root| root.client_height().into())
}

/// Returns the position of the pointer relative to the top left corner of `element`, in CSS pixels.
pub fn pointer_position(element: &Element, event: &MouseEvent) -> Point {
    let bounds = element.get_bounding_client_rect();
    Point::new(f64::from(event.client_x()) - bounds.left(), f64::from(event.client_y()) - bounds.top())
}

/// Scrolls the document to a distance from its top, in CSS pixels.
pub fn scroll_page_to(y: f64) {
    window().scroll_to_with_x_and_y(0.0, y);
}

/// Writes a warning to the console.
pub fn warn(text: &str) {
    web_sys::console::warn_1(&text.into());
}

/// Starts copying a text to the clipboard. The future says whether the browser allowed it.
///
/// The copy starts before the future is polled, because browsers allow it only while they handle a user's input.
pub fn copy_to_clipboard(text: &str) -> impl Future<Output = bool> + use<> {
    // Outside a secure context `navigator.clipboard` is undefined.
    let written = window().is_secure_context().then(|| window().navigator().clipboard().write_text(text));
    async move {
        match written {
            Some(written) => JsFuture::from(written).await.is_ok(),
            None => false,
        }
    }
}

/// Returns the window's width in CSS pixels, with its scroll bar, as a media query sees it.
pub fn window_width() -> f64 {
    window().inner_width().ok().and_then(|width| width.as_f64()).unwrap_or_default()
}
