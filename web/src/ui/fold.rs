//! A disclosure element whose content is rendered only while it is open.

use web_sys::Element;
use yew::prelude::*;

/// Properties of [`Fold`].
#[derive(Properties, PartialEq)]
pub struct FoldProps {
    /// The summary line that the user clicks to expand or collapse the section.
    pub title: AttrValue,
    /// The content.
    pub children: Html,
}

/// A `<details>` element for content that is costly to render at every step.
#[component]
pub fn Fold(FoldProps { title, children }: &FoldProps) -> Html {
    let is_open = use_state_eq(|| false);
    let set_open = is_open.setter();
    let ontoggle =
        move |event: Event| set_open.set(event.target_unchecked_into::<Element>().has_attribute("open"));
    html! {
        <details class="fold" {ontoggle}>
            <summary>{ title }</summary>
            if *is_open {
                { children.clone() }
            }
        </details>
    }
}
