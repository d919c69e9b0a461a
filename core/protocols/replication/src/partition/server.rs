//! Failure detection and leader election: servers find out which peers are on their side, and which server leads that side.

use super::message::Msg;
use super::rules;
use super::state::{Epoch, Office, Peer, Pending, Server, ServerDisk, Timer};
use super::writes::Writes;
use super::writing::answer;
use super::{Cx, Partition, Policy};
use playground_engine::id::NodeId;
use playground_engine::protocol::Plays;
use playground_engine::toolkit::servers::ServerSet;
use playground_engine::trace::MarkKind;

impl Plays<Box<Server>> for Partition {
    type Disk = ServerDisk;

    /// Starts a server, which assumes that its peers are reachable until they time out. The very first start skips that wait.
    fn on_start(&self, ctx: Cx<'_, '_>, disk: ServerDisk) -> Box<Server> {
        ctx.set_timer(Timer::Beat, 0, 0);
        let all = self.members();
        let patience = if disk.epoch.round == 0 { 1 } else { self.misses + 1 };
        let peer = Peer { missed: 0, hears: all, side: all, epoch: Epoch::default(), is_led: false };
        let (peers, office, accepted) = (vec![peer; all.count()], Office::None, vec![]);
        let is_turned_down = false;
        Box::new(Server { disk, peers, side: all, office, patience, is_turned_down, begun: None, accepted })
    }

    fn durable(&self, s: &Box<Server>) -> ServerDisk {
        s.disk.clone()
    }

    fn on_message(&self, ctx: Cx<'_, '_>, s: &mut Box<Server>, from: NodeId, msg: Msg) {
        (s.begun, s.accepted) = (None, vec![]);
        match msg {
            Msg::Alive { hears, side, epoch, is_led, writes } => {
                self.on_alive(ctx, s, from, Peer { missed: 0, hears, side, epoch, is_led }, &writes);
            }
            Msg::Claim { epoch, side } => self.on_claim(ctx, s, from, epoch, side.count()),
            Msg::Store { epoch, writes } => self.on_store(ctx, s, from, epoch, writes),
            Msg::Yes { epoch, writes } => self.on_yes(ctx, s, from, epoch, &writes),
            Msg::No { epoch, own, writes } => self.on_no(ctx, s, from, (epoch, own), &writes),
            Msg::Put { client, number, dish } => self.on_put(ctx, s, from, (client, number, dish)),
            Msg::Accepted { .. } | Msg::Refused { .. } => {}
        }
    }

    fn on_timer(&self, ctx: Cx<'_, '_>, s: &mut Box<Server>, _: Timer) {
        (s.begun, s.accepted) = (None, vec![]);
        self.on_beat(ctx, s);
    }
}

impl Partition {
    /// Handles the heartbeat timer: recomputes which servers are reachable in both directions, reconsiders leadership, and
    /// sends heartbeats.
    fn on_beat(&self, ctx: Cx<'_, '_>, s: &mut Server) {
        let me = ctx.me();
        let mut hears = ServerSet::only(me);
        for id in self.members().without(me).iter() {
            let peer = &mut s.peers[id.index()];
            peer.missed = peer.missed.saturating_add(1);
            if peer.missed <= self.misses {
                hears.insert(id);
            }
        }
        let is_mutual = |id: &NodeId| *id == me || s.peers[id.index()].hears.has(me);
        let side = hears.iter().filter(is_mutual).fold(ServerSet::default(), ServerSet::with);
        self.tell_side(ctx, s.side, side, hears);
        s.side = side;
        self.reconsider(ctx, s);
        s.peers[me.index()].hears = hears;
        self.say_alive(ctx, s);
        ctx.set_timer(Timer::Beat, self.beat_us, self.beat_us);
    }

    /// Explains the step by the servers that left or rejoined this side. Only a side's lowest-numbered server reports
    /// the change, but every server reports a one-way link.
    fn tell_side(&self, ctx: Cx<'_, '_>, old: ServerSet, new: ServerSet, hears: ServerSet) {
        let (gone, back) = (old.minus(new), new.minus(old));
        if !gone.and(hears).is_empty() {
            ctx.why(&rules::NOT_HEARD, [], gone.and(hears));
        } else if new.iter().next() != Some(ctx.me()) {
            ctx.why(&rules::BEATS, [], ());
        } else if !gone.is_empty() {
            ctx.why(&rules::LOSES, [!ctx.is_early()], (gone, self.misses));
        } else if !back.is_empty() {
            ctx.why(&rules::HEARS_AGAIN, [], back);
        } else {
            ctx.why(&rules::BEATS, [], ());
        }
    }

    fn say_alive(&self, ctx: Cx<'_, '_>, s: &mut Server) {
        let me = ctx.me();
        let (side, epoch, is_led) = (s.side, s.disk.epoch, s.leader(me).is_some());
        let hears = s.peers[me.index()].hears;
        s.peers[me.index()] = Peer { missed: 0, hears, side, epoch, is_led };
        for id in self.members().without(me).iter() {
            let writes = s.disk.writes.clone();
            ctx.send(id, Msg::Alive { hears, side, epoch, is_led, writes });
        }
    }

    fn on_alive(&self, ctx: Cx<'_, '_>, s: &mut Server, from: NodeId, said: Peer, copy: &Writes) {
        s.peers[from.index()] = said;
        let is_mutual = s.side.has(from) && said.hears.has(ctx.me());
        if is_mutual && said.is_led && said.epoch.by == from && said.epoch > s.disk.epoch {
            if s.leads() {
                ctx.why(&rules::GIVES_WAY, [], (from, said.epoch));
            }
            self.obey(s, said.epoch);
        }
        if self.servers().has(ctx.me()) {
            self.merge(ctx, s, from, copy);
        }
        ctx.why(&rules::HEARS, [], from);
    }

    /// Adopts `epoch`, so that the server rejects older leaders, and steps down if it leads. Its pending writes get no reply.
    pub(super) fn obey(&self, s: &mut Server, epoch: Epoch) {
        s.disk.epoch = epoch;
        s.office = Office::None;
        s.patience = self.misses + 1;
    }

    /// Decides whether a leader stays in office, steps down or starts a new epoch, and whether any other server stands for election.
    fn reconsider(&self, ctx: Cx<'_, '_>, s: &mut Server) {
        let (me, voters) = (ctx.me(), s.side.and(self.voters()));
        let (heard, needed) = (voters.count(), self.needed());
        if !self.servers().has(me) {
            return;
        }
        let leader = s.leader(me);
        let others = || s.side.iter().map(|id| s.peers[id.index()]).filter(|peer| !peer.is_led);
        if s.leads() {
            if heard < needed {
                ctx.why(&rules::TOO_FEW, [], (heard, self.voters().count(), needed));
                s.office = Office::None;
            } else if others().any(|peer| peer.epoch > s.disk.epoch) {
                // A peer has voted in a newer epoch for a candidate that did not win, and now rejects this leader.
                self.claim(ctx, s);
            } else {
                self.send_copy(ctx, s);
            }
            return;
        }
        // A server with a leader may still stand for election if a peer on its side does not hear that leader: it may be the bridge.
        if leader.is_some_and(|leader| others().all(|peer| peer.hears.has(leader))) {
            (s.patience, s.is_turned_down) = (1, false);
            return;
        }
        s.patience = s.patience.saturating_sub(1);
        let is_free = |id: &NodeId| *id == me || !s.peers[id.index()].is_led;
        let may_win =
            heard >= needed && (!s.is_turned_down || voters.iter().filter(is_free).count() >= needed);
        if s.patience == 0 && may_win && s.best(self.servers()) == Some(me) {
            self.claim(ctx, s);
        }
    }

    /// Starts a new epoch with this server as the candidate, and requests the votes that it needs.
    fn claim(&self, ctx: Cx<'_, '_>, s: &mut Server) {
        let me = ctx.me();
        let known = s.side.iter().map(|id| s.peers[id.index()].epoch.round).chain([s.disk.epoch.round]);
        let epoch = Epoch { round: known.max().unwrap_or(0).saturating_add(1), by: me };
        self.obey(s, epoch);
        s.is_turned_down = false;
        let yes = self.voters().and(ServerSet::only(me));
        s.office = Office::Asks { yes, newest: s.disk.writes.version };
        if yes.count() >= self.needed() {
            return self.lead(ctx, s, yes);
        }
        let asked = s.side.and(self.voters()).without(me);
        ctx.why(&rules::ASKS, [], (asked, epoch));
        asked.iter().for_each(|id| ctx.send(id, Msg::Claim { epoch, side: s.side }));
    }

    /// Handles a vote request. A voter stays with a leader that it hears, unless the candidate reaches more servers.
    /// The storage cannot know which side is right, so it votes for any newer epoch (Kleppmann 2016).
    fn on_claim(&self, ctx: Cx<'_, '_>, s: &mut Server, from: NodeId, epoch: Epoch, reach: usize) {
        let own = s.disk.epoch;
        let leader = s.leader(ctx.me()).filter(|leader| *leader != from && s.reach(*leader) >= reach);
        if epoch <= own {
            ctx.why(&rules::PROMISED_MORE, [false], (from, epoch, own));
            return ctx.send(from, Msg::No { epoch, own, writes: s.disk.writes.clone() });
        }
        match leader {
            _ if self.policy == Policy::Fencing => ctx.why(&rules::OBEYS_LAST, [], (from, epoch)),
            Some(leader) => {
                ctx.why(&rules::HOLDS_TO, [false], (from, leader));
                return ctx.send(from, Msg::No { epoch, own, writes: s.disk.writes.clone() });
            }
            None => ctx.why(&rules::VOTES, [true], (from, epoch)),
        }
        self.obey(s, epoch);
        ctx.send(from, Msg::Yes { epoch, writes: s.disk.writes.clone() });
    }

    /// Handles a vote, or the acknowledgement of a write. A new leader must have every accepted write, so it needs
    /// the newest copy among its voters.
    fn on_yes(&self, ctx: Cx<'_, '_>, s: &mut Server, from: NodeId, epoch: Epoch, copy: &Writes) {
        let is_current = epoch == s.disk.epoch;
        match &mut s.office {
            Office::Asks { yes, newest, .. } if is_current => {
                yes.insert(from);
                *newest = (*newest).max(copy.version);
                let (yes, newest) = (*yes, *newest);
                self.merge(ctx, s, from, copy);
                if yes.count() < self.needed() || s.disk.epoch != epoch {
                    ctx.why(&rules::HEARS, [], from);
                } else if s.disk.writes.version < newest {
                    ctx.why(&rules::LACKS, [false], ());
                    s.office = Office::None;
                } else {
                    self.lead(ctx, s, yes);
                    self.say_alive(ctx, s);
                }
            }
            Office::Leads { draft, pending } if is_current && copy.version.0 == epoch => {
                let is_stored = |write: &&mut Pending| write.dot.count <= copy.version.1;
                pending.iter_mut().filter(is_stored).for_each(|write| write.stored.insert(from));
                if draft.version == copy.version && draft.version > s.disk.writes.version {
                    s.disk.writes = draft.clone();
                }
                self.accept(ctx, s);
                ctx.why(&rules::HEARS, [], from);
            }
            _ => ctx.why(&rules::TOO_LATE, [false], from),
        }
    }

    /// Handles a refusal: a candidate gives up for now, and a leader that learns of a newer epoch steps down. With fencing,
    /// the leader also answers its pending writes, because the storage will never store a write that it lacks by now.
    fn on_no(
        &self,
        ctx: Cx<'_, '_>,
        s: &mut Server,
        from: NodeId,
        (epoch, own): (Epoch, Epoch),
        writes: &Writes,
    ) {
        let is_current = epoch == s.disk.epoch;
        match &mut s.office {
            Office::Asks { .. } if is_current => ctx.why(&rules::HEARS, [], from),
            Office::Leads { pending, .. } if is_current && own > epoch => {
                ctx.why(&rules::LEARNS, [], (from, own));
                let pending = std::mem::take(pending);
                for write in pending.iter().filter(|_| self.policy == Policy::Fencing) {
                    answer(ctx, s, write, writes.knows(write.dot));
                }
            }
            _ => return ctx.why(&rules::TOO_LATE, [false], from),
        }
        (s.office, s.is_turned_down) = (Office::None, true);
        self.merge(ctx, s, from, writes);
    }

    fn lead(&self, ctx: Cx<'_, '_>, s: &mut Server, yes: ServerSet) {
        let epoch = s.disk.epoch;
        s.disk.writes.version = s.disk.writes.version.max((epoch, 0));
        s.office = Office::Leads { draft: s.disk.writes.clone(), pending: vec![] };
        ctx.mark_of(MarkKind::Elected, u64::from(epoch.round));
        if yes == ServerSet::only(ctx.me()) {
            ctx.why(&rules::LEADS_ALONE, [], (s.side, epoch));
        } else {
            ctx.why(&rules::LEADS, [], (s.side, epoch, yes));
        }
    }
}
