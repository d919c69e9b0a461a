//! The primary: it logs commands, replicates them and acknowledges them. Also how a server becomes the primary, and steps down.

use super::message::{Copied, Msg, Told};
use super::state::{Server, Store, Timer, Update, View};
use super::{Mode, PrimaryBackup, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::Ctx;
use playground_engine::toolkit::client::{ClientReply, ClientRequest, ReplyOutcome};
use playground_engine::toolkit::servers::ServerSet;
use playground_engine::trace::MarkKind;

/// Maximum number of log entries in one `Update` message.
const BATCH_MAX: usize = 64;

fn reply(ctx: &mut Ctx<'_, PrimaryBackup>, client: NodeId, sequence: u32, outcome: ReplyOutcome) {
    ctx.send(client, Msg::Reply { answer: Told(ClientReply { sequence, outcome }) });
}

impl PrimaryBackup {
    /// Handles a client's command. The primary logs and replicates it; any other server rejects it (Budhiraja 1993).
    pub(super) fn on_request(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        from: NodeId,
        ask: ClientRequest,
    ) {
        let ClientRequest { sequence, call } = ask;
        if !s.leads {
            let hint = s.known.1.filter(|primary| *primary != ctx.me());
            match hint {
                Some(primary) => ctx.why(&rules::SENDS_ON, [false], (from, primary)),
                None => ctx.why(&rules::CANT_HELP, [false], from),
            }
            return reply(ctx, from, sequence, ReplyOutcome::NotLeader { hint });
        }
        let client = self.client_position(from);
        if let Some(answer) = s.machine.answered(client, sequence) {
            ctx.why(&rules::ANSWERS_AGAIN, [false], (from, sequence));
            return reply(ctx, from, sequence, ReplyOutcome::Applied(answer));
        }
        let is_same = |update: &Update| (update.client, update.sequence) == (from, sequence);
        let is_open = s.store.log.iter_from(s.applied + 1).any(|(_, update)| is_same(update));
        if is_open || sequence <= s.machine.last_sequence(client) {
            return ctx.why(&rules::KNOWS_IT, [false], (from, sequence));
        }
        let view = s.store.view;
        s.store.log.append(Update { view: view.number, client: from, sequence, call });
        let backups = view.members.without(ctx.me());
        if self.is_hasty() {
            if !backups.is_empty() && !ctx.is_set(Timer::Ship) {
                ctx.set_timer(Timer::Ship, self.ship_us, self.ship_us);
            }
        } else if !backups.is_empty() {
            ctx.why(&rules::SENDS, [], (s.store.log.last_index(), backups));
            self.ship(ctx, s);
        }
        if self.lacks_backups(view) {
            ctx.why(
                &rules::LACKS_BACKUPS,
                [false],
                (s.store.log.last_index(), backups.count(), self.copies_min),
            );
        }
        self.say_ok(ctx, s);
    }

    /// Returns whether the primary acknowledges an update before replicating it.
    pub(super) fn is_hasty(&self) -> bool {
        self.mode == Mode::Async || self.is_early
    }

    /// Whether a view has fewer backups than the minimum, so that its primary acknowledges nothing.
    pub(super) fn lacks_backups(&self, view: View) -> bool {
        !self.is_hasty() && view.members.count() <= self.copies_min
    }

    /// Sends each backup the entries that it lacks. Until the view is in force, sends the whole log instead, and tells the monitor
    /// once all backups have that log. In an active view, a backup whose position is unknown is probed with an empty update.
    pub(super) fn ship(&self, ctx: &mut Ctx<'_, Self>, s: &Server) {
        let Store { view: View { number: view, members, .. }, ref log, acknowledged, .. } = s.store;
        let lacking = self.lacking(ctx.me(), s);
        for backup in lacking.iter() {
            let after = s.has[backup.index()].unwrap_or(log.last_index());
            let updates = || log.iter_from(after + 1).take(BATCH_MAX).map(|(_, update)| *update).collect();
            ctx.send(
                backup,
                match s.leads {
                    true => Msg::Update { view, after, updates: updates(), acknowledged },
                    false if self.is_resuming(s) => {
                        Msg::Resync { view, members, log: Copied(log.clone()), acknowledged }
                    }
                    false => Msg::State { view, members, log: Copied(log.clone()), acknowledged },
                },
            );
        }
        if s.leads && lacking.is_empty() {
            return ctx.cancel_timer(Timer::Ship);
        }
        if lacking.is_empty() {
            ctx.send(self.monitor(), Msg::Ready { view });
        }
        ctx.set_timer(Timer::Ship, self.ship_us, self.ship_us);
    }

    /// Returns the backups that are not known to have the primary's whole log.
    pub(super) fn lacking(&self, me: NodeId, s: &Server) -> ServerSet {
        let lacks = |id: &NodeId| s.has[id.index()] < Some(s.store.log.last_index());
        s.store.view.members.without(me).iter().filter(lacks).fold(ServerSet::default(), ServerSet::with)
    }

    /// Handles the primary's replication timer: sends or resends the log entries that its backups are missing.
    pub(super) fn on_ship_due(&self, ctx: &mut Ctx<'_, Self>, s: &Server) {
        match self.lacking(ctx.me(), s) {
            none if none.is_empty() => ctx.why(&rules::IS_READY, [], ()),
            lacking => ctx.why(&rules::SHIPS, [], lacking),
        }
        self.ship(ctx, s);
    }

    /// Handles a backup's acknowledgement that its log has `has` entries. This may complete a write or a state transfer.
    pub(super) fn on_ack(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, from: NodeId, view: u32, has: u64) {
        let is_mine = s.store.view.primary == ctx.me() && s.store.view.number == view;
        let Some(known) = s.has.get_mut(from.index()).filter(|_| is_mine && s.store.promised == view) else {
            return ctx.why(&rules::IGNORES_ACK, [false], from);
        };
        *known = (*known).max(Some(has));
        let has_all = self.lacking(ctx.me(), s).is_empty();
        if has_all && !s.leads && self.is_resuming(s) {
            return self.resume(ctx, s);
        }
        if has_all && !s.leads {
            ctx.why(&rules::IS_READY, [], ());
            return self.ship(ctx, s);
        }
        if has_all {
            ctx.cancel_timer(Timer::Ship);
        }
        if !s.leads || !self.say_ok(ctx, s) {
            ctx.why(&rules::HEARS_WRITTEN, [], (from, has));
        }
    }

    /// Acknowledges all updates that enough backups have (Alsberg and Day 1976: n-host resiliency). Returns whether an update
    /// of this view was newly acknowledged. Updates of earlier views are applied without a reply, since their clients retry.
    pub(super) fn say_ok(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) -> bool {
        let (view, last) = (s.store.view, s.store.log.last_index());
        let backups = view.members.without(ctx.me());
        let mut has: Vec<u64> = backups.iter().map(|id| s.has[id.index()].unwrap_or(0)).collect();
        has.sort_unstable();
        let needed = if self.is_hasty() { 0 } else { self.copies(view) };
        let number = if needed == 0 { last } else { has[has.len() - needed].min(last) };
        if number <= s.store.acknowledged || self.lacks_backups(view) {
            return false;
        }
        s.store.acknowledged = number;
        let is_own = s.store.log.get(number).is_some_and(|update| update.view == view.number);
        if is_own {
            let count = has.iter().filter(|has| **has >= number).count();
            match () {
                () if backups.is_empty() => ctx.why(&rules::SAYS_OK_ALONE, [], number),
                () if needed > 0 => ctx.why(&rules::SAYS_OK, [], (number, count)),
                () if self.is_early => ctx.why(&rules::SAYS_OK_EARLY, [false], (number, self.copies(view))),
                () => ctx.why(&rules::SAYS_OK_AT_ONCE, [], number),
            }
            ctx.mark_of(MarkKind::Decided, number);
        }
        self.apply(ctx, s);
        is_own
    }

    /// Applies the acknowledged updates to the state machine, in order. The primary replies to the clients for updates of its own view.
    pub(super) fn apply(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        while s.applied < s.store.acknowledged {
            let Some(update) = s.store.log.get(s.applied + 1).copied() else { return };
            s.applied += 1;
            let Update { view, client, sequence, call } = update;
            let answer = s.machine.apply(self.client_position(client), sequence, call);
            if let Some(answer) = answer.filter(|_| s.leads && view == s.store.view.number) {
                reply(ctx, client, sequence, ReplyOutcome::Applied(answer));
            }
        }
    }

    /// Handles this server's appointment as the next primary: starts the state transfer to its backups (Lamport et al. 2009).
    pub(super) fn on_lead(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, number: u32, members: ServerSet) {
        if s.store.promised != number || s.store.view.number >= number {
            return ctx.why(&rules::IGNORES_MONITOR, [false], number);
        }
        s.store.view = View { number, primary: ctx.me(), members };
        s.has.fill(None);
        match members.without(ctx.me()) {
            none if none.is_empty() => ctx.why(&rules::IS_READY, [], ()),
            backups => ctx.why(&rules::COPIES, [], (backups, s.store.log.last_index())),
        }
        self.ship(ctx, s);
    }

    /// Handles the announcement that a view is in force. The view's primary starts to accept commands, even if it has restarted meanwhile.
    pub(super) fn on_in_force(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, number: u32, primary: NodeId) {
        if number <= s.known.0 {
            return ctx.why(&rules::IGNORES_MONITOR, [false], number);
        }
        let before = std::mem::replace(&mut s.known, (number, Some(primary))).1;
        if self.steps_down(ctx, s, number) {
            return;
        }
        let me = ctx.me();
        if primary != me || (s.store.promised, s.store.view.number) != (number, number) {
            return ctx.why(&rules::HEARS_OF_PRIMARY, [], (primary, number));
        }
        s.leads = true;
        match before {
            Some(before) if before == me => ctx.why(&rules::GOES_ON, [], number),
            _ => ctx.why(&rules::IS_PRIMARY, [], number),
        }
        ctx.mark_of(MarkKind::Elected, number.into());
        self.say_ok(ctx, s);
        self.ship(ctx, s);
    }

    /// If view `number` is newer than the server's promise, raises the promise and stops leading. Returns whether a primary stepped down.
    pub(super) fn steps_down(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, number: u32) -> bool {
        if number <= s.store.promised {
            return false;
        }
        s.store.promised = number;
        ctx.cancel_timer(Timer::Ship);
        let led = std::mem::take(&mut s.leads);
        if led {
            ctx.why(&rules::FINDS_OUT, [], number);
        }
        led
    }
}
