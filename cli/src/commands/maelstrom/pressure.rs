//! Notices a saturated machine, on Linux. The measurement covers all processes, so it gives a warning and changes no verdict.

use std::time::{Duration, Instant};

/// The machine is saturated if some process waits for a core during this much of the time.
const SATURATED_PERCENT: u128 = 50;
/// A shorter measurement says too little.
const PERIOD_MIN: Duration = Duration::from_secs(2);

/// A running measurement.
pub(super) struct Pressure {
    started: Instant,
    waited_us: Option<u64>,
}

impl Pressure {
    pub(super) fn start() -> Self {
        Self { started: Instant::now(), waited_us: waited_us() }
    }

    /// Returns a warning if the machine has been saturated since the start.
    pub(super) fn finish(self) -> Option<String> {
        let period = Some(self.started.elapsed()).filter(|period| *period >= PERIOD_MIN)?;
        let waited_us = waited_us()?.checked_sub(self.waited_us?)?;
        let percent = (100 * u128::from(waited_us) / period.as_micros()).min(100);
        (percent >= SATURATED_PERCENT).then(|| {
            format!("Processes on this machine waited for a core during {percent}% of the test, so latencies may be too high.")
        })
    }
}

/// Returns for how long, since the machine started, at least one process has waited for a core.
fn waited_us() -> Option<u64> {
    let text = std::fs::read_to_string("/proc/pressure/cpu").ok()?;
    text.lines().next()?.split_once("total=")?.1.parse().ok()
}
