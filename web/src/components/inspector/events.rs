//! The list of steps. Only the rows near the visible ones are rendered, so that a run of any length scrolls.

use crate::playback::summary::{sentence, start_hint};
use crate::state::{RunAction, Scene, use_layout, use_scene};
use crate::ui::hooks::{use_element_size, use_latest};
use gloo_timers::callback::Timeout;
use playground_core::view::{StepKind, StepView};
use std::cmp::Ordering;
use std::ops::Range;
use web_sys::Element;
use yew::prelude::*;

/// The height of a row. It must match `static/styles/inspector-panels.css`.
const ROW_HEIGHT_PX: u64 = 52;
/// How many rows are rendered above and below the visible ones.
const OVERSCAN_ROWS: u64 = 6;
/// How many rows are taken to be visible until the list has been measured.
const INITIAL_ROWS: u64 = 12;
/// The most rows that browsers lay out reliably. Of a longer run only the last steps are listed.
const ROWS_MAX: u64 = 200_000;

/// The steps of the run. The list scrolls to the current step whenever that changes.
#[component]
pub fn EventList() -> Html {
    let scene = use_scene();
    let list = use_node_ref();
    let (visible, onscroll) = use_visible_rows(&list, &scene);

    let row_count = scene.frame.head.min(ROWS_MAX);
    let start = visible.start.saturating_sub(OVERSCAN_ROWS).min(row_count);
    let end = (visible.end + OVERSCAN_ROWS).min(row_count);
    let first_step = first_listed_step(scene.frame.head);
    let steps = scene.session.borrow_mut().steps(first_step + start..first_step + end);
    html! {
        <section class="events" aria-label="Events">
            <div ref={list} class="event-list" id="event-list" tabindex="0" role="group"
                aria-label="Steps of the run" {onscroll}>
                { spacer(start) }
                <ol start={(first_step + start).to_string()}>
                    { for steps.iter().map(|step| event_row(&scene, step)) }
                </ol>
                { spacer(row_count - end) }
                if row_count == 0 {
                    <p class="fine">
                        { start_hint(&scene.frame).unwrap_or("No events yet. Press Step or Play to begin.") }
                    </p>
                }
            </div>
        </section>
    }
}

/// Keeps the current step in view, and returns the visible rows with the list's scroll handler.
#[hook]
fn use_visible_rows(list: &NodeRef, scene: &Scene) -> (Range<u64>, Callback<Event>) {
    let visible = use_state_eq(|| 0..INITIAL_ROWS);
    let position = use_latest((scene.frame.step, scene.frame.head));
    // The position that the list last scrolled to. Until the run leaves it, the user may scroll away.
    let followed = use_mut_ref(|| None);
    // The list is measured again when the run moves, when it is resized, and when a change of tab uncovers it. A new range of
    // visible rows is no reason: where no style sheet limits the list's height, that would never end.
    let reasons = (scene.clone(), use_element_size(list), use_layout());

    let onscroll = {
        let set_visible = visible.setter();
        Callback::from(move |event: Event| set_visible.set(visible_rows(&event.target_unchecked_into())))
    };
    let (list, set_visible, playing) = (list.clone(), visible.setter(), scene.playing);
    let follow = move || {
        let Some(list) = list.cast::<Element>().filter(|list| list.client_height() > 0) else {
            // A hidden list cannot scroll, so it catches up when it is shown.
            followed.replace(None);
            return;
        };
        let (step, head) = *position.borrow();
        if followed.replace(Some((step, head))) != Some((step, head)) {
            scroll_to_row(&list, step.saturating_sub(first_listed_step(head)));
        }
        set_visible.set(visible_rows(&list));
    };
    use_effect_with(reasons, move |_| {
        if playing {
            // Measuring right after a render would force an extra layout at every step. After the paint it costs nothing.
            Timeout::new(0, follow).forget();
        } else {
            follow();
        }
    });
    ((*visible).clone(), onscroll)
}

/// Returns the step in the first row, for a branch whose last step is `head`.
fn first_listed_step(head: u64) -> u64 {
    head.saturating_sub(ROWS_MAX) + 1
}

fn visible_rows(list: &Element) -> Range<u64> {
    let rows = |px: i32| u64::try_from(px).unwrap_or(0) / ROW_HEIGHT_PX;
    let first = rows(list.scroll_top());
    first..first + rows(list.client_height()) + 1
}

/// Scrolls a row to the middle of the list, unless it is fully visible already.
fn scroll_to_row(list: &Element, row: u64) {
    let (top, height) = (i64::from(list.scroll_top()), i64::from(list.client_height()));
    let row_top = (row * ROW_HEIGHT_PX) as i64;
    if row_top < top || row_top + ROW_HEIGHT_PX as i64 > top + height {
        list.set_scroll_top(i32::try_from((row_top - height / 2).max(0)).unwrap_or(i32::MAX));
    }
}

/// Renders empty space in place of rows. It is an SVG, because the content policy forbids `style` attributes.
fn spacer(rows: u64) -> Html {
    let height = (rows * ROW_HEIGHT_PX).to_string();
    html! { <svg class="spacer" width="1" {height} aria-hidden="true" focusable="false" /> }
}

fn event_row(scene: &Scene, step: &StepView) -> Html {
    let number = step.step;
    let class = match number.cmp(&scene.frame.step) {
        Ordering::Less => "event",
        Ordering::Equal => "event now",
        Ordering::Greater => "event ahead",
    };
    // What a node does with an operation, such as queueing it, need not say what was asked.
    let text = if step.kind == StepKind::Operated { &step.title } else { sentence(step) };
    html! {
        <li key={number} {class}>
            <button
                type="button"
                aria-current={(number == scene.frame.step).then_some("step")}
                title={format!("At {}: {}", step.at, step.title.plain())}
                onclick={scene.dispatcher.callback(RunAction::Seek(number))}
            >
                <span class="number">{ number }</span>
                <span class={classes!("title", step.marks.first().map(|_| "is-marked"))}>{ text.plain() }</span>
            </button>
        </li>
    }
}
