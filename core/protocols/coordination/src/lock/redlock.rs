//! Redlock: a client must acquire the lock from a majority of several services (Redis, distributed locks).

use super::client::become_asking;
use super::message::Msg;
use super::state::{Client, Hold, Item, Timer};
use super::{Lock, rules};
use playground_engine::prelude::*;
use playground_engine::toolkit::role_set::{RoleSet, answers};
use playground_engine::view::QuorumView;

impl Lock {
    /// Returns the number of services that form a majority.
    pub(super) const fn majority(&self) -> usize {
        self.services / 2 + 1
    }

    /// Returns whether fencing tokens can be compared, which is the case only if a single service issues them.
    pub(super) const fn has_tokens(&self) -> bool {
        self.services == 1
    }

    /// Returns the index of `service` among the lock services.
    pub(super) const fn place(&self, service: NodeId) -> usize {
        service.index() - self.clients
    }

    /// Returns whether so many services have refused that the remaining services cannot form a majority.
    pub(super) const fn are_too_many(&self, refused: RoleSet) -> bool {
        refused.count() + self.majority() > self.services
    }

    /// Releases `lock` at every service after too few granted it in time, and schedules a retry under a new request number.
    pub(super) fn give_up(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, lock: Item) {
        let Hold::Asking { owner, wish, .. } = c.holds[lock as usize] else { return };
        self.services().for_each(|id| ctx.send(id, Msg::Release { lock, owner }));
        become_asking(ctx, c, lock, wish);
        // The delay is random, so that competing clients are unlikely to split the grants again.
        ctx.set_timer(Timer::Retry, self.retry_us / 2, self.retry_us * 2);
    }

    /// Abandons each Redlock request that has some replies but no majority, since those replies are out of date by now. Returns
    /// whether any request was abandoned.
    pub(super) fn gives_up_parts(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client) -> bool {
        let mut gave_up = false;
        for &lock in Item::ALL {
            let Hold::Asking { given, refused, .. } = c.holds[lock as usize] else { continue };
            if self.services > 1 && given.count() + refused.count() > 0 {
                ctx.why(&rules::GIVES_UP, [], (lock, refused.count()));
                self.give_up(ctx, c, lock);
                gave_up = true;
            }
        }
        gave_up
    }

    /// Returns a view of the grants and refusals that a client has collected; `None` unless the client is asking several services.
    pub(super) fn grants(&self, hold: &Hold, lock: &str) -> Option<QuorumView> {
        let Hold::Asking { given, refused, .. } = hold else { return None };
        let purpose = format!("grants of the lock on {lock}");
        (self.services > 1).then(|| answers(purpose, self.services(), *given, *refused, self.majority()))
    }
}
