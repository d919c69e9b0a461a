//! Limits how often the address is written. Safari refuses more than 100 writes in 30 s, and Chromium more than 200 in 10 s.

/// The most writes in one burst.
const BURST_MAX: f64 = 40.0;
/// After a burst, one write is allowed in each interval of this length.
pub(super) const INTERVAL_MS: u32 = 600;

/// A token bucket.
pub(super) struct RateLimit {
    tokens: f64,
    updated_ms: f64,
}

impl RateLimit {
    /// Creates a full bucket.
    pub(super) fn new(now_ms: f64) -> Self {
        Self { tokens: BURST_MAX, updated_ms: now_ms }
    }

    /// Returns the time since the last call of [`RateLimit::try_acquire`].
    pub(super) fn idle_ms(&self, now_ms: f64) -> f64 {
        now_ms - self.updated_ms
    }

    /// Returns whether a write is allowed now, and counts it if so.
    pub(super) fn try_acquire(&mut self, now_ms: f64) -> bool {
        let tokens = (self.tokens + self.idle_ms(now_ms) / f64::from(INTERVAL_MS)).min(BURST_MAX);
        let is_allowed = tokens >= 1.0;
        *self = Self { tokens: if is_allowed { tokens - 1.0 } else { tokens }, updated_ms: now_ms };
        is_allowed
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_write_in_every_frame_stays_under_safaris_limit() {
        let mut limit = RateLimit::new(0.0);
        let allowed = (0..30_000).step_by(16).filter(|ms| limit.try_acquire(f64::from(*ms))).count();
        assert_eq!(allowed, 89);
    }
}
