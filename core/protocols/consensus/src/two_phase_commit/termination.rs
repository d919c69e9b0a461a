//! The termination protocol of three-phase commit (Skeen 1981): a manager ends the transaction of a coordinator that has crashed.
//!
//! It takes silence for a crash, and counts on every message to arrive within half of the patience.

use super::coordinator::place;
use super::{Manager, Msg, Record, Standing, Timer, TwoPhaseCommit, rules};
use playground_engine::prelude::*;

impl TwoPhaseCommit {
    /// Whether managers take the place of a silent coordinator.
    pub(super) const fn has_backups(&self) -> bool {
        self.has_third_phase && self.terminates
    }

    /// Managers take over in the order of their names, so far apart that each is done before the next begins. The wait doubles, since one
    /// that heard an earlier backup waits anew, and one that missed it does not.
    pub(super) fn await_turn(&self, ctx: &mut Ctx<'_, Self>) {
        let after_us = 3 * self.patience_us * ((2 << place(ctx.me())) - 1);
        ctx.set_timer(Timer::Doubt, after_us, after_us);
        ctx.cancel_timer(Timer::Patience);
    }

    /// Phase 1: the backup brings all to its own state. So if it crashes after deciding, the next one decides the same.
    pub(super) fn take_over(&self, ctx: &mut Ctx<'_, Self>, m: &Manager) {
        let Record { transaction, standing } = m.record;
        ctx.why(&rules::TAKES_OVER, [!ctx.is_early()], transaction);
        self.tell_others(ctx, Msg::Adopt { transaction, is_all_ready: standing == Standing::AllReady });
        ctx.set_timer(Timer::Patience, self.patience_us, self.patience_us);
    }

    /// A manager takes the state of the backup.
    pub(super) fn adopt(&self, ctx: &mut Ctx<'_, Self>, m: &mut Manager, backup: NodeId, is_all_ready: bool) {
        m.record.standing = if is_all_ready { Standing::AllReady } else { Standing::Prepared };
        ctx.why(&rules::ADOPTS, [], backup);
        self.await_turn(ctx);
    }

    /// Phase 2: all that run have the state of the backup by now, and that state decides.
    pub(super) fn decide_for_all(&self, ctx: &mut Ctx<'_, Self>, m: &mut Manager) {
        let transaction = m.record.transaction;
        if m.record.standing == Standing::AllReady {
            ctx.why(&rules::COMMITS_FOR_ALL, [], transaction);
            ctx.mark_of(MarkKind::Decided, transaction.into());
            self.tell_others(ctx, Msg::Commit { transaction });
            self.settle(ctx, m, Standing::Committed);
        } else {
            ctx.why(&rules::ABORTS_FOR_ALL, [], transaction);
            self.tell_others(ctx, Msg::Abort { transaction });
            self.settle(ctx, m, Standing::Aborted);
        }
    }

    /// Sends a message to every other manager.
    pub(super) fn tell_others(&self, ctx: &mut Ctx<'_, Self>, msg: Msg) {
        let me = ctx.me();
        self.managers().filter(|id| *id != me).for_each(|id| ctx.send(id, msg));
    }
}
