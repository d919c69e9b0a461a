//! Runs and links mean the same as wasm as natively.
//!
//! These tests compute for seconds without a pause, so they run in a worker. On the page's thread they would keep the browser
//! from answering its driver, which then gives up.

// Natively, `core/tests` runs and lints this module.
#[cfg(target_arch = "wasm32")]
#[path = "../../../core/tests/portable/main.rs"]
mod portable;

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
