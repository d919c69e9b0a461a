//! Runs a module in wasmi. A call suspends its instance by an error, from which wasmi can resume.

use crate::{STACK_BYTES, invalid};
use playground_module::{Engine, Host, Import, Prepared, Yield};
use wasmi::{
    AsContextMut, Config, Error, Extern, Func, FuncType, Memory, Module, ResumableCall,
    ResumableCallHostTrap, Store, TrapCode, Val,
};

const RECURSION_DEPTH_MAX: usize = 200_000;

/// An engine that interprets a module with wasmi. It starts immediately, but runs more slowly than compiled code.
pub struct Interpreter {
    module: Module,
    imports: Vec<Import>,
}

pub struct Instance {
    store: Store<Context>,
    start: Func,
    suspended: Option<ResumableCallHostTrap>,
}

struct Context {
    host: Host,
    memory: Option<Memory>,
    /// The imported function that the instance called last, and its arguments, kept so that a suspended call can be retried.
    call: Option<(Import, Vec<u64>)>,
}

impl Engine for Interpreter {
    type Instance = Instance;

    fn new(prepared: &Prepared) -> Result<Self, String> {
        let mut config = Config::default();
        config.set_max_recursion_depth(RECURSION_DEPTH_MAX).set_max_stack_height(STACK_BYTES);
        let module = Module::new(&wasmi::Engine::new(&config), &prepared.wasm).map_err(invalid)?;
        Ok(Self { module, imports: prepared.imports.clone() })
    }

    fn instantiate(&self, host: Host) -> Result<Instance, String> {
        let mut store = Store::new(self.module.engine(), Context { host, memory: None, call: None });
        let types = self.module.imports().filter_map(|own| own.ty().func().cloned());
        let imports =
            Vec::from_iter(types.zip(&self.imports).map(|(ty, import)| function(&mut store, ty, *import)));
        let instance =
            wasmi::Instance::new(&mut store, &self.module, &imports).map_err(|error| error.to_string())?;
        store.data_mut().memory = instance.get_memory(&store, "memory");
        let start = *instance.get_typed_func::<(), ()>(&store, "_start").map_err(invalid)?.func();
        Ok(Instance { store, start, suspended: None })
    }

    async fn resume(&self, Instance { store, start, suspended }: &mut Instance) -> Yield {
        let progress = match suspended.take() {
            None => start.call_resumable(store, &[], &mut []),
            Some(call) => match answer(&mut *store) {
                Some(result) => call.resume(store, &[result], &mut []),
                None => Ok(ResumableCall::HostTrap(call)),
            },
        };
        match progress {
            Ok(ResumableCall::HostTrap(call)) => {
                *suspended = Some(call);
                Yield::Suspended
            }
            Ok(_) => Yield::Returned,
            Err(error) if error.as_trap_code() == Some(TrapCode::StackOverflow) => Yield::StackOverflow,
            Err(_) => Yield::Trapped,
        }
    }
}

fn function(store: &mut Store<Context>, ty: FuncType, import: Import) -> Extern {
    Extern::Func(Func::new(store, ty, move |mut caller, arguments, results| {
        let numbers = arguments.iter().filter_map(|own| own.i64().or(own.i32().map(i64::from)));
        caller.data_mut().call = Some((import, numbers.map(i64::cast_unsigned).collect()));
        results.fill(answer(caller).ok_or_else(|| Error::new("suspended"))?);
        Ok(())
    }))
}

/// Executes the instance's most recent import call on the host. Returns its result, or `None` if the instance must be suspended.
fn answer(mut store: impl AsContextMut<Data = Context>) -> Option<Val> {
    let memory = store.as_context().data().memory.expect("a prepared module exports its memory");
    let (mut bytes, Context { host, call, .. }) = memory.data_and_store_mut(store.as_context_mut());
    let (import, arguments) = call.as_ref().expect("there has been a call");
    host.call(*import, arguments, &mut bytes).map(Val::I32)
}
