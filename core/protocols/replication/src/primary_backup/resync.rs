//! The twin in which a restarted primary leads again with whatever its disk holds, and overwrites its backups.
//!
//! Redis does this when a master restarts before Sentinel has noticed its failure: the replicas resynchronise with it, even if it
//! is empty. The correct protocol changes the view instead, and compares logs.

use super::message::Msg;
use super::state::{Monitor, Server, Store, View};
use super::{PrimaryBackup, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::Ctx;
use playground_engine::toolkit::servers::ServerSet;
use playground_engine::trace::MarkKind;

impl PrimaryBackup {
    /// Tells the primary of the view in force to resume, if its heartbeat shows that it does not know that view.
    /// Returns whether it was told.
    pub(super) fn reinstates(
        &self,
        ctx: &mut Ctx<'_, Self>,
        m: &mut Monitor,
        from: NodeId,
        known: u32,
    ) -> bool {
        let View { number, primary, members } = m.book.in_force;
        let has_returned = self.trusts_returning && from == primary && known < number && m.change.is_none();
        if has_returned {
            m.settled.insert(from);
            ctx.why(&rules::REINSTATES, [false], (from, number));
            ctx.send(from, Msg::Resume { view: number, members });
        }
        has_returned
    }

    /// Handles the monitor's permission to resume as the primary: starts by sending the server's log to the backups.
    pub(super) fn on_resume(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, number: u32, members: ServerSet) {
        if number <= s.known.0 || number < s.store.promised {
            return ctx.why(&rules::IGNORES_MONITOR, [false], number);
        }
        let me = ctx.me();
        s.known = (number, Some(me));
        (s.store.promised, s.store.view) = (number, View { number, primary: me, members });
        s.has.fill(None);
        if members.without(me).is_empty() {
            return self.resume(ctx, s);
        }
        ctx.why(&rules::COPIES, [], (members.without(me), s.store.log.last_index()));
        self.ship(ctx, s);
    }

    /// Whether a primary that does not lead yet is resuming its view, instead of preparing a new one.
    pub(super) const fn is_resuming(&self, s: &Server) -> bool {
        self.trusts_returning && s.known.0 > 0 && s.known.0 == s.store.view.number
    }

    /// Makes this server accept commands again, now that all backups have its log.
    pub(super) fn resume(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        s.leads = true;
        ctx.why(&rules::RESUMES, [], (s.store.view.number, s.store.log.last_index()));
        ctx.mark_of(MarkKind::Elected, s.store.view.number.into());
        self.say_ok(ctx, s);
        self.ship(ctx, s);
    }

    /// Handles the log of a resuming primary: the backup adopts that log, even if its own log is longer.
    pub(super) fn on_resync(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, new: Store) {
        let View { number, primary, members } = new.view;
        if number < s.store.promised {
            ctx.why(&rules::REFUSES, [false], (primary, number, s.store.promised));
            return ctx.send(primary, Msg::TooOld { view: s.store.promised });
        }
        let dropped = s.store.log.last_index() - s.store.log.common_prefix(&new.log);
        if dropped == 0 {
            ctx.why(&rules::TAKES_COPY, [], primary);
        } else {
            ctx.why(&rules::FOLLOWS_BLINDLY, [false], (dropped, primary));
        }
        // The primary no longer knows what it acknowledged, so its first backup records the losses.
        let acknowledged = match () {
            () if members.without(primary).iter().next() != Some(ctx.me()) => 0,
            () if self.is_hasty() => s.store.log.last_index(),
            () => s.store.acknowledged,
        };
        self.replace_log(ctx, s, new, acknowledged);
        ctx.send(primary, Msg::Ack { view: number, has: s.store.log.last_index() });
    }
}
