//! A replica or a stand-in: it answers queries and keeps the newest versions. A stand-in also hands its hints over to the replicas.

use super::message::Msg;
use super::state::{Held, Replica, TOMBSTONE, Timer};
use super::{Quorum, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Ctx, Plays};

impl Plays<Replica> for Quorum {
    /// A replica's whole state is on disk.
    type Disk = Replica;

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, replica: Replica) -> Replica {
        if replica.held.is_deleted() {
            ctx.why(&rules::IS_BACK_WITH_TOMBSTONE, [], ());
        } else if replica != Replica::default() {
            ctx.why(&rules::IS_BACK, [], replica.held.value());
        }
        self.set_purge_timer(ctx, &replica);
        self.set_hand_timer(ctx, &replica);
        replica
    }

    fn durable(&self, replica: &Replica) -> Replica {
        replica.clone()
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, replica: &mut Replica, from: NodeId, msg: Msg) {
        match msg {
            Msg::Ask { number } => {
                match replica.held.0.len() {
                    1 if replica.held.is_deleted() => ctx.why(&rules::TELLS_DELETED, [], ()),
                    0 => ctx.why(&rules::TELLS_NOTHING, [], ()),
                    1 => ctx.why(&rules::TELLS, [], replica.held.value()),
                    count => ctx.why(&rules::TELLS_SIBLINGS, [], count),
                }
                ctx.send(from, Msg::Tell { number, held: replica.held.clone() });
            }
            Msg::Store { number, home, held } => {
                if home == ctx.me() {
                    self.take(ctx, replica, &held);
                } else {
                    if held.is_deleted() {
                        ctx.why(&rules::KEEPS_DELETE_HINT, [], home);
                    } else {
                        ctx.why(&rules::STANDS_IN, [], (held.value(), home));
                    }
                    replica.held.merge(&held);
                    replica.owes.insert(home);
                    self.set_hand_timer(ctx, replica);
                }
                ctx.send(from, Msg::Stored { number });
            }
            Msg::Repair { held } if self.takes_any => {
                let is_newer = held.covers(&replica.held);
                ctx.why(&rules::TAKES_ANY, [is_newer], (held.value(), replica.held.value()));
                replica.held = held;
                self.set_purge_timer(ctx, replica);
            }
            Msg::Repair { held } => self.take(ctx, replica, &held),
            Msg::Hand { held } => {
                self.take(ctx, replica, &held);
                ctx.send(from, Msg::Taken { held: replica.held.clone() });
            }
            Msg::Taken { held } => self.on_taken(ctx, replica, from, &held),
            Msg::Tell { .. } | Msg::Stored { .. } => {}
        }
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, replica: &mut Replica, timer: Timer) {
        if timer == Timer::Purge {
            replica.held.0.retain(|(value, _)| *value != TOMBSTONE);
            return ctx.why(&rules::PURGES, [!ctx.is_early()], ());
        }
        if replica.held.is_deleted() {
            ctx.why(&rules::HANDS_OVER_DELETE, [], replica.owes);
        } else {
            ctx.why(&rules::HANDS_OVER, [], (replica.held.value(), replica.owes));
        }
        replica.owes.iter().for_each(|home| ctx.send(home, Msg::Hand { held: replica.held.clone() }));
        self.set_hand_timer(ctx, replica);
    }
}

impl Quorum {
    fn set_hand_timer(&self, ctx: &mut Ctx<'_, Self>, replica: &Replica) {
        if replica.owes.is_empty() {
            ctx.cancel_timer(Timer::Hand);
        } else if !ctx.is_set(Timer::Hand) {
            ctx.set_timer(Timer::Hand, self.patience_us, self.patience_us);
        }
    }

    /// Handles the acknowledgement of a handoff. The stand-in discards its copy once every hint is delivered.
    ///
    /// SUBTLE: the stand-in may have stored a newer version since it sent the handoff. Then it still owes `from` that version.
    fn on_taken(&self, ctx: &mut Ctx<'_, Self>, replica: &mut Replica, from: NodeId, held: &Held) {
        if held.covers(&replica.held) {
            replica.owes.remove(from);
        }
        if replica.owes.is_empty() {
            ctx.why(&rules::IS_FREE, [], from);
            replica.held = Held::default();
        } else {
            ctx.why(&rules::STILL_KEEPS, [], from);
        }
        self.set_hand_timer(ctx, replica);
    }

    /// Starts the grace period of a replica's tombstones anew. A stand-in keeps a tombstone until it has handed it over.
    fn set_purge_timer(&self, ctx: &mut Ctx<'_, Self>, replica: &Replica) {
        if self.purge_us == 0 || !self.is_home(ctx.me()) {
            return;
        }
        if replica.held.has_tombstone() {
            ctx.set_timer(Timer::Purge, self.purge_us, self.purge_us);
        } else {
            ctx.cancel_timer(Timer::Purge);
        }
    }

    /// Merges `held` into the replica's copy, unless the replica already has those versions or newer ones.
    fn take(&self, ctx: &mut Ctx<'_, Self>, replica: &mut Replica, held: &Held) {
        let is_newer = !replica.held.covers(held);
        match (is_newer, held.is_deleted()) {
            (true, true) => ctx.why(&rules::STORES_TOMBSTONE, [true], ()),
            (true, false) => ctx.why(&rules::STORES, [true], held.value()),
            (false, true) => ctx.why(&rules::IGNORES_TOMBSTONE, [false], ()),
            (false, false) if replica.held.is_deleted() => {
                ctx.why(&rules::KEEPS_TOMBSTONE, [false], held.value())
            }
            (false, false) => ctx.why(&rules::KEEPS, [false], (held.value(), replica.held.value())),
        }
        if is_newer {
            replica.held.merge(held);
            self.set_purge_timer(ctx, replica);
        }
    }
}
