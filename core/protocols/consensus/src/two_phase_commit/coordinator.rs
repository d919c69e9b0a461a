//! The coordinator: it collects the votes, decides, and announces the decision.

use super::{COORDINATOR, Coordinator, Msg, Phase, Timer, TwoPhaseCommit, rules};
use playground_engine::prelude::*;
use playground_engine::toolkit::role_set::RoleSet;

/// Position of the operation that begins a transaction.
pub(super) const BEGIN: u8 = 0;

impl Plays<Coordinator> for TwoPhaseCommit {
    /// The number of the coordinator's last transaction, and whether that is committed and not yet confirmed by all.
    type Disk = (u32, bool);

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, (transaction, is_committed): (u32, bool)) -> Coordinator {
        self.set_begin_timer(ctx);
        let stage = if is_committed { Phase::Committed { done: RoleSet::default() } } else { Phase::Over };
        let c = Coordinator { transaction, stage, operation: None };
        if is_committed {
            ctx.why(&rules::REMEMBERS, [], transaction);
            self.tell_missing(ctx, &c);
        } else if transaction > 0 {
            ctx.why(&rules::REMEMBERS_NOTHING, [], transaction);
        }
        c
    }

    fn durable(&self, c: &Coordinator) -> (u32, bool) {
        (c.transaction, matches!(c.stage, Phase::Committed { .. }) && !self.forgets_decision)
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, c: &mut Coordinator, from: NodeId, msg: Msg) {
        let number = msg.transaction();
        let is_present = msg.transaction() == c.transaction;
        match (msg, &mut c.stage) {
            (Msg::Ask { .. }, stage) => {
                let is_committed = is_present && matches!(stage, Phase::Committed { .. });
                let is_open = is_present && matches!(stage, Phase::Voting { .. } | Phase::Telling { .. });
                if is_open {
                    return ctx.why(&rules::UNDECIDED, [], (number, from));
                }
                let rule = if is_committed { &rules::ANSWERS_COMMIT } else { &rules::PRESUMES_ABORT };
                ctx.why(rule, [is_committed], (number, from));
                let transaction = number;
                ctx.send(
                    from,
                    if is_committed { Msg::Commit { transaction } } else { Msg::Abort { transaction } },
                );
            }
            (Msg::Yes { .. }, Phase::Voting { yes }) if is_present => {
                yes.insert(place(from));
                let count = yes.count();
                let values = (number, count, self.n);
                if count < self.votes_needed() {
                    return ctx.why(&rules::COUNTS, [false], values);
                }
                if self.has_third_phase {
                    ctx.why(&rules::TELLS_ALL, [count == self.n], values);
                    c.stage = Phase::Telling { told: RoleSet::default() };
                    return self.tell_missing(ctx, c);
                }
                let rule =
                    if self.commits_by_majority { &rules::COMMITS_BY_MAJORITY } else { &rules::COMMITS };
                ctx.why(rule, [count == self.n], values);
                self.commit(ctx, c);
            }
            (Msg::No { .. }, Phase::Voting { .. } | Phase::Telling { .. }) if is_present => {
                ctx.why(&rules::ABORTS, [], (number, from));
                self.abort(ctx, c);
            }
            (Msg::Noted { .. }, Phase::Telling { told }) if is_present => {
                told.insert(place(from));
                if *told == self.everybody() {
                    ctx.why(&rules::COMMITS_IN_THREE, [], number);
                    self.commit(ctx, c);
                }
            }
            (Msg::Done { .. }, Phase::Committed { done }) if is_present => {
                done.insert(place(from));
                if *done == self.everybody() {
                    ctx.why(&rules::FORGETS, [], number);
                    self.end(ctx, c);
                }
            }
            _ => {}
        }
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, c: &mut Coordinator, timer: Timer) {
        match timer {
            Timer::Begin if c.stage == Phase::Over => self.begin(ctx, c, None),
            Timer::Begin => self.set_begin_timer(ctx),
            Timer::Patience | Timer::Doubt => self.on_patience_over(ctx, c),
        }
    }

    /// Handles an operation: begins a transaction if none is in progress. Any other operation fails.
    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, c: &mut Coordinator, operation: &Operation) {
        if operation.operation == BEGIN && c.stage == Phase::Over {
            return self.begin(ctx, c, Some(operation.id));
        }
        let rule = if operation.operation == BEGIN { &rules::BUSY } else { &rules::VOTES_NOT };
        ctx.why(rule, [], c.transaction);
        ctx.returned(operation.id, Outcome::Fail);
    }
}

impl TwoPhaseCommit {
    /// The number of yes votes that the coordinator waits for.
    pub(super) const fn votes_needed(&self) -> usize {
        if self.commits_by_majority { self.n / 2 + 1 } else { self.n }
    }

    fn set_begin_timer(&self, ctx: &mut Ctx<'_, Self>) {
        if self.begin_us > 0 {
            ctx.set_timer(Timer::Begin, self.begin_us, self.begin_us * 2);
        }
    }

    /// Phase 1: begins the next transaction, and sends Prepare to every manager.
    fn begin(&self, ctx: &mut Ctx<'_, Self>, c: &mut Coordinator, operation: Option<OperationId>) {
        *c = Coordinator {
            transaction: c.transaction + 1,
            stage: Phase::Voting { yes: RoleSet::default() },
            operation,
        };
        ctx.why(&rules::BEGINS, [], c.transaction);
        ctx.proposed(c.transaction.into(), &());
        ctx.mark_of(MarkKind::NewTerm, u64::from(c.transaction));
        self.tell_missing(ctx, c);
    }

    /// Sends the present request to everybody who has not answered it.
    fn tell_missing(&self, ctx: &mut Ctx<'_, Self>, c: &Coordinator) {
        let (answered, msg) = match c.stage {
            Phase::Over => return,
            Phase::Voting { yes } => (yes, Msg::Prepare { transaction: c.transaction }),
            Phase::Telling { told } => (told, Msg::AllReady { transaction: c.transaction }),
            Phase::Committed { done } => (done, Msg::Commit { transaction: c.transaction }),
        };
        self.everybody().minus(answered).among(self.managers()).for_each(|id| ctx.send(id, msg));
        ctx.set_timer(Timer::Patience, self.patience_us, self.patience_us);
    }

    /// Phase 2: decides to commit, and sends Commit. The decision is on disk before any message is sent.
    fn commit(&self, ctx: &mut Ctx<'_, Self>, c: &mut Coordinator) {
        c.stage = Phase::Committed { done: RoleSet::default() };
        ctx.decided(c.transaction.into(), &());
        ctx.mark_of(MarkKind::Decided, u64::from(c.transaction));
        ctx.returned(c.operation.take(), Outcome::Ok(vec![u64::from(c.transaction)]));
        self.tell_missing(ctx, c);
    }

    /// Decides to abort, and sends Abort. No acknowledgement is needed: a manager that misses the message asks, and abort is presumed.
    fn abort(&self, ctx: &mut Ctx<'_, Self>, c: &mut Coordinator) {
        ctx.mark_of(MarkKind::Lost, u64::from(c.transaction));
        ctx.returned(c.operation.take(), Outcome::Fail);
        self.managers().for_each(|id| ctx.send(id, Msg::Abort { transaction: c.transaction }));
        self.end(ctx, c);
    }

    fn end(&self, ctx: &mut Ctx<'_, Self>, c: &mut Coordinator) {
        c.stage = Phase::Over;
        ctx.cancel_timer(Timer::Patience);
        self.set_begin_timer(ctx);
    }

    fn on_patience_over(&self, ctx: &mut Ctx<'_, Self>, c: &mut Coordinator) {
        let number = c.transaction;
        match c.stage {
            Phase::Voting { yes } => {
                ctx.why(&rules::LOSES_PATIENCE, [!ctx.is_early()], (number, yes.count(), self.n));
                self.abort(ctx, c);
            }
            Phase::Telling { .. } if self.terminates => {
                ctx.why(&rules::COMMITS_WITHOUT, [!ctx.is_early()], number);
                self.commit(ctx, c);
            }
            Phase::Telling { .. } | Phase::Committed { .. } => {
                ctx.why(&rules::TELLS_AGAIN, [], number);
                self.tell_missing(ctx, c);
            }
            Phase::Over => {}
        }
    }
}

/// Returns a manager's 0-based index among the managers.
pub(super) const fn place(manager: NodeId) -> usize {
    manager.index() - COORDINATOR.index() - 1
}
