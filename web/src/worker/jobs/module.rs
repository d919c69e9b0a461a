//! Tests a module on the browser's WebAssembly engine. `static/modules/engine.js` creates and runs the instances.

use js_sys::{RangeError, TypeError, Uint8Array};
use playground_module::{Engine, Host, Import, Memory, Prepared, Yield};
use wasm_bindgen::prelude::*;

/// The task that tests a WASI module on the browser's WebAssembly engine.
pub type TestModule = playground_service::module::TestModule<Browser>;

/// A callback invoked when the module calls an imported function. Receives the import's index, the arguments and the module's memory.
type OnCall = Closure<dyn Fn(usize, Vec<u64>, Uint8Array) -> Option<i32>>;

#[wasm_bindgen]
extern "C" {
    /// Compiles a WebAssembly module. Defined only in a Web Worker, since running a module would block the page; elsewhere it throws a `TypeError`.
    #[wasm_bindgen(catch, js_namespace = playgroundLoader, js_name = compileModule)]
    fn compile_module(wasm: &[u8]) -> Result<Compiled, JsValue>;

    type Compiled;
    #[wasm_bindgen(method, catch)]
    fn instantiate(this: &Compiled, on_call: &OnCall) -> Result<Instance, JsValue>;

    type Instance;
    #[wasm_bindgen(method)]
    async fn resume(this: &Instance) -> JsValue;
    #[wasm_bindgen(method)]
    fn end(this: &Instance);
}

/// A running instance of a module.
pub struct Process {
    instance: Instance,
    _on_call: OnCall,
}

impl Drop for Process {
    fn drop(&mut self) {
        self.instance.end();
    }
}

/// A module that the browser has compiled.
pub struct Browser {
    compiled: Compiled,
    imports: Vec<Import>,
}

impl Engine for Browser {
    type Instance = Process;

    fn new(module: &Prepared) -> Result<Self, String> {
        match compile_module(&module.wasm) {
            Ok(compiled) => Ok(Self { compiled, imports: module.imports.clone() }),
            Err(error) if error.is_instance_of::<TypeError>() => {
                Err("a worker could not be loaded. Check the connection, and test again".into())
            }
            Err(error) => Err(format!("it is not valid WebAssembly: {}", message(error))),
        }
    }

    fn instantiate(&self, host: Host) -> Result<Self::Instance, String> {
        let imports = self.imports.clone();
        let on_call = OnCall::new(move |index: usize, arguments: Vec<u64>, bytes: Uint8Array| {
            host.call(imports[index], &arguments, &mut View { size: bytes.length() as usize, bytes })
        });
        Ok(Process { instance: self.compiled.instantiate(&on_call).map_err(message)?, _on_call: on_call })
    }

    async fn resume(&self, Process { instance, .. }: &mut Process) -> Yield {
        match instance.resume().await.as_string().as_deref() {
            Some("suspended") => Yield::Suspended,
            Some("returned") => Yield::Returned,
            Some("overflow") => Yield::StackOverflow,
            _ => Yield::Trapped,
        }
    }
}

struct View {
    bytes: Uint8Array,
    size: usize,
}

impl Memory for View {
    fn size(&self) -> usize {
        self.size
    }

    fn read(&self, address: usize, bytes: &mut [u8]) {
        self.bytes.subarray(address as u32, (address + bytes.len()) as u32).copy_to(bytes);
    }

    fn write(&mut self, address: usize, bytes: &[u8]) {
        self.bytes.subarray(address as u32, (address + bytes.len()) as u32).copy_from(bytes);
    }
}

/// Returns the message of a JavaScript error caused by the module.
/// Panics if the browser ran out of memory, so that this is reported as a worker failure and not blamed on the module.
fn message(error: JsValue) -> String {
    // Firefox throws a string when it is out of memory.
    let error = error.dyn_into::<js_sys::Error>().ok().filter(|error| !error.is_instance_of::<RangeError>());
    error.expect("the browser is out of memory").message().into()
}
