//! The engines with which `quorum` runs modules. `docs/performance.md` compares them.

#[cfg(feature = "wasmtime")]
mod compiler;
mod interpreter;

#[cfg(feature = "wasmtime")]
pub use compiler::Compiler;
pub use interpreter::Interpreter;

/// The fastest engine of this build.
#[cfg(feature = "wasmtime")]
pub type NativeEngine = Compiler;
/// The fastest engine of this build.
#[cfg(not(feature = "wasmtime"))]
pub type NativeEngine = Interpreter;

/// The size of an instance's stack.
const STACK_BYTES: usize = 16 << 20;

fn invalid(error: impl std::fmt::Display) -> String {
    format!("it is not valid WebAssembly: {error:#}")
}
