//! A circuit breaker without a network: it is told how calls end, and says whether the next may pass (Nygard 2007 §5.2).

/// The state of a breaker: closed, open or half-open.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub enum Phase {
    /// Calls pass.
    #[default]
    Closed,
    /// Calls fail at once.
    Open,
    /// A few trial calls pass, to test whether the server has recovered.
    HalfOpen {
        /// Trial calls under way.
        running: u32,
        /// Calls that succeeded.
        successes: u32,
        /// The number of successful calls that began before the breaker became half-open. Only a faulty variant counts such calls.
        late: u32,
    },
}

/// The thresholds at which a breaker changes its phase.
#[derive(Debug, Clone, Copy)]
pub struct Limits {
    /// Window size: the number of recent calls in which a closed breaker counts failures.
    pub window: u32,
    /// The number of failures in the window that opens the breaker.
    pub failures: u32,
    /// The number of successful trial calls that closes the breaker.
    pub successes: u32,
    /// How many trial calls may be under way.
    pub trials: u32,
    /// Whether the breaker ignores failures older than the last `window` calls.
    pub forgets: bool,
    /// Whether the breaker counts the outcome of a call that began in an earlier phase.
    pub counts_late: bool,
}

/// A phase change caused by the outcome of a call.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Change {
    /// The breaker opens.
    Opens {
        /// Failures among the calls of the window.
        failures: u32,
    },
    /// A trial call failed, so the breaker opens again.
    OpensAgain,
    /// The breaker closes.
    Closes {
        /// The number of calls that succeeded while the breaker was half-open.
        successes: u32,
        /// The number of successful calls that began before the breaker was half-open.
        late: u32,
    },
}

/// A breaker.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Breaker {
    /// Whether the breaker is closed, open or half-open.
    pub phase: Phase,
    /// The number of phase changes so far. A call's outcome counts only if the term has not changed since the call began.
    pub term: u32,
    /// A bit for each of the last 64 calls in this phase, set if the call failed. The lowest bit is the newest call.
    pub failed: u64,
}

impl Breaker {
    /// Enters `phase`, starts a new term and clears the recorded failures.
    pub fn turn(&mut self, phase: Phase) {
        *self = Self { phase, term: self.term.wrapping_add(1), failed: 0 };
    }

    /// Makes the breaker half-open. Called when the recovery timeout fires.
    pub fn try_again(&mut self) {
        self.turn(Phase::HalfOpen { running: 0, successes: 0, late: 0 });
    }

    /// Whether a call may pass.
    pub const fn lets_pass(&self, limits: &Limits) -> bool {
        match self.phase {
            Phase::Closed => true,
            Phase::Open => false,
            Phase::HalfOpen { running, .. } => running < limits.trials,
        }
    }

    /// Records that a call passes. Returns the current term, which the caller gives to `note` when the call ends.
    pub fn pass(&mut self) -> u32 {
        if let Phase::HalfOpen { running, .. } = &mut self.phase {
            *running = running.saturating_add(1);
        }
        self.term
    }

    /// Returns the number of failures among the last `window` calls. At most 64 calls are remembered.
    pub const fn failures(&self, window: u32) -> u32 {
        let rest = u64::BITS.saturating_sub(window);
        if rest < u64::BITS { (self.failed << rest).count_ones() } else { 0 }
    }

    /// Records the outcome of a call that began in `term`. Returns the resulting phase change, if any.
    pub fn note(&mut self, term: u32, is_ok: bool, limits: &Limits) -> Option<Change> {
        let is_late = term != self.term;
        if is_late && !limits.counts_late {
            return None;
        }
        match &mut self.phase {
            Phase::Open => None,
            Phase::Closed => {
                self.failed = self.failed << 1 | u64::from(!is_ok);
                let failures = self.failures(limits.window);
                let counted = if limits.forgets { failures } else { self.failures(u64::BITS) };
                if is_ok || counted < limits.failures {
                    return None;
                }
                self.turn(Phase::Open);
                Some(Change::Opens { failures })
            }
            Phase::HalfOpen { .. } if !is_ok => {
                self.turn(Phase::Open);
                Some(Change::OpensAgain)
            }
            Phase::HalfOpen { running, successes, late } => {
                *running = running.saturating_sub(u32::from(!is_late));
                *late += u32::from(is_late);
                *successes += 1;
                let (successes, late) = (*successes, *late);
                if successes < limits.successes {
                    return None;
                }
                self.turn(Phase::Closed);
                Some(Change::Closes { successes, late })
            }
        }
    }
}
