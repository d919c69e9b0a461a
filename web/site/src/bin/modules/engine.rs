//! The browser's engine. `static/modules/engine.js` has the other side.

use js_sys::{Function, Uint8Array};
use playground_module::{Engine, Host, Import, Memory, Prepared, Yield};
use wasm_bindgen::prelude::*;

/// Takes an import's index, its arguments and the memory.
type OnCall = Closure<dyn Fn(usize, Vec<u64>, Uint8Array) -> Option<i32>>;

#[wasm_bindgen]
extern "C" {
    type Compiled;
    #[wasm_bindgen(method, catch)]
    fn instantiate(this: &Compiled, on_call: &OnCall) -> Result<Instance, JsValue>;

    type Instance;
    #[wasm_bindgen(method)]
    async fn resume(this: &Instance) -> JsValue;
    #[wasm_bindgen(method)]
    fn end(this: &Instance);
}

pub(crate) struct Process {
    instance: Instance,
    _on_call: OnCall,
}

impl Drop for Process {
    fn drop(&mut self) {
        self.instance.end();
    }
}

pub(crate) struct Browser {
    compiled: Compiled,
    imports: Vec<Import>,
}

impl Browser {
    pub(crate) fn new(module: &Prepared, compile: &Function) -> Result<Self, String> {
        let compiled = compile.call1(compile, &Uint8Array::from(&module.wasm[..]));
        let compiled =
            compiled.map_err(|error| format!("it is not valid WebAssembly: {}", message(error)))?;
        Ok(Self { compiled: compiled.unchecked_into(), imports: module.imports.clone() })
    }
}

impl Engine for Browser {
    type Instance = Process;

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

fn message(error: JsValue) -> String {
    error
        .dyn_into::<js_sys::Error>()
        .map_or("the browser is out of memory".into(), |error| error.message().into())
}
