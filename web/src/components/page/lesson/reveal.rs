//! Keeps in view what the student needs next, since a page is often taller than its card.

use crate::playback::lesson::LessonState;
use crate::state::{Selection, SidePanel, use_layout, use_query, use_run};
use crate::ui::hooks::use_change;
use crate::ui::{dom, focus};
use web_sys::Element;
use yew::prelude::*;

/// Scrolls and focuses the card's `text` as the lesson goes on.
#[hook]
pub(super) fn use_reveal(text: NodeRef) {
    let (run, layout, query) = (use_run(), use_layout(), use_query());
    let state = run.shown_lesson();
    let has_task = state.is_some_and(|state| state.active_task().is_some());
    use_effect_with((text.clone(), state.map(LessonState::shown_index)), |(text, _)| {
        if let Some(text) = text.cast::<Element>() {
            text.set_scroll_top(0);
        }
    });
    // The main button keeps the focus from page to page, but Tab would lead away from a new question's options.
    let asking_page = state.and_then(|state| {
        Some(state.shown_index()).filter(|page| matches!(state.prediction(*page), Some((_, None))))
    });
    use_change((text.clone(), asking_page), |(text, page)| {
        if let Some(text) = text.cast::<Element>().filter(|_| page.is_some() && focus::is_on_button()) {
            focus::focus_in_place(&text);
        }
    });
    // What the student has asked for is under the prose. A selected node is not: its actions are in the picture.
    let is_column = layout.is_column();
    let is_explaining = matches!(layout.selection, Selection::Step(_)) || layout.panel == SidePanel::Verdicts;
    let is_inspecting = layout.selection != Selection::Nothing && !has_task && !is_column;
    use_change((text.clone(), is_explaining || is_inspecting), move |(text, is_open)| {
        if *is_open {
            scroll_to(text, ".lesson-details", is_column);
        }
    });
    use_change((text.clone(), state.map(|state| state.page_progress().hints)), move |(text, _)| {
        if !is_column {
            scroll_to(text, ".task-hints li:last-child", false);
        }
    });
    // In one column, the picture would hide the link to hand in.
    let has_answers = state.is_some_and(LessonState::is_ready_to_hand_in);
    use_change((text.clone(), has_answers && is_column && !query.embed), |(text, is_hidden)| {
        if *is_hidden {
            scroll_to(text, ".prose", true);
        }
    });
    // The button that opened the lesson is gone. A frame must not take the focus from its host.
    let is_embedded = query.embed;
    use_effect_with((text.clone(), state.map(|state| state.lesson.title.clone())), move |(text, _)| {
        let is_lost = focus::active_element().is_none();
        if let Some(text) = text.cast::<Element>().filter(|_| is_lost && !is_embedded) {
            focus::focus_in_place(&text);
            dom::scroll_page_to(0.0);
        }
    });
}

/// Scrolls the answer options inside `text` into view, and focuses the first one.
pub(super) fn show_options(text: &NodeRef) {
    let option = |selector| text.cast::<Element>()?.query_selector(selector).ok()?;
    if let Some((first, last)) = option(".option").zip(option(".option:last-child")) {
        focus::focus_in_place(&first);
        last.scroll_into_view_with_bool(false);
    }
}

/// Brings an element of `text` to the top: of the window in one column, and else of `text`, so that a frame's host stays still.
fn scroll_to(text: &NodeRef, selector: &str, is_column: bool) {
    let Some(text) = text.cast::<Element>() else { return };
    let Ok(Some(target)) = text.query_selector(selector) else { return };
    if is_column {
        return target.scroll_into_view();
    }
    let distance = target.get_bounding_client_rect().top() - text.get_bounding_client_rect().top();
    text.set_scroll_top(text.scroll_top() + distance as i32);
}
