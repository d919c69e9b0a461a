//! The entry points of the module. `static/loader.js` starts one instance as the page, and `static/start-worker.js` others as workers.

#[cfg(split)]
mod split_points;

use js_sys::{Error, Function};
#[cfg(not(split))]
use playground_site::{install_for_page, install_for_worker};
use playground_web::{app, worker};
#[cfg(split)]
use split_points::{install_for_page, install_for_worker};
use wasm_bindgen::prelude::*;
use web_sys::MessagePort;

/// Renders the page.
#[wasm_bindgen(js_name = startPage)]
pub fn start_page() {
    install_for_page();
    app::start();
}

/// Prepares this instance to be a worker. `on_panic` is called with an `Error` if the instance panics.
#[wasm_bindgen(js_name = startWorker)]
pub fn start_worker(on_panic: Function) {
    worker::start::report_panics(on_panic);
    install_for_worker();
}

/// Answers a client's requests in an instance that is a worker.
///
/// # Errors
/// See [`worker::start::serve`].
#[wasm_bindgen]
pub async fn serve(port: MessagePort, slice_ms: f64) -> Result<(), Error> {
    worker::start::serve(port, slice_ms).await
}

fn main() {}
