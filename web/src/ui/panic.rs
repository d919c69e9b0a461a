//! Shows a panic to the user, with a link that reproduces it.
//!
//! A panic ends the wasm module, so the panel is part of `index.html` and the loader script handles its buttons. The hook only
//! fills in the message and shows the panel.

use super::dom;

/// Sets the link that the panel offers. Call it whenever the run or its step changes.
pub fn set_recovery_link(link: &str) {
    if let Some(field) = dom::by_id("panic-link") {
        let _ = field.set_attribute("value", link);
    }
}

/// Installs the panic hook.
pub fn install_hook() {
    // Yew would replace a hook that was set with `std::panic::set_hook`.
    yew::set_custom_panic_hook(Box::new(|info| {
        let message = info.to_string();
        web_sys::console::error_1(&message.as_str().into());
        // After a panic, later events can panic too. The first message names the cause.
        if let Some(details) = dom::by_id("panic-what").filter(|details| !details.has_child_nodes()) {
            details.set_text_content(Some(&message));
        }
        if let Some(body) = dom::document().body() {
            let _ = body.set_attribute("data-state", "panic");
        }
    }));
}
