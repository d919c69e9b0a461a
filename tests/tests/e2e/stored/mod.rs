//! What the releases offer in a browser must keep working: see `docs/compatibility.md`.
//!
//! `host/` and `stored/` were written against a release's site and recorded from it, and are never edited. The tests find controls
//! by their names.

mod addresses;
mod controls;
mod element;
mod storage;

use playground_tests::Page;
use std::path::Path;

/// The page at which the tests start. It neither loads the engine nor stores anything.
const IDLE_PAGE: &str = "?load=click";

/// Serves the host page under `host/`, and the releases' lessons and recordings under `lessons/`.
fn mount_folders(page: &Page) {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    page.server().mount("/host/", &package.join("tests/e2e/stored/host"));
    page.server().mount("/lessons/", &package.join("../cli/tests/process/stored/inputs"));
}
