//! A node's standard error, at the current time.

use super::details::{bounded, exact_time, heading, note};
use super::state::{Action, ViewerHandle};
use playground_recording::{EndpointId, LogLine, text};
use std::cmp::Ordering;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// The number of lines that are rendered. They wrap, so they are shown in pages and not as rows of one height.
const PAGE_LINES: usize = 40;
/// Pages overlap, so that the current line has others before and after it.
const PAGE_STRIDE: usize = PAGE_LINES / 2;
/// The most characters that are shown of a line.
const LINE_CHARS_MAX: usize = 1_000;

#[derive(Properties, PartialEq)]
pub(super) struct NodeLogProps {
    pub handle: ViewerHandle,
    pub node: EndpointId,
}

#[component]
pub(super) fn NodeLog(NodeLogProps { handle, node }: &NodeLogProps) -> Html {
    let (viewer, recording) = (&handle.viewer, handle.viewer.recording());
    let lines = &viewer.opened.logs[node.index()];
    let printed = lines.partition_point(|index| {
        recording.logs[*index].time_us.is_some_and(|time_us| time_us <= viewer.now_us)
    });
    // The page that the user has turned to holds until the node prints another line.
    let (place, turned) = ((*node, printed), use_state(|| None));
    let last_page = lines.len().saturating_sub(PAGE_LINES).div_ceil(PAGE_STRIDE);
    let page = match *turned {
        Some((own, page)) if own == place => page,
        _ => (printed.saturating_sub(PAGE_STRIDE / 2) / PAGE_STRIDE).min(last_page),
    };
    let first = page * PAGE_STRIDE;
    let shown = first..(first + PAGE_LINES).min(lines.len());
    let list = use_node_ref();
    use_effect_with((list.clone(), place, first), |(list, ..)| scroll_to_now(list));
    let oninput = move |event: InputEvent| {
        turned
            .set(Some((place, event.target_unchecked_into::<HtmlInputElement>().value_as_number() as usize)));
    };
    let remark = match lines.first().map(|index| recording.logs[*index].time_us) {
        None => "No standard error was recorded.".into(),
        Some(None) => "Standard error. A Maelstrom store does not say when a line was printed.".into(),
        Some(Some(_)) => format!(
            "Standard error: {} of {} so far.",
            text::grouped(printed as u64),
            text::counted(lines.len(), "line")
        ),
    };
    let neighbours = recording.setup.topology.get(node.index()).filter(|neighbours| !neighbours.is_empty());
    html! {
        <>
            { heading(handle, recording.name(*node)) }
            { for neighbours.map(|ids| note(&format!("Offered neighbours: {}.", text::names(recording, ids.iter().copied())))) }
            { note(&remark) }
            if last_page > 0 {
                <label class="slider">
                    <input type="range" max={last_page.to_string()} value={page.to_string()} {oninput} />
                    <span class="value">{ format!("Lines {} to {}", shown.start + 1, shown.end) }</span>
                </label>
            }
            <div class="events">
                <ul ref={list} class="event-list recording-log" tabindex="0" aria-label="Standard error">
                    { for shown.map(|number| line(handle, &recording.logs[lines[number]], number + 1, printed)) }
                </ul>
            </div>
            { note("A recording can't be forked, so this node can't be crashed or cut off here.") }
        </>
    }
}

fn line(handle: &ViewerHandle, line: &LogLine, number: usize, printed: usize) -> Html {
    let (start, remark) = bounded(&line.text, LINE_CHARS_MAX);
    html! {
        <li key={number} class={line.time_us.map(|_| match number.cmp(&printed) {
            Ordering::Less => "past",
            Ordering::Equal => "now",
            Ordering::Greater => "ahead",
        })}>
            { for line.time_us.map(|time_us| handle.button("name", &exact_time(time_us), Action::SeekTime(time_us))) }
            <pre>{ start }{ remark }</pre>
        </li>
    }
}

/// Scrolls the last printed line to the middle, or else to the top of the page.
fn scroll_to_now(list: &NodeRef) {
    let Some(list) = list.cast::<Element>() else { return };
    let now = list.query_selector(".now").ok().flatten().map(Element::unchecked_into::<HtmlElement>);
    list.set_scroll_top(now.map_or(0, |now| now.offset_top() - list.client_height() / 2));
}
