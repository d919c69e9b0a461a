//! A button that opens more controls.

use super::{Icon, IconImage, dom};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Properties of [`Menu`].
#[derive(Properties, PartialEq)]
pub struct MenuProps {
    /// The id of the list.
    pub id: &'static str,
    /// The content of the button.
    pub label: Html,
    /// The button's tooltip, and the list's accessible name.
    pub title: AttrValue,
    /// CSS selector of an element that the open menu must stay to the left of. Applies only if the element is to the right of the menu's button.
    #[prop_or_default]
    pub left_of: Option<&'static str>,
    /// The controls. They are rendered only while the list is open.
    pub children: Html,
}

/// A button that opens a menu in a native popover. The menu closes on Escape, on a click outside, or when a button or link in it is clicked.
#[component]
pub fn Menu(MenuProps { id, label, title, left_of, children }: &MenuProps) -> Html {
    let (button, list, is_open) = (use_node_ref(), use_node_ref(), use_state_eq(|| false));
    let on_open = {
        let (button, list, set_open, left_of) = (button.clone(), list.clone(), is_open.setter(), *left_of);
        move |_| {
            if let Some((button, list)) = button.cast().zip(list.cast()) {
                place(&list, &button, left_of);
            }
            // The `toggle` event comes only after the list has been painted.
            set_open.set(true);
        }
    };
    let ontoggle = {
        let (list, set_open) = (list.clone(), is_open.setter());
        move |_| {
            set_open.set(list.cast::<Element>().is_some_and(|list| list.matches(":popover-open") == Ok(true)))
        }
    };
    let on_choose = {
        let list = list.clone();
        move |event: MouseEvent| {
            let pressed =
                event.target_unchecked_into::<Element>().closest("a, button:not([aria-disabled=true])");
            if let (Ok(Some(_)), Some(list)) = (pressed, list.cast::<HtmlElement>()) {
                let _ = list.hide_popover();
            }
        }
    };
    html! {
        <>
            <button ref={button} type="button" class="quiet menu-button" {title} popovertarget={*id} onclick={on_open}>
                { label.clone() }
                <IconImage icon={Icon::Unfold} />
            </button>
            <div ref={list} id={*id} class="menu" popover="auto" role="group" aria-label={title} {ontoggle} onclick={on_choose}>
                if *is_open {
                    { children.clone() }
                }
            </div>
        </>
    }
}

/// Renders a button of a menu. `detail` is a second line, and may be empty.
pub fn menu_item(label: &str, detail: &str, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="item" {onclick}>
            { label }
            if !detail.is_empty() {
                <small>{ format!(" {detail}") }</small>
            }
        </button>
    }
}

/// Returns whether any menu is open.
pub fn is_menu_open() -> bool {
    matches!(dom::document().query_selector(":popover-open"), Ok(Some(_)))
}

/// Tells the style sheet where the button is, and whether there is more room above it than below.
fn place(list: &HtmlElement, button: &Element, left_of: Option<&str>) {
    let bounds = button.get_bounding_client_rect();
    let window_height =
        dom::window().inner_height().ok().and_then(|height| height.as_f64()).unwrap_or_default();
    let is_above = bounds.top() > window_height - bounds.bottom();
    let offset = if is_above { window_height - bounds.top() } else { bounds.bottom() };
    let _ = list.toggle_attribute_with_force("data-above", is_above);
    let obstacle = left_of.and_then(|selector| dom::document().query_selector(selector).ok()?);
    let edge =
        obstacle.map(|element| element.get_bounding_client_rect().left()).filter(|x| *x > bounds.left());
    let _ = list.style().set_property("--right-edge", &edge.map_or("100vw".into(), |x| format!("{x}px")));
    for (name, px) in [("--left", bounds.left()), ("--offset", offset)] {
        let _ = list.style().set_property(name, &format!("{px}px"));
    }
}
