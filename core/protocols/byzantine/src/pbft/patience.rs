//! The view-change timer: its timeout, and the request that a backup waits for (§4.4, §4.5.2).

use super::Pbft;
use super::state::{Awaited, Replica, Timer};
use playground_engine::protocol::Ctx;

/// Maximum number of times that the view-change timeout doubles, which caps it at 64 times its initial value.
const DOUBLINGS_MAX: u8 = 6;

impl Pbft {
    /// Starts or stops the view-change timer (§4.4). The timer runs while a backup knows of a request that it has not executed. It
    /// tracks one request; when that request is executed, the timer restarts for the next pending request, if there is one.
    ///
    /// SUBTLE: executing other requests does not restart the timer. Otherwise a primary could starve one client by serving others.
    pub(super) fn mind_patience(&self, ctx: &mut Ctx<'_, Self>, r: &mut Replica) {
        if !r.disk.is_active() {
            return;
        }
        if self.leads(ctx.me(), &r.disk) || !r.has_work() {
            r.awaited = None;
            ctx.cancel_timer(Timer::ViewChange);
        } else if !r.awaited.is_some_and(|awaited| r.is_awaited(awaited)) || !ctx.is_set(Timer::ViewChange) {
            r.awaited = Some(r.next_awaited());
            let patience = self.patience_us(r);
            ctx.set_timer(Timer::ViewChange, patience, patience);
        }
    }

    /// Returns the view-change timeout, which doubles with each consecutive view change after the first (§4.5.2), up to a bound.
    pub(super) fn patience_us(&self, r: &Replica) -> u64 {
        let doublings = r.view_changes_in_a_row.saturating_sub(1).min(DOUBLINGS_MAX);
        self.view_change_timeout_us << doublings
    }
}

impl Replica {
    /// Returns whether the request or sequence number that the timer tracks is still unexecuted.
    fn is_awaited(&self, awaited: Awaited) -> bool {
        match awaited {
            Awaited::Request(client, timestamp) => {
                self.waiting.iter().any(|m| (m.signer(), m.timestamp) == (client, timestamp))
            }
            Awaited::Number(seq) => seq > self.disk.executed,
        }
    }

    /// Returns what the timer tracks next: the next client's pending request, in round-robin order. If no request is pending,
    /// returns the next sequence number, since requests are executed in the order of their numbers.
    fn next_awaited(&self) -> Awaited {
        let last = if let Some(Awaited::Request(client, _)) = self.awaited { Some(client) } else { None };
        let after = self.waiting.iter().find(|m| last.is_some_and(|last| m.signer() > last));
        match after.or_else(|| self.waiting.first()) {
            Some(request) => Awaited::Request(request.signer(), request.timestamp),
            None => Awaited::Number(self.disk.executed + 1),
        }
    }
}
