//! Queries and moves the keyboard focus.

use super::dom;
use wasm_bindgen::JsCast;
use web_sys::{Element, FocusOptions, HtmlElement};

/// The id of the element around the stage, which gets the focus when nothing else should have it.
pub const STAGE_ID: &str = "stage";

/// The id of the side panel's content.
pub const SIDE_ID: &str = "side";

/// Returns the button of the menu that an element is in, or else the element. A menu's items do not outlast it.
pub fn outside_menu(element: Element) -> Element {
    element
        .closest(".menu")
        .ok()
        .flatten()
        .and_then(|menu| menu.previous_element_sibling())
        .unwrap_or(element)
}

/// Returns the element that has the focus; `None` if the focus is on the body, as after its element was removed.
pub fn active_element() -> Option<Element> {
    dom::document().active_element().filter(|active| active.tag_name() != "BODY")
}

/// Focuses an HTML or SVG element, and returns whether the browser accepted the call.
pub fn focus(element: &Element) -> bool {
    // HTML and SVG elements both have `focus`, but web-sys has no common type for them.
    element.unchecked_ref::<HtmlElement>().focus().is_ok()
}

/// Focuses `element` without scrolling to it. Restoring the scroll position afterwards would not work, because WebKit scrolls asynchronously.
pub fn focus_in_place(element: &Element) {
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    let _ = element.unchecked_ref::<HtmlElement>().focus_with_options(&options);
}

/// Focuses the element with this id, if there is one.
pub fn focus_id(id: &str) {
    if let Some(element) = dom::by_id(id) {
        focus(&element);
    }
}

/// Focuses the element with this id, if there is one, without scrolling to it.
pub fn focus_id_in_place(id: &str) {
    if let Some(element) = dom::by_id(id) {
        focus_in_place(&element);
    }
}

/// Moves the focus from a control that was used with the mouse to the stage, so that Space plays the run and does not press
/// the control again. A control that was reached by keyboard, or is in a dialog, keeps the focus.
pub fn release_after_click() {
    let Some(active) = active_element() else { return };
    let was_clicked = matches!(active.tag_name().as_str(), "BUTTON" | "SELECT" | "SUMMARY")
        && !active.matches(":focus-visible").unwrap_or(true)
        && active.closest("dialog").ok().flatten().is_none();
    if was_clicked {
        // A browser scrolls to what gets the focus, which would move the control from under the pointer.
        focus_id_in_place(STAGE_ID);
    }
}

/// Moves the focus from a text field to the panel around it, or else to the stage.
pub fn leave_text_field(field: &Element) {
    if let Some(panel) = field.closest("[tabindex='-1']").ok().flatten().or_else(|| dom::by_id(STAGE_ID)) {
        focus(&panel);
    }
}

/// Moves the focus to the tool panel that contains the focused control, if any. Call this before removing that control.
pub fn move_to_tool_panel() {
    if let Some(panel) = active_element().and_then(|active| active.closest("[data-tool-panel]").ok()?) {
        focus_in_place(&panel);
    }
}

/// Returns the element in `container` that gets the focus when a tool opens there: its first field, or else its panel.
pub fn start_of_tool(container: &Element) -> Option<Element> {
    let find = |selector| container.query_selector(selector).ok().flatten();
    find("[data-first-focus]").or_else(|| find("[data-tool-panel]"))
}

/// Returns whether a button has a visible focus, which means that it was reached by keyboard.
pub fn is_on_button() -> bool {
    active_element().is_some_and(|active| active.matches("button:focus-visible").unwrap_or(false))
}
