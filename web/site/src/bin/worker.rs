//! The worker's entry point.

#[path = "../panics.rs"]
pub mod panics;

use playground_web::worker::server::Server;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::MessagePort;

/// Answers the requests that arrive at `port`, working for at most `slice_ms` at a time.
#[wasm_bindgen]
pub fn serve(port: MessagePort, slice_ms: f64) {
    playground_site::install_for_worker();
    Server::start(port, slice_ms);
}

fn main() {}
