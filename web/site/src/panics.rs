//! Passes a worker's panics to its script. Otherwise the page would learn only that the module has trapped.
//!
//! Both workers include this file, because the tester of modules links nothing else of the site.

use js_sys::{Error, Function};
use std::cell::RefCell;
use wasm_bindgen::prelude::*;

thread_local!(static ON_PANIC: RefCell<Option<Function>> = const { RefCell::new(None) });

/// Has each panic call `on_panic` with an `Error`, whose message is a clause that ends in the place of the panic.
#[wasm_bindgen(js_name = reportPanics)]
pub fn report_panics(on_panic: Function) {
    ON_PANIC.set(Some(on_panic));
    std::panic::set_hook(Box::new(|panic| {
        let payload = panic.payload();
        let message =
            payload.downcast_ref::<String>().map(String::as_str).or(payload.downcast_ref::<&str>().copied());
        let place = panic.location().map(|place| format!(" ({}:{})", place.file(), place.line()));
        let error =
            Error::new(&format!("{}{}", message.unwrap_or("an internal error"), place.unwrap_or_default()));
        if let Some(on_panic) = ON_PANIC.with_borrow(Clone::clone) {
            _ = on_panic.call1(&JsValue::UNDEFINED, &error);
        }
    }));
}
