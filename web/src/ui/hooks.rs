//! General-purpose hooks.

use super::{dom, focus};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{Element, ResizeObserver};
use yew::prelude::*;

/// Returns a cell that always holds the value of the latest render, for listeners that are installed once.
#[hook]
pub fn use_latest<T: 'static>(value: T) -> Rc<RefCell<T>> {
    let mut value = Some(value);
    let latest = use_mut_ref(|| value.take().expect("the value is taken only here"));
    if let Some(value) = value {
        latest.replace(value);
    }
    latest
}

/// Calls `on_change` after a render in which `value` has changed. The first render does not count.
#[hook]
pub fn use_change<T, F>(value: T, on_change: F)
where
    T: PartialEq + 'static,
    F: FnOnce(&T) + 'static,
{
    let has_rendered = use_mut_ref(|| false);
    use_effect_with(value, move |value| {
        if has_rendered.replace(true) {
            on_change(value);
        }
    });
}

/// Returns a `NodeRef` to attach to a container. If a render removes the focused element inside it, the container receives the focus.
#[hook]
pub fn use_focus_fallback() -> NodeRef {
    let node = use_node_ref();
    let focused = node.cast::<Element>().filter(|own| own.contains(focus::active_element().as_deref()));
    use_effect(move || {
        if let Some(container) = focused.filter(|_| focus::active_element().is_none()) {
            focus::focus_in_place(&container);
        }
    });
    node
}

/// Calls `on_change` whenever a media query starts or stops matching. Only the first render's callback is used.
#[hook]
pub fn use_media_listener(query: &'static str, on_change: Callback<bool>) {
    use_effect_with(query, move |&query| {
        let list = dom::window().match_media(query).ok().flatten();
        let listener = list.map(|list| {
            EventListener::new(&list, "change", move |_| on_change.emit(dom::matches_media(query)))
        });
        move || drop(listener)
    });
}

/// Returns an element's width and height in CSS pixels, and renders again when they change.
///
/// The size is `None` until the element has been laid out. While the element is hidden, its last size is kept.
#[hook]
pub fn use_element_size(node: &NodeRef) -> Option<(f64, f64)> {
    use_element_size_with(node, ())
}

/// Like [`use_element_size`], but also measures the element right after a render in which `deps` has changed.
/// The browser may still paint before that measurement: see [`use_is_settled`].
#[hook]
pub fn use_element_size_with<D: PartialEq + 'static>(node: &NodeRef, deps: D) -> Option<(f64, f64)> {
    let size = use_state_eq(|| None);
    let (set_size, measured) = (size.setter(), node.clone());
    let measure = move || {
        let Some(element) = measured.cast::<Element>() else { return };
        let (width, height) = (f64::from(element.client_width()), f64::from(element.client_height()));
        if width > 0.0 && height > 0.0 {
            set_size.set(Some((width, height)));
        }
    };
    let measure_now = measure.clone();
    use_effect_with(deps, move |_| measure_now());
    use_effect_with(node.clone(), move |node| {
        let measure_now = measure.clone();
        let listener = EventListener::new(&dom::window(), "resize", move |_| measure_now());
        // A render during the observer's callback could resize an observed element, which browsers report as an error.
        let on_resize = Closure::<dyn Fn()>::new(move || _ = Timeout::new(0, measure.clone()).forget());
        let observer = ResizeObserver::new(on_resize.as_ref().unchecked_ref()).ok();
        if let Some((observer, element)) = observer.as_ref().zip(node.cast::<Element>()) {
            observer.observe(&element);
        }
        move || {
            observer.inspect(ResizeObserver::disconnect);
            drop((listener, on_resize));
        }
    });
    *size
}

/// Returns whether the effects of the first render with `key` have run. Yew lets the browser paint between a render and its effects.
#[hook]
pub fn use_is_settled<K: Clone + PartialEq + 'static>(key: K) -> bool {
    let settled = use_state_eq(|| key.clone());
    let is_settled = *settled == key;
    use_effect_with(key, move |key| settled.set(key.clone()));
    is_settled
}
