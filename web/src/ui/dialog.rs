//! A modal dialog.

use super::{Icon, IconButton, focus};
use web_sys::HtmlDialogElement;
use yew::prelude::*;

/// Properties of [`Dialog`].
#[derive(Properties, PartialEq)]
pub struct DialogProps {
    /// The heading.
    pub title: AttrValue,
    /// Called when the user closes the dialog. The parent then stops rendering it.
    pub on_close: Callback<()>,
    /// The content.
    pub children: Html,
}

/// The browser's own modal dialog, which keeps the focus inside. It is open for as long as it is rendered.
#[component]
pub fn Dialog(DialogProps { title, on_close, children }: &DialogProps) -> Html {
    let node = use_node_ref();
    use_effect_with((node.clone(), title.clone()), |(node, _)| {
        let Some(dialog) = node.cast::<HtmlDialogElement>() else { return };
        if !dialog.open() {
            let _ = dialog.show_modal();
        } else if let Ok(Some(close)) = dialog.query_selector("header button") {
            // One dialog has led to another, and the focused button is gone.
            dialog.set_scroll_top(0);
            focus::focus(&close);
        }
        if let Ok(Some(field)) = dialog.query_selector("[data-dialog-focus]") {
            focus::focus(&field);
        }
    });
    let own_node = node.clone();
    // The browser returns the focus to the opener only if the dialog is closed before it is removed.
    let onclick = on_close.reform(move |_| own_node.cast().iter().for_each(HtmlDialogElement::close));
    html! {
        <dialog ref={node} id="window" class="window" aria-labelledby="window-title" onclose={on_close.reform(|_| ())}>
            <header>
                <h2 id="window-title">{ title }</h2>
                <IconButton icon={Icon::Close} title="Close" {onclick} />
            </header>
            { children.clone() }
        </dialog>
    }
}
