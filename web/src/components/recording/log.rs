//! A node's standard error, at the current time, with a search.

use super::details::{bounded, exact_time, heading, note};
use super::state::{Action, Viewer, ViewerHandle};
use playground_recording::{EndpointId, LogLine, text};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// The number of lines that are rendered. They wrap, so they are shown in pages and not as rows of one height.
const PAGE_LINES: usize = 120;
/// Number of lines between the starts of consecutive log pages. Pages overlap so that the current line has context on both sides.
const PAGE_STRIDE: usize = PAGE_LINES / 2;
/// The most characters that are shown of a line.
const LINE_CHARS_MAX: usize = 1_000;

#[derive(Properties, PartialEq)]
pub(super) struct NodeLogProps {
    pub handle: ViewerHandle,
    pub node: EndpointId,
}

#[component]
pub(super) fn NodeLog(&NodeLogProps { ref handle, node }: &NodeLogProps) -> Html {
    let (viewer, recording) = (&handle.viewer, handle.viewer.recording());
    let (all, query) = (&viewer.opened.logs[node.index()], &viewer.log_query);
    let printed = all.partition_point(|index| recording.logs[*index].time_us <= Some(viewer.now_us));
    let is_timed = all.first().is_some_and(|index| recording.logs[*index].time_us.is_some());
    let current = viewer.log_line.or_else(|| all[..printed].last().copied().filter(|_| is_timed));
    let found = use_memo((node, query.clone()), |_| search(viewer, node));

    // The page that the user has turned to holds until the current line or the search changes.
    let (place, turned) = ((node, current, found.len()), use_state(|| None));
    let last_page = found.len().saturating_sub(PAGE_LINES).div_ceil(PAGE_STRIDE);
    let page = match *turned {
        Some((own, page)) if own == place => page,
        _ => {
            let position = found.partition_point(|index| Some(*index) < current);
            (position.saturating_sub(PAGE_STRIDE / 2) / PAGE_STRIDE).min(last_page)
        }
    };
    let first = page * PAGE_STRIDE;
    let shown = first..(first + PAGE_LINES).min(found.len());
    let list = use_node_ref();
    use_effect_with((list.clone(), place, first, viewer.is_log_wide), |(list, ..)| scroll_to_current(list));

    let field = |event: InputEvent| event.target_unchecked_into::<HtmlInputElement>();
    let on_turn = move |event| turned.set(Some((place, field(event).value_as_number() as usize)));
    let on_search = handle.send.reform(move |event| Action::SearchLog(field(event).value()));
    let of_all =
        |count: usize| format!("{} of {}", text::grouped(count as u64), text::counted(all.len(), "line"));
    let remark = if all.is_empty() {
        "No standard error was recorded.".into()
    } else if !query.is_empty() {
        format!("Found in {}.", of_all(found.len()))
    } else if is_timed {
        format!("Standard error: {} so far.", of_all(printed))
    } else {
        "Standard error. A Maelstrom store does not say when a line was printed.".into()
    };
    let neighbours = recording.setup.topology.get(node.index()).filter(|neighbours| !neighbours.is_empty());
    html! {
        <>
            { heading(handle, recording.name(node)) }
            { for neighbours.map(|ids| note(&format!("Offered neighbours: {}.", text::names(recording, ids.iter().copied())))) }
            <div class="recording-search" hidden={all.is_empty()}>
                <input type="search" aria-label="Search standard error" placeholder="Search" value={query.clone()} oninput={on_search} />
                { handle.choice("button", "Wide", viewer.is_log_wide, Action::ToggleWideLog) }
            </div>
            { note(&remark) }
            if last_page > 0 {
                <label class="slider">
                    <input type="range" max={last_page.to_string()} value={page.to_string()} oninput={on_turn} />
                    <span class="value">{ format!("{} {} to {}", if query.is_empty() { "Lines" } else { "Matches" }, shown.start + 1, shown.end) }</span>
                </label>
            }
            <div class="events">
                <ul ref={list} class="event-list recording-log" tabindex="0" aria-label="Standard error">
                    { for found[shown].iter().map(|index| line(handle, *index, current)) }
                </ul>
            </div>
        </>
    }
}

/// Returns the indices of the log lines of `node` that contain the search query, ignoring case.
fn search(viewer: &Viewer, node: EndpointId) -> Vec<usize> {
    let (logs, query) = (&viewer.recording().logs, viewer.log_query.to_lowercase());
    let has_query = |index: &usize| query.is_empty() || logs[*index].text.to_lowercase().contains(&query);
    viewer.opened.logs[node.index()].iter().copied().filter(has_query).collect()
}

fn line(handle: &ViewerHandle, index: usize, current: Option<usize>) -> Html {
    let LogLine { time_us, text, .. } = &handle.viewer.recording().logs[index];
    let (start, remark) = bounded(text, LINE_CHARS_MAX);
    let class = if current == Some(index) {
        Some("now")
    } else {
        (*time_us > Some(handle.viewer.now_us)).then_some("ahead")
    };
    let label =
        time_us.map(exact_time).or_else(|| (!handle.viewer.log_query.is_empty()).then(|| "Show".into()));
    html! {
        <li key={index} {class}>
            { for label.map(|label| handle.button("name", &label, Action::ShowLine(index))) }
            <pre translate="no">{ start }{ remark }</pre>
        </li>
    }
}

/// Scrolls `list` so that the current log line is a third of the way down, or to the top if that line is not listed.
fn scroll_to_current(list: &NodeRef) {
    let Some(list) = list.cast::<Element>() else { return };
    let now = list.query_selector(".now").ok().flatten().map(Element::unchecked_into::<HtmlElement>);
    list.set_scroll_top(now.map_or(0, |now| now.offset_top() - list.client_height() / 3));
}
