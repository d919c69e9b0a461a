//! Makes an instance of the module a worker.

use crate::parts;
use js_sys::{Error, Function};
use std::cell::{OnceCell, RefCell};
use wasm_bindgen::JsValue;
use web_sys::MessagePort;

thread_local! {
    /// Set by the part [`parts::SERVER`].
    pub(super) static START_SERVER: OnceCell<fn(MessagePort, f64)> = const { OnceCell::new() };
    static ON_PANIC: RefCell<Option<Function>> = const { RefCell::new(None) };
}

/// Answers the requests that arrive at `port`, working for at most `slice_ms` at a time.
///
/// # Errors
/// The server's part cannot be loaded.
pub async fn serve(port: MessagePort, slice_ms: f64) -> Result<(), Error> {
    parts::load(parts::SERVER).await;
    let start = START_SERVER.with(|start| start.get().copied());
    start.ok_or_else(|| Error::new("the worker's server could not be loaded"))?(port, slice_ms);
    Ok(())
}

/// Installs a panic hook that calls `on_panic` with a JavaScript `Error` of the form `message (file:line)`.
/// Without it, the page would learn only that the WebAssembly module has trapped.
pub fn report_panics(on_panic: Function) {
    ON_PANIC.set(Some(on_panic));
    std::panic::set_hook(Box::new(|panic| {
        let message = panic.payload_as_str().unwrap_or("an internal error");
        let place = panic.location().map(|place| format!(" ({}:{})", place.file(), place.line()));
        let error = Error::new(&format!("{message}{}", place.unwrap_or_default()));
        if let Some(on_panic) = ON_PANIC.with_borrow(Clone::clone) {
            _ = on_panic.call1(&JsValue::UNDEFINED, &error);
        }
    }));
}
