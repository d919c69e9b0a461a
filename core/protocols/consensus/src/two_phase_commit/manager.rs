//! A resource manager: it votes, and does what is decided.

use super::{COORDINATOR, Manager, Msg, Record, Standing, Timer, TwoPhaseCommit, coordinator, rules};
use playground_engine::prelude::*;

impl Plays<Manager> for TwoPhaseCommit {
    /// The number and status of the resource manager's latest transaction.
    type Disk = Record;

    /// A manager starts with what is on its disk. If it is in doubt, it asks.
    fn on_start(&self, ctx: &mut Ctx<'_, Self>, record: Record) -> Manager {
        let m = Manager { record, refuses: false };
        if record.standing.is_open() {
            self.ask(ctx, &m);
        }
        m
    }

    fn durable(&self, m: &Manager) -> Record {
        m.record
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, m: &mut Manager, from: NodeId, msg: Msg) {
        let Record { transaction, standing } = m.record;
        let number = msg.transaction();
        let is_present = msg.transaction() == transaction;
        match msg {
            Msg::Prepare { transaction: next } if next > transaction => {
                if standing.is_open() {
                    // The old transaction aborted: had it committed, the coordinator would have waited for this manager's acknowledgement.
                    ctx.why(&rules::FINDS_ABORTED, [], transaction);
                }
                self.stop_asking_peers(ctx);
                let refuses = std::mem::take(&mut m.refuses);
                let standing = if refuses { Standing::Aborted } else { Standing::Prepared };
                m.record = Record { transaction: next, standing };
                ctx.why(if refuses { &rules::VOTES_NO } else { &rules::VOTES_YES }, [], number);
                ctx.send(
                    COORDINATOR,
                    if refuses { Msg::No { transaction: next } } else { Msg::Yes { transaction: next } },
                );
                if refuses {
                    ctx.cancel_timer(Timer::Doubt);
                } else {
                    self.set_doubt_timer(ctx);
                }
            }
            Msg::Prepare { .. } if is_present && standing == Standing::Prepared => {
                ctx.send(COORDINATOR, Msg::Yes { transaction })
            }
            // The manager aborted when a peer asked for the outcome, before this Prepare arrived.
            Msg::Prepare { .. } if is_present && standing == Standing::Aborted && self.asks_peers() => {
                ctx.why(&rules::VOTES_NO_AGAIN, [], number);
                ctx.send(COORDINATOR, Msg::No { transaction });
            }
            Msg::Ask { .. } => self.on_ask(ctx, m, from, number),
            Msg::Uncertain { .. } if is_present && standing.is_open() => {
                ctx.why(&rules::HEARS_DOUBT, [], (number, from));
            }
            // The manager decided on a timeout before this pre-commit arrived.
            Msg::AllReady { .. } if is_present && standing == Standing::Aborted => {
                ctx.send(COORDINATOR, Msg::No { transaction });
            }
            Msg::AllReady { .. } if is_present && standing == Standing::Committed => {
                ctx.send(COORDINATOR, Msg::Noted { transaction });
            }
            Msg::AllReady { .. } if is_present && standing.is_open() => {
                m.record.standing = Standing::AllReady;
                ctx.why(&rules::KNOWS_ALL_READY, [], number);
                ctx.send(COORDINATOR, Msg::Noted { transaction });
                self.set_doubt_timer(ctx);
            }
            Msg::Commit { .. } if is_present => {
                if standing.is_open() {
                    ctx.why(&rules::DOES_COMMIT, [], number);
                    self.settle(ctx, m, Standing::Committed);
                }
                ctx.send(COORDINATOR, Msg::Done { transaction });
            }
            Msg::Abort { .. } if is_present && standing.is_open() => {
                ctx.why(&rules::DOES_ABORT, [], number);
                self.settle(ctx, m, Standing::Aborted);
            }
            Msg::Adopt { is_all_ready, .. } if is_present && standing.is_open() => {
                self.adopt(ctx, m, from, is_all_ready)
            }
            _ => {}
        }
    }

    /// Handles a timeout. In two-phase commit the manager can only ask for the outcome; in three-phase commit it may decide.
    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, m: &mut Manager, timer: Timer) {
        let number = m.record.transaction;
        match m.record.standing {
            Standing::Prepared if timer == Timer::Patience && self.asks_peers() => {
                ctx.why(&rules::STAYS_BLOCKED, [!ctx.is_early()], number);
            }
            open if open.is_open() && timer == Timer::Patience => self.decide_for_all(ctx, m),
            open if open.is_open() && self.has_backups() => self.take_over(ctx, m),
            Standing::Prepared if self.has_third_phase => {
                ctx.why(&rules::ABORTS_ALONE, [!ctx.is_early()], number);
                self.settle(ctx, m, Standing::Aborted);
            }
            Standing::AllReady => {
                ctx.why(&rules::COMMITS_ALONE, [!ctx.is_early()], number);
                ctx.mark_of(MarkKind::Decided, number.into());
                self.settle(ctx, m, Standing::Committed);
            }
            Standing::Prepared => self.ask(ctx, m),
            Standing::None | Standing::Committed | Standing::Aborted => {}
        }
    }

    /// Handles the operation that makes the manager vote no on the next transaction. The operation that begins a transaction fails.
    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, m: &mut Manager, operation: &Operation) {
        if operation.operation == coordinator::BEGIN {
            ctx.why(&rules::DECIDES_NOT, [], ());
            return ctx.returned(operation.id, Outcome::Fail);
        }
        m.refuses = true;
        ctx.why(&rules::WILL_REFUSE, [], ());
        ctx.returned(operation.id, Outcome::Ok(vec![]));
    }
}

impl TwoPhaseCommit {
    fn ask(&self, ctx: &mut Ctx<'_, Self>, m: &Manager) {
        ctx.why(&rules::IN_DOUBT, [], m.record.transaction);
        ctx.send(COORDINATOR, Msg::Ask { transaction: m.record.transaction });
        if self.asks_peers() {
            self.ask_peers(ctx, m.record.transaction);
        }
        self.set_doubt_timer(ctx);
    }

    pub(super) fn set_doubt_timer(&self, ctx: &mut Ctx<'_, Self>) {
        if self.has_backups() {
            return self.await_turn(ctx);
        }
        ctx.set_timer(Timer::Doubt, self.patience_us * 2, self.patience_us * 3);
    }

    pub(super) fn settle(&self, ctx: &mut Ctx<'_, Self>, m: &mut Manager, standing: Standing) {
        m.record.standing = standing;
        if standing == Standing::Aborted {
            // A coordinator that has crashed never marks the abort that it presumes.
            ctx.mark_of(MarkKind::Lost, m.record.transaction.into());
        }
        ctx.cancel_timer(Timer::Doubt);
        self.stop_asking_peers(ctx);
    }
}
