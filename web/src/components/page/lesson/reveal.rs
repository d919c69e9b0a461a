//! Keeps in view what the student needs next, since a page is often taller than its card.

use super::view::View;
use crate::components::lazy::use_placeholder;
use crate::navigation::Downloads;
use crate::parts;
use crate::playback::lesson::{LessonState, Mode};
use crate::state::{Selection, SidePanel, use_layout, use_notices, use_query, use_run};
use crate::ui::hooks::use_change;
use crate::ui::{dom, focus};
use web_sys::Element;
use yew::prelude::*;

/// After a win, a key press that follows the win or another press within this time was meant for the run.
const KEY_PAUSE_MS: f64 = 600.0;

/// Scrolls and focuses the card's `text` as the lesson goes on.
#[hook]
pub(super) fn use_reveal(text: NodeRef, view: View) {
    let (run, layout, query) = (use_run(), use_layout(), use_query());
    let state = run.shown_lesson();
    let has_task = state.is_some_and(|state| state.active_task().is_some());
    let is_column = layout.is_column();
    let is_arriving = state.is_some_and(|state| state.mode == Mode::Arriving);
    // A page begins with a win, or else with its explanation.
    let is_won = state.is_some_and(has_won);
    let page = state.map(|state| (state.lesson.title.clone(), state.shown_index()));
    use_effect_with((text.clone(), page, view, is_won, is_arriving), move |(text, ..)| {
        if is_arriving {
            if is_column {
                scroll_to(".layout", ".figure", true);
            }
        } else if is_column {
            dom::scroll_page_to(0.0);
        }
        if let Some(text) = text.cast::<Element>().filter(|_| !is_arriving) {
            text.set_scroll_top(0);
        }
    });
    // The button that switches between the text and the picture is gone.
    use_change(view, |view| match view {
        View::Reading => focus_first(".lesson-text"),
        View::Trying => focus_first(".stage-box"),
        _ => {}
    });
    // What the student has asked for is under the prose. A selected node is not: its actions are in the picture.
    let is_explaining = matches!(layout.selection, Selection::Step) || layout.panel == SidePanel::Verdicts;
    let is_inspecting = layout.selection != Selection::Nothing && !has_task && !is_column;
    let is_open = is_explaining || is_inspecting;
    // The details are taller than their placeholder, so the text scrolls again when they have loaded.
    let downloads = if is_open { Downloads::of_part(parts::INSPECTOR) } else { Downloads::default() };
    let is_loading = use_placeholder(downloads).is_some();
    use_change((is_open, is_loading), move |(is_open, _)| {
        if *is_open {
            scroll_to(".lesson-text", ".lesson-details", is_column);
        }
    });
    use_change(state.map(|state| state.page_progress().hints), |_| {
        scroll_to(".task-hints", ".task-hints li:last-child", false)
    });
    // The button that opened the lesson is gone. A frame must not take the focus from its host.
    let is_embedded = query.embed;
    use_effect_with(state.map(|state| state.lesson.title.clone()), move |title| {
        if title.is_some() && focus::active_element().is_none() && !is_embedded {
            focus_first(".lesson-explanation");
            dom::scroll_page_to(0.0);
        }
    });
    // This effect must run last, because the earlier effects scroll to the top.
    let drafts = crate::state::use_drafts();
    use_effect_with((text, state.map(LessonState::shown_index), is_arriving), move |(text, ..)| {
        let text = text.cast::<Element>().filter(|_| !is_arriving);
        if text.and_then(|text| crate::components::search::mark_excerpt(&text, &drafts)).is_some() {
            scroll_to(".lesson-text", "[data-found]", is_column);
        }
    });
}

/// In one column, scrolls a task's picture out from under the actions and a notice, but never under the goal.
#[hook]
pub(super) fn use_uncovered_picture() {
    let layout = use_layout();
    let notices = use_notices();
    use_change((layout.selection, notices.list.len()), |_| {
        let bounds = |selector: &str| find(selector).map(|element| element.get_bounding_client_rect());
        let Some(actions) = bounds("[data-view=trying] ~ .figure .node-bar") else { return };
        let Some((goal, picture)) = bounds(".task").zip(bounds(".stage-box")) else { return };
        let distance = (picture.bottom() - actions.top()).min(picture.top() - goal.bottom());
        dom::window().scroll_by_with_x_and_y(0.0, distance.max(0.0));
    });
}

/// Renders the cue that more of `area` follows, which scrolls `area` when tapped. The style sheet words and places the cue.
pub(super) fn scroll_cue(area: &'static str) -> Html {
    let onclick = Callback::from(move |_: MouseEvent| {
        if let Some(area) = find(area) {
            area.set_scroll_top(area.scroll_top() + area.client_height() * 3 / 4);
        }
    });
    html! { <div class="scroll-cue" aria-hidden="true" {onclick} /> }
}

/// Moves the focus to the next step after an answer or a win.
/// Returns a key handler for the lesson's buttons, which keeps a held or repeated key from taking that step unseen.
#[hook]
pub(super) fn use_next_step() -> Callback<KeyboardEvent> {
    let run = use_run();
    let is_embedded = use_query().embed;
    let state = run.shown_lesson();
    // An embedded page must not take the focus from the host page.
    let may_focus = move || !is_embedded || dom::document().has_focus().unwrap_or(false);
    let was_on_button = focus::is_on_button();
    let has_question = state.is_some_and(|state| {
        state.active_task().is_some() || matches!(state.prediction(state.shown_index()), Some((_, None)))
    });
    // From the text, Tab leads to the options or to the task's buttons.
    use_change(state.map(LessonState::shown_index), move |_| {
        if was_on_button && may_focus() {
            if has_question {
                focus_first(".lesson-text");
            } else if find(".guide-buttons :focus").is_none() {
                focus_first(".guide-buttons .button");
            }
        }
    });
    let is_won = state.is_some_and(has_won);
    let guarded_until = use_mut_ref(|| 0.0_f64);
    let until = guarded_until.clone();
    use_change(is_won, move |is_won| {
        if *is_won && may_focus() {
            *until.borrow_mut() = dom::wall_ms() + KEY_PAUSE_MS;
            focus_first(".task-bar .primary, .guide-buttons .primary");
        }
    });
    Callback::from(move |event: KeyboardEvent| {
        let key = event.key();
        let now = dom::wall_ms();
        let goes_on = key == "Enter" || is_won && matches!(key.as_str(), "ArrowRight" | " ");
        let is_early = is_won && now < *guarded_until.borrow();
        if goes_on && (event.repeat() || is_early) {
            event.prevent_default();
            *guarded_until.borrow_mut() = now + KEY_PAUSE_MS;
        }
    })
}

fn has_won(state: &LessonState) -> bool {
    state.mode == Mode::OnPage && state.passing_step().is_some()
}

fn find(selector: &str) -> Option<Element> {
    dom::document().query_selector(selector).ok()?
}

fn focus_first(selector: &str) {
    if let Some(element) = find(selector) {
        focus::focus_in_place(&element);
    }
}

/// Scrolls `target` to the top of the window if `moves_window` is set. Otherwise scrolls only `area`, so that the host
/// of an embedded page does not scroll.
fn scroll_to(area: &str, target: &str, moves_window: bool) {
    let Some((area, target)) = find(area).zip(find(target)) else { return };
    if moves_window {
        return target.scroll_into_view();
    }
    let distance = target.get_bounding_client_rect().top() - area.get_bounding_client_rect().top();
    area.set_scroll_top(area.scroll_top() + distance as i32);
}
