//! A node's local clock: offset, drift, jumps and slewing, in integer arithmetic.

use crate::base::action::CLOCK_SPEED_MAX_PERCENT;
use crate::base::time::{LocalTime, Time};
use std::hash::{Hash, Hasher};

/// Maximum drift in either direction, in parts per million.
pub(super) const DRIFT_MAX_PPM: i32 = 500_000;

/// Maximum rate change from slewing, on top of the drift, in parts per million.
const SLEW_MAX_PPM: u32 = 400_000;

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Clock {
    /// True time of the last change of offset, drift or slew.
    base: Time,
    /// Local time minus true time at `base`, in microseconds.
    offset_us: i64,
    /// Drift, in parts per million.
    ppm: i32,
    /// Correction still to be slewed at `base`, in microseconds. Negative if the clock must lose time.
    slew_us: i64,
    /// Rate of the slew, in parts per million.
    slew_ppm: u32,
}

/// The slew fields are hashed only while there is a slew.
impl Hash for Clock {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.base, self.offset_us, self.ppm).hash(hasher);
        if self.slew_us != 0 {
            (self.slew_us, self.slew_ppm).hash(hasher);
        }
    }
}

impl Clock {
    pub(super) fn error_us(&self, now: Time) -> i64 {
        let drifted = scaled(now.since(self.base), self.ppm.unsigned_abs(), MILLION).cast_signed();
        let slewed = self.slew_us - self.slew_left_us(now);
        self.offset_us.saturating_add(drifted * i64::from(self.ppm.signum())).saturating_add(slewed)
    }

    pub(super) fn drift_ppm(&self) -> i32 {
        self.ppm
    }

    /// Returns the time that the clock still has to gain by slewing. Negative if it must lose time.
    pub(super) fn slew_left_us(&self, now: Time) -> i64 {
        if self.slew_us == 0 {
            return 0;
        }
        let done = scaled(now.since(self.base), self.slewing_ppm(), MILLION).min(self.slew_us.unsigned_abs());
        self.slew_us - done.cast_signed() * self.slew_us.signum()
    }

    pub(super) fn read(&self, now: Time) -> LocalTime {
        if self.offset_us == 0 && self.ppm == 0 && self.slew_us == 0 {
            return LocalTime(now.us());
        }
        LocalTime(now.us().saturating_add_signed(self.error_us(now)))
    }

    /// Returns the effective slew rate. It is capped at 4/5 of the clock's speed, so that a slow clock never runs backwards.
    fn slewing_ppm(&self) -> u32 {
        self.slew_ppm.min(MILLION.saturating_add_signed(self.ppm) / 5 * 4)
    }

    pub(super) fn is_stopped(&self) -> bool {
        self.ppm == -MILLION.cast_signed()
    }

    /// Returns the true time at which the clock will have advanced by `local_us`. For a stopped clock this is `local_us` after
    /// [`Time::NEVER`], which preserves the remaining duration.
    pub(super) fn due(&self, now: Time, local_us: u64) -> Time {
        if self.is_stopped() { Time::NEVER.after(local_us) } else { now.after(self.true_us(now, local_us)) }
    }

    /// Returns the local time that remains until `due`, a result of [`Self::due`].
    pub(super) fn left_us(&self, now: Time, due: Time) -> u64 {
        if self.is_stopped() {
            due.since(Time::NEVER)
        } else {
            due.since(now).saturating_add_signed(self.error_us(due.max(now)) - self.error_us(now))
        }
    }

    /// Returns the true duration in which the clock advances by `local_us` from `now`. The clock must not be stopped.
    fn true_us(&self, now: Time, local_us: u64) -> u64 {
        let left_us = self.slew_left_us(now);
        if left_us == 0 {
            return self.unslewed_us(local_us);
        }
        let slew_ppm = self.slewing_ppm().cast_signed() * left_us.signum() as i32;
        let rate = MILLION.saturating_add_signed(self.ppm + slew_ppm);
        let slewing_us = scaled(left_us.unsigned_abs(), MILLION, self.slewing_ppm());
        match local_us.checked_sub(scaled(slewing_us, rate, MILLION)) {
            Some(after_us) => slewing_us.saturating_add(self.unslewed_us(after_us)),
            None => scaled(local_us, MILLION, rate),
        }
    }

    fn unslewed_us(&self, local_us: u64) -> u64 {
        if self.ppm == 0 {
            return local_us;
        }
        scaled(local_us, MILLION, MILLION.saturating_add_signed(self.ppm))
    }

    pub(super) fn jump(&mut self, now: Time, by_us: i64) {
        self.rebase(now);
        self.offset_us = self.offset_us.saturating_add(by_us);
    }

    pub(super) fn set_drift(&mut self, now: Time, ppm: i32) {
        self.rebase(now);
        self.ppm = ppm.clamp(-DRIFT_MAX_PPM, DRIFT_MAX_PPM);
    }

    pub(super) fn set_speed(&mut self, now: Time, percent: u8) {
        self.rebase(now);
        self.ppm = (i32::from(percent.min(CLOCK_SPEED_MAX_PERCENT)) - 100) * 10_000;
    }

    /// Runs the clock faster or slower until it has gained `by_us`, or lost it if negative. Replaces any unfinished slew.
    pub(super) fn slew(&mut self, now: Time, by_us: i64, ppm: u32) {
        self.rebase(now);
        (self.slew_us, self.slew_ppm) = (by_us, ppm.clamp(1, SLEW_MAX_PPM));
    }

    fn rebase(&mut self, now: Time) {
        let left_us = self.slew_left_us(now);
        self.offset_us = self.error_us(now);
        (self.base, self.slew_us) = (now, left_us);
    }
}

const MILLION: u32 = 1_000_000;

/// Returns `value · by / of`, rounded down and at most `u64::MAX`.
fn scaled(value: u64, by: u32, of: u32) -> u64 {
    u64::try_from(u128::from(value) * u128::from(by) / u128::from(of)).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scaling_is_exact() {
        assert_eq!(scaled(1_999_999, 1, MILLION), 1);
        assert_eq!(scaled(u64::MAX, MILLION, 1_500_000), u64::MAX / 3 * 2);
        assert_eq!(scaled(u64::MAX, MILLION, 999_999), u64::MAX);
    }

    #[test]
    fn a_fast_clock_gains_and_its_timers_fire_early() {
        let mut clock = Clock::default();
        clock.set_drift(Time(1_000_000), 100_000);
        assert_eq!(clock.read(Time(2_000_000)), LocalTime(2_100_000));
        assert_eq!(clock.true_us(Time(2_000_000), 1_100_000), 1_000_000);
    }

    #[test]
    fn a_slewed_clock_never_runs_backwards_and_ends_where_it_should() {
        let mut clock = Clock::default();
        clock.jump(Time(0), 30_000);
        clock.slew(Time(0), -30_000, 100_000);
        let at = |ms: u64| (clock.read(Time(ms * 1_000)).0, clock.slew_left_us(Time(ms * 1_000)));
        assert_eq!(
            [0, 100, 300, 900].map(at),
            [(30_000, -30_000), (120_000, -20_000), (300_000, 0), (900_000, 0)]
        );
        // While slewed, 90 ms of local time take 100 ms; 370 ms end 100 ms after the slew does.
        assert_eq!([90_000, 370_000].map(|local_us| clock.true_us(Time(0), local_us)), [100_000, 400_000]);
        let before = clock.read(Time(100_000));
        clock.slew(Time(100_000), 0, 100_000);
        assert_eq!((clock.read(Time(100_000)), clock.error_us(Time(200_000))), (before, 20_000));
    }

    #[test]
    fn a_very_slow_clock_that_is_slewed_back_still_runs_forwards() {
        let mut clock = Clock::default();
        clock.slew(Time(0), -1_000_000, SLEW_MAX_PPM);
        clock.set_speed(Time(0), 10);
        assert_eq!(clock.read(Time(1_000_000)), LocalTime(20_000));
        assert_eq!(clock.due(Time(0), 20_000), Time(1_000_000));
    }

    #[test]
    fn a_jump_leaves_a_slew_as_it_is() {
        let mut clock = Clock::default();
        clock.slew(Time(0), 10_000, 100_000);
        clock.jump(Time(50_000), 7);
        clock.set_drift(Time(60_000), 0);
        assert_eq!((clock.error_us(Time(60_000)), clock.error_us(Time(500_000))), (6_007, 10_007));
    }

    #[test]
    fn a_jump_keeps_what_drift_gained_before() {
        let mut clock = Clock::default();
        clock.set_drift(Time(0), -500_000);
        clock.jump(Time(1_000_000), 7);
        clock.set_drift(Time(1_000_000), 0);
        assert_eq!(clock.read(Time(3_000_000)), LocalTime(2_500_007));
    }
}
