//! The native interpreter. It is a crate of its own because it compiles C, which the page's build must not need.

use playground_engine::entry::Entry;
use playground_engine::internal::HAS_SELF_CHECKS;
use playground_program::interpreter::{
    CallError, Exception, HostFault, Interpreter, MEMORY_BYTES_MAX, POLLS_MAX, RUNTIME, math,
};
use playground_program::{Catalogue, Programs, meter};
use rquickjs::{CaughtError, Context, Ctx, Function, Persistent, Runtime};
use std::cell::Cell;
use std::hint::black_box;
use std::rc::Rc;
use std::sync::LazyLock;

/// The stack that a program may use. The smallest of a thread is 1 MiB, on Windows.
const STACK_BYTES_MAX: usize = 512 << 10;
/// The calls of an instance that have the full limits: the load, and the first call after it.
const FULL_CALLS: u32 = 2;
/// What the [`meter`] counts for a new instance, a poll, a unit of built-in work, and a byte of input or output.
const START_WORK: u64 = 5_000_000;
const POLL_WORK: u64 = 300_000;
const BUILT_IN_WORK: u64 = 3;
const BYTE_WORK: u64 = 30;
/// Built-in work is counted before it is done. A call that asks for more than this has been refused.
const BUILT_IN_UNITS_MAX: u64 = 100_000_000;
/// QuickJS's error message for a failed allocation, whether the cause is the program's limit or the machine.
const OUT_OF_MEMORY: &str = "out of memory";

/// The slug and the source of each built-in program, from `build.rs`.
const SYSTEMS: &[(&str, &str)] = &include!(concat!(env!("OUT_DIR"), "/systems.rs"));

struct QuickJs {
    /// It must be dropped before its context.
    entry_point: Persistent<Function<'static>>,
    context: Context,
    /// How often QuickJS has asked whether to stop the current call.
    polls: Rc<Cell<u32>>,
    /// The number of calls that the instance has answered, including its load.
    calls: u32,
}

/// Returns a catalogue of `protocols` and the built-in programs. The catalogue can also load users' programs.
pub fn catalogue(protocols: &'static [Entry]) -> Catalogue {
    static PROGRAMS: LazyLock<Programs> = LazyLock::new(|| programs(call));
    Catalogue::new(protocols, &PROGRAMS)
}

/// Returns a registry with the built-in programs, which calls `interpreter`. That function may pass a call on to [`call`] in another process.
pub fn programs(interpreter: Interpreter) -> Programs {
    let programs = Programs::new();
    programs.set_interpreter(interpreter);
    SYSTEMS.iter().for_each(|(slug, text)| programs.add_source(slug, text));
    programs
}

/// Passes `input` to the JavaScript runtime in this thread's QuickJS instance, and returns its output.
/// This is the native [`Interpreter`].
///
/// # Errors
/// Fails if the program throws or exceeds a limit, or if the machine runs out of memory.
pub fn call(input: &str) -> Result<String, CallError> {
    thread_local!(static INSTANCE: Cell<Option<QuickJs>> = const { Cell::new(None) });
    // An error drops the instance, and so does a load. `Interpreter` explains why, and why later calls get lower limits.
    let mut instance = INSTANCE.take().filter(|_| !input.starts_with("load")).unwrap_or_else(|| start(input));
    if instance.calls == FULL_CALLS {
        instance.context.runtime().set_memory_limit(MEMORY_BYTES_MAX / 2);
    }
    let withheld_polls = u32::from(instance.calls >= FULL_CALLS);
    instance.polls.set(withheld_polls);
    instance.calls = instance.calls.saturating_add(1);
    meter::set_interpreting(true);
    let output = instance.context.with(|ctx| {
        let entry_point = instance.entry_point.clone().restore(&ctx).expect("it is of this runtime");
        let output = entry_point.call::<_, String>((input,)).map_err(|error| blame(exception(&ctx, error)));
        let bytes = input.len() + output.as_ref().map_or(0, String::len);
        meter::add(POLL_WORK * u64::from(instance.polls.get() - withheld_polls) + BYTE_WORK * bytes as u64);
        meter::add(BUILT_IN_WORK * built_in_units(&entry_point));
        meter::set_interpreting(false);
        output
    })?;
    INSTANCE.set(Some(instance));
    Ok(output)
}

fn built_in_units(entry_point: &Function<'_>) -> u64 {
    let units = entry_point.get::<_, Function<'_>>("lastWork").and_then(|read| read.call::<_, f64>(()));
    units.map_or(0, |units| BUILT_IN_UNITS_MAX.min(units as u64))
}

/// Starts an instance, whose first call has this `input`.
fn start(input: &str) -> QuickJs {
    let is_checked = HAS_SELF_CHECKS || !input.starts_with("load-built-in ");
    meter::add(START_WORK);
    let runtime = Runtime::new().expect("there is memory for an interpreter");
    let context = Context::full(&runtime).expect("there is memory for an interpreter");
    let entry_point =
        context.with(|ctx| evaluate_runtime(&ctx, is_checked).map_err(|error| exception(&ctx, error)));
    let polls = Rc::new(Cell::new(0));
    let counted = polls.clone();
    runtime.set_interrupt_handler(Some(Box::new(move || counted.replace(counted.get() + 1) >= POLLS_MAX)));
    runtime.set_memory_limit(MEMORY_BYTES_MAX);
    runtime.set_max_stack_size(STACK_BYTES_MAX);
    QuickJs { entry_point: entry_point.expect("the runtime has no mistake"), context, polls, calls: 0 }
}

fn evaluate_runtime(ctx: &Ctx<'_>, is_checked: bool) -> rquickjs::Result<Persistent<Function<'static>>> {
    let math = Function::new(ctx.clone(), |name: String, x: f64, y: f64| math(&name, x, y))?;
    let entry_point: Function<'_> = ctx.eval::<Function<'_>, _>(RUNTIME)?.call((is_checked, math))?;
    Ok(Persistent::save(ctx, entry_point))
}

/// Classifies `exception` as a host failure if it is “out of memory” and the machine cannot allocate `MEMORY_BYTES_MAX`.
/// Any other exception is the program's own error.
fn blame(exception: Exception) -> CallError {
    let has_memory = || black_box(&mut Vec::<u8>::new()).try_reserve(MEMORY_BYTES_MAX).is_ok();
    if exception.message == OUT_OF_MEMORY && !has_memory() {
        return CallError::Host(HostFault::Stopped("this machine is out of memory".into()));
    }
    CallError::Thrown(exception)
}

fn exception(ctx: &Ctx<'_>, error: rquickjs::Error) -> Exception {
    match CaughtError::from_error(ctx, error) {
        CaughtError::Exception(thrown) => Exception {
            message: thrown.message().unwrap_or_default(),
            stack: thrown.stack().unwrap_or_default(),
        },
        // The runtime throws only errors. QuickJS throws `null` if it has no memory for one.
        CaughtError::Value(_) => Exception { message: OUT_OF_MEMORY.into(), stack: String::new() },
        CaughtError::Error(error) => Exception { message: error.to_string(), stack: String::new() },
    }
}
