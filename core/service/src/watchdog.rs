//! Does work on a thread that can be abandoned. This is not for WebAssembly: the page ends its worker instead.
//!
//! The [meter](playground_program::meter) acts only between calls into a program, and misses some work within a call, such as
//! comparing two long strings. A thread cannot be killed, so an abandoned thread runs until its call returns or the process ends.
//!
//! Time is counted in ticks, not read from a clock, so suspending the process does not cause a timeout.

use playground_program::meter::Gauge;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::Duration;

const TICK: Duration = Duration::from_millis(50);
/// How long to wait for a thread's result after a stop request before abandoning the thread.
const GRACE: Duration = Duration::from_millis(500);
/// Time allowed per unit of interpreter work counted by `meter`, in nanoseconds.
/// It is 100 times the typical cost, to allow for slow or busy machines.
const UNIT_NS: u64 = 100;

/// A callback that returns whether the work has been cancelled. Once it has returned `true`, it must keep doing so.
pub type StopTest = Arc<dyn Fn() -> bool + Send + Sync>;

/// Runs a closure on a separate thread, and abandons the thread if it exceeds a time limit.
#[derive(Clone)]
pub struct Watchdog {
    pub(crate) should_stop: StopTest,
    /// How far the time spent in the interpreter may exceed its allowance of `UNIT_NS` per unit of counted work.
    pub(crate) unexplained_max: Duration,
    /// Maximum total running time of the closure.
    pub(crate) total_max: Duration,
}

/// The reason why a closure run by a `Watchdog` produced no result.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Abandoned {
    /// A stop was requested, and the closure did not return within the grace period.
    Stopped,
    /// The closure exceeded a time limit.
    TooSlow,
    /// The closure panicked, or its thread could not be started.
    Broken,
}

impl Abandoned {
    /// Returns a phrase for error messages, such as “the test was stopped before its end”.
    pub(crate) const fn clause(self) -> &'static str {
        match self {
            Self::Stopped => "the test was stopped before its end",
            Self::TooSlow => "the test was abandoned, because the program takes too long",
            Self::Broken => "the test has ended with an internal error",
        }
    }
}

impl Watchdog {
    /// Creates a watchdog without a limit on the total time.
    pub fn new(should_stop: StopTest) -> Self {
        Self { should_stop, unexplained_max: Duration::from_secs(5), total_max: Duration::MAX }
    }

    /// Runs `action` on a new thread with a fresh interpreter and an empty cache. Calls `on_tick` every 50 ms while waiting for the result.
    ///
    /// # Errors
    /// `action` did not stop when asked to, timed out, panicked, or could not be started.
    pub fn run<T: Send + 'static>(
        &self,
        action: impl FnOnce() -> T + Send + 'static,
        mut on_tick: impl FnMut(),
    ) -> Result<T, Abandoned> {
        let (gauge, (sender, result)) = (Arc::new(Gauge::default()), channel());
        let shared = gauge.clone();
        spawn(move || {
            shared.attach();
            _ = sender.send(action());
        });
        let mut excess = ExcessTime::default();
        let result = wait(&result, &*self.should_stop, |waited| {
            on_tick();
            excess.tick(gauge.work(), gauge.is_interpreting()) > self.unexplained_max
                || waited > self.total_max
        });
        gauge.abandon();
        result
    }
}

/// Runs `action` on a detached thread. If spawning fails, `action` is dropped with its channel senders, which [`wait`] reports as an error.
pub(crate) fn spawn(action: impl FnOnce() + Send + 'static) {
    _ = std::thread::Builder::new().spawn(action);
}

/// Waits for another thread's result. Every `TICK`, calls `is_late` with the time waited so far, and gives up if it returns `true`.
pub(crate) fn wait<T>(
    result: &Receiver<T>,
    should_stop: &dyn Fn() -> bool,
    mut is_late: impl FnMut(Duration) -> bool,
) -> Result<T, Abandoned> {
    let mut waited = Duration::ZERO;
    loop {
        match result.recv_timeout(TICK) {
            Ok(result) => return Ok(result),
            Err(RecvTimeoutError::Disconnected) => return Err(Abandoned::Broken),
            Err(RecvTimeoutError::Timeout) => waited += TICK,
        }
        if should_stop() {
            return result.recv_timeout(GRACE).map_err(|_| Abandoned::Stopped);
        }
        if is_late(waited) {
            return Err(Abandoned::TooSlow);
        }
    }
}

/// Tracks how far a thread's time in the interpreter exceeds its allowance of `UNIT_NS` per unit of counted work.
/// Unused allowance cannot be saved for later.
#[derive(Default)]
struct ExcessTime {
    work: u64,
    unexplained: Duration,
}

impl ExcessTime {
    /// Records that one `TICK` has elapsed, and returns the excess time so far. `work` is the thread's cumulative count of work units.
    fn tick(&mut self, work: u64, is_interpreting: bool) -> Duration {
        let explained = Duration::from_nanos((work - self.work).saturating_mul(UNIT_NS));
        let spent = if is_interpreting { TICK } else { Duration::ZERO };
        *self = Self { work, unexplained: (self.unexplained + spent).saturating_sub(explained) };
        self.unexplained
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_time_in_the_interpreter_without_counted_work_adds_up() {
        let unexplained_ms = |work_per_tick: u64, is_interpreting| {
            let (mut excess, earlier) = (ExcessTime::default(), 1 << 40);
            for tick in 0..=10 {
                excess.tick(earlier + tick * work_per_tick, is_interpreting);
            }
            excess.unexplained.as_millis()
        };
        assert_eq!([0, 100_000, 500_000].map(|work| unexplained_ms(work, true)), [500, 400, 0]);
        assert_eq!(unexplained_ms(0, false), 0);
    }

    #[test]
    fn work_that_never_returns_is_abandoned_with_the_cause() {
        let usual = Watchdog::new(Arc::new(|| false));
        for (watchdog, wanted) in [
            (Watchdog::new(Arc::new(|| true)), Abandoned::Stopped),
            (Watchdog { total_max: TICK, ..usual.clone() }, Abandoned::TooSlow),
        ] {
            let (_sender, never) = channel::<()>();
            assert_eq!(watchdog.run(move || never.recv(), || ()), Err(wanted));
        }
        assert_eq!(usual.run::<()>(|| panic!("a bug"), || ()), Err(Abandoned::Broken));
    }
}
