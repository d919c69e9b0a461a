//! A retry budget as a token bucket: Brooker, *Fixing retries with token buckets and circuit breakers* (2022).
//!
//! Each retry takes a token, and each answer returns a fraction of one. While most requests succeed, every failed one can be
//! retried. When none succeeds, the bucket soon empties and retries add almost no load.

/// Capacity of the bucket, in retries.
pub const FULL: u32 = 2;

/// One client's budget.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Budget {
    /// Tokens left, in hundredths of a retry.
    pub hundredths: u32,
    /// Number of requests answered since the budget was created.
    pub answered: u32,
    /// Number of retries since the budget was created.
    pub retries: u32,
}

impl Default for Budget {
    fn default() -> Self {
        Self { hundredths: 100 * FULL, answered: 0, retries: 0 }
    }
}

impl Budget {
    /// Records an answer and adds `per_cent` hundredths of a token, up to the capacity.
    pub fn earn(&mut self, per_cent: u64) {
        self.answered = self.answered.saturating_add(1);
        self.hundredths = self.hundredths.saturating_add(per_cent as u32).min(100 * FULL);
    }

    /// Returns whether the bucket holds enough for a retry.
    pub const fn has_token(&self) -> bool {
        self.hundredths >= 100
    }

    /// Records a retry and removes one token, or what is left of one.
    pub fn spend(&mut self) {
        self.retries = self.retries.saturating_add(1);
        self.hundredths = self.hundredths.saturating_sub(100);
    }

    /// Returns whether the retries so far are covered by one full bucket plus the tokens that answers have earned.
    pub fn is_kept(&self, per_cent: u64) -> bool {
        100 * u64::from(self.retries) <= u64::from(100 * FULL) + per_cent * u64::from(self.answered)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ten_answers_pay_for_one_retry() {
        let mut budget = Budget::default();
        for _ in 0..FULL {
            assert!(budget.has_token());
            budget.spend();
        }
        assert!(!budget.has_token());
        (0..9).for_each(|_| budget.earn(10));
        assert!(!budget.has_token());
        budget.earn(10);
        assert!(budget.has_token() && budget.is_kept(10));
        budget.spend();
        assert!(budget.is_kept(10));
        budget.spend();
        assert!(!budget.is_kept(10), "nobody paid for that one");
    }
}
