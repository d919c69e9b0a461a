//! The worker's entry point.

use js_sys::{Error, Function};
use playground_web::worker::server::Server;
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use web_sys::MessagePort;

/// Answers the requests that arrive at `port`, working for at most `slice_ms` at a time.
#[wasm_bindgen]
pub fn serve(port: MessagePort, slice_ms: f64) {
    playground_site::install_for_worker();
    Server::start(port, slice_ms);
}

thread_local!(static ON_PANIC: RefCell<Option<Function>> = const { RefCell::new(None) });

/// Installs a panic hook that calls `on_panic` with a JavaScript `Error` of the form `message (file:line)`.
/// Without it, the page would learn only that the WebAssembly module has trapped.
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

fn main() {}
