//! The native interpreter. It is a crate of its own because it compiles C, which the page's build must not need.

use playground_program::interpreter::{Exception, MEMORY_BYTES_MAX, POLLS_MAX, RUNTIME, math};
use rquickjs::{CaughtError, Context, Ctx, Function, Persistent, Runtime};
use std::cell::Cell;
use std::rc::Rc;

/// The stack that a program may use. The smallest of a thread is 1 MiB, on Windows.
const STACK_BYTES_MAX: usize = 512 << 10;

struct QuickJs {
    /// It must be dropped before its context.
    entry_point: Persistent<Function<'static>>,
    context: Context,
    /// How often QuickJS has asked whether to stop the current call.
    polls: Rc<Cell<u32>>,
}

/// Lets this process load programs.
pub fn install() {
    playground_program::install(call);
}

/// The [`Interpreter`](playground_program::interpreter::Interpreter).
///
/// # Errors
/// The call throws, or exceeds a limit.
pub fn call(input: &str) -> Result<String, Exception> {
    thread_local!(static INSTANCE: Cell<Option<QuickJs>> = const { Cell::new(None) });
    // An error drops the instance, because its garbage would count towards the next call's memory.
    let instance = INSTANCE.take().unwrap_or_else(start);
    instance.polls.set(0);
    let output = instance.context.with(|ctx| {
        let output = instance.entry_point.clone().restore(&ctx).and_then(|function| function.call((input,)));
        output.map_err(|error| exception(&ctx, error))
    })?;
    INSTANCE.set(Some(instance));
    Ok(output)
}

fn start() -> QuickJs {
    let runtime = Runtime::new().expect("there is memory for an interpreter");
    let context = Context::full(&runtime).expect("there is memory for an interpreter");
    let entry_point = context.with(|ctx| evaluate_runtime(&ctx).map_err(|error| exception(&ctx, error)));
    let polls = Rc::new(Cell::new(0));
    let counted = polls.clone();
    runtime.set_interrupt_handler(Some(Box::new(move || counted.replace(counted.get() + 1) >= POLLS_MAX)));
    runtime.set_memory_limit(MEMORY_BYTES_MAX);
    runtime.set_max_stack_size(STACK_BYTES_MAX);
    QuickJs { entry_point: entry_point.expect("the runtime has no mistake"), context, polls }
}

fn evaluate_runtime(ctx: &Ctx<'_>) -> rquickjs::Result<Persistent<Function<'static>>> {
    let math = Function::new(ctx.clone(), |name: String, x: f64, y: f64| math(&name, x, y))?;
    let entry_point: Function<'_> = ctx.eval::<Function<'_>, _>(RUNTIME)?.call((math,))?;
    Ok(Persistent::save(ctx, entry_point))
}

fn exception(ctx: &Ctx<'_>, error: rquickjs::Error) -> Exception {
    match CaughtError::from_error(ctx, error) {
        CaughtError::Exception(thrown) => Exception {
            message: thrown.message().unwrap_or_default(),
            stack: thrown.stack().unwrap_or_default(),
        },
        // The runtime throws only errors. QuickJS throws `null` if it has no memory for one.
        CaughtError::Value(_) => Exception { message: "out of memory".into(), stack: String::new() },
        CaughtError::Error(error) => Exception { message: error.to_string(), stack: String::new() },
    }
}
