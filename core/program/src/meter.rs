//! Counts the work of a thread's calls into programs, and cuts a run off between two calls.
//!
//! A cut-off unwinds the stack. So no call returns an error for it, which would be cached and blamed on the program. WebAssembly
//! cannot unwind: the page ends its worker instead.

use std::cell::{Cell, OnceCell, RefCell};
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering::Relaxed};

/// The simulator's work for a call, cached or not, and for each byte of its input.
const CALL_WORK: u64 = 2_000;
const BYTE_WORK: u64 = 3;

type StopTest = Box<dyn Fn(u64) -> bool>;

thread_local! {
    static WORK: Cell<u64> = const { Cell::new(0) };
    static SHOULD_STOP: RefCell<Option<StopTest>> = const { RefCell::new(None) };
    static GAUGE: OnceCell<Arc<Gauge>> = const { OnceCell::new() };
}

struct CutOff;

/// Lets a supervising thread read how much work another thread has done, and stop that thread.
#[derive(Default)]
pub struct Gauge {
    work: AtomicU64,
    is_interpreting: AtomicBool,
    is_abandoned: AtomicBool,
}

impl Gauge {
    /// Installs this gauge for the current thread, unless the thread already has a gauge.
    pub fn attach(self: Arc<Self>) {
        GAUGE.with(|own| _ = own.set(self));
    }

    /// Asks the monitored thread to stop. That thread unwinds its stack the next time it enters the interpreter.
    pub fn abandon(&self) {
        self.is_abandoned.store(true, Relaxed);
    }

    /// Returns the work units that the monitored thread has used so far, excluding any interpreter call still in progress.
    pub fn work(&self) -> u64 {
        self.work.load(Relaxed)
    }

    /// Returns whether the monitored thread is currently executing JavaScript.
    pub fn is_interpreting(&self) -> bool {
        self.is_interpreting.load(Relaxed)
    }
}

/// Records in this thread's [`Gauge`] that the thread is entering (`true`) or leaving the interpreter.
/// On entry, unwinds the stack instead if `Gauge::abandon` has been called.
pub fn set_interpreting(is_interpreting: bool) {
    GAUGE.with(|own| {
        if let Some(gauge) = own.get() {
            if is_interpreting && gauge.is_abandoned.load(Relaxed) {
                resume_unwind(Box::new(CutOff));
            }
            gauge.work.store(WORK.get(), Relaxed);
            gauge.is_interpreting.store(is_interpreting, Relaxed);
        }
    });
}

/// Runs `action`, calling `should_stop` with the thread's total work units before each call into a program.
/// If `should_stop` returns `true` or the thread is abandoned, aborts `action` and returns `None`. Any `Session` it used must then be dropped.
pub fn watch<T>(should_stop: impl Fn(u64) -> bool + 'static, action: impl FnOnce() -> T) -> Option<T> {
    let outer = SHOULD_STOP.replace(Some(Box::new(should_stop)));
    let result = catch_unwind(AssertUnwindSafe(action));
    SHOULD_STOP.set(outer);
    match result {
        Err(panic) if !panic.is::<CutOff>() => resume_unwind(panic),
        result => result.ok(),
    }
}

/// Counts work. A unit takes roughly a nanosecond.
pub fn add(work: u64) {
    WORK.set(WORK.get().saturating_add(work));
}

/// Charges the work for one call into a program with `input`, and unwinds to [`watch`] if its `should_stop` returns `true`.
pub(crate) fn begin_call(input: &str) {
    add(CALL_WORK + BYTE_WORK * input.len() as u64);
    if SHOULD_STOP.with_borrow(|test| test.as_ref().is_some_and(|should_stop| should_stop(WORK.get()))) {
        resume_unwind(Box::new(CutOff));
    }
}
