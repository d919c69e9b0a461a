//! The side panel's frame, tabs and headings, which the simulator and the viewer of recordings share.

use super::focus::SIDE_ID;
use super::{Icon, IconButton};
use yew::prelude::*;

/// Renders the side panel. `tool` is the element id of the open tool, which sets the panel's width.
pub fn panel(node: NodeRef, tool: Option<&'static str>, tabs: Vec<Html>, content: Html) -> Html {
    html! {
        <aside ref={node} class="side" data-tool={tool} aria-label="Side panel">
            if !tabs.is_empty() {
                <nav class="tabs" aria-label="Panels">{ for tabs }</nav>
            }
            <div class="side-body" id={SIDE_ID} tabindex="0">{ content }</div>
        </aside>
    }
}

/// Renders a tab of the side panel.
pub fn tab(label: &'static str, is_open: bool, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" aria-pressed={is_open.to_string()} {onclick}>{ label }</button> }
}

/// Renders a panel's heading. `close` is the name and the callback of a button that closes the panel.
pub fn heading(title: Html, close: Option<(&'static str, Callback<MouseEvent>)>) -> Html {
    html! {
        <header class="heading">
            <h2>{ title }</h2>
            if let Some((title, onclick)) = close {
                <IconButton icon={Icon::Close} {title} {onclick} />
            }
        </header>
    }
}
