//! Long lists whose rows have one height. Only the rows near the visible ones are rendered.

use super::hooks::{use_element_size, use_latest};
use gloo_timers::callback::Timeout;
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
/// The most rows that browsers lay out reliably.
pub const ROWS_MAX: u64 = 200_000;

/// Keeps the current row in view, and returns the rows to render with the list's scroll handler.
///
/// A change of `reason`, such as one that uncovers the list, has it measured again.
#[hook]
pub fn use_rendered_rows<T: PartialEq + 'static>(
    list: &NodeRef,
    current: u64,
    count: u64,
    playing: bool,
    reason: T,
) -> (Range<u64>, Callback<Event>) {
    let visible = use_state_eq(|| 0..INITIAL_ROWS);
    let position = use_latest((current, count));
    // The position that the list last scrolled to. Until the run leaves it, the user may scroll away.
    let followed = use_mut_ref(|| None);
    // A new range of visible rows is no reason: where no style sheet limits the list's height, that would never end.
    let reasons = (current, count, use_element_size(list), reason);

    let onscroll = {
        let set_visible = visible.setter();
        Callback::from(move |event: Event| set_visible.set(visible_rows(&event.target_unchecked_into())))
    };
    let (list, set_visible) = (list.clone(), visible.setter());
    let follow = move || {
        let Some(list) = list.cast::<Element>().filter(|list| list.client_height() > 0) else {
            // A hidden list cannot scroll, so it catches up when it is shown.
            followed.replace(None);
            return;
        };
        let (current, count) = *position.borrow();
        if followed.replace(Some((current, count))) != Some((current, count)) {
            scroll_to_row(&list, current);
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
    (
        visible.start.saturating_sub(OVERSCAN_ROWS).min(count)..(visible.end + OVERSCAN_ROWS).min(count),
        onscroll,
    )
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
pub fn spacer(rows: u64) -> Html {
    let height = (rows * ROW_HEIGHT_PX).to_string();
    html! { <svg class="spacer" width="1" {height} aria-hidden="true" focusable="false" /> }
}

/// A row of a list of events.
pub struct EventRow {
    /// The step that this row describes.
    pub step: u64,
    /// The step's number or time.
    pub label: String,
    /// A description of the event.
    pub text: String,
    /// The tooltip.
    pub tooltip: Option<String>,
    /// Whether to emphasise the row as a key event, such as a fault.
    pub is_marked: bool,
    /// The click handler, which seeks to `step`.
    pub onclick: Callback<MouseEvent>,
}

impl EventRow {
    /// Renders the row, styled according to whether its step is before, at or after `current_step`.
    pub fn render(self, current_step: u64) -> Html {
        let class = match self.step.cmp(&current_step) {
            Ordering::Less => "event",
            Ordering::Equal => "event now",
            Ordering::Greater => "event ahead",
        };
        html! {
            <li key={self.step} {class}>
                <button type="button" aria-current={(self.step == current_step).then_some("step")} title={self.tooltip} onclick={self.onclick}>
                    <span class="number">{ self.label }</span>
                    <span class={classes!("title", self.is_marked.then_some("is-marked"))}>{ self.text }</span>
                </button>
            </li>
        }
    }
}
