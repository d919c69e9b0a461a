//! Renders a component whose code is in a [part](crate::parts) that loads on demand.
//!
//! `<Lazy<Help> />` names only the type `Help`, and so links none of its code. `page/parts.rs` lists each part's components.

use crate::navigation::Downloads;
use crate::state::{LayoutAction, use_dispatcher};
use crate::ui::focus;
use std::any::{Any, TypeId};
use std::cell::RefCell;
use std::collections::BTreeMap;
use web_sys::Element;
use yew::prelude::*;

/// A component that belongs to a part.
pub(super) trait InPart: BaseComponent<Properties: Clone> {
    /// The part's name.
    const PART: &'static str;
}

/// Renders a component with these properties.
type Render = fn(&dyn Any) -> Html;

thread_local! {
    /// The components whose parts have loaded.
    static COMPONENTS: RefCell<BTreeMap<TypeId, Render>> = const { RefCell::new(BTreeMap::new()) };
}

/// Lets [`Lazy`] render the component `C`. Only the function of its part may call this.
pub(super) fn register<C: InPart>() {
    let render: Render = |props| {
        let props = props.downcast_ref::<C::Properties>().expect("the key is the component's type").clone();
        html! { <C ..props /> }
    };
    COMPONENTS.with_borrow_mut(|components| components.insert(TypeId::of::<C>(), render));
}

/// Downloads the part of the component `C` if necessary, and then renders `C`.
#[component]
pub(super) fn Lazy<C: InPart>(props: &C::Properties) -> Html {
    use_placeholder(Downloads::of_part(C::PART))
        .unwrap_or_else(|| COMPONENTS.with_borrow(|components| components[&TypeId::of::<C>()])(props))
}

/// The action of a placeholder's *Close* button.
#[derive(Clone, PartialEq)]
struct Close(LayoutAction);

/// Gives the placeholders in `content` a button that sends `close`. Use it where only the missing component has a way back.
pub(super) fn closable(close: LayoutAction, content: Html) -> Html {
    html! { <ContextProvider<Close> context={Close(close)}>{ content }</ContextProvider<Close>> }
}

/// Fetches `downloads`. Until they are complete, returns what to show instead: a progress bar, or a button that tries again.
#[hook]
pub(super) fn use_placeholder(downloads: Downloads) -> Option<Html> {
    let failed = use_state(|| None);
    let is_complete = downloads.is_complete();
    let has_failed = failed.as_ref() == Some(&downloads);
    let set_failed = failed.setter();
    use_effect_with((!is_complete && !has_failed).then(|| downloads.clone()), |wanted| {
        if let Some(downloads) = wanted.clone() {
            wasm_bindgen_futures::spawn_local(async move {
                downloads.fetch().await;
                set_failed.set((!downloads.is_complete()).then_some(downloads));
            });
        }
    });
    let node = use_focus_handover(is_complete);
    let dispatcher = use_dispatcher();
    let close = use_context::<Close>();
    let onclick = move |_| {
        focus::move_to_tool_panel();
        failed.set(None);
    };
    (!is_complete).then(|| {
        html! {
            <div ref={node} class="placeholder" data-tool-panel="" tabindex="-1" role="status">
                if has_failed {
                    <p>{ downloads.failure_text() }</p>
                } else {
                    { download_progress(&downloads) }
                }
                <div class="button-row">
                    if has_failed {
                        <button type="button" class="button primary" {onclick}>{ "Try again" }</button>
                    }
                    if let Some(Close(action)) = close {
                        <button type="button" class="button" onclick={dispatcher.callback(action)}>{ "Close" }</button>
                    }
                </div>
            </div>
        }
    })
}

/// Renders the sign that a part is on its way.
pub(super) fn download_progress(downloads: &Downloads) -> Html {
    html! { <p class="loading downloading"><progress aria-label="Loading" />{ downloads.progress_text() }</p> }
}

/// Returns the reference for a placeholder. If it has the focus when it is replaced, the new tool or the area around it gets the focus.
#[hook]
fn use_focus_handover(is_replaced: bool) -> NodeRef {
    let node = use_node_ref();
    let focused =
        node.cast::<Element>().filter(|own| is_replaced && own.contains(focus::active_element().as_deref()));
    let container = focused.and_then(|placeholder| placeholder.parent_element());
    use_effect(move || {
        let Some(container) = container else { return };
        if let Some(start) =
            focus::start_of_tool(&container).or_else(|| container.closest("[tabindex]").ok()?)
        {
            focus::focus(&start);
        }
    });
    node
}
