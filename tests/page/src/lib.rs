//! Tests that need a browser but no built site: the components, and the messages to a host page.
#![cfg(test)]

mod components;
mod messages;
mod mount;
mod site;

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);
