//! The termination protocol of three-phase commit (Skeen 1981): a manager ends the transaction of a coordinator that has crashed.
//!
//! It treats silence as a crash, and assumes that every message arrives within half of the reply timeout.

use super::coordinator::place;
use super::{Manager, Msg, Record, Standing, Timer, TwoPhaseCommit, rules};
use playground_engine::prelude::*;

impl TwoPhaseCommit {
    /// Whether managers take the place of a silent coordinator.
    pub(super) const fn has_backups(&self) -> bool {
        self.has_third_phase && self.terminates
    }

    /// Starts the timer after which this manager becomes the backup coordinator. Managers take over in the order of their ids, far
    /// enough apart that each backup finishes before the next begins. The wait doubles from one manager to the next, because a
    /// manager that heard an earlier backup restarts its timer, and a manager that missed that backup does not.
    pub(super) fn await_turn(&self, ctx: &mut Ctx<'_, Self>) {
        let after_us = 3 * self.patience_us * ((2 << place(ctx.me())) - 1);
        ctx.set_timer(Timer::Doubt, after_us, after_us);
        ctx.cancel_timer(Timer::Patience);
    }

    /// Phase 1: the backup tells all managers to adopt its state, so that the next backup decides the same if this one crashes.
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

    /// Phase 2: all running managers now have the backup's state. The backup commits if it is pre-committed, and aborts otherwise.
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
