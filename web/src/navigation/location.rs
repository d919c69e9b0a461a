//! Reads and writes the address bar and the current entry of the browser's history.

use crate::ui::dom;
use wasm_bindgen::JsValue;
use web_sys::PerformanceNavigation;

/// Returns the page's address without query and fragment.
pub fn base_url() -> String {
    let location = dom::window().location();
    format!("{}{}", location.origin().unwrap_or_default(), location.pathname().unwrap_or_default())
}

/// Returns the query, without its `?`.
pub fn query() -> String {
    dom::window().location().search().unwrap_or_default().trim_start_matches('?').into()
}

/// Returns the fragment, without its `#`.
pub fn fragment() -> String {
    dom::window().location().hash().unwrap_or_default().trim_start_matches('#').into()
}

/// Returns whether the page was loaded by a reload.
pub fn is_reload() -> bool {
    let performance = dom::window().performance();
    performance
        .is_some_and(|performance| performance.navigation().type_() == PerformanceNavigation::TYPE_RELOAD)
}

/// Returns the id of the run that the current history entry belongs to; `None` if the page has not written this entry.
pub(super) fn entry_id() -> Option<u32> {
    let state = dom::window().history().ok()?.state().ok()?;
    state.as_f64().map(|id| id as u32)
}

/// Stores a run's id in the current history entry, and leaves the address as it is.
pub(super) fn set_entry_id(id: u32) {
    if let Ok(history) = dom::window().history() {
        let _ = history.replace_state(&id.into(), "");
    }
}

/// Writes a run's id and fragment to a new history entry or the current one. A sandboxed frame may refuse.
///
/// `step` is removed from the query, because it applied only to the run with which the page opened.
pub(super) fn write_entry(id: u32, fragment: &str, is_new: bool) {
    let Ok(history) = dom::window().history() else { return };
    // `URLSearchParams` would encode the other parameters differently from how their author wrote them.
    let query = query();
    let kept: Vec<&str> =
        query.split('&').filter(|pair| !pair.is_empty() && !pair.starts_with("step=")).collect();
    let query = if kept.is_empty() { String::new() } else { format!("?{}", kept.join("&")) };
    let url = format!("{}{query}#{fragment}", dom::window().location().pathname().unwrap_or_default());
    let id = JsValue::from(id);
    let is_pushed = is_new && history.push_state_with_url(&id, "", Some(&url)).is_ok();
    if !is_pushed {
        let _ = history.replace_state_with_url(&id, "", Some(&url));
    }
}

/// Goes back in the browser's history, and returns whether that was allowed.
pub(super) fn go_back() -> bool {
    dom::window().history().is_ok_and(|history| history.back().is_ok())
}
