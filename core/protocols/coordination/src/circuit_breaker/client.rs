//! A client: it calls the server through its breaker, and retries failed calls.

use super::breaker::{Breaker, Change, Phase};
use super::{CircuitBreaker, SERVER, Timer, rules};
use playground_engine::id::OperationId;
use playground_engine::protocol::{Ctx, Outcome};
use playground_engine::toolkit::backoff::{Backoff, DRAWS, Jitter};
use playground_engine::toolkit::budget::Budget;
use playground_engine::toolkit::busy_server::{Cause, Defence, Msg};
use playground_engine::trace::MarkKind;
use std::hash::{Hash, Hasher};
use std::time::Duration;

/// Calls of one client that may be under way at a time.
const OPEN_MAX: usize = 32;

/// The retry budget that each successful call earns, in hundredths of a retry.
pub(super) const BUDGET_PER_CENT: u64 = 10;

/// A client.
#[derive(Debug, Clone, Hash)]
pub struct Client {
    /// Calls so far. On disk.
    pub calls: u32,
    /// The calls in progress.
    pub open: Vec<Call>,
    /// Calls answered.
    pub answered: u32,
    /// Calls that failed without being sent.
    pub spared: u32,
    /// Whether the client uses its circuit breaker.
    pub has_breaker: bool,
    /// The client's breaker.
    pub breaker: Breaker,
    /// Whether the retry budget limits the client's retries.
    pub has_budget: bool,
    /// The client's retry budget.
    pub budget: Budget,
    /// Whether an attempt has failed since the last successful answer. Further failures are then explained as background steps.
    pub is_troubled: bool,
    /// Effects of the step just taken: properties look at them.
    pub effects: StepEffects,
    /// Calls that wait for their back-off to end.
    pub retries: Retries,
}

/// Calls that wait to be tried again. An empty list adds nothing to a fingerprint.
#[derive(Debug, Clone, Default)]
pub struct Retries(pub Vec<Call>);

impl Hash for Retries {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.0.iter().for_each(|call| call.hash(hasher));
    }
}

/// A call under way.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Call {
    /// The call's number.
    pub number: u32,
    /// The number of attempts made so far.
    pub attempt: u32,
    /// The breaker's term when the call's latest attempt was sent.
    pub term: u32,
    /// The user operation that started the call; `None` if the client called by itself.
    pub operation: Option<OperationId>,
}

/// Effects of one step.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct StepEffects {
    /// A call passed an open breaker.
    pub passed_open: bool,
    /// How the breaker changed.
    pub change: Option<Change>,
    /// A trial call failed.
    pub trial_failed: bool,
}

/// A failed trial is hashed only if the breaker's change does not imply it.
impl Hash for StepEffects {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.passed_open, self.change).hash(hasher);
        if self.trial_failed && self.change != Some(Change::OpensAgain) {
            self.trial_failed.hash(hasher);
        }
    }
}

impl CircuitBreaker {
    pub(super) fn start_client(&self, ctx: &mut Ctx<'_, Self>, calls: u32) -> Client {
        if self.think_us > 0 {
            ctx.set_timer(Timer::Next, 0, self.think_us);
        }
        Client {
            calls,
            open: vec![],
            answered: 0,
            spared: 0,
            has_breaker: self.has_breaker,
            breaker: Breaker::default(),
            has_budget: false,
            budget: Budget::default(),
            is_troubled: false,
            effects: StepEffects::default(),
            retries: Retries::default(),
        }
    }

    /// Starts a call that the user requested.
    pub(super) fn on_call_operation(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, operation: OperationId) {
        c.effects = StepEffects::default();
        self.call(ctx, c, Some(operation));
    }

    fn call(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, operation: Option<OperationId>) {
        if c.open.len() + c.retries.0.len() >= OPEN_MAX {
            ctx.why(&rules::TOO_MANY, [false], OPEN_MAX);
            return end(ctx, operation, false);
        }
        c.calls = c.calls.wrapping_add(1);
        ctx.proposed(key(ctx, c.calls), &c.calls);
        self.attempt(ctx, c, Call { number: c.calls, attempt: 0, term: 0, operation });
    }

    /// Sends a call, if the breaker lets it pass.
    fn attempt(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, call: Call) {
        let is_open = c.has_breaker && c.breaker.phase == Phase::Open;
        let may_pass = !c.has_breaker || c.breaker.lets_pass(&self.limits());
        let attempt = call.attempt.saturating_add(1);
        if !(may_pass || self.retries_pass && attempt > 1) {
            let rule = if is_open { &rules::FAILS_FAST } else { &rules::WAITS_FOR_TRIAL };
            ctx.why(rule, [false], call.number);
            c.spared = c.spared.saturating_add(1);
            return end(ctx, call.operation, false);
        }
        if !may_pass {
            ctx.why(&rules::PASSES_ANYWAY, [false], call.number);
        } else if c.has_breaker && c.breaker.phase != Phase::Closed {
            ctx.why(&rules::TRIES, [], call.number);
        } else {
            ctx.why(
                if call.operation.is_some() { &rules::CALLS } else { &rules::CALLS_TOO },
                [],
                (call.number, attempt),
            );
        }
        c.effects.passed_open |= is_open;
        c.open.push(Call { attempt, term: c.breaker.pass(), ..call });
        ctx.send(SERVER, Msg::Request { number: call.number, attempt });
        ctx.set_timer(Timer::Patience(call.number), self.patience_us, self.patience_us);
    }

    pub(super) fn on_client_timer(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, timer: Timer) {
        c.effects = StepEffects::default();
        match timer {
            Timer::Next => {
                ctx.pace(Timer::Next, self.think_us);
                self.call(ctx, c, None);
            }
            Timer::Patience(number) => {
                let cause = if ctx.is_early() { Cause::Early } else { Cause::Silence };
                if let Some(at) = c.open.iter().position(|call| call.number == number) {
                    self.ended(ctx, c, at, Some(cause));
                }
            }
            Timer::Again(number) => {
                if let Some(at) = c.retries.0.iter().position(|call| call.number == number) {
                    let call = c.retries.0.remove(at);
                    self.attempt(ctx, c, call);
                }
            }
            Timer::Recovery if c.breaker.phase == Phase::Open => {
                c.breaker.try_again();
                ctx.why(&rules::HALF_OPENS, [!ctx.is_early()], self.trials);
            }
            Timer::Recovery | Timer::Server(_) => {}
        }
    }

    /// Handles a message from the server: an answer, an error, a rejection, or advice on which defence to use.
    pub(super) fn on_reply(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, msg: Msg) {
        c.effects = StepEffects::default();
        if let Msg::Advice { defence } = msg {
            heed(ctx, c, defence);
        }
        let Some(([number, attempt], cause)) = msg.ends() else { return };
        match c.open.iter().position(|call| call.number == number && call.attempt == attempt) {
            Some(at) => self.ended(ctx, c, at, cause),
            None => ctx.why(&rules::TOO_LATE, [false], number),
        }
    }

    /// Ends an attempt, which failed if there is a cause. The breaker is updated before any retry.
    fn ended(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, at: usize, cause: Option<Cause>) {
        let call = c.open.remove(at);
        ctx.cancel_timer(Timer::Patience(call.number));
        match cause {
            None if call.operation.is_some() || c.is_troubled && c.breaker.phase == Phase::Closed => {
                ctx.why(&rules::IS_ANSWERED, [], call.number)
            }
            None => ctx.why(&rules::IS_ANSWERED_TOO, [], call.number),
            Some(cause) => {
                ctx.why(
                    if c.is_troubled { &rules::FAILS_TOO } else { &rules::FAILS },
                    [],
                    (call.number, cause),
                );
            }
        }
        c.is_troubled = cause.is_some();
        if c.has_breaker {
            let is_trial = matches!(c.breaker.phase, Phase::HalfOpen { .. }) && call.term == c.breaker.term;
            c.effects.trial_failed = is_trial && cause.is_some();
            c.effects.change = c.breaker.note(call.term, cause.is_none(), &self.limits());
            self.explain_change(ctx, c.effects.change);
        }
        if cause.is_none() {
            c.answered = c.answered.saturating_add(1);
            c.budget.earn(BUDGET_PER_CENT);
            ctx.decided(key(ctx, call.number), &call.number);
            return end(ctx, call.operation, true);
        }
        let pays = !c.has_budget || c.budget.has_token();
        if u64::from(call.attempt) >= self.attempts || !pays {
            return end(ctx, call.operation, false);
        }
        c.budget.spend();
        self.retry(ctx, c, call);
    }

    /// Tries a call again: at once, or after an exponential back-off with full jitter (Brooker 2015).
    fn retry(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, call: Call) {
        if self.base_us == 0 {
            return self.attempt(ctx, c, call);
        }
        let backoff = Backoff { base_us: self.base_us, cap_us: self.cap_us, jitter: Jitter::Full };
        let wait_us = backoff.wait_us(call.attempt.saturating_sub(1), 0, ctx.choose(DRAWS));
        let rule = if call.operation.is_some() { &rules::BACKS_OFF } else { &rules::BACKS_OFF_TOO };
        ctx.why(rule, [], (call.number, Duration::from_micros(wait_us)));
        c.retries.0.push(call);
        ctx.set_timer(Timer::Again(call.number), wait_us, wait_us);
    }

    /// Explains the breaker's phase change, if any, and starts the recovery timeout if the breaker has opened (Nygard 2007 §5.2).
    fn explain_change(&self, ctx: &mut Ctx<'_, Self>, change: Option<Change>) {
        let recovery = Duration::from_micros(self.recovery_us);
        match change {
            None => return,
            Some(Change::Opens { failures }) => {
                let rule = if self.never_forgets { &rules::OPENS_LATE } else { &rules::OPENS };
                let is_due = u64::from(failures) >= self.failures;
                ctx.why(rule, [is_due], (failures, self.window, recovery));
                ctx.mark(MarkKind::Lost);
            }
            Some(Change::OpensAgain) => ctx.why(&rules::OPENS_AGAIN, [], recovery),
            Some(Change::Closes { successes, late }) => {
                ctx.why(
                    if self.counts_late { &rules::CLOSES_LATE } else { &rules::CLOSES },
                    [late == 0],
                    successes,
                );
                ctx.mark(MarkKind::Decided);
                return;
            }
        }
        ctx.set_timer(Timer::Recovery, self.recovery_us, self.recovery_us);
    }
}

/// Applies the server's advice: enables the retry budget or the breaker, or disables both.
fn heed(ctx: &mut Ctx<'_, CircuitBreaker>, c: &mut Client, defence: Defence) {
    ctx.why(&rules::HEEDS, [], defence);
    match defence {
        Defence::Nothing => (c.has_breaker, c.has_budget) = (false, false),
        Defence::Budget => (c.has_budget, c.budget) = (true, Budget::default()),
        Defence::Breaker => c.has_breaker = true,
    }
    if defence != Defence::Budget {
        c.breaker.turn(Phase::Closed);
        ctx.cancel_timer(Timer::Recovery);
    }
}

fn end(ctx: &mut Ctx<'_, CircuitBreaker>, operation: Option<OperationId>, is_ok: bool) {
    ctx.returned(operation, if is_ok { Outcome::Ok(vec![]) } else { Outcome::Fail });
}

/// Returns an id for this client's call `number` that is unique across clients. The measures use it.
fn key(ctx: &Ctx<'_, CircuitBreaker>, number: u32) -> u64 {
    u64::from(ctx.me().0) << 24 | u64::from(number & 0xff_ffff)
}
