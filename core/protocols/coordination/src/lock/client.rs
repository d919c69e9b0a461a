//! A client: it asks for locks, extends them while it holds them, writes, and gives them back.

use super::message::{Msg, Refusal};
use super::state::{Client, Hold, Item, Owner, PendingWrite, Timer, Word};
use super::{Lock, rules};
use playground_engine::prelude::*;
use playground_engine::rule::Rule;
use playground_engine::toolkit::role_set::RoleSet;

impl Plays<Client> for Lock {
    /// The client's request counter. It survives a crash, so that no owner id is reused.
    type Disk = u32;

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, requests: u32) -> Client {
        ctx.pace(Timer::Job, self.job_us);
        Client { requests, ..Client::default() }
    }

    fn durable(&self, c: &Client) -> u32 {
        c.requests
    }

    /// Handles a reply from a lock service or the storage.
    fn on_message(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, from: NodeId, msg: Msg) {
        match msg {
            Msg::Granted { .. } => self.on_granted(ctx, c, from, msg),
            Msg::Queued { lock, owner: by, before } => {
                if matches!(c.holds[lock as usize], Hold::Asking { owner, .. } if owner == by) {
                    ctx.why(&rules::WAITS, [], (lock, before));
                }
            }
            Msg::Refused { .. } => self.on_refused(ctx, c, from, msg),
            Msg::Released { lock, owner } => self.on_released(ctx, c, from, lock, owner),
            Msg::Stored { number } => self.on_written(ctx, c, number, true),
            Msg::TooLate { number } => self.on_written(ctx, c, number, false),
            _ => {}
        }
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, timer: Timer) {
        match timer {
            // An idle client starts a job of its own.
            Timer::Job if c.holds == [Hold::Free; 2] => self.ask(ctx, c, Item::X, None),
            Timer::Job => ctx.pace(Timer::Job, self.job_us),
            Timer::Work(lock) if c.write.is_none() => {
                let value = Word::ALL[c.requests as usize % Word::ALL.len()];
                self.write(ctx, c, lock, value, None);
            }
            Timer::Work(lock) => ctx.set_timer(Timer::Work(lock), self.work_us, self.work_us),
            Timer::Retry => {
                if !self.gives_up_parts(ctx, c) {
                    self.send_again(ctx, c);
                    if ctx.is_set(Timer::Retry) {
                        ctx.why(&rules::ASKS_AGAIN, [], ());
                    }
                }
            }
            Timer::Extend(lock) => self.extend(ctx, c, lock),
            Timer::Lease(_) => {}
        }
    }

    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, operation: &Operation) {
        let arg = |at: usize| operation.args.get(at).copied().unwrap_or(0);
        let (lock, id) = (Item::at(arg(0)), operation.id);
        match (operation.operation, &mut c.holds[lock as usize]) {
            (0, Hold::Free) => self.ask(ctx, c, lock, Some(id)),
            (0, Hold::Held { depth, token, .. }) if *depth < u8::MAX => {
                *depth += 1;
                ctx.why(&rules::AGAIN, [], (lock, *depth));
                ctx.returned(id, Outcome::Ok(vec![u64::from(*token)]));
            }
            (1, Hold::Held { .. }) if c.write.is_none() => {
                self.write(ctx, c, lock, Word::at(arg(1)), Some(id))
            }
            (2, Hold::Held { depth, .. }) if *depth > 1 => {
                *depth -= 1;
                ctx.why(&rules::ONCE_LESS, [], (lock, *depth));
                ctx.returned(id, Outcome::Ok(vec![]));
            }
            (2, Hold::Held { .. }) => self.release(ctx, c, lock, Some(id)),
            (0, _) => refuse(ctx, id, &rules::ASKS_ALREADY, lock),
            (1, Hold::Held { .. }) => refuse(ctx, id, &rules::WRITES_ALREADY, lock),
            _ => refuse(ctx, id, &rules::HOLDS_NOT, lock),
        }
    }
}

impl Lock {
    /// Returns the time, by the client's clock, until which the client relies on a lease that it requested at `asked`.
    const fn until(&self, asked: LocalTime) -> LocalTime {
        LocalTime(asked.0 + self.valid_us())
    }

    /// Asks every service for a lock.
    fn ask(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, lock: Item, wish: Option<OperationId>) {
        ctx.why(&rules::ASK, [], lock);
        become_asking(ctx, c, lock, wish);
        self.send_again(ctx, c);
    }

    /// Sends every unanswered lock request, release and write, and sets the retry timer if any is pending.
    fn send_again(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client) {
        let now = ctx.clock();
        let mut is_pending = c.write.is_some();
        for (lock, hold) in Item::ALL.iter().copied().zip(&mut c.holds) {
            let (silent, msg) = match hold {
                Hold::Asking { owner, asked, given, refused, .. } => {
                    // Until the first grant, each retry updates the request time. A queued client's lease then counts from its
                    // latest request.
                    *asked = if given.count() == 0 { now } else { *asked };
                    let silent = RoleSet::first(self.services).minus(*given).minus(*refused);
                    (silent, Msg::Acquire { lock, owner: *owner, asked: *asked })
                }
                Hold::Releasing { owner, silent, .. } => (*silent, Msg::Release { lock, owner: *owner }),
                Hold::Free | Hold::Held { .. } => continue,
            };
            silent.among(self.services()).for_each(|id| ctx.send(id, msg));
            is_pending = true;
        }
        if let Some(PendingWrite { lock, owner, token, number, value, .. }) = c.write {
            ctx.send(self.storage(), Msg::Write { lock, owner, token, number, value });
        }
        if is_pending {
            ctx.set_timer(Timer::Retry, self.retry_us, self.retry_us * 3 / 2);
        } else {
            ctx.cancel_timer(Timer::Retry);
        }
    }

    fn write(
        &self,
        ctx: &mut Ctx<'_, Self>,
        c: &mut Client,
        lock: Item,
        value: Word,
        operation: Option<OperationId>,
    ) {
        let Hold::Held { owner, token, until, .. } = c.holds[lock as usize] else { return };
        let runs = ctx.clock() < until;
        if self.looks_at_clock && !runs {
            ctx.why(&rules::TOO_LATE, [false], lock);
            ctx.returned(operation, Outcome::Fail);
            return self.lose(ctx, c, lock);
        }
        c.requests += 1;
        c.write = Some(PendingWrite { lock, owner, token, number: c.requests, value, operation });
        if self.looks_at_clock {
            ctx.why(&rules::WRITE_CAREFULLY, [runs], (lock, value, token));
        } else {
            ctx.why(&rules::WRITE, [], (lock, value, token));
        }
        self.send_again(ctx, c);
    }

    /// Handles the storage's reply to write `number`, which was stored or rejected.
    fn on_written(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, number: u32, is_stored: bool) {
        let Some(write) = c.write.take_if(|write| write.number == number) else { return };
        let rule = if is_stored { &rules::STORED } else { &rules::NOT_STORED };
        ctx.why(rule, [], write.lock);
        ctx.returned(write.operation, if is_stored { Outcome::Ok(vec![]) } else { Outcome::Fail });
        // A job's write ends the job, which unlocks once. Meanwhile the user may have locked again, or the client may have lost the lock.
        match &mut c.holds[write.lock as usize] {
            Hold::Held { owner, depth, .. } if write.operation.is_none() && *owner == write.owner => {
                if *depth > 1 {
                    *depth -= 1;
                } else {
                    self.release(ctx, c, write.lock, None);
                }
            }
            _ => {}
        }
    }

    fn release(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, lock: Item, operation: Option<OperationId>) {
        let Hold::Held { owner, .. } = c.holds[lock as usize] else { return };
        ctx.why(&rules::RELEASE, [], lock);
        ctx.cancel_timer(Timer::Extend(lock));
        ctx.cancel_timer(Timer::Work(lock));
        c.holds[lock as usize] = Hold::Releasing { owner, silent: RoleSet::first(self.services), operation };
        self.send_again(ctx, c);
    }

    fn on_released(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, from: NodeId, lock: Item, by: Owner) {
        let Hold::Releasing { owner, silent, operation } = &mut c.holds[lock as usize] else { return };
        if *owner != by {
            return;
        }
        silent.remove(self.place(from));
        // A majority of confirmations is enough: at a service that misses the release, the lease expires by itself.
        if silent.count() + self.majority() <= self.services {
            ctx.returned(*operation, Outcome::Ok(vec![]));
            self.be_free(ctx, c, lock);
        }
    }

    /// Handles a client's discovery that it no longer holds `lock`.
    pub(super) fn lose(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, lock: Item) {
        ctx.mark(MarkKind::Lost);
        ctx.cancel_timer(Timer::Extend(lock));
        ctx.cancel_timer(Timer::Work(lock));
        self.be_free(ctx, c, lock);
    }

    /// Records that the client neither holds nor wants `lock`, and schedules its next job.
    fn be_free(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, lock: Item) {
        c.holds[lock as usize] = Hold::Free;
        ctx.pace(Timer::Job, self.job_us);
    }

    fn extend(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, lock: Item) {
        let now = ctx.clock();
        if let Hold::Held { owner, given, refused, extended, .. } = &mut c.holds[lock as usize] {
            (*given, *refused, *extended) = (RoleSet::default(), RoleSet::default(), now);
            let msg = Msg::Extend { lock, owner: *owner, asked: now };
            ctx.why(&rules::EXTEND, [], lock);
            self.services().for_each(|id| ctx.send(id, msg));
            ctx.set_timer(Timer::Extend(lock), self.lease_us / 3, self.lease_us / 3);
        }
    }

    fn on_granted(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, from: NodeId, msg: Msg) {
        let Msg::Granted { lock, owner: by, asked: at, token } = msg else { return };
        let (place, majority) = (self.place(from), self.majority());
        match &mut c.holds[lock as usize] {
            Hold::Asking { owner, asked, given, wish, .. } if *owner == by => {
                given.insert(place);
                *asked = (*asked).min(at);
                let (count, until, wish) = (given.count(), self.until(*asked), *wish);
                let holds = [count >= majority, ctx.clock() < until];
                let values = (lock, count, majority);
                if holds == [true, true] {
                    ctx.why(&rules::HOLDS, holds, values);
                    ctx.decided(by.number(), &());
                    ctx.mark_of(MarkKind::Elected, u64::from(token));
                    let (given, extended) = (*given, *asked);
                    let refused = RoleSet::default();
                    let held = Hold::Held { owner: by, token, until, depth: 1, given, refused, extended };
                    c.holds[lock as usize] = held;
                    ctx.set_timer(Timer::Extend(lock), self.lease_us / 3, self.lease_us / 3);
                    if wish.is_none() {
                        ctx.set_timer(Timer::Work(lock), self.work_us, self.work_us);
                    }
                    ctx.returned(wish, Outcome::Ok(vec![u64::from(token)]));
                } else if holds[0] {
                    ctx.why(&rules::TOO_SLOW, holds, values);
                    self.give_up(ctx, c, lock);
                } else {
                    ctx.why(&rules::COUNTS, [false], values);
                }
            }
            // Ignore the reply to an earlier renewal request: it does not confirm the latest renewal.
            Hold::Held { owner, extended, .. } if *owner == by && at < *extended => {}
            Hold::Held { owner, until, given, extended, .. } if *owner == by => {
                given.insert(place);
                let runs = self.until(*extended);
                if given.count() >= majority && *until != runs {
                    *until = runs;
                    ctx.why(&rules::EXTENDED, [], lock);
                }
            }
            // The client has forgotten or abandoned this request. It releases the grant, which would otherwise block the lock until
            // it expires.
            _ => {
                ctx.why(&rules::NOT_WANTED, [], lock);
                ctx.send(from, Msg::Release { lock, owner: by });
            }
        }
    }

    fn on_refused(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, from: NodeId, msg: Msg) {
        let Msg::Refused { lock, owner: by, why } = msg else { return };
        match (&mut c.holds[lock as usize], why) {
            (Hold::Asking { owner, wish, .. }, Refusal::Deadlock) if *owner == by => {
                ctx.why(&rules::DEADLOCKED, [], lock);
                ctx.returned(*wish, Outcome::Fail);
                self.be_free(ctx, c, lock);
            }
            (Hold::Asking { owner, refused, .. }, _) if *owner == by => {
                refused.insert(self.place(from));
                if self.are_too_many(*refused) {
                    ctx.why(&rules::GIVES_UP, [], (lock, refused.count()));
                    self.give_up(ctx, c, lock);
                }
            }
            (Hold::Held { owner, refused, .. }, Refusal::NotOwner) if *owner == by => {
                refused.insert(self.place(from));
                if self.are_too_many(*refused) {
                    ctx.why(&rules::LEARNS_LOSS, [], lock);
                    self.lose(ctx, c, lock);
                }
            }
            (Hold::Releasing { .. }, Refusal::NotOwner) => self.on_released(ctx, c, from, lock, by),
            _ => {}
        }
    }
}

/// Starts a request for `lock` under a new owner id. The caller sends the request.
pub(super) fn become_asking(ctx: &mut Ctx<'_, Lock>, c: &mut Client, lock: Item, wish: Option<OperationId>) {
    c.requests += 1;
    let owner = Owner { client: ctx.me(), request: c.requests };
    ctx.proposed(owner.number(), &());
    let none = RoleSet::default();
    c.holds[lock as usize] = Hold::Asking { owner, asked: ctx.clock(), given: none, refused: none, wish };
}

/// Fails an operation that is invalid in the client's current state, and explains the failure with `rule`.
fn refuse(ctx: &mut Ctx<'_, Lock>, id: OperationId, rule: &'static Rule<0, Item>, lock: Item) {
    ctx.why(rule, [], lock);
    ctx.returned(id, Outcome::Fail);
}
