//! The browser, wrapped: everything that may be missing or refuse is an `Option` here.

use js_sys::Reflect;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Element, HtmlElement, HtmlInputElement, Window};

/// The window.
///
/// # Panics
/// Outside a page: there is nothing to do there.
pub fn window() -> Window {
    web_sys::window().expect("the page runs in a window")
}

/// The document.
///
/// # Panics
/// Outside a page.
pub fn document() -> Document {
    window().document().expect("a window has a document")
}

/// The element with an id.
pub fn by_id(id: &str) -> Option<Element> {
    document().get_element_by_id(id)
}

/// Milliseconds of wall time since the page opened; 0 where there is no clock.
pub fn wall_ms() -> f64 {
    window().performance().map_or(0.0, |clock| clock.now())
}

/// Whether a media query holds.
pub fn media(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

/// The reader asked for less motion.
pub const STILL: &str = "(prefers-reduced-motion: reduce)";

/// Whether the reader asked for less motion.
pub fn is_still() -> bool {
    media(STILL)
}

/// The text of the input field with this id, if it has the focus.
pub fn typed_in(id: &str) -> Option<String> {
    let active = document().active_element().filter(|active| active.id() == id)?;
    active.dyn_into::<HtmlInputElement>().ok().map(|field| field.value())
}

/// Gives the keyboard back to the stage when a button or a list was used by mouse: Space is to play, not to press that
/// button again. Who came to it by keyboard (it shows its focus) stays there.
pub fn let_go() {
    let Some(active) = document().active_element() else { return };
    let is_done_with = matches!(active.tag_name().as_str(), "BUTTON" | "SELECT" | "SUMMARY")
        && !active.matches(":focus-visible").unwrap_or(true)
        && active.closest("dialog").ok().flatten().is_none();
    if is_done_with && let Some(stage) = by_id("stage").and_then(|stage| stage.dyn_into::<HtmlElement>().ok())
    {
        let _ = stage.focus();
    }
}

/// Takes the focus out of a text: to the panel around it, else to the stage.
pub fn leave_text(text: &Element) {
    let panel = text.closest("[tabindex='-1']").ok().flatten().or_else(|| by_id("stage"));
    if let Some(panel) = panel.and_then(|panel| panel.dyn_into::<HtmlElement>().ok()) {
        let _ = panel.focus();
    }
}

/// Whether a button has the focus and shows it: then it was pressed by key.
pub fn is_on_button() -> bool {
    let active = document().active_element();
    active.is_some_and(|active| active.matches("button:focus-visible").unwrap_or(false))
}

/// Whether nothing has the focus: what had it is gone.
pub fn is_focus_lost() -> bool {
    document().active_element().is_none_or(|active| active.tag_name() == "BODY")
}

/// The value remembered under a key. In a sandboxed frame even reading throws: then `None`.
pub fn remembered(key: &str) -> Option<String> {
    window().local_storage().ok().flatten()?.get_item(&format!("quorum-playground.{key}")).ok().flatten()
}

/// Remembers a value, where that is allowed.
pub fn remember(key: &str, value: &str) {
    if let Ok(Some(storage)) = window().local_storage() {
        let _ = storage.set_item(&format!("quorum-playground.{key}"), value);
    }
}

/// Whether the page may remember anything.
pub fn remembers() -> bool {
    matches!(window().local_storage(), Ok(Some(_)))
}

/// A warning for whoever looks at the console.
pub fn warn(text: &str) {
    web_sys::console::warn_1(&JsValue::from_str(text));
}

/// The page's address without query and fragment.
pub fn address() -> String {
    let location = window().location();
    format!("{}{}", location.origin().unwrap_or_default(), location.pathname().unwrap_or_default())
}

/// The query, with its `?`, and the fragment, with its `#`; each may be empty.
pub fn query_and_fragment() -> (String, String) {
    let location = window().location();
    (location.search().unwrap_or_default(), location.hash().unwrap_or_default())
}

/// The number of the run that the browser keeps with the present entry of its history; `None` if the page has not written
/// that entry.
pub fn entry() -> Option<u32> {
    let state = window().history().ok()?.state().ok()?;
    state.as_f64().map(|number| number as u32)
}

/// Goes back in the browser's history.
pub fn go_back() -> bool {
    window().history().is_ok_and(|history| history.back().is_ok())
}

/// Writes the present entry of the browser's history, or a new one: the number of a run, and its place as the fragment. A
/// `step` in the query was for the run that was opened with the page, so it goes. A sandboxed frame may refuse.
pub fn write_entry(number: u32, place: Option<&str>, is_new: bool) {
    let Ok(history) = window().history() else { return };
    let number = JsValue::from(number);
    let Some(place) = place else {
        let _ = history.replace_state(&number, "");
        return;
    };
    let location = window().location();
    let (path, query) = (location.pathname().unwrap_or_default(), location.search().unwrap_or_default());
    let pairs = query.trim_start_matches('?').split('&');
    let kept: Vec<&str> = pairs.filter(|pair| !pair.is_empty() && !pair.starts_with("step=")).collect();
    let query = if kept.is_empty() { String::new() } else { ["?", &kept.join("&")].concat() };
    let address = [&path, &query, "#", place].concat();
    let is_written = is_new && history.push_state_with_url(&number, "", Some(&address)).is_ok();
    if !is_written {
        let _ = history.replace_state_with_url(&number, "", Some(&address));
    }
}

/// The text noted under a name for the page that is loaded next in this tab.
pub fn noted(name: &str) -> Option<String> {
    window().session_storage().ok().flatten()?.get_item(name).ok().flatten()
}

/// Notes something for the page that is loaded next in this tab, where that is allowed.
pub fn note(name: &str, text: &str) {
    if let Ok(Some(storage)) = window().session_storage() {
        let _ = storage.set_item(name, text);
    }
}

/// Where a place is noted for the page that is loaded next in this tab.
const NOTED: &str = "quorum-playground.place";

/// Notes where the reader is when the page may go: the number of the entry, the place as a fragment, and the fragments before
/// that, to one of which a reload goes. `None` forgets it.
pub fn note_place(place: Option<(u32, &str, &str)>) {
    let Ok(Some(storage)) = window().session_storage() else { return };
    let _ = match place {
        Some((number, place, before)) => {
            storage.set_item(NOTED, &[&number.to_string(), " ", place, " ", before].concat())
        }
        None => storage.remove_item(NOTED),
    };
}

/// The place that was noted for this entry of the history. SUBTLE: a reload may lose what was kept with the entry. Then the
/// address must be one of those that it had: another one was typed since.
pub fn noted_place() -> Option<String> {
    let noted = noted(NOTED)?;
    let mut parts = noted.splitn(3, ' ');
    let (number, place, before) = (parts.next()?, parts.next()?, parts.next()?);
    let fragment = query_and_fragment().1;
    let fragment = fragment.trim_start_matches('#');
    let is_for_this = match entry() {
        Some(entry) => number.parse() == Ok(entry),
        None => is_reloaded() && (fragment == place || before.split(' ').any(|had| had == fragment)),
    };
    is_for_this.then(|| place.to_owned())
}

/// Whether the page was loaded by a reload.
pub fn is_reloaded() -> bool {
    let get = |from: JsValue, name: &str| Reflect::get(&from, &name.into()).ok();
    let navigation = window().performance().and_then(|clock| get(clock.into(), "navigation"));
    navigation.and_then(|navigation| get(navigation, "type")).and_then(|kind| kind.as_f64()) == Some(1.0)
}

/// Whether the page is in a secure context, where there is a clipboard.
pub fn is_secure() -> bool {
    window().is_secure_context()
}
