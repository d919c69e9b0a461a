//! The front page, apart from its live cluster. `static/loader/front.js` shows its text, and a recording until the module runs.

use crate::playback::Run;
use crate::protocols;
use playground_course::live::front::SLUG;
use wasm_bindgen::prelude::*;

// These functions throw in a document without the loader, such as a component test.
#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(catch, js_namespace = playgroundLoader, js_name = isFrontAddress)]
    fn is_front_address() -> Result<bool, JsValue>;

    /// Shows or hides the text and the links around the cluster.
    #[wasm_bindgen(js_namespace = playgroundLoader, js_name = showFront)]
    pub fn show_text(is_shown: bool);

    /// What the recording has shown, and what the visitor has done meanwhile.
    pub type Recording;

    /// Returns the state of the recording. Once the text has been hidden, that is the state of a recording that has not begun.
    #[wasm_bindgen(js_namespace = playgroundLoader, js_name = recording)]
    pub fn recording() -> Recording;

    #[wasm_bindgen(method, getter = elapsedMs)]
    fn elapsed_ms(this: &Recording) -> u32;

    #[wasm_bindgen(method, getter = isPaused)]
    fn is_paused(this: &Recording) -> bool;

    /// Returns the indexes of the buttons that have been pressed, in order.
    #[wasm_bindgen(method, getter)]
    pub fn presses(this: &Recording) -> Vec<u32>;
}

/// Returns whether the address bar names the front page.
pub fn is_in_address() -> bool {
    is_front_address().unwrap_or(false)
}

/// Opens the front page's cluster where its recording stands. Returns `None` unless the address names the front page.
pub(super) fn open() -> Option<Run> {
    let recording = is_in_address().then(recording)?;
    Run::front(protocols::find(SLUG).ok()?, recording.elapsed_ms(), recording.is_paused()).ok()
}
