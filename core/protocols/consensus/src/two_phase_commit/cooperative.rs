//! The cooperative termination protocol (Bernstein, Hadzilacos and Goodman 1987 §7.4): a manager in doubt asks the other managers.
//!
//! It needs no assumption about time, since a manager only passes on an outcome that is certain. It still blocks if everybody who
//! answers is in doubt.

use super::{Manager, Msg, Record, Standing, Timer, TwoPhaseCommit, rules};
use playground_engine::prelude::*;
use std::cmp::Ordering;

impl TwoPhaseCommit {
    /// Whether managers in doubt ask each other. With a third phase they decide without asking.
    pub(super) const fn asks_peers(&self) -> bool {
        self.cooperates && !self.has_third_phase
    }

    /// Asks the other managers for the outcome, and starts the reply timeout.
    pub(super) fn ask_peers(&self, ctx: &mut Ctx<'_, Self>, transaction: u32) {
        ctx.why(&rules::ASKS_PEERS, [], transaction);
        self.tell_others(ctx, Msg::Ask { transaction });
        ctx.set_timer(Timer::Patience, self.patience_us, self.patience_us);
    }

    /// Handles another manager's query: replies with the outcome, or that this manager is in doubt too. Aborts if it has not voted yet.
    pub(super) fn on_ask(&self, ctx: &mut Ctx<'_, Self>, m: &mut Manager, from: NodeId, transaction: u32) {
        let values = (transaction, from);
        let (rule, answer) = match (m.record.transaction.cmp(&transaction), m.record.standing) {
            (Ordering::Less, standing) => {
                if standing.is_open() {
                    ctx.why(&rules::FINDS_ABORTED, [], m.record.transaction);
                }
                // The transaction cannot commit without this manager's vote, so the manager may abort, and then never votes yes.
                m.record = Record { transaction, standing: Standing::None };
                self.settle(ctx, m, Standing::Aborted);
                (&rules::ABORTS_UNVOTED, Msg::Abort { transaction })
            }
            (Ordering::Greater, _) => (&rules::HAS_MOVED_ON, Msg::Abort { transaction }),
            (Ordering::Equal, Standing::Committed) => (&rules::SHARES_COMMIT, Msg::Commit { transaction }),
            (Ordering::Equal, Standing::Aborted) => (&rules::SHARES_ABORT, Msg::Abort { transaction }),
            (Ordering::Equal, _) => (&rules::SHARES_DOUBT, Msg::Uncertain { transaction }),
        };
        ctx.why(rule, [], values);
        ctx.send(from, answer);
    }

    /// Stops waiting for the answers of other managers.
    pub(super) fn stop_asking_peers(&self, ctx: &mut Ctx<'_, Self>) {
        if self.asks_peers() {
            ctx.cancel_timer(Timer::Patience);
        }
    }
}
