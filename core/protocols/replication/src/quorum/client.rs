//! A client: it coordinates its reads and writes itself (2007 §6.4).

use super::message::Msg;
use super::meta::Versions;
use super::state::{Client, Held, Memory, QUEUE_MAX, Round, TOMBSTONE, Timer, Version, Wish};
use super::{Quorum, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Ctx, Operation, Outcome, Plays};
use playground_engine::time::LocalTime;
use playground_engine::toolkit::client::draws_read;
use playground_engine::toolkit::registers::Call;
use playground_engine::toolkit::servers::ServerSet;
use playground_engine::trace::MarkKind;
use std::collections::VecDeque;

/// Index of the write operation.
const PUT: u8 = 0;
/// Index of the read operation.
const GET: u8 = 1;
/// Index of the operation that changes a client's R and W.
pub(super) const TURN: u8 = 2;
/// Index of the delete operation.
const DELETE: u8 = 3;

/// Returns the newest versions among the replicas' replies.
fn newest(answers: &[(NodeId, Held)]) -> Held {
    let mut newest = Held::default();
    answers.iter().for_each(|(_, held)| newest.merge(held));
    newest
}

impl Plays<Box<Client>> for Quorum {
    /// The client's counters, kept on disk so that it never reuses a version or a round number.
    type Disk = Memory;

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, memory: Memory) -> Box<Client> {
        self.set_load_timer(ctx, self.client_start_us);
        let (r, w) = (self.r as u8, self.w as u8);
        Box::new(Client { memory, r, w, round: None, queue: VecDeque::new(), done: None })
    }

    fn durable(&self, c: &Box<Client>) -> Memory {
        c.memory.clone()
    }

    /// Handles a replica's reply: counts it towards the current round's quorum, or treats it as a late reply.
    fn on_message(&self, ctx: &mut Ctx<'_, Self>, c: &mut Box<Client>, from: NodeId, msg: Msg) {
        let (number, held) = match msg {
            Msg::Tell { number, held } => (number, Some(held)),
            Msg::Stored { number } => (number, None),
            _ => return,
        };
        if let Some(mut round) = c.round.take_if(|round| round.number == number && !round.has_heard(from)) {
            round.answers.push((from, held.unwrap_or_default()));
            let needed = if round.stores { c.w } else { c.r };
            if round.answers.len() >= usize::from(needed) || self.trusts_first && !round.stores {
                return self.end_round(ctx, c, round, needed);
            }
            ctx.why(&rules::WAITS, [false], (round.answers.len(), needed));
            c.round = Some(round);
            return;
        }
        match (&mut c.done, held) {
            (Some(done), Some(held)) if done.number == number && !done.has_heard(from) => {
                self.on_late_answer(ctx, done, from, held);
            }
            _ => ctx.why(&rules::HAS_ENOUGH, [], from),
        }
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, c: &mut Box<Client>, timer: Timer) {
        match timer {
            Timer::Load => self.on_load(ctx, c),
            Timer::Patience | Timer::Hand | Timer::Purge => self.on_patience(ctx, c),
        }
    }

    /// Handles a requested operation: starts or queues a read, a write or a delete, or changes the client's R and W.
    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, c: &mut Box<Client>, operation: &Operation) {
        let arg = |at: usize| operation.args.get(at).copied().unwrap_or(0);
        let wish = match operation.operation {
            PUT => (operation.id, Call::Put { key: 0, value: arg(1) as u32 }),
            DELETE => (operation.id, Call::Put { key: 0, value: TOMBSTONE }),
            GET => (operation.id, Call::Get { key: 0 }),
            _ => {
                [c.r, c.w] = [arg(0), arg(1)].map(|wanted| self.count(wanted));
                if [c.r, c.w].map(u64::from) != [arg(0), arg(1)] {
                    ctx.why(&rules::OUT_OF_RANGE, [], (c.r, c.w, self.n));
                }
                let rule = if self.meet(c.r, c.w) { &rules::MEETS } else { &rules::MAY_MISS };
                ctx.why(rule, [], (c.r, c.w, self.n));
                return ctx.returned(operation.id, Outcome::Ok(vec![]));
            }
        };
        if c.queue.len() == QUEUE_MAX {
            ctx.why(&rules::HAS_TOO_MUCH, [], ());
            ctx.returned(operation.id, Outcome::Fail);
        } else if c.round.is_some() {
            ctx.why(&rules::QUEUES, [], ());
            c.queue.push_back(wish);
        } else {
            self.begin(ctx, c, wish);
        }
    }
}

impl Quorum {
    fn set_load_timer(&self, ctx: &mut Ctx<'_, Self>, delay_us: u64) {
        match self.steady_us {
            0 => ctx.pace(Timer::Load, self.load_us),
            us => ctx.set_timer(Timer::Load, delay_us + us, delay_us + us),
        }
    }

    /// Handles the load timer: starts a read, or a write of a generated value, unless the client is busy.
    fn on_load(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client) {
        self.set_load_timer(ctx, 0);
        if c.round.is_some() {
            return ctx.why(&rules::IS_BUSY, [], ());
        }
        let has_written = || matches!(c.done, Some(Round { wish: (_, Call::Put { .. }), .. }));
        let writes = if self.reads_after_us > 0 {
            !has_written()
        } else if self.steady_us > 0 {
            !draws_read(ctx, self.read_percent)
        } else {
            ctx.choose(3) == 0
        };
        let wish = if writes {
            let value = c.memory.rounds % 99 * 10 + self.client_at(ctx.me()).unwrap_or(0) as u32 + 1;
            (ctx.invoke(PUT, vec![0, value.into()]), Call::Put { key: 0, value })
        } else {
            (ctx.invoke(GET, vec![0]), Call::Get { key: 0 })
        };
        self.begin(ctx, c, wish);
    }

    /// Handles a request timeout: resends the request to the replicas that have not replied, and to stand-ins for
    /// them, if any (2007 §4.6).
    fn on_patience(&self, ctx: &mut Ctx<'_, Self>, c: &Client) {
        let Some(round) = &c.round else { return };
        let is_silent = |id: &NodeId| !round.has_heard(*id);
        let silent =
            (0..self.n).map(NodeId::at).filter(is_silent).fold(ServerSet::default(), ServerSet::with);
        let standing: Vec<_> = self.stand_ins().zip(silent.iter()).filter(|(id, _)| is_silent(id)).collect();
        let waited = !ctx.is_early();
        if standing.is_empty() {
            ctx.why(&rules::ASKS_AGAIN, [waited], silent);
        } else {
            let others = standing.iter().fold(ServerSet::default(), |set, (id, _)| set.with(*id));
            ctx.why(&rules::ASKS_STAND_INS, [waited], (silent, others));
        }
        let homes = silent.iter().map(|home| (home, home));
        homes.chain(standing).for_each(|(to, home)| ctx.send(to, round.message(home)));
        ctx.set_timer(Timer::Patience, self.patience_us, self.patience_us);
    }

    fn begin(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, wish: Wish) {
        match wish.1 {
            Call::Put { value, .. } if self.versions == Versions::Abd => {
                match value {
                    TOMBSTONE => ctx.why(&rules::ASKS_VERSION_TO_DELETE, [], c.r),
                    _ => ctx.why(&rules::ASKS_VERSION, [], (value, c.r)),
                }
                self.begin_round(ctx, c, wish, None, 0);
            }
            Call::Put { value, .. } => {
                match value {
                    TOMBSTONE => ctx.why(&rules::DELETES, [], (c.w, self.n)),
                    _ => ctx.why(&rules::WRITES, [], (value, c.w, self.n)),
                }
                let version = self.new_version(ctx, c, 0);
                self.begin_round(ctx, c, wish, Some(Held(vec![(value, version)])), 0);
            }
            _ => {
                ctx.why(&rules::ASKS, [], (c.r, self.n));
                self.begin_round(ctx, c, wish, None, 0);
            }
        }
    }

    /// Returns the version for a new write. `found` is the highest count that an ABD query returned. A client never
    /// reuses a version, even if its clock goes backwards.
    fn new_version(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, found: u32) -> Version {
        let memory = &mut c.memory;
        let next = memory.stamp.saturating_add(1);
        let version = match self.versions {
            Versions::Clocks => {
                memory.stamp = next.max(ctx.clock().0);
                Version::At(LocalTime(memory.stamp), ctx.me())
            }
            Versions::Abd => {
                memory.stamp = next.max(u64::from(found) + 1);
                Version::Count(memory.stamp as u32, ctx.me())
            }
            Versions::Vectors => {
                memory.knows.tick(ctx.me());
                Version::Vector(memory.knows.clone())
            }
        };
        if usize::from(c.w) == self.w { version } else { Version::Turned(Box::new(version), c.w) }
    }

    /// Starts a round: sends the replicas a request to store `stores`, or a query if `stores` is `None`.
    fn begin_round(
        &self,
        ctx: &mut Ctx<'_, Self>,
        c: &mut Client,
        wish: Wish,
        stores: Option<Held>,
        sure: u8,
    ) {
        c.memory.rounds = c.memory.rounds.saturating_add(1);
        let mut to = ServerSet::range(0, self.n);
        if self.writes_few && stores.is_some() && self.versions != Versions::Abd {
            while to.count() > usize::from(c.w) {
                let left_out = to.iter().nth(ctx.choose(to.count() as u32) as usize);
                to = to.without(left_out.unwrap_or_default());
            }
        }
        let (number, stores, held) = (c.memory.rounds, stores.is_some(), stores.unwrap_or_default());
        let round = Round { wish, number, stores, held, answers: vec![], sure };
        to.iter().for_each(|home| ctx.send(home, round.message(home)));
        ctx.set_timer(Timer::Patience, self.patience_us, self.patience_us);
        c.round = Some(round);
    }

    /// Ends a round that has a quorum of replies: starts the operation's second round, or completes the operation.
    fn end_round(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, mut round: Round, needed: u8) {
        let at_home = round.answers.iter().filter(|(id, _)| self.is_home(*id)).count() as u8;
        let sure = match () {
            () if self.trusts_first => at_home.max(needed),
            () if self.counts_stand_ins => round.answers.len() as u8,
            () => at_home,
        };
        match (round.wish.1, round.stores) {
            (Call::Put { value, .. }, false) => {
                let found = newest(&round.answers).0.iter().map(|(_, version)| version.count()).max();
                let version = self.new_version(ctx, c, found.unwrap_or(0));
                match value {
                    TOMBSTONE => ctx.why(&rules::DELETES, [], (c.w, self.n)),
                    _ => ctx.why(&rules::NUMBERS, [], (value, c.memory.stamp)),
                }
                return self.begin_round(ctx, c, round.wish, Some(Held(vec![(value, version)])), 0);
            }
            (Call::Put { value, .. }, true) => {
                if value == TOMBSTONE {
                    ctx.why(&rules::DELETED, [], (round.answers.len(), at_home));
                } else if at_home >= needed {
                    ctx.why(&rules::WRITTEN, [], (value, at_home));
                } else if self.counts_stand_ins {
                    ctx.why(&rules::COUNTS_STAND_INS, [false], (value, sure));
                } else {
                    ctx.why(&rules::WRITTEN_ELSEWHERE, [], (value, at_home));
                }
                ctx.mark(MarkKind::Decided);
                round.sure = sure;
            }
            (_, false) => {
                round.held = newest(&round.answers);
                if self.versions == Versions::Abd && !self.skips_write_back {
                    let is_known = round.answers.iter().all(|(_, other)| other.covers(&round.held));
                    let rule = if is_known { &rules::WRITES_BACK_SAME } else { &rules::WRITES_BACK };
                    if round.held.is_deleted() {
                        ctx.why(&rules::WRITES_BACK_TOMBSTONE, [], c.w);
                    } else {
                        ctx.why(rule, [], (round.held.value(), c.w));
                    }
                    return self.begin_round(ctx, c, round.wish, Some(round.held), sure);
                }
                self.explain_read(ctx, &round, needed);
                for (_, version) in &round.held.0 {
                    if let Version::Vector(clock) = version.plain() {
                        c.memory.knows.merge(clock);
                    }
                }
                round.sure = sure;
                self.repair(ctx, &mut round);
            }
            (_, true) if round.held.is_deleted() => ctx.why(&rules::READS_DELETED, [], ()),
            (_, true) => ctx.why(&rules::READS, [], round.held.value()),
        }
        self.finish(ctx, c, round);
    }

    fn explain_read(&self, ctx: &mut Ctx<'_, Self>, Round { held, answers, .. }: &Round, needed: u8) {
        let value = held.value();
        let old = answers.iter().find(|(_, other)| !other.covers(held));
        match old {
            _ if answers.len() < usize::from(needed) => {
                ctx.why(&rules::TRUSTS_FIRST, [false], (value, needed))
            }
            _ if held.0.len() > 1 => ctx.why(&rules::SIBLINGS, [], held.0.len()),
            _ if held.is_deleted() => ctx.why(&rules::READS_DELETED, [], ()),
            Some(_) if self.skips_write_back => ctx.why(&rules::SAYS_AT_ONCE, [false], value),
            Some((from, old)) if old.0.is_empty() => ctx.why(&rules::TAKES_ONLY, [], (value, *from)),
            Some((_, old)) => ctx.why(&rules::TAKES_NEWER, [], (value, old.value())),
            None => ctx.why(&rules::READS, [], value),
        }
    }

    /// Performs read repair: sends the newest versions to the replicas that answered with older versions (2007 §5).
    fn repair(&self, ctx: &mut Ctx<'_, Self>, done: &mut Round) {
        let newest = newest(&done.answers);
        let is_old = |(id, held): &&mut (NodeId, Held)| self.is_home(*id) && !held.covers(&newest);
        for (id, held) in done.answers.iter_mut().filter(is_old).take_while(|_| self.repairs) {
            if newest.is_deleted() {
                ctx.why(&rules::REPAIRS_DELETE, [], *id);
            } else {
                ctx.why(&rules::REPAIRS, [], (*id, newest.value()));
            }
            ctx.send(*id, Msg::Repair { held: newest.clone() });
            held.merge(&newest);
        }
    }

    /// Handles a reply that arrives after its read has returned. A newer version in that reply can reveal a stale read (PBS).
    fn on_late_answer(&self, ctx: &mut Ctx<'_, Self>, done: &mut Round, from: NodeId, held: Held) {
        let known = newest(&done.answers);
        // Whether the read quorum must overlap a write's quorum depends on the writer's W, not the reader's.
        let is_met =
            |(_, version): &(u32, Version)| known.has(version) || self.meet(done.sure, self.w_of(version));
        let is_strict = held.0.iter().all(is_met) && self.stand_ins().next().is_none() && !self.trusts_first;
        if known.covers(&held) {
            ctx.why(&rules::HAS_ENOUGH, [], from);
        } else if held.is_deleted() && (is_strict || done.held.value() == 0) {
            ctx.why(&rules::HEARS_OF_DELETE, [], from);
        } else if is_strict {
            ctx.why(&rules::IS_BEING_WRITTEN, [], held.value());
        } else {
            if held.is_deleted() {
                ctx.why(&rules::HEARS_OF_DELETE, [], from);
            } else {
                ctx.why(&rules::LEARNS_LATE, [], (done.held.value(), held.value()));
            }
            // A stale read is marked only once, however many late replies reveal it.
            if known == done.held {
                ctx.mark(MarkKind::Lost);
            }
        }
        done.answers.push((from, held));
        self.repair(ctx, done);
    }

    /// Completes an operation: returns its result, and starts the next queued operation.
    fn finish(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, done: Round) {
        let answer = if matches!(done.wish.1, Call::Get { .. }) { done.held.values() } else { vec![] };
        ctx.returned(done.wish.0, Outcome::Ok(answer));
        ctx.cancel_timer(Timer::Patience);
        if self.reads_after_us > 0 && matches!(done.wish.1, Call::Put { .. }) {
            ctx.set_timer(Timer::Load, self.reads_after_us, self.reads_after_us);
        }
        c.done = Some(done);
        if let Some(wish) = c.queue.pop_front() {
            self.begin(ctx, c, wish);
        }
    }
}
