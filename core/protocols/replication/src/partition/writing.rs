//! How servers accept and replicate writes, and merge copies that have diverged.

use super::message::Msg;
use super::rules;
use super::state::{Epoch, Office, Pending, Server};
use super::writes::{Dish, Writes};
use super::{Cx, Merge, Partition, Policy};
use playground_engine::id::NodeId;
use playground_engine::toolkit::servers::ServerSet;
use playground_engine::trace::MarkKind;

/// Maximum number of pending writes at a leader. Beyond that, the oldest is dropped from the list and gets no reply.
const PENDING_MAX: usize = 8;

impl Partition {
    /// Handles a client's write, received directly or from a forwarding server: writes it, forwards it to the leader, or refuses it.
    pub(super) fn on_put(&self, ctx: Cx<'_, '_>, s: &mut Server, from: NodeId, put: (NodeId, u64, Dish)) {
        let (client, number, dish) = put;
        let seen = &mut s.disk.seen[client.index() - self.members().count()];
        if number <= *seen {
            return ctx.why(&rules::SEEN, [false], client);
        }
        *seen = number;
        match s.leader(ctx.me()) {
            _ if self.writes_locally && self.policy == Policy::EverySide && !s.leads() => {
                self.write_locally(ctx, s, put);
            }
            Some(leader) if leader == ctx.me() => self.write(ctx, s, put),
            Some(leader) if from == client => {
                ctx.why(&rules::PASSES_ON, [], (leader, dish));
                ctx.send(leader, Msg::Put { client, number, dish });
            }
            _ => {
                ctx.why(&rules::REFUSES, [false], dish);
                ctx.send(client, Msg::Refused { number });
            }
        }
    }

    /// Accepts a write at a server that does not lead. The server's heartbeats then replicate the write.
    fn write_locally(&self, ctx: Cx<'_, '_>, s: &mut Server, (client, number, dish): (NodeId, u64, Dish)) {
        let dot = s.disk.writes.write(Epoch { by: ctx.me(), ..s.disk.epoch }, dish, ctx.clock());
        s.begun = Some(dot);
        ctx.why(&rules::ACCEPTS_LOCALLY, [], dish);
        answer(ctx, s, &Pending { client, number, dot, dish, stored: ServerSet::only(ctx.me()) }, true);
    }

    /// Adds a write to the leader's copy, and sends that copy to the voters on its side.
    fn write(&self, ctx: Cx<'_, '_>, s: &mut Server, (client, number, dish): (NodeId, u64, Dish)) {
        let (epoch, now, me) = (s.disk.epoch, ctx.clock(), ctx.me());
        let stored = self.voters().and(ServerSet::only(me));
        let Office::Leads { draft, pending } = &mut s.office else { return };
        let copy = if stored.is_empty() { draft } else { &mut s.disk.writes };
        let dot = copy.write(epoch, dish, now);
        if pending.len() == PENDING_MAX {
            pending.remove(0);
        }
        pending.push(Pending { client, number, dot, dish, stored });
        s.begun = Some(dot);
        if stored.count() < self.needed() {
            ctx.why(&rules::SENDS, [], (dish, s.side.and(self.voters()).without(me)));
        }
        self.accept(ctx, s);
        self.send_copy(ctx, s);
    }

    /// Sends the leader's copy to the voters on its side, if any write is pending. Runs again at each heartbeat.
    pub(super) fn send_copy(&self, ctx: Cx<'_, '_>, s: &Server) {
        let Office::Leads { draft, pending } = &s.office else { return };
        let (me, epoch) = (ctx.me(), s.disk.epoch);
        let copy = if self.voters().has(me) { &s.disk.writes } else { draft };
        let others = s.side.and(self.voters()).without(me);
        others
            .iter()
            .filter(|_| !pending.is_empty())
            .for_each(|id| ctx.send(id, Msg::Store { epoch, writes: copy.clone() }));
    }

    /// Accepts each pending write that enough voters have stored, and replies to its client.
    pub(super) fn accept(&self, ctx: Cx<'_, '_>, s: &mut Server) {
        let Office::Leads { pending, .. } = &mut s.office else { return };
        let needed = self.needed();
        let enough: Vec<Pending> =
            pending.iter().filter(|write| write.stored.count() >= needed).copied().collect();
        pending.retain(|write| write.stored.count() < needed);
        for write in enough {
            let away = self.servers().minus(s.side);
            match self.policy {
                Policy::EverySide if away.is_empty() => ctx.why(&rules::ACCEPTS, [], write.dish),
                Policy::EverySide => ctx.why(&rules::ACCEPTS_ALONE, [], (write.dish, away)),
                _ => ctx.why(&rules::ACCEPTS_STORED, [], (write.dish, write.stored)),
            }
            answer(ctx, s, &write, true);
        }
    }

    /// Handles a leader's request to store its copy. A voter that has seen a newer epoch refuses: this is fencing (Kleppmann 2016).
    pub(super) fn on_store(&self, ctx: Cx<'_, '_>, s: &mut Server, from: NodeId, epoch: Epoch, copy: Writes) {
        if self.policy == Policy::EverySide {
            self.merge(ctx, s, from, &copy);
            return ctx.why(&rules::HEARS, [], from);
        }
        let own = s.disk.epoch;
        let is_current = epoch >= own;
        if !is_current && !self.is_unfenced {
            ctx.why(&rules::FENCES_OFF, [false], (from, epoch, own));
            return ctx.send(from, Msg::No { epoch, own, writes: s.disk.writes.clone() });
        }
        if self.is_unfenced {
            ctx.why(&rules::STORES_ANY, [is_current], from);
        } else {
            ctx.why(&rules::STORES, [is_current], (from, epoch, own));
        }
        if epoch > own {
            self.obey(s, epoch);
        }
        if self.is_witness(ctx.me()) {
            s.disk.writes.version = s.disk.writes.version.max(copy.version);
        } else if copy.version > s.disk.writes.version || !is_current {
            s.disk.writes = copy;
        }
        ctx.send(from, Msg::Yes { epoch, writes: s.disk.writes.clone() });
    }

    /// Merges the copy `theirs` into the server's own. If one leader at a time writes, the newer copy has every
    /// accepted write, and replaces the older copy.
    pub(super) fn merge(&self, ctx: Cx<'_, '_>, s: &mut Server, from: NodeId, theirs: &Writes) {
        if self.policy != Policy::EverySide {
            // A leader never adopts a copy here: its writes build on the copy that it had when elected. It learns of a newer
            // leader from heartbeats and refusals.
            let counts = self.voters().has(from) && !self.is_witness(from) && !s.leads();
            if counts && theirs.version > s.disk.writes.version {
                // An election raises a copy's version without changing its values. Only a change of values is reported.
                if theirs.kept().ne(s.disk.writes.kept()) {
                    ctx.why(&rules::CATCHES_UP, [], from);
                }
                if theirs.version.0 > s.disk.epoch {
                    self.obey(s, theirs.version.0);
                }
                s.disk.writes = theirs.clone();
            }
            return;
        }
        if self.takes_copy {
            if s.leader(ctx.me()) == Some(from) {
                if s.disk.writes.kept().any(|write| !theirs.knows(write.dot)) {
                    ctx.why(&rules::TAKES_COPY, [false], from);
                }
                s.disk.writes = theirs.clone();
            }
            return;
        }
        let before = s.disk.writes.kept().count();
        let lost = s.disk.writes.join(theirs, self.merge == Merge::LastWins);
        let count = s.disk.writes.kept().count();
        lost.iter().for_each(|write| ctx.mark_of(MarkKind::Lost, write.dot.number()));
        if count > before.max(1) {
            s.disk.writes.kept().for_each(|write| ctx.mark_of(MarkKind::NewTerm, write.dot.number()));
        }
        match lost.first() {
            Some(lost) if s.leads() => ctx.why(&rules::DROPS, [], lost.dish),
            None if s.leads() && count > before.max(1) => ctx.why(&rules::KEEPS_ALL, [], count),
            _ => {}
        }
    }
}

pub(super) fn answer(ctx: Cx<'_, '_>, s: &mut Server, write: &Pending, is_accepted: bool) {
    let Pending { client, number, dot, .. } = *write;
    if is_accepted {
        s.accepted.push(dot);
        ctx.mark_of(MarkKind::Decided, dot.number());
        ctx.send(client, Msg::Accepted { number, write: dot });
    } else {
        ctx.send(client, Msg::Refused { number });
    }
}
