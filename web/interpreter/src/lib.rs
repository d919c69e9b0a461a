//! The interpreter of the page, its worker and the npm package. `static/programs/interpreter.js` is the JavaScript side.

use js_sys::{Array, Function, Promise, Reflect};
use playground_program::Programs;
use playground_program::catalogue::PROGRAM_NAMES;
use playground_program::interpreter::{
    CallError, Exception, HostFault, Interpreter, MEMORY_BYTES_MAX, POLLS_MAX, math,
};
use std::cell::OnceCell;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

thread_local!(static ENTRY_POINT: OnceCell<Function> = const { OnceCell::new() });

fn is_connected() -> bool {
    ENTRY_POINT.with(|cell| cell.get().is_some())
}

/// Starts QuickJS by calling `load`, the JavaScript function `loadInterpreter`, unless QuickJS is already running.
///
/// # Errors
/// `load` fails.
pub async fn connect(load: &Function) -> Result<Interpreter, JsValue> {
    if !is_connected() {
        let math = Closure::<dyn Fn(String, f64, f64) -> f64>::new(|name: String, x, y| math(&name, x, y));
        let arguments = Array::of3(&math.into_js_value(), &MEMORY_BYTES_MAX.into(), &POLLS_MAX.into());
        let loading: Promise = load.apply(&JsValue::NULL, &arguments)?.unchecked_into();
        let entry_point = JsFuture::from(loading).await?;
        _ = ENTRY_POINT.with(|cell| cell.set(entry_point.unchecked_into()));
    }
    Ok(call)
}

/// Adds the built-in programs' source code to `programs`. `systems` is the object exported by `systems.js`, which maps slugs to sources.
pub fn add_sources(programs: &Programs, systems: &JsValue) {
    for &(slug, _) in PROGRAM_NAMES {
        if let Some(text) = Reflect::get(systems, &slug.into()).ok().and_then(|own| own.as_string()) {
            programs.add_source(slug, &text);
        }
    }
}

/// Passes `input` to QuickJS and returns its output. This is the [`Interpreter`] returned by [`connect`], which must be called first.
///
/// # Errors
/// The program throws or exceeds a limit, or the interpreter itself fails.
pub fn call(input: &str) -> Result<String, CallError> {
    let output =
        ENTRY_POINT.with(|cell| cell.get().expect("it is connected").call1(&JsValue::NULL, &input.into()));
    output.map(|text| text.as_string().unwrap_or_default()).map_err(|thrown| {
        let text = |key: &str| {
            Reflect::get(&thrown, &key.into()).ok().and_then(|own| own.as_string()).unwrap_or_default()
        };
        if Reflect::get(&thrown, &"isOfProgram".into()).is_ok_and(|flag| flag.is_truthy()) {
            CallError::Thrown(Exception { message: text("message"), stack: text("stack") })
        } else {
            CallError::Host(HostFault::Stopped(text("message")))
        }
    })
}
