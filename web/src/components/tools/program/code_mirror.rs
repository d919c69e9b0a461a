//! The binding to CodeMirror. `static/programs/editor.js` implements and documents these functions.

use std::cell::OnceCell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use web_sys::Element;

// Lines count from 1, and 0 means no line.
#[wasm_bindgen]
extern "C" {
    #[derive(Clone, PartialEq)]
    pub(super) type Editor;

    #[wasm_bindgen(catch, js_namespace = playgroundLoader, js_name = createEditor)]
    pub(super) async fn create_editor(
        parent: &Element,
        text: &str,
        on_change: JsValue,
        on_test: JsValue,
        on_breakpoints: JsValue,
    ) -> Result<JsValue, JsValue>;

    #[wasm_bindgen(method, js_name = setText)]
    pub(super) fn set_text(this: &Editor, text: &str);

    #[wasm_bindgen(method, js_name = setError)]
    pub(super) fn set_error(this: &Editor, line: u32, message: &str);

    #[wasm_bindgen(method, js_name = markLine)]
    pub(super) fn mark_line(this: &Editor, line: u32);

    #[wasm_bindgen(method, js_name = goToLine)]
    pub(super) fn go_to_line(this: &Editor, line: u32);

    #[wasm_bindgen(method, js_name = markRun)]
    pub(super) fn mark_run(this: &Editor, lines: &[u32], target: u32);
}

/// Holds the CodeMirror editor and its DOM element once loaded. They outlive the panel, which preserves the cursor and the undo history.
#[derive(Clone, Default, PartialEq)]
pub(super) struct EditorSlot(pub(super) Rc<OnceCell<(Editor, Element)>>);
