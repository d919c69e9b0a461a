//! Tests that need a browser but no built site: the components, the messages to a host page, and the core as wasm.
#![cfg(all(test, target_arch = "wasm32"))]

mod components;
mod messages;
mod mount;
/// Runs and links mean the same here as natively.
#[path = "../../../core/tests/portable/main.rs"]
mod portable;

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);
