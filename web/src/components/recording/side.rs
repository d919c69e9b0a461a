//! The side panel: one tab, or the selection.

use super::state::{Action, Selection, Tab, ViewerHandle};
use super::{details, lists, log, verdict};
use crate::state::use_layout;
use crate::ui::focus::{self, SIDE_ID, STAGE_ID};
use crate::ui::hooks::use_change;
use crate::ui::{dom, side};
use playground_recording::timeline::Item;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

const TABS: [(Tab, &str); 4] = [
    (Tab::Verdict, "Verdict"),
    (Tab::Details, "Details"),
    (Tab::Events, "Events"),
    (Tab::Operations, "Operations"),
];

#[component]
pub(super) fn Side(handle: &ViewerHandle) -> Html {
    let (viewer, node) = (&handle.viewer, use_reveal(handle));
    let content = match (viewer.selection, viewer.tab) {
        (Some(Selection::Node(node)), _) => html! { <log::NodeLog handle={handle.clone()} {node} /> },
        (Some(Selection::Message(index)), _) => details::details(handle, Item::Message(index)),
        (None, Tab::Verdict) => verdict::verdict(handle),
        (None, Tab::Details) => details::details(handle, viewer.event().item),
        (None, Tab::Events | Tab::Operations) => html! { <lists::StepList ..handle.clone() /> },
    };
    let tabs = TABS.map(|(tab, label)| {
        let is_open = tab == viewer.tab && viewer.selection.is_none();
        side::tab(label, is_open, handle.callback(Action::ShowTab(tab)))
    });
    side::panel(node, None, tabs.into(), content)
}

/// Scrolls the panel to its top when the tab or the selection changes.
///
/// In one column, scrolls to what the user opens, and to the picture when a value is followed.
#[hook]
fn use_reveal(handle: &ViewerHandle) -> NodeRef {
    let (viewer, node, is_column) = (&handle.viewer, use_node_ref(), use_layout().is_narrow);
    let panel = node.clone();
    use_change((viewer.tab, viewer.selection), move |_| {
        if focus::active_element().is_none() {
            focus::focus_id_in_place(STAGE_ID);
        }
        if let Some(body) = dom::by_id(SIDE_ID) {
            body.set_scroll_top(0);
        }
        if let Some(panel) = panel.cast::<Element>().filter(|_| is_column) {
            panel.scroll_into_view();
        }
    });
    use_change(Rc::as_ptr(&viewer.timeline), |_| dom::scroll_page_to(0.0));
    node
}
