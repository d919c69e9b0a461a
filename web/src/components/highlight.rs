//! Highlights the node, message or link under the pointer in every drawing that shows it.
//!
//! The highlight is an attribute that is set directly on the elements, so pointer moves cause no render.

pub use playground_scene::Subject;

use crate::ui::dom;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event};

/// Returns what the target of an event shows, or its nearest ancestor that shows something.
pub fn subject_of(event: &Event) -> Option<Subject> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    let element = target.closest("[data-lit]").ok().flatten()?;
    Subject::parse(&element.get_attribute("data-lit")?)
}

/// Highlights one thing wherever it is drawn, and removes any other highlight.
pub fn set_highlight(subject: Option<Subject>) {
    for_each_element("[data-hot]", |element| {
        let _ = element.remove_attribute("data-hot");
    });
    if let Some(subject) = subject {
        for_each_element(&format!("[data-lit='{}']", subject.attribute()), |element| {
            let _ = element.set_attribute("data-hot", "");
        });
    }
}

fn for_each_element(selector: &str, act: impl Fn(&Element)) {
    let Ok(list) = dom::document().query_selector_all(selector) else {
        return;
    };
    for index in 0..list.length() {
        if let Some(element) = list.item(index).and_then(|node| node.dyn_into::<Element>().ok()) {
            act(&element);
        }
    }
}
