//! Keeps Go's `signal.Notify` from starving a program.
//!
//! WASI has no signals, and Go waits for one by spinning. Its scheduler is then never idle, and so never looks for input. The functions
//! that wait are therefore made to return at once. They are found by name.

use wasm_encoder::Function;
use wasmparser::{CustomSectionReader, KnownCustom, Name};

/// Names of the Go functions that busy-wait for signals: the signal goroutine's loop, and the one in which `signal.Stop` waits for it.
const SIGNAL_WAITS: [&str; 2] = ["os_signal.loop", "os_signal.signalWaitUntilIdle"];
/// Index of the WebAssembly global that holds Go's stack pointer.
const STACK_POINTER: u32 = 0;

/// Returns the indices of the functions listed in `SIGNAL_WAITS`, or an empty list if `section` is not the module's name section.
pub(crate) fn signal_waits(section: &CustomSectionReader<'_>) -> Vec<u32> {
    let KnownCustom::Name(subsections) = section.as_known() else { return vec![] };
    let functions = subsections.map_while(Result::ok).find_map(|subsection| match subsection {
        Name::Function(names) => Some(names),
        _ => None,
    });
    let names = functions.into_iter().flatten().map_while(Result::ok);
    names.filter(|own| SIGNAL_WAITS.contains(&own.name)).map(|own| own.index).collect()
}

/// Returns a no-op function in Go's calling convention: it pops its return address, and returns 0, which means that it did not block.
pub(crate) fn empty_function() -> Function {
    let mut function = Function::new([]);
    let mut code = function.instructions();
    code.global_get(STACK_POINTER).i32_const(8).i32_add().global_set(STACK_POINTER).i32_const(0).end();
    function
}
