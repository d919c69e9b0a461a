//! Backups log the updates that the primary sends, and report their log positions. Every server also sends heartbeats to the monitor.

use super::message::{Copied, Msg};
use super::state::{LOST_MAX, Server, Store, Timer, Update, View};
use super::{PrimaryBackup, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Ctx, Plays};
use playground_engine::toolkit::registers::{Call, Machine};
use playground_engine::trace::MarkKind;

impl Plays<Server> for PrimaryBackup {
    type Disk = Store;

    /// Starts a server from its disk. A former primary does not lead again until the monitor tells it to.
    fn on_start(&self, ctx: &mut Ctx<'_, Self>, store: Store) -> Server {
        ctx.set_timer(Timer::Beat, self.heartbeat_us / 2, self.heartbeat_us);
        ctx.why(&rules::STARTS, [], store.log.last_index());
        let (has, machine) = (vec![None; self.n], Machine::default());
        let mut s = Server { store, known: (0, None), leads: false, has, machine, applied: 0 };
        self.apply(ctx, &mut s);
        s
    }

    fn durable(&self, s: &Server) -> Store {
        s.store.clone()
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, from: NodeId, msg: Msg) {
        match msg {
            Msg::Request { command } => self.on_request(ctx, s, from, command.0),
            Msg::Update { view, after, updates, acknowledged } => {
                self.on_update(ctx, s, (from, view), after, &updates, acknowledged);
            }
            Msg::Ack { view, has } => self.on_ack(ctx, s, from, view, has),
            Msg::TooOld { view } => {
                if !self.steps_down(ctx, s, view) {
                    ctx.why(&rules::IGNORES_MONITOR, [false], view);
                }
            }
            Msg::Inquiry { view } => self.on_inquiry(ctx, s, from, view),
            Msg::Lead { view, members } => self.on_lead(ctx, s, view, members),
            Msg::State { view, members, log: Copied(log), acknowledged } => {
                let view = View { number: view, primary: from, members };
                self.on_state(ctx, s, view, Store { view, log, acknowledged, ..Store::default() });
            }
            Msg::Resume { view, members } => self.on_resume(ctx, s, view, members),
            Msg::Resync { view, members, log: Copied(log), acknowledged } => {
                let view = View { number: view, primary: from, members };
                self.on_resync(ctx, s, Store { view, log, acknowledged, ..Store::default() });
            }
            Msg::InForce { view, primary } => self.on_in_force(ctx, s, view, primary),
            Msg::Reply { .. } | Msg::Beat { .. } | Msg::Position { .. } | Msg::Ready { .. } => {}
        }
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, timer: Timer) {
        if timer == Timer::Ship {
            self.on_ship_due(ctx, s);
        } else {
            self.on_beat_due(ctx, s);
        }
    }
}

impl PrimaryBackup {
    /// Handles the heartbeat timer: sends the monitor a heartbeat.
    fn on_beat_due(&self, ctx: &mut Ctx<'_, Self>, s: &Server) {
        ctx.set_timer(Timer::Beat, self.heartbeat_us, self.heartbeat_us);
        ctx.why(&rules::IS_ALIVE, [], ());
        let view = if s.store.promised == s.store.view.number { s.store.promised } else { 0 };
        ctx.send(self.monitor(), Msg::Beat { view, known: s.known.0 });
    }

    /// Handles the start of a view change: reports the server's log position, and promises to reject older views. A
    /// late or duplicate inquiry is ignored, so that a server that has already joined the view does not pause again.
    fn on_inquiry(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, from: NodeId, view: u32) {
        if view < s.store.promised || view <= s.store.view.number {
            return ctx.why(&rules::IGNORES_MONITOR, [false], view);
        }
        let (last, log_of) = (s.store.log.last_index(), s.store.view.number);
        s.store.promised = view;
        ctx.cancel_timer(Timer::Ship);
        match s.known.1 {
            _ if std::mem::take(&mut s.leads) => ctx.why(&rules::PAUSES, [], (last, view)),
            Some(primary) if primary != ctx.me() => ctx.why(&rules::LETS_GO, [], (last, view, primary)),
            _ => ctx.why(&rules::SAYS_HOW_MUCH, [], (last, view)),
        }
        ctx.send(from, Msg::Position { view, log_of, last });
    }

    /// Handles the primary's updates that follow entry `after`: appends the entries that the log lacks, and acknowledges them.
    ///
    /// SUBTLE: fencing happens here. An old primary that is cut off from the monitor may believe for ever that it is the
    /// primary, but under `sync` and `semi-sync` it cannot acknowledge a write without its backups' acknowledgements.
    fn on_update(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        (from, view): (NodeId, u32),
        after: u64,
        updates: &[Update],
        acknowledged: u64,
    ) {
        let promised = s.store.promised;
        let is_late = view < promised;
        if is_late && !self.is_unfenced {
            ctx.why(&rules::REFUSES, [false], (from, view, promised));
            return ctx.send(from, Msg::TooOld { view: promised });
        }
        if !is_late && view != s.store.view.number {
            return ctx.why(&rules::LACKS_COPY, [false], (from, view));
        }
        let last = s.store.log.last_index();
        let known = last.checked_sub(after).map_or(updates.len(), |known| known as usize);
        let skipped = if self.ignores_numbers { 0 } else { known.min(updates.len()) };
        updates[skipped..].iter().for_each(|update| s.store.log.append(*update));
        match () {
            () if is_late => ctx.why(&rules::TAKES_LATE, [false], (from, view, promised)),
            () if known > 0 && skipped < known.min(updates.len()) => {
                ctx.why(&rules::WRITES_TWICE, [false], (from, last));
            }
            () if skipped == updates.len() => ctx.why(&rules::HAS_IT, [], (from, last)),
            () => ctx.why(&rules::WRITES, [], (from, s.store.log.last_index())),
        }
        let has = s.store.log.last_index();
        if !is_late {
            s.store.acknowledged = s.store.acknowledged.max(acknowledged.min(has));
            self.apply(ctx, s);
        }
        ctx.send(from, Msg::Ack { view, has });
    }

    /// Handles a state transfer: adopts the log of the next primary, and acknowledges it.
    ///
    /// SUBTLE: a duplicate of the message must not replace the log again. The view may be in force by then, and this
    /// server may have logged more entries.
    fn on_state(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, view: View, new: Store) {
        let View { number, primary, .. } = view;
        if number < s.store.promised {
            ctx.why(&rules::REFUSES, [false], (primary, number, s.store.promised));
            return ctx.send(primary, Msg::TooOld { view: s.store.promised });
        }
        if number > s.store.view.number {
            self.take_copy(ctx, s, new);
        } else {
            ctx.why(&rules::HAS_IT, [], (primary, s.store.log.last_index()));
        }
        ctx.send(primary, Msg::Ack { view: number, has: s.store.log.last_index() });
    }

    /// Replaces the log with that of the next primary. Entries that the next primary lacks are discarded, even if they were acknowledged.
    fn take_copy(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, new: Store) {
        let primary = new.view.primary;
        let dropped = s.store.log.last_index() - s.store.log.common_prefix(&new.log);
        let acknowledged = if s.store.view.primary == ctx.me() { s.store.acknowledged } else { 0 };
        match (self.replace_log(ctx, s, new, acknowledged), dropped) {
            (0, 0) => ctx.why(&rules::TAKES_COPY, [], primary),
            (0, _) => ctx.why(&rules::DROPS, [], (dropped, primary)),
            (lost, _) => ctx.why(&rules::LOSES, [], (lost, primary)),
        }
    }

    /// Replaces the disk's content. Records the dropped writes up to number `acknowledged` as lost, and returns how many they are.
    pub(super) fn replace_log(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        new: Store,
        acknowledged: u64,
    ) -> usize {
        let kept = s.store.log.common_prefix(&new.log);
        let is_write = |update: &Update| !matches!(update.call, Call::Get { .. });
        let gone = s
            .store
            .log
            .iter_from(kept + 1)
            .filter(|(number, update)| *number <= acknowledged && is_write(update));
        let gone: Vec<(u64, Update)> = gone.map(|(number, update)| (number, *update)).collect();
        let count = gone.len();
        gone.iter().for_each(|(number, _)| ctx.mark_of(MarkKind::Lost, *number));
        let mut lost = std::mem::take(&mut s.store.lost);
        lost.extend(gone);
        lost.drain(..lost.len().saturating_sub(LOST_MAX));
        s.store = Store { promised: new.view.number, lost, ..new };
        if s.applied > kept {
            (s.machine, s.applied) = (Machine::default(), 0);
        }
        self.apply(ctx, s);
        count
    }
}
