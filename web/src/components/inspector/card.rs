//! The frame around the details of the selection.

use crate::state::{LayoutAction, Selection, use_dispatcher};
use crate::ui::side;
use yew::prelude::*;

/// Properties of [`DetailsCard`].
#[derive(Properties, PartialEq)]
pub(super) struct DetailsCardProps {
    /// The heading: the name of the selected item, such as a node or a message.
    pub title: AttrValue,
    /// Smaller text beside the name, such as a node's role.
    #[prop_or_default]
    pub subtitle: AttrValue,
    /// The content shown below the heading.
    pub children: Html,
}

/// A panel with the details of the selected item. Its heading has a button that clears the selection.
#[component]
pub(super) fn DetailsCard(DetailsCardProps { title, subtitle, children }: &DetailsCardProps) -> Html {
    let onclick = use_dispatcher().callback(LayoutAction::Select(Selection::Nothing));
    let role = html! { if !subtitle.is_empty() { <span class="role">{ subtitle }</span> } };
    html! {
        <div class="inspected">
            { side::heading(html! { <>{ title }{ role }</> }, Some(("Clear the selection", onclick))) }
            { children.clone() }
        </div>
    }
}
